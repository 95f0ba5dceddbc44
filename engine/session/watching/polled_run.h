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
    Instant at{}; ///< the time since the watch began
    node::Member member{};
    describe::Value state{}; ///< has the card's state shape; empty if the member is silent
    std::string whyNoResponse{}; ///< empty if this step has only notes
    std::vector<std::string> notes{};
    std::vector<trace::LinkState> links{}; ///< all links that are known to be cut
};

/// The states of a polled run, and the time of day at which it began.
class PolledStates final : public trace::LoggedStates
{
public:
    using LoggedStates::LoggedStates;

private:
    friend class PolledRun;

    trace::TimeOfDay m_began{}; ///< when the watch began
    Instant m_origin{}; ///< the watch's time at the trace's time 0
};

/// Turns polls into a trace with states. The class reads no clock. Use it on one thread.
class PolledRun
{
public:
    /// `began` is the time of day at the watch's time 0. `origin` is the watch's time at which this
    /// run begins.
    PolledRun(trace::RunInfo, trace::TimeOfDay began, Instant origin);

    /// Returns a run that begins with another run's states after the event `after`, and copies the
    /// following events up to `last`. `note` becomes an event after the step of `noted`.
    static PolledRun partOf(const PolledStates&, EventId after, EventId last, EventId noted = {},
                            const std::string& note = {});

    /// Adding a new member creates a new trace with the same events.
    void addMember(const node::Member&);

    /// The sample's member must have been added, or be unset.
    void addPoll(const PollSample&);

    [[nodiscard]] const std::shared_ptr<const PolledStates>& states() const { return m_states; }
    [[nodiscard]] trace::TracePtr trace() const { return m_trace; }
    [[nodiscard]] EventId last() const { return EventId(m_trace->size()); }

    /// Converts a time of the watch to the run's time.
    [[nodiscard]] Instant timeOf(Instant) const;

    /// Returns the approximate memory of the run's events and states.
    [[nodiscard]] std::uint64_t bytes() const { return m_bytes; }

    /// The memory of an event with a typical state.
    static constexpr std::uint64_t usualEventBytes = 300;

private:
    EventId record(trace::Event, std::string text = {});
    void storeState(EventId, const PollSample&);

    void renewStates(trace::TimeOfDay began, Instant origin);

    std::shared_ptr<trace::Trace> m_trace;
    std::shared_ptr<trace::StateLog> m_log = std::make_shared<trace::StateLog>();
    std::map<NodeId, trace::Life> m_lives;
    std::shared_ptr<const PolledStates> m_states;
    trace::LaneRecorder m_lanes;
    std::uint64_t m_bytes = 0;
    bool m_hasLinks = false;
};

/// Returns the last event of the step that contains the given event, but at most `last`.
EventId endOfPoll(const trace::Trace&, EventId, EventId last);

} // namespace lightcone::session
