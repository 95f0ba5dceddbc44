#include "engine/real/systems/redis/write_tracker.h"

#include "engine/analysis/checkers/linearizability/outside_writes.h"
#include "engine/describe/words.h"
#include "engine/real/systems/redis/launch.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::real::systems::redis {

namespace {

/// Returns the entry's key and the value that it writes; the value is nullopt for a delete.
std::pair<std::string, std::optional<std::string>> effectOf(const Entry& entry)
{
    if (const auto* put = std::get_if<kv::Put>(&entry)) {
        return {put->key, put->value};
    }
    return {std::get<kv::Delete>(entry).key, std::nullopt};
}

} // namespace

WriteTracker::WriteTracker(const ClusterLayout& layout)
    : m_layout(layout)
    , m_keepsData(parametersOf(layout).appendOnly)
{
}

void WriteTracker::onEvent(EventId id, const trace::Event& event)
{
    using trace::Kind;
    const auto* message = node::payloadIf<Message>(event.payload.get());
    if (event.kind == Kind::Request) {
        onRequest(id, event);
    } else if (event.kind == Kind::Reply) {
        onReply(id, event);
    } else if (event.kind == Kind::Send && message != nullptr) {
        onSend(id, event, *message);
    } else if (event.kind == Kind::Deliver || event.kind == Kind::Drop) {
        const auto found = m_inFlight.extract(event.cause);
        if (found && event.kind == Kind::Deliver) {
            onDeliver(event, node::payloadAs<Message>(*found.mapped()));
        }
    } else if (analysis::checkers::isOutsideWrite(event)) {
        m_othersWrite = true;
    } else if (event.kind == Kind::Crash) {
        m_copies.erase(event.node);
        if (!m_keepsData) {
            discard(id, event.node, {});
        }
    }
}

void WriteTracker::onRequest(EventId id, const trace::Event& event)
{
    const auto* request = node::payloadIf<Request>(event.payload.get());
    if (request == nullptr) {
        return;
    }
    m_open[id] = {event.payload, m_writes.size()};
    if (auto entry = entryOf(*request)) {
        auto effect = effectOf(*entry);
        m_byKey[effect.first].push_back(m_writes.size());
        m_equal[std::move(effect)].push_back(m_writes.size());
        m_writes.push_back({std::move(*entry), event.node, id, Servers().set(event.peer.value)});
    }
}

void WriteTracker::onReply(EventId id, const trace::Event& event)
{
    const auto open = m_open.extract(event.cause);
    const auto answer = static_cast<node::Answer>(event.detail);
    if (!open || answer == node::Answer::Unknown) {
        return;
    }
    const auto& request = node::payloadAs<Request>(*open.mapped().first);
    const auto* reply = node::payloadIf<Reply>(event.payload.get());
    const auto* result = reply != nullptr ? &std::get<kv::Result>(*reply) : nullptr;
    if (kv::isRead(request)) {
        if (result != nullptr) {
            checkRead(id, event, clipped(kv::keyOf(request)), *result);
        }
    } else if (result != nullptr && result->outcome == kv::Outcome::Done) {
        acknowledge(id, event, m_writes[open.mapped().second]);
    } else {
        m_writes[open.mapped().second].isOver = true;
    }
}

void WriteTracker::acknowledge(EventId id, const trace::Event& event, Write& write)
{
    ++m_acknowledged;
    write.holders.set(event.peer.value);
    write.acknowledgedBy = event.peer;
    write.acknowledged = id;
    write.acknowledgedAt = event.at;
    if (!m_promotions.empty() && !write.holders[m_promotions.back().server.value]) {
        write.passedOverIn = m_promotions.size() - 1;
        m_doubts[static_cast<std::size_t>(&write - m_writes.data())] = id;
    }
}

/// Checks whether a read at the new primary proves a lost write. It does if it misses the key's
/// latest acknowledged write, and no other write that could have overwritten that write explains
/// the result. Once an outside client has written, a read proves nothing.
void WriteTracker::checkRead(EventId id, const trace::Event& event, const std::string& key,
                             const kv::Result& result)
{
    const auto reader = event.peer;
    if (m_doubts.empty() || m_othersWrite || m_promotions.back().server != reader) {
        return;
    }
    const auto& writes = m_byKey[key];
    const auto newest = std::find_if(writes.rbegin(), writes.rend(), [&](std::size_t index) {
        return m_writes[index].acknowledged && m_writes[index].acknowledged < event.cause;
    });
    if (newest == writes.rend() || !m_doubts.contains(*newest)) {
        return;
    }
    auto& write = m_writes[*newest];
    const auto seen = result.value ? std::optional(clipped(*result.value)) : std::nullopt;
    const auto mayHaveReplacedIt = [&](std::size_t index) {
        const auto& other = m_writes[index];
        return !other.isOver && (!other.acknowledged || other.acknowledged > write.asked);
    };
    if (std::ranges::any_of(m_equal[{key, seen}], mayHaveReplacedIt)) {
        return;
    }
    const auto value = seen ? describe::asWord(*seen) : "none";
    reportLoss(id, 1,
               fmt::format("{}; then {} read {}={} at {}", describeLoss(write), nameOf(event.node),
                           describe::asWord(key), value, nameOf(reader)));
    write.isOver = true;
    m_doubts.erase(*newest);
}

