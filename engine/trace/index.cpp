#include "engine/trace/index.h"

#include <algorithm>
#include <mutex>

namespace lightcone::trace {

EventIndex::EventIndex(TracePtr trace)
    : m_trace(std::move(trace))
{
}

EventIndex::~EventIndex() = default;

const EventIndex::Lane* EventIndex::find(NodeId node) const
{
    const std::shared_lock lock(m_lanesMutex);
    const auto found = m_lanes.find(node);
    return found != m_lanes.end() ? found->second.get() : nullptr;
}

EventIndex::Lane& EventIndex::lane(NodeId node)
{
    // Only this thread adds lanes, so it may read them without the lock.
    if (node.value < m_nearLanes.size() && m_nearLanes[node.value] != nullptr) {
        return *m_nearLanes[node.value];
    }
    auto found = m_lanes.find(node);
    if (found == m_lanes.end()) {
        const std::unique_lock lock(m_lanesMutex);
        found = m_lanes.emplace(node, std::make_unique<Lane>()).first;
    }
    if (node.value < m_nearLanes.size()) {
        m_nearLanes[node.value] = found->second.get();
    }
    return *found->second;
}

void EventIndex::readEvents(EventId last)
{
    const auto known = m_size.load(std::memory_order_relaxed);
    const auto published = std::max(known, std::min(m_trace->size(), last.value));
    forEach(*m_trace, EventId(known + 1), EventId(published),
            [this](EventId id, const Event& event) {
                const auto number = static_cast<std::uint32_t>(id.value);
                m_newestEffect.next();
                m_newestEffect.publish();
                if (event.cause) {
                    auto& newest = m_newestEffect[event.cause.value - 1];
                    m_olderEffect.push(newest.load(std::memory_order_relaxed));
                    newest.store(number, std::memory_order_release);
                } else {
                    m_olderEffect.push(0);
                }
                lane(event.node).push(number);
            });
    m_size.store(published, std::memory_order_release);
}

std::vector<NodeId> EventIndex::nodes() const
{
    const std::shared_lock lock(m_lanesMutex);
    std::vector<NodeId> all;
    all.reserve(m_lanes.size());
    for (const auto& [node, lane] : m_lanes) {
        all.push_back(node);
    }
    return all;
}

std::uint64_t EventIndex::countOf(NodeId node) const
{
    const auto* lane = find(node);
    return lane != nullptr ? lane->size() : 0;
}

EventId EventIndex::eventOf(NodeId node, std::uint64_t position) const
{
    const auto* lane = find(node);
    return lane != nullptr && position < lane->size() ? EventId((*lane)[position]) : EventId{};
}

std::uint64_t EventIndex::positionOf(NodeId node, EventId event) const
{
    const auto* lane = find(node);
    if (lane == nullptr) {
        return 0;
    }
    std::uint64_t low = 0;
    auto high = lane->size();
    while (low < high) {
        const auto middle = (low + high) / 2;
        if ((*lane)[middle] < event.value) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

std::vector<std::uint64_t> EventIndex::positionsOf(NodeId node,
                                                   std::span<const EventId> sorted) const
{
    std::vector<std::uint64_t> positions(sorted.size());
    const auto* lane = find(node);
    if (lane == nullptr) {
        return positions;
    }
    const auto& events = *lane;
    std::uint64_t low = 0;
    for (std::size_t i = 0; i < sorted.size(); ++i) {
        // The next position is usually close to the previous one, so use an exponential search
        // followed by a binary search.
        auto high = low;
        for (std::uint64_t step = 8; high < events.size() && events[high] < sorted[i].value;
             step *= 2) {
            low = high + 1;
            high += step;
        }
        high = std::min<std::uint64_t>(high, events.size());
        while (low < high) {
            const auto middle = (low + high) / 2;
            if (events[middle] < sorted[i].value) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        positions[i] = low;
    }
    return positions;
}

EventId EventIndex::nextOf(NodeId node, EventId after) const
{
    return eventOf(node, positionOf(node, EventId(after.value + 1)));
}

EventId EventIndex::previousOf(NodeId node, EventId before) const
{
    const auto position = positionOf(node, before);
    return position > 0 ? eventOf(node, position - 1) : EventId{};
}

std::vector<EventId> EventIndex::effectsOf(EventId cause) const
{
    std::vector<EventId> effects;
    if (!cause || cause.value > size()) {
        return effects;
    }
    auto number = m_newestEffect[cause.value - 1].load(std::memory_order_acquire);
    for (; number != 0; number = m_olderEffect[number - 1]) {
        effects.emplace_back(number);
    }
    std::reverse(effects.begin(), effects.end());
    return effects;
}

EventId EventIndex::endOf(EventId message) const
{
    EventId end;
    if (!message || message.value > size()) {
        return end;
    }
    auto number = m_newestEffect[message.value - 1].load(std::memory_order_acquire);
    for (; number != 0; number = m_olderEffect[number - 1]) {
        const auto kind = (*m_trace)[EventId(number)].kind;
        if (kind == Kind::Deliver || kind == Kind::Drop) {
            end = EventId(number);
        }
    }
    return end;
}

EventId EventIndex::sendOf(EventId id) const
{
    while (id && id.value <= size()) {
        const auto& event = (*m_trace)[id];
        if (event.kind == Kind::Send) {
            return id;
        }
        const bool copies = event.kind == Kind::Deliver || event.kind == Kind::Drop
            || event.kind == Kind::Duplicate;
        id = copies ? event.cause : EventId{};
    }
    return {};
}

} // namespace lightcone::trace
