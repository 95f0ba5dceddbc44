#pragma once

#include "engine/analysis/requests/request_model.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/trace/index.h"
#include "engine/trace/lanes.h"
#include "engine/trace/trace.h"

#include <compare>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::render {

class LogicalClocks;

/// The sender and receiver of a message.
struct Route
{
    NodeId from;
    NodeId to;
    friend constexpr auto operator<=>(const Route&, const Route&) = default;
};

/// Whether the event only tells or judges the run: a text, a question, an act, an expectation.
bool isNarration(const trace::Event&);

/// Names of types of messages.
using MessageTypes = std::set<std::string, std::less<>>;

/// An index for drawing a timeline without reading the whole trace. Events are ordered by time, so
/// a range of time is a range of numbers, found by two searches. Used on one thread.
class TimelineIndex
{
public:
    /// Messages of the hidden types are not drawn. They still count as causes.
    explicit TimelineIndex(trace::TracePtr trace, MessageTypes hidden = {});

    [[nodiscard]] const MessageTypes& hidden() const { return m_hidden; }
    [[nodiscard]] bool hides(const trace::Event& message) const
    {
        return !m_hidden.empty() && message.payload && m_hidden.contains(message.payload->name());
    }

    /// The types of all messages so far, up to a few hundred.
    [[nodiscard]] const MessageTypes& types() const { return m_types; }

    /// Indexes newly published events, at most up to `last`.
    void grow(EventId last = trace::newestEvent);

    [[nodiscard]] const trace::Trace& trace() const { return *m_index.trace(); }
    [[nodiscard]] const trace::EventIndex& index() const { return m_index; }
    [[nodiscard]] const analysis::requests::RequestModel& model() const { return m_model; }

    /// The trace's, with short names for long ones.
    [[nodiscard]] const trace::RunInfo& about() const
    {
        return m_shortened ? *m_shortened : trace().about();
    }

    /// The number of indexed events; answers are about 1 … size().
    [[nodiscard]] std::uint64_t size() const { return m_size; }

    /// The first event at or after the instant; size() + 1 if there is none.
    [[nodiscard]] EventId firstAtOrAfter(Instant) const;

    /// Messages (Send and Duplicate) by route, each list in order.
    [[nodiscard]] const std::map<Route, std::vector<std::uint32_t>>& routes() const
    {
        return m_routes;
    }

    /// Messages and operations that were under way at `first`, in order.
    [[nodiscard]] std::vector<EventId> inFlightAt(EventId first) const;

    /// Faults, narration and other rare events that are always shown, in order.
    [[nodiscard]] const std::vector<std::uint32_t>& landmarks() const { return m_landmarks; }
    [[nodiscard]] const std::vector<std::uint32_t>& notes() const { return m_notes; }

    /// The Request events of each client, in order.
    [[nodiscard]] const std::map<NodeId, std::vector<std::uint32_t>>& requestsByClient() const
    {
        return m_requestsByClient;
    }

    /// of all clients, in order
    [[nodiscard]] const std::vector<std::uint32_t>& requests() const { return m_requests; }

    /// The lane changes of each node, in order.
    [[nodiscard]] const std::map<NodeId, std::vector<trace::LaneChange>>& lanes() const
    {
        return m_lanes;
    }

    /// The request that this event began; nullptr unless it has ended.
    [[nodiscard]] const analysis::requests::Request* requestAt(EventId) const;

    /// The event that ended the operation; none while it is under way.
    [[nodiscard]] EventId replyOf(EventId request) const;

    /// The nearest event before `id` that is more than routine; none if there is none. Heartbeats,
    /// hidden messages, retries to a node that cannot be reached, timers, writes and narration are
    /// routine, unless a role changes there or something is refused or ignored. Events are judged
    /// once, when a picture first reaches them.
    [[nodiscard]] EventId notableBefore(EventId id) const;

    /// The same after `id`, up to `last`.
    [[nodiscard]] EventId notableAfter(EventId id, EventId last) const;

    /// A place for the clocks of the last picture, so that the next one need not count again.
    [[nodiscard]] std::shared_ptr<LogicalClocks>& clocks() const { return m_clocks; }

    /// The elements of a sorted list within first … last.
    static std::pair<std::size_t, std::size_t>
    indexRangeOf(const std::vector<std::uint32_t>& sorted, EventId first, EventId last);

private:
    void indexEvent(EventId id, const trace::Event& event);
    void indexLaneChanges(EventId last);
    void recordEnd(EventId begun, EventId by);

    [[nodiscard]] const std::vector<std::uint32_t>& notablesOf(std::uint64_t interval) const;

    static constexpr std::uint64_t notableBlockSize = 256;

    struct NotableEvents
    {
        std::uint64_t checkedCount = 0; ///< how many events of the stretch
        std::vector<std::uint32_t> events{};
    };
    mutable std::vector<NotableEvents> m_notables; ///< by stretch
    mutable std::shared_ptr<LogicalClocks> m_clocks;

    trace::EventIndex m_index;
    std::optional<trace::RunInfo> m_shortened;
    MessageTypes m_hidden;
    MessageTypes m_types;
    std::uint64_t m_size = 0;
    std::vector<Instant> m_instants; ///< the instant of the first event of each block
    std::map<Route, std::vector<std::uint32_t>> m_routes;
    std::vector<std::uint32_t> m_landmarks;
    std::vector<std::uint32_t> m_notes;
    analysis::requests::RequestModel m_model{trace(), EventId{}};
    std::map<NodeId, std::vector<std::uint32_t>> m_requestsByClient;
    std::vector<std::uint32_t> m_requests;
    std::vector<std::uint32_t> m_ends; ///< for each of them: its index in Model::ended(), from 1
    std::uint32_t m_endCount = 0;
    std::map<NodeId, std::vector<trace::LaneChange>> m_lanes;
    std::uint64_t m_laneChanges = 0; ///< how many lane changes of the trace are indexed
    bool m_lanesFromEvents = false;
    std::vector<std::uint32_t> m_blockEnd; ///< by block: the last end of anything begun in it
    std::vector<std::uint32_t> m_open; ///< messages and operations under way, in order
};

} // namespace lightcone::render
