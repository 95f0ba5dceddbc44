#pragma once

#include "engine/analysis/checkers/verdict.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/trace/lanes.h"
#include "engine/trace/trace.h"

#include <cstdint>
#include <memory>
#include <string>

namespace lightcone::real::support::hosting {

/// Records the events of a run with their numbers and times.
class Journal
{
public:
    explicit Journal(trace::RunInfo);

    /// Returns the time of the input that is being handled, measured from the start of the run.
    [[nodiscard]] Instant now() const { return m_now; }

    /// Like now(), but excludes the time in which the run waited for the user. Timeouts and
    /// schedules use this time.
    [[nodiscard]] Instant activeTime() const { return m_activeTime; }

    void setTime(Instant now, Instant played)
    {
        m_now = now;
        m_activeTime = played;
    }

    /// Switches to a new trace that has the same events and the given description.
    void setAbout(trace::RunInfo);

    /// Records the event at the current time.
    EventId add(trace::Event);

    /// Colours the node's timeline lane by this role and epoch, from the newest event on.
    void recordRole(NodeId node, const describe::Value& role, const describe::Value& epoch)
    {
        m_lanes.recordStep(last(), node, role, epoch);
    }

    /// Records the verdict of a rule that does not hold. `rule` is the rule's index on the card.
    EventId recordVerdict(const analysis::checkers::Verdict&, std::size_t rule);

    /// Records an event whose payload is text.
    EventId addTextEvent(trace::Kind, NodeId, EventId cause, std::string text,
                         std::uint16_t tag = 0, std::uint8_t detail = 0);

    [[nodiscard]] EventId last() const { return EventId(m_trace->size()); }
    [[nodiscard]] std::uint64_t size() const { return m_trace->size(); }
    [[nodiscard]] const std::shared_ptr<trace::Trace>& trace() const { return m_trace; }

private:
    Instant m_now{};
    Instant m_activeTime{};
    std::shared_ptr<trace::Trace> m_trace;
    trace::LaneRecorder m_lanes;
};

} // namespace lightcone::real::support::hosting
