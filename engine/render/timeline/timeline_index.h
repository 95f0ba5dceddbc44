#pragma once

#include "engine/analysis/requests/request_model.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/render/timeline/log_changes.h"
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

/// Returns true if the event only comments on the run: a text, a question, an action or an
/// expectation.
bool isNarration(const trace::Event&);

/// The names of message types.
using MessageTypes = std::set<std::string, std::less<>>;

/// An index for drawing a timeline without reading the whole trace. Events are ordered by time, so
/// two searches turn a time range into a range of event numbers. Use it on one thread only.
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

    /// Returns the types of all messages so far, up to a few hundred.
    [[nodiscard]] const MessageTypes& types() const { return m_types; }

    /// Indexes newly published events, at most up to `last`.
    void grow(EventId last = trace::newestEvent);

    [[nodiscard]] const trace::Trace& trace() const { return *m_index.trace(); }
    [[nodiscard]] const trace::EventIndex& index() const { return m_index; }
    [[nodiscard]] const analysis::requests::RequestModel& model() const { return m_model; }

    /// Returns the trace's RunInfo, with long names shortened.
    [[nodiscard]] const trace::RunInfo& about() const
    {
        return m_shortened ? *m_shortened : trace().about();
    }

    /// Returns the number of indexed events. All queries cover the events 1 … size().
    [[nodiscard]] std::uint64_t size() const { return m_size; }

    /// Returns the first event at or after the instant, or size() + 1 if there is none.
    [[nodiscard]] EventId firstAtOrAfter(Instant) const;

    /// Returns the messages (Send and Duplicate) of each route, in order.
    [[nodiscard]] const std::map<Route, std::vector<std::uint32_t>>& routes() const
    {
        return m_routes;
    }

    /// Returns the messages in flight and the operations in progress at `first`, in order.
    [[nodiscard]] std::vector<EventId> inFlightAt(EventId first) const;

    /// Returns the landmarks, in order: faults, narration and other rare events that are always
    /// shown.
    [[nodiscard]] const std::vector<std::uint32_t>& landmarks() const { return m_landmarks; }
    [[nodiscard]] const std::vector<std::uint32_t>& notes() const { return m_notes; }

    /// Returns the Request events of each client, in order.
    [[nodiscard]] const std::map<NodeId, std::vector<std::uint32_t>>& requestsByClient() const
    {
        return m_requestsByClient;
    }

    /// Returns the Request events of all clients, in order.
    [[nodiscard]] const std::vector<std::uint32_t>& requests() const { return m_requests; }

    /// Returns the Request events that a user has sent one by one, and all others, each in order.
    [[nodiscard]] const std::vector<std::uint32_t>& usersRequests() const
    {
        return m_usersRequests;
    }
    [[nodiscard]] const std::vector<std::uint32_t>& loadRequests() const { return m_loadRequests; }

    /// Returns the lane changes of each node, in order.
    [[nodiscard]] const std::map<NodeId, std::vector<trace::LaneChange>>& lanes() const
    {
        return m_lanes;
    }

    /// Returns the request that this event began, or nullptr if the request has not ended.
    [[nodiscard]] const analysis::requests::Request* requestAt(EventId) const;

    /// Returns the event that ended the operation; none while the operation is in progress.
    [[nodiscard]] EventId replyOf(EventId request) const;

    /// Returns the nearest event before `id` that is not routine; none if there is no such event.
    /// Heartbeats, hidden messages, retries to an unreachable node, timers, writes and narration
    /// are routine, unless a role changes there or something is refused or ignored. Each event is
    /// classified once, when a picture first reaches it.
    [[nodiscard]] EventId notableBefore(EventId id) const;

    /// Like notableBefore(), but searches after `id`, up to `last`.
    [[nodiscard]] EventId notableAfter(EventId id, EventId last) const;

    /// Returns a cache for the logical clocks, so that the next picture need not count again.
    [[nodiscard]] std::shared_ptr<LogicalClocks>& clocks() const { return m_clocks; }

    /// Returns the changes of logs that pictures of this trace have needed so far.
    [[nodiscard]] LogChangeCache& logChanges() const { return m_logChanges; }

    /// Returns the half-open index range of the elements of a sorted list that are in [first,
    /// last].
    static std::pair<std::size_t, std::size_t>
    indexRangeOf(const std::vector<std::uint32_t>& sorted, EventId first, EventId last);

private:
    void indexEvent(EventId id, const trace::Event& event);
    [[nodiscard]] bool isSentByUser(const trace::Event& request);
    void indexLaneChanges(EventId last);
    void recordEnd(EventId begun, EventId by);

    [[nodiscard]] const std::vector<std::uint32_t>& notablesOf(std::uint64_t interval) const;

    static constexpr std::uint64_t notableBlockSize = 256;

    struct NotableEvents
    {
        std::uint64_t checkedCount = 0; ///< how many events of the block have been classified
        std::vector<std::uint32_t> events{};
    };
    mutable std::vector<NotableEvents> m_notables; ///< by block
    mutable std::shared_ptr<LogicalClocks> m_clocks;
    mutable LogChangeCache m_logChanges;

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
    std::vector<std::uint32_t> m_usersRequests;
    std::vector<std::uint32_t> m_loadRequests;
    EventId m_loadAct; ///< the newest action that is known to have started a load
    /// For each of m_requests: its 1-based index in RequestModel::ended().
    std::vector<std::uint32_t> m_ends;
    std::uint32_t m_endCount = 0;
    std::map<NodeId, std::vector<trace::LaneChange>> m_lanes;
    std::uint64_t m_laneChanges = 0; ///< how many lane changes of the trace are indexed
    bool m_lanesFromEvents = false;
    /// By block: the last end of any message or operation begun in the block.
    std::vector<std::uint32_t> m_blockEnd;
    std::vector<std::uint32_t> m_open; ///< messages and operations that have not ended, in order
};

} // namespace lightcone::render
