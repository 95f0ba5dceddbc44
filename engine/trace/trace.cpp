#include "engine/trace/trace.h"

#include "engine/core/check.h"
#include "engine/trace/losses.h"
#include "engine/trace/mapped_arena.h"
#include "engine/trace/marks.h"

#include <algorithm>
#include <charconv>
#include <optional>
#include <string_view>
#include <system_error>
#include <utility>

namespace lightcone::trace {

namespace {

/// Returns the number in a client's name, such as 3 for "c3", or 0 for any other name.
std::uint32_t clientNumberIn(std::string_view name)
{
    std::uint32_t place = 0;
    const auto* end = name.data() + name.size();
    if (!name.starts_with('c')) {
        return 0;
    }
    const auto read = std::from_chars(name.data() + 1, end, place);
    return read.ec == std::errc() && read.ptr == end ? place : 0;
}

} // namespace

std::string RunInfo::nameOf(NodeId id) const
{
    if (isClient(id)) {
        const auto number = id.value - firstClient;
        if (number >= 1 && number <= clients.size()) {
            return clients[number - 1];
        }
        const auto place = hasRandomId(id) ? clientNumbering->numberOf(id) : 0;
        return "c" + std::to_string(place != 0 ? place : number);
    }
    for (const auto& member : members) {
        if (member.id == id) {
            return member.name;
        }
    }
    return id ? "n" + std::to_string(id.value) : "none";
}

bool RunInfo::precedes(NodeId client, NodeId other) const
{
    // A simulation that continues a live run has clients with random ids and clients with
    // sequential ids. The simulation's own, sequential clients come last.
    const auto order = [this](NodeId id) {
        const auto place = hasRandomId(id) ? clientNumbering->numberOf(id) : 0;
        return std::pair(place == 0, place != 0 ? place : id.value);
    };
    return order(client) < order(other);
}

describe::NodeNames RunInfo::names() const
{
    const auto find = [this](std::string_view name) -> std::optional<NodeId> {
        for (const auto& member : members) {
            if (member.name == name) {
                return member.id;
            }
        }
        for (std::size_t i = 0; i < clients.size(); ++i) {
            if (clients[i] == name) {
                return clientId(static_cast<std::uint32_t>(i + 1));
            }
        }
        if (const auto client = clientNumbering->at(clientNumberIn(name))) {
            return client;
        }
        return std::nullopt;
    };
    return {[this](NodeId id) { return nameOf(id); }, find};
}

Trace::Trace(RunInfo about, std::shared_ptr<MappedArena> arena)
    : m_about(std::move(about))
    , m_arena(std::move(arena))
    , m_chunks(maxChunks)
    , m_marks(std::make_unique<MarkLog>())
    , m_losses(std::make_unique<WriteLosses>())
{
}

Trace::~Trace()
{
    if (m_arena) {
        m_arena->close();
    }
}

std::shared_ptr<Trace::Chunk> Trace::newChunk() const
{
    if (!m_arena) {
        return std::make_shared<Chunk>();
    }
    m_arena->releaseOldSegments();
    return {new (m_arena->allocate(sizeof(Chunk))) Chunk,
            [arena = m_arena](Chunk* chunk) { std::destroy_at(chunk); }};
}

void Trace::record(EventId id, Event event)
{
    const auto index = m_size.load(std::memory_order_relaxed);
    check(id.value == index + 1, "events recorded in the order of their numbers");
    check(index < maxEvents, "a trace of at most 268 million events");
    check(event.cause < id, "a cause that comes before its effect");
    if (hasRandomId(event.node)) {
        m_about.clientNumbering->add(event.node);
    }
    const auto slot = index / chunkSize;
    if (m_arena) {
        event.payload = m_arena->storePayload(event.payload);
    }
    if (index % chunkSize == 0) {
        auto chunk = newChunk();
        m_chunks[slot].store(chunk.get(), std::memory_order_release);
        const std::lock_guard lock(m_ownersMutex);
        m_owners.push_back(std::move(chunk));
    }
    m_chunks[slot].load(std::memory_order_relaxed)->events[index % chunkSize] = std::move(event);
    m_size.store(index + 1, std::memory_order_release);
}

node::MarkSink* Trace::markerOf(EventId step)
{
    return &m_marks->forStep(step);
}

std::shared_ptr<void> Trace::sharedModel(std::shared_ptr<void> (*make)(const Trace&)) const
{
    const std::lock_guard lock(m_ownersMutex);
    for (const auto& [maker, model] : m_models) {
        if (maker == make) {
            return model;
        }
    }
    return m_models.emplace_back(make, make(*this)).second;
}

std::span<const Event> Trace::contiguousEvents(EventId first, EventId last) const
{
    check(first.value >= 1 && first <= last && last.value <= size(), "events that the trace has");
    const auto index = first.value - 1;
    const auto* chunk = m_chunks[index / chunkSize].load(std::memory_order_acquire);
    const auto begin = index % chunkSize;
    const auto count = std::min(chunkSize - begin, last.value - index);
    return std::span(chunk->events).subspan(begin, count);
}

std::shared_ptr<Trace> Trace::fork(EventId last, std::string origin) const
{
    auto about = m_about;
    about.origin = std::move(origin);
    return fork(last, std::move(about));
}

std::shared_ptr<Trace> Trace::fork(EventId last, RunInfo about) const
{
    check(last.value <= size(), "a fork at an event that there is");
    auto branch = std::make_shared<Trace>(std::move(about));
    const auto whole = last.value / chunkSize;
    {
        const std::lock_guard lock(m_ownersMutex);
        for (std::uint64_t i = 0; i < whole; ++i) {
            branch->m_chunks[i].store(m_owners[i].get(), std::memory_order_release);
            branch->m_owners.push_back(m_owners[i]);
        }
    }
    branch->m_size.store(whole * chunkSize, std::memory_order_release);
    for (auto number = whole * chunkSize + 1; number <= last.value; ++number) {
        branch->record(EventId(number), (*this)[EventId(number)]);
    }
    branch->m_lanes.copy(m_lanes, last);
    branch->m_reasons.copy(m_reasons, last);
    branch->m_marks->copy(*m_marks, last);
    branch->m_losses->assign(m_losses->upTo(last));
    branch->m_annotations.put(m_annotations.upTo(last));
    return branch;
}

EventId eventAt(const Trace& trace, Instant instant)
{
    std::uint64_t low = 0;
    auto high = trace.size();
    while (low < high) {
        const auto middle = low + (high - low + 1) / 2;
        if (trace[EventId(middle)].at <= instant) {
            low = middle;
        } else {
            high = middle - 1;
        }
    }
    return EventId(low);
}

} // namespace lightcone::trace
