#include "engine/render/boards/past_events.h"

#include "engine/describe/text.h"
#include "engine/node/effects.h"

#include <algorithm>
#include <tuple>

namespace lightcone::render {

using describe::ShapeKind;
using describe::Value;
using trace::Kind;

namespace {

// These limits keep a frame cheap in a long run.
constexpr std::uint64_t maxPastEvents = 2000;
constexpr std::size_t maxPastPayloads = 120;
/// How far back to search for a focused request's events. Other events are skipped at that
/// distance.
constexpr std::uint64_t maxEventsOfRequest = 100'000;

struct EventPattern
{
    std::string_view meaning;
    std::string_view type;
    std::string_view condition;
    bool heard = false;
};

std::vector<EventPattern> pastPatternsOf(const node::BoardCard& card,
                                         std::initializer_list<std::string_view> meanings,
                                         std::initializer_list<std::string_view> heard)
{
    std::vector<EventPattern> patterns;
    for (const auto& field : card.fields) {
        if (std::ranges::find(meanings, field.meaning) == meanings.end()) {
            continue;
        }
        const std::string_view given = field.path;
        const auto blank = std::min(given.find(' '), given.size());
        const auto condition = given.substr(std::min(blank + 1, given.size()));
        for (auto types = given.substr(0, blank); !types.empty();) {
            const auto end = std::min(types.find('|'), types.size());
            patterns.push_back({field.meaning, types.substr(0, end), condition,
                                std::ranges::find(heard, field.meaning) != heard.end()});
            types.remove_prefix(std::min(end + 1, types.size()));
        }
    }
    return patterns;
}

/// Returns the payload of a disk write or of a message between nodes, and nullptr for other events.
const node::Payload* pastPayloadOf(const trace::Trace& trace, const trace::Event& event)
{
    if (event.kind == Kind::Write) {
        return event.payload.get();
    }
    if ((event.kind != Kind::Send && event.kind != Kind::Deliver)
        || event.detail != static_cast<std::uint8_t>(trace::Channel::Message)) {
        return nullptr;
    }
    const auto* carrier = &event;
    while (!carrier->payload && carrier->kind != Kind::Send && carrier->cause) {
        carrier = &trace[carrier->cause];
    }
    return carrier->payload.get();
}

/// The state of a node's disk, collected while scanning backwards from the cursor.
struct DiskHistory
{
    EventId synced{};
    bool crashes = false;

