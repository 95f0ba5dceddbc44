#pragma once

#include "engine/scenario/parser/scenario.h"
#include "engine/trace/trace.h"

#include <cstdint>

/// When, within its instant, did an act happen? A replay that drives the simulation keeps the act's
/// position among the events. A replay that writes a scenario must express that position as a time.
namespace lightcone::session {

/// The events that count towards a position within an instant. Narration never counts.
enum class PositionPolicy : std::uint8_t {
    /// Acts and their direct effects do not count. What-ifs need this, because omitting an act must
    /// not move the other acts of its instant.
    WithoutActs,
    /// Acts and their effects count too. Mitigations count this way, and their results would change
    /// where a setting changes the number of an act's effects.
    WithActs,
};

/// Returns the number of events at the instant `at`, up to and including `last`.
std::uint64_t positionInInstant(const trace::Trace&, EventId last, Instant at, PositionPolicy);

/// A timed line runs before the steps of its instant, so an act that followed a step needs a later
/// time. The policy says how much later. Each delay appears in stored scenarios and shifts the
/// later events, so the policies cannot be merged.
enum class LineTimePolicy : std::uint8_t {
    /// For edits, whose times users read. Only a node's own step causes a delay, and not at time 0.
    NextMicrosecond,
    /// For variations of a lesson, which must stay close to the lesson's run. Only a delivery or a
    /// timer causes a delay.
    OneNanosecond,
    /// For the search, whose acts often follow the effects of a delayed act. Any event causes a
    /// delay, and each delay is one nanosecond longer than the previous one.
    GrowingNanoseconds,
};

/// Gives the acts of a run the times of the lines that repeat them.
class LineClock
{
public:
    explicit LineClock(LineTimePolicy policy)
        : m_policy(policy)
    {
    }

    /// Returns the time for an act that happened at `at`, after the event `last`. Events up to
    /// `ignored` cause no delay. With GrowingNanoseconds, call this in the order of the acts.
    Instant timeAfter(const trace::Trace&, EventId last, Instant at, EventId ignored = {});

private:
    LineTimePolicy m_policy;
    Duration m_delay{};
    Instant m_previous{};
};

/// Returns the time of the line that replaces a manual act (`at #812+1ms …`) in an edited scenario.
Instant timeOfManualAct(const trace::Trace&, const scenario::parser::LineTiming&);

} // namespace lightcone::session