void WriteTracker::onSend(EventId id, const trace::Event& event, const Message& message)
{
    const auto* ship = std::get_if<Ship>(&message);
    const auto* obeyed = std::get_if<Obeyed>(&message);
    const auto copy = m_copies.find(event.node);
    if ((ship != nullptr && !ship->entries.empty()) || isAnyOf<Snapshot>(message)) {
        m_inFlight[id] = event.payload;
    } else if (isAnyOf<FullSync>(message)) {
        m_copies[event.peer] = {event.node, id};
    } else if (obeyed != nullptr && obeyed->isPrimary) {
        promote({event.node, event.peer, id, event.at});
    } else if (isAnyOf<AskSync>(message)) {
        m_copies.erase(event.node);
    } else if (isAnyOf<Ack>(message) && copy != m_copies.end() && copy->second.arrived
               && copy->second.source == event.peer) {
        m_copies.erase(copy);
        discard(id, event.node, event.peer);
    }
}

void WriteTracker::onDeliver(const trace::Event& event, const Message& message)
{
    if (const auto* ship = std::get_if<Ship>(&message)) {
        for (const auto& entry : ship->entries) {
            if (!std::holds_alternative<Command>(entry)) {
                addHolder(entry, event.peer, event.node);
            }
        }
        return;
    }
    const auto copy = m_copies.find(event.node);
    const bool isKnown = copy != m_copies.end() && copy->second.source == event.peer;
    const auto taken = isKnown ? copy->second.taken : event.cause;
    for (auto& write : m_writes) {
        if (write.asked < taken && write.holders[event.peer.value]) {
            write.holders.set(event.node.value);
        }
    }
    std::erase_if(m_doubts, [&](const auto& doubt) {
        return m_writes[doubt.first].holders[m_promotions.back().server.value];
    });
    if (isKnown) {
        copy->second.arrived = true;
    }
}

/// Records that the receiver now has the replicated write. The stream does not reveal which of
/// several identical writes it carries, so the entry counts for all that the sender has.
void WriteTracker::addHolder(const Entry& entry, NodeId sender, NodeId receiver)
{
    const auto equal = m_equal.find(effectOf(entry));
    if (equal == m_equal.end()) {
        return;
    }
    for (auto left = equal->second.size(); left > 0; --left) {
        const auto index = equal->second[left - 1];
        auto& write = m_writes[index];
        if (write.acknowledged && write.holders[receiver.value] && write.holders[sender.value]) {
            break; // The older identical writes were marked together with this one.
        }
        if (write.holders[sender.value]) {
            write.holders.set(receiver.value);
            if (!m_promotions.empty() && m_promotions.back().server == receiver) {
                m_doubts.erase(index);
            }
        }
    }
}

void WriteTracker::promote(const Promotion& promotion)
{
    m_promotions.push_back(promotion);
    for (std::size_t index = 0; index < m_writes.size(); ++index) {
        auto& write = m_writes[index];
        if (write.holders[promotion.server.value]) {
            write.passedOverIn.reset();
            m_doubts.erase(index);
        } else if (write.acknowledged && !write.isOver
                   && m_doubts.emplace(index, promotion.event).second) {
            write.passedOverIn = m_promotions.size() - 1;
        }
    }
}

void WriteTracker::discard(EventId id, NodeId server, NodeId source)
{
    const Write* first = nullptr;
    std::size_t count = 0;
    for (std::size_t index = 0; index < m_writes.size(); ++index) {
        auto& write = m_writes[index];
        if (!write.holders[server.value] || (source && write.holders[source.value])) {
            continue;
        }
        write.holders.reset(server.value);
        if (write.holders.none() && write.acknowledged && !write.isOver) {
            write.isOver = true;
            m_doubts.erase(index);
            first = count++ == 0 ? &write : first;
        }
    }
    if (first == nullptr) {
        return;
    }
    auto how = describeLoss(*first)
        + (source
               ? fmt::format("; then {} gave up the last copy for a snapshot of {}", nameOf(server),
                             nameOf(source))
               : fmt::format("; then {} crashed with the last copy in its memory", nameOf(server)));
    if (count > 1) {
        how += fmt::format("; writes lost with it: {}", count - 1);
    }
    reportLoss(id, count, std::move(how));
}

void WriteTracker::reportLoss(EventId id, std::size_t writes, std::string how)
{
    m_lost += writes;
    if (m_lost > writes) {
        how += fmt::format("; lost in this run: {}", m_lost);
    }
    m_loss = analysis::checkers::Verdict::violated(std::move(how), id);
}

std::string WriteTracker::describeLoss(const Write& write) const
{
    const auto [key, value] = effectOf(write.entry);
    const auto what = value ? describe::asWord(key) + "=" + describe::asWord(*value)
                            : "delete " + describe::asWord(key);
    auto story = fmt::format("{} acknowledged {} to {} at {}", nameOf(write.acknowledgedBy), what,
                             nameOf(write.client), toText(write.acknowledgedAt));
    if (write.passedOverIn) {
        const auto& promotion = m_promotions[*write.passedOverIn];
        story +=
            fmt::format(fmt::runtime(promotion.event < write.acknowledged
                                         ? "; {} had promoted {} at {}, which never got it"
                                         : "; {} promoted {} without it at {}"),
                        nameOf(promotion.sentinel), nameOf(promotion.server), toText(promotion.at));
    }
    return story;
}

std::string WriteTracker::nameOf(NodeId id) const
{
    return isClient(id) ? fmt::format("c{}", id.value - firstClient)
                        : m_layout.siteOf(id).member.name;
}

std::vector<analysis::checkers::Verdict> WriteTracker::verdicts() const
{
    if (m_lost > 0) {
        return {m_loss};
    }
    if (!m_doubts.empty()) {
        const auto& [index, since] = *m_doubts.begin();
        return {analysis::checkers::Verdict::suspect(describeLoss(m_writes[index]), since)};
    }
    return {analysis::checkers::Verdict::holds(m_acknowledged, "no write was acknowledged")};
}

} // namespace lightcone::real::systems::redis
