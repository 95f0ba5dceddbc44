#pragma once

#include "engine/core/bytes.h"
#include "engine/core/ids.h"
#include "engine/trace/trace.h"

#include <cstdint>
#include <span>
#include <utility>
#include <vector>

namespace lightcone::trace {

/// The latest answers of belongsToRequest(). They save the walk through an event's causes.
struct RequestMatchCache
{
    struct Entry
    {
        EventId event{};
        RequestId request{};
        bool holds = false;
    };
    std::vector<Entry> entries{}; ///< by the event's number, modulo the size
    Bytes bytes{}; ///< room for an encoded payload
};

/// Whether an event was made for a client's request.
///
/// An event was made for the requests that it names: those in its message or write, however many
/// were sent together. If it names none, it was made for the same requests as its cause. So an
/// acknowledgement belongs to the entries that it acknowledges. What a timer starts (heartbeats,
/// elections) was made for nobody, unless it names a request.
bool belongsToRequest(const Trace&, EventId, RequestId, RequestMatchCache* = nullptr);

/// Which requests each event was made for. For many events, it is faster than belongsToRequest().
class RequestIndex
{
public:
    /// Reads the events up to that one. Always pass the same trace, or one that begins with the
    /// same events.
    void readEvents(const Trace&, EventId last);

    /// The newest event that was read.
    [[nodiscard]] EventId size() const { return EventId(m_sets.size()); }

    /// In order, without duplicates.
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
    std::vector<Span> m_spans{{}}; ///< the first one is empty
    std::vector<RequestId> m_ids;
    std::vector<std::pair<const describe::Shape*, bool>> m_shapes; ///< whether they hold requests
    std::vector<RequestId> m_found;
    Bytes m_bytes;
};

} // namespace lightcone::trace
