#pragma once

#include "engine/analysis/requests/availability.h"
#include "engine/faults/actions/stored_act.h"
#include "engine/trace/index.h"

#include <span>

namespace lightcone::analysis::requests {

struct EndedRequest : Request
{
    EventId delivery{}; ///< see Requests::answerOf()
};

struct ParsedAct : faults::actions::StoredAct
{
    EventId event{};
};

/// The acts and requests of a trace, up to one event. All models of a trace share what has been
/// read, so one is cheap to make and to copy. Each thread uses its own.
///
/// Spans and references stay valid until this model grows, whatever the others do.
class RequestModel
{
public:
    /// The trace must outlive it. With a `patience` (see Availability) it shares nothing.
    explicit RequestModel(const trace::Trace&, EventId last = trace::newestEvent,
                          std::optional<Duration> timeout = {});

    /// Takes in the published events, at most up to `last`.
    void readEvents(EventId last = trace::newestEvent);

    [[nodiscard]] const trace::Trace& trace() const { return *m_trace; }
    [[nodiscard]] EventId size() const { return m_size; }

    // In the order of events.
    [[nodiscard]] std::span<const ParsedAct> acts() const { return m_acts.items; }
    /// Request::first of each request.
    [[nodiscard]] std::span<const EventId> submitted() const { return m_submitted.items; }
    /// The Request events.
    [[nodiscard]] std::span<const EventId> begun() const { return m_begun.items; }
    [[nodiscard]] std::span<const EndedRequest> ended() const { return m_ended.items; }

    /// Verb::Other for an event that is no Act.
    [[nodiscard]] const faults::actions::StoredAct& actAt(EventId) const;

    [[nodiscard]] std::span<const EventId> begunSince(Instant) const;
    [[nodiscard]] std::span<const EndedRequest> endedAfter(EventId) const;
    /// From `from` on, and before `to`.
    [[nodiscard]] std::span<const EndedRequest> endedIn(Instant from, Instant to) const;

    /// Those that run or wait in line, in the order in which they were wanted. Their tries may
    /// include later ones.
    [[nodiscard]] std::vector<Request> open() const;
    /// All that have begun, in that order.
    [[nodiscard]] std::vector<Request> requests() const;

    /// The Reply events of stale reads, in order. Each call reads the values of all requests.
    [[nodiscard]] std::vector<EventId> staleReads() const;

    // Later events can prove an outage, so these two are judged by all that has been published.
    /// An open one lasts until `end` or the newest event, whichever is later.
    [[nodiscard]] std::vector<Outage> outages(Instant end) const;
    [[nodiscard]] Duration outageThreshold() const;

private:
    struct SharedState;

    /// The beginning of an array to which another thread may append.
    template <class T>
    struct Prefix
    {
        std::shared_ptr<const void> owner{};
        std::span<const T> items{};
    };

    const trace::Trace* m_trace;
    std::shared_ptr<SharedState> m_shared;
    EventId m_size{};
    EventId m_firstGap{}; ///< from which on writes may be missing
    Prefix<ParsedAct> m_acts;
    Prefix<EventId> m_submitted;
    Prefix<EventId> m_begun;
    Prefix<EndedRequest> m_ended;
};

} // namespace lightcone::analysis::requests
