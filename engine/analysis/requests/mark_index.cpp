#include "engine/analysis/requests/mark_index.h"

#include "engine/node/client.h"
#include "engine/trace/queues.h"

#include <algorithm>

namespace lightcone::analysis::requests {

RequestId traceRequestId(RequestId id, const trace::RunInfo& about)
{
    const auto number = id.client.value - firstClient;
    if (isClient(id.client) && number > about.clients.size() && !trace::hasRandomId(id.client)) {
        id.client = clientId(number % node::Client::idStride);
    }
    return id;
}

MarkIndex::MarkIndex(const trace::Trace& trace)
    : m_trace(&trace)
{
}

NodeSubject MarkIndex::topicOf(NodeId node, std::uint8_t name, std::uint64_t number) const
{
    const RequestId request{NodeId(static_cast<std::uint32_t>(number >> 32)),
                            static_cast<std::uint32_t>(number)};
    return {node, name,
            name != 0 ? number : node::Subject(traceRequestId(request, m_trace->about())).number};
}

NodeSubject MarkIndex::otherOf(const NodeSubject& topic, const trace::MarkLog::Entry& mark) const
{
    const bool hasNone =
        mark.kind == node::MarkKind::Misses || (mark.otherName == 0 && mark.other == 0);
    return hasNone ? topic : topicOf(topic.node, mark.otherName, mark.other);
}

void MarkIndex::readWord()
{
    const auto& card = m_trace->about().card;
    const auto& rows = card.pictures.waits;
    const auto& word = m_trace->marks().nameAt(static_cast<std::uint8_t>(m_waitInfos.size()));
    auto& meaning = m_waitInfos.emplace_back();
    const auto row = std::ranges::find(rows, word, &node::WaitCard::name);
    if (row == rows.end()) {
        return;
    }
    meaning = {static_cast<std::uint32_t>(row - rows.begin() + 1), row->isLock,
               row->words.contains("{peers}")};
    for (std::size_t tag = 0; card.message && tag < card.message->fields.size(); ++tag) {
        const auto& type = card.message->fields[tag].shape;
        if (type && std::ranges::contains(row->messages, type->name)) {
            meaning.messages.push_back(static_cast<std::uint16_t>(tag));
        }
    }
}

void MarkIndex::readEvents(EventId last)
{
    using node::MarkKind;
    const auto& marks = m_trace->marks();
    if (m_size == 0) { // Reserve once, because each rehash would move all topics.
        m_topics.reserve(static_cast<std::size_t>(marks.size() / 3));
    }
    for (const auto count = marks.size(); m_size < count && marks[m_size].step <= last.value;
         ++m_size) {
        const auto& mark = marks[m_size];
        if (isAboutRound(mark.kind) || (mark.kind == MarkKind::Works && isQueueMark(marks, mark))) {
            continue;
        }
        while (m_waitInfos.size() <= std::max(mark.what, mark.subjectName)) {
            readWord();
        }
        auto& list =
            m_topics[topicOf((*m_trace)[EventId(mark.step)].node, mark.subjectName, mark.subject)];
        auto entry = list.empty() ? Entry{} : list.back();
        const auto place = static_cast<std::uint32_t>(list.size() + 1);
        const bool ends = mark.kind == MarkKind::Ends;
        if (ends && entry.wait == 0 && entry.reason == 0) {
            continue;
        }
        entry.mark = m_size;
        entry.step = mark.step;
        entry.wait = beginsWait(mark.kind)           ? place
            : ends || mark.kind == MarkKind::GivesUp ? 0
                                                     : entry.wait;
        entry.reason = isReason(mark.kind) ? place : ends ? 0 : entry.reason;
        list.push_back(entry);
    }
}

std::span<const MarkIndex::Entry> MarkIndex::before(const NodeSubject& topic, EventId event) const
{
    const auto found = m_topics.find(topic);
    if (found == m_topics.end()) {
        return {};
    }
    const std::span all(found->second.data(), found->second.size());
    return {all.begin(), std::ranges::lower_bound(all, event.value, {}, &Entry::step)};
}

std::span<const MarkIndex::Entry> MarkIndex::before(const NodeSubject& topic, Instant at) const
{
    const auto all = before(topic, EventId(trace::Trace::maxEvents + 1));
    return {all.begin(), std::ranges::partition_point(all, [&](const Entry& each) {
                return (*m_trace)[EventId(each.step)].at < at;
            })};
}

std::optional<NodeSubject> MarkIndex::find(NodeId node, node::Subject subject) const
{
    for (std::size_t i = 0; i < m_waitInfos.size(); ++i) {
        if (m_trace->marks().nameAt(static_cast<std::uint8_t>(i)) == subject.name) {
            return topicOf(node, static_cast<std::uint8_t>(i), subject.number);
        }
    }
    return std::nullopt;
}

} // namespace lightcone::analysis::requests
