#pragma once

#include "engine/trace/state_log.h"
#include "engine/trace/time_of_day.h"
#include "engine/trace/trace.h"

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace lightcone::session {

/// One step of a run that is only polled.
struct PollSample
{
    Instant at{}; ///< since the watch began
    node::Member member{};
    describe::Value state{}; ///< of the card's shape; nothing if the member is silent
    std::string whyNoResponse{}; ///< why; empty if this step has only notes
    std::vector<std::string> notes{};
    std::vector<trace::LinkState> links{}; ///< all that are known to be cut
};

/// The states of a polled run, and the time of day at which it began.
class PolledStates final : public trace::LoggedStates
{
public:
    using LoggedStates::LoggedStates;

private:
    friend class PolledRun;

    trace::TimeOfDay m_began{}; ///< the watch
    Instant m_origin{}; ///< the watch's time at the trace's time 0
};

/// Turns polls into a trace with states. It reads no clock. For one thread.
class PolledRun
{
public:
    /// began: the time of day at the watch's time 0. origin: the watch's time at which this run
    /// begins.
    PolledRun(trace::RunInfo, trace::TimeOfDay began, Instant origin);

    /// A run that begins with the states after one event of another, and has its events from there
    /// up to `last`. `note` becomes an event after the step of `noted`.
    static PolledRun partOf(const PolledStates&, EventId after, EventId last, EventId noted = {},
                            const std::string& note = {});

    /// A member that is new makes a new trace with the same events.
    void addMember(const node::Member&);

    /// Its member must be known, or none.
    void addPoll(const PollSample&);

    [[nodiscard]] const std::shared_ptr<const PolledStates>& states() const { return m_states; }
    [[nodiscard]] trace::TracePtr trace() const { return m_trace; }
    [[nodiscard]] EventId last() const { return EventId(m_trace->size()); }

    /// The run's time at a time of the watch.
    [[nodiscard]] Instant timeOf(Instant) const;

    /// About the memory that its events and states take.
    [[nodiscard]] std::uint64_t bytes() const { return m_bytes; }

    /// What an event with a usual state takes.
    static constexpr std::uint64_t usualEventBytes = 300;

private:
    EventId record(trace::Event, std::string text = {});
    void storeState(EventId, NodeId, const describe::Value& state);

    void renewStates(trace::TimeOfDay began, Instant origin);

    std::shared_ptr<trace::Trace> m_trace;
    std::shared_ptr<trace::StateLog> m_log = std::make_shared<trace::StateLog>();
    std::map<NodeId, trace::Life> m_lives;
    std::shared_ptr<const PolledStates> m_states;
    trace::LaneRecorder m_lanes;
    std::uint64_t m_bytes = 0;
    bool m_hasLinks = false;
};

/// The last event of the step that this event belongs to, as far as `last`.
EventId endOfPoll(const trace::Trace&, EventId, EventId last);

} // namespace lightcone::session
