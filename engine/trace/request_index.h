#pragma once

#include "engine/core/bytes.h"
#include "engine/core/ids.h"
#include "engine/trace/trace.h"

#include <cstdint>
#include <span>
#include <utility>
#include <vector>

namespace lightcone::trace {

/// Caches recent results of belongsToRequest(), to avoid walking an event's causes again.
struct RequestMatchCache
{
    struct Entry
    {
        EventId event{};
        RequestId request{};
        bool holds = false;
    };
    std::vector<Entry> entries{}; ///< indexed by event number modulo the size
    Bytes bytes{}; ///< scratch buffer for an encoded payload
};

/// Returns true if the event is work for the given client request.
///
/// An event belongs to all requests whose ids occur in its message or write, even in a batch. An
/// event that names no request belongs to the same requests as its cause, so an acknowledgement
/// belongs to the entries that it acknowledges. Work that a timer starts (heartbeats, elections)
/// belongs to no request, unless it names one.
bool belongsToRequest(const Trace&, EventId, RequestId, RequestMatchCache* = nullptr);

/// Maps each event to the requests that it belongs to. For many events, this is faster than
/// belongsToRequest().
class RequestIndex
{
public:
    /// Indexes the events up to `last`. Always pass the same trace, or a trace that begins with the
    /// same events.
    void readEvents(const Trace&, EventId last);

    /// Returns the last indexed event.
    [[nodiscard]] EventId size() const { return EventId(m_sets.size()); }

    /// Returns the requests that the event belongs to, in order and without duplicates.
    [[nodiscard]] std::span<const RequestId> requestsFor(EventId) const;
    [[nodiscard]] bool isFor(EventId, RequestId) const;

private:
    using Set = std::uint32_t; ///< an index into m_spans

    struct Span
    {
        std::size_t first = 0;
        std::size_t count = 0;
    };

    [[nodiscard]] Set setOf(const Event&);
    [[nodiscard]] Set setInPayload(const node::Payload&, Set inherited);
    [[nodiscard]] Set internSet(Set likely);
    [[nodiscard]] std::span<const RequestId> requestsOf(Set) const;
    [[nodiscard]] bool mayContainRequests(const node::Payload&);

    std::vector<Set> m_sets; ///< by event - 1
    std::vector<Span> m_spans{{}}; ///< the first span is empty
    std::vector<RequestId> m_ids;
    /// Whether each shape can contain request ids.
    std::vector<std::pair<const describe::Shape*, bool>> m_shapes;
    std::vector<RequestId> m_found;
    Bytes m_bytes;
};

} // namespace lightcone::trace