    [[nodiscard]] WriteStatus writeStatusOf(EventId write) const
    {
        return write <= synced ? WriteStatus::OnDisk
            : crashes          ? WriteStatus::Lost
                               : WriteStatus::Writing;
    }
};

} // namespace

bool PastEvents::isCompleteFor(NodeId node) const
{
    return std::ranges::find(completeNodes, node) != completeNodes.end();
}

PastEvents pastEventsOf(const BoardContext& context,
                        std::initializer_list<std::string_view> meanings,
                        std::initializer_list<std::string_view> heard)
{
    const auto patterns = pastPatternsOf(context.card, meanings, heard);
    PastEvents past;
    std::map<NodeId, DiskHistory> disks;
    const auto& request = context.options.request;
    context.visitEventsBackwards(maxEventsOfRequest, [&](EventId id, const trace::Event& event) {
        const bool isFar = context.state.event.value - id.value >= maxPastEvents
            || past.events.size() >= maxPastPayloads;
        if (isFar && (!request || id < request->events.front())) {
            return false;
        }
        if (event.kind == Kind::Sync) {
            disks[event.node].synced = std::max(disks[event.node].synced, event.cause);
        } else if (event.kind == Kind::Crash) {
            disks[event.node] = {{}, true};
        } else if (event.kind == Kind::Start) {
            past.completeNodes.push_back(event.node);
        }
        const auto* payload =
            isFar && !request->hasEvent(id) ? nullptr : pastPayloadOf(*context.trace, event);
        if (payload == nullptr) {
            return event.kind != Kind::Gap;
        }
        const auto name = payload->name();
        Value value;
        for (const auto& pattern : patterns) {
            if (pattern.type != name || (event.kind == Kind::Deliver && !pattern.heard)) {
                continue;
            }
            if (!value.exists()) {
                value = payload->describe();
            }
            if (ValueFormatter(context.about, &value).holds(pattern.condition)) {
                const bool writes = event.kind == Kind::Write;
                past.events.push_back(
                    {id, event.kind, event.node, event.peer, pattern.meaning, std::move(value),
                     writes ? disks[event.node].writeStatusOf(id) : WriteStatus::Unknown,
                     writes && event.detail == static_cast<std::uint8_t>(node::Sync::Forced)});
                break;
            }
        }
        return true;
    });
    std::ranges::reverse(past.events);
    return past;
}

CardValue CardValue::operator[](std::string_view meaning) const
{
    const auto path = m_value != nullptr ? m_context->path(meaning) : std::string_view();
    return {*m_context,
            path.empty() ? nullptr : ValueFormatter(m_context->about, m_value).find(path)};
}

bool CardValue::satisfies(std::string_view meaning) const
{
    const auto condition = m_value != nullptr ? m_context->path(meaning) : std::string_view();
    return !condition.empty() && ValueFormatter(m_context->about, m_value).holds(condition);
}

std::uint64_t CardValue::number() const
{
    return numberIn(m_value).value_or(0);
}

std::string CardValue::text() const
{
    if (m_value == nullptr || !m_value->held().exists()) {
        return {};
    }
    const auto& held = m_value->held();
    return held.kind() == ShapeKind::Text
        ? held.asText()
        : valueDisplayText(held, m_context->about, m_context->vocabulary);
}

std::vector<CardValue> CardValue::elements() const
{
    std::vector<CardValue> elements;
    for (const auto& element : elementsOf(m_value)) {
        elements.emplace_back(*m_context, &element);
    }
    return elements;
}

std::vector<std::pair<CardValue, CardValue>> CardValue::pairs() const
{
    std::vector<std::pair<CardValue, CardValue>> pairs;
    const auto& list = elementsOf(m_value);
    for (std::size_t i = 0; i + 1 < list.size(); i += 2) {
        pairs.emplace_back(CardValue(*m_context, &list[i]), CardValue(*m_context, &list[i + 1]));
    }
    return pairs;
}

CardValue CardValue::at(std::uint64_t key) const
{
    const auto& list = elementsOf(m_value);
    for (std::size_t i = 0; i + 1 < list.size(); i += 2) {
        if (numberIn(&list[i]) == key) {
            return {*m_context, &list[i + 1]};
        }
    }
    return {*m_context, nullptr};
}

void ActivitySpan::include(EventId event)
{
    first = first != 0 ? first : event.value;
    last = event.value;
}

std::vector<std::uint64_t> concurrentAmong(const BoardContext& context,
                                           const std::map<std::uint64_t, ActivitySpan>& lifetimes)
{
    if (const auto& request = context.options.request) {
        const auto own = std::find_if(request->work.rbegin(), request->work.rend(),
                                      [&](auto number) { return lifetimes.contains(number); });
        return own != request->work.rend() ? std::vector{*own} : std::vector<std::uint64_t>();
    }
    std::vector<std::uint64_t> numbers;
    numbers.reserve(lifetimes.size());
    for (const auto& each : lifetimes) {
        numbers.push_back(each.first);
    }
    // Among open transactions or sagas, the oldest ranks first, because it blocks the others. Among
    // finished ones, the newest ranks first.
    const auto rank = [&](std::uint64_t number) {
        const auto& life = lifetimes.at(number);
        return std::tuple(life.urgent, life.open, life.open ? ~number : life.last, number);
    };
    std::ranges::sort(numbers, std::greater(), rank);
    auto since = numbers.empty() ? 0 : lifetimes.at(numbers.front()).first;
    for (const auto& [number, life] : lifetimes) {
        since = life.open ? std::min(since, life.first) : since;
    }
    const auto front = numbers.empty() ? 0 : numbers.front();
    std::erase_if(numbers, [&](std::uint64_t number) {
        const auto& life = lifetimes.at(number);
        return number != front && !life.open && life.last <= since;
    });
    return numbers;
}

CellSource cellWrittenBy(NodeId node, EventId event, std::string path, std::string tip)
{
    return {node,
            [path = std::move(path)](const Value& state) {
                const auto* value = state.findPath(path);
                return value != nullptr && value->exists() ? describe::toText(*value)
                                                           : std::string();
            },
            event, std::move(tip)};
}

} // namespace lightcone::render
