#pragma once

#include "engine/core/bytes.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/node/effects.h"
#include "engine/trace/trace.h"

#include <cstdint>
#include <span>
#include <unordered_map>
#include <utility>
#include <vector>

namespace lightcone::trace {

/// A client's request, from its intended start to its end.
struct AskedRequest
{
    RequestId id{};
    EventId request{}; ///< where the client began it
    EventId answer{}; ///< the newest message to the client about it; none: nobody answered
    EventId reply{}; ///< its end; none while it is under way
    Instant wanted{}; ///< earlier than `request` if it waited for a free client
    Instant ended{};
    std::uint32_t arrivals = 0; ///< index of its newest arrival, see RequestIndex::arrivalOf
    std::uint16_t kind = 0; ///< the index of the request's type
    std::uint16_t tries = 0;
    node::Answer outcome = node::Answer::Unknown;

    [[nodiscard]] bool isOpen() const { return !reply; }
    [[nodiscard]] bool isAnswered() const { return reply && outcome != node::Answer::Unknown; }
};

/// Whether an event was made for a client's request.
///
/// The latest answers of wasMadeFor(). They save the walk through an event's causes.
struct RecentAnswers
{
    struct Answer
    {
        EventId event{};
        RequestId request{};
        bool holds = false;
    };
    std::vector<Answer> answers{}; ///< by the event's number, modulo the size
    Bytes bytes{}; ///< room for an encoded payload
};

/// An event was made for the requests that it names: those in its message or write, however many
/// were sent together. If it names none, it was made for the same requests as its cause. So an
/// acknowledgement belongs to the entries that it acknowledges. What a timer starts (heartbeats,
/// elections) was made for nobody, unless it names a request.
bool wasMadeFor(const Trace&, EventId, RequestId, RecentAnswers* = nullptr);

/// The requests of a trace, and which of them each event was made for. For many events, it is
/// faster than wasMadeFor().
class RequestIndex
{
public:
    /// Reads the events up to that one. Always pass the same trace, or one that begins with the
    /// same events.
    void grow(const Trace&, EventId last);

    /// The newest event that was read.
    [[nodiscard]] EventId size() const { return EventId(m_sets.size()); }

    /// In order, without duplicates.
    [[nodiscard]] std::span<const RequestId> of(EventId) const;
    [[nodiscard]] bool isFor(EventId, RequestId) const;

    /// In the order in which they began.
    [[nodiscard]] const std::vector<AskedRequest>& asked() const { return m_asked; }

    /// nullptr if there is no such request.
    [[nodiscard]] const AskedRequest* find(RequestId) const;

    /// Where a node received the request: the newest event up to `before` at that node; if there is
    /// none, the newest one at any node.
    [[nodiscard]] EventId arrivalOf(const AskedRequest&, const Trace&, NodeId,
                                    EventId before) const;

    /// How many operations wait for a free client and have not begun.
    [[nodiscard]] std::uint64_t waiting() const { return m_waiting; }

private:
    using Set = std::uint32_t; ///< an index into m_spans

    struct Span
    {
        std::size_t first = 0;
        std::size_t count = 0;
    };

    struct Arrival
    {
        EventId event;
        std::uint32_t earlier = 0; ///< index of the previous arrival; 0: none
    };

    [[nodiscard]] Set setOf(const Event&);
    [[nodiscard]] Set carried(const node::Payload&, Set inherited);
    [[nodiscard]] Set keep(Set likely);
    [[nodiscard]] std::span<const RequestId> requestsOf(Set) const;
    [[nodiscard]] bool mayHold(const node::Payload&);
    void follow(const Trace&, EventId, const Event&);
    void begin(const Trace&, EventId, const Event&);
    [[nodiscard]] AskedRequest* known(RequestId);

    std::vector<Set> m_sets; ///< by event - 1
    std::vector<Span> m_spans{{}}; ///< the first one is empty
    std::vector<RequestId> m_ids;
    std::vector<AskedRequest> m_asked;
    std::vector<Arrival> m_arrivals{{}};
    std::unordered_map<std::uint64_t, std::uint32_t> m_numbers; ///< only for look-ups
    std::uint64_t m_waiting = 0;
    std::vector<std::pair<const describe::Shape*, bool>> m_shapes; ///< whether they hold requests
    std::vector<RequestId> m_found;
    Bytes m_bytes;
};

} // namespace lightcone::trace
