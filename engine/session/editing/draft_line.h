#pragma once

#include "engine/scenario/parser/scenario.h"

#include <algorithm>
#include <list>

namespace lightcone::session {

/// Returns true for a line with `at #`.
inline bool isManualLine(const scenario::parser::Line& line)
{
    return line.when && line.when->kind == scenario::parser::LineTiming::Kind::Event;
}

inline bool isWaitingLine(const scenario::parser::Line& line)
{
    return std::holds_alternative<scenario::parser::RunFor>(line.statement)
        || std::holds_alternative<scenario::parser::Until>(line.statement);
}

/// A later occurrence of a line with `every`.
struct LaterOccurrence
{
    EventId event{}; ///< unset if the run skipped the occurrence
    faults::actions::Act pinned{};
};

/// A scenario statement together with its effect in a run, or the text between two statements.
struct DraftLine
{
    std::string text{}; ///< whole physical lines
    std::optional<scenario::parser::Line> line{};
    std::string comment{}; ///< the comment lines right above the statement, which move with it
    Instant begin = Instant::max(); ///< Instant::max() if unknown
    Instant end = Instant::max(); ///< later than `begin` only for `run` and `until`
    EventId event{}; ///< the statement's Act event
    /// The act, with the names of the targets that it hit.
    std::optional<faults::actions::Act> pinned{};
    std::string obsolete{}; ///< why the run omitted the statement
    bool lostRepair = false; ///< true if the run omitted the repair at the end of the `for`
    bool needsTime = false; ///< true if the statement needs an `at` even if it is not an act
    bool isEdited = false;
    bool lostRepeats = false; ///< true if the run omitted the occurrences after `repeats`
    bool isOptional = false; ///< true if the statement is dropped without a comment if it fails
    /// Identifies the act: `event`, or a number above all events if the run has not reached it.
    EventId key{};
    std::vector<LaterOccurrence> repeats{}; ///< as far as the run has reached them
    std::vector<EventId> ended{}; ///< for a repair: the keys of the faults that it ends

    template <class T>
    [[nodiscard]] const T* as() const
    {
        return line ? std::get_if<T>(&line->statement) : nullptr;
    }
    [[nodiscard]] bool isManual() const { return line && isManualLine(*line); }
    [[nodiscard]] bool isScripted() const { return line && !isManual(); }
    [[nodiscard]] bool waits() const { return line && isWaitingLine(*line); }

    /// Returns the pinned act, or else the written one. The statement must be an act.
    [[nodiscard]] const faults::actions::Act& act() const
    {
        return pinned ? *pinned : std::get<faults::actions::Act>(line.value().statement);
    }
    [[nodiscard]] faults::actions::Repetition repetition() const
    {
        return line.value().repetition.value_or(faults::actions::Repetition{});
    }

    /// Removes the statement, and keeps its comments.
    void erase();

    /// Changes the statement, and keeps the comments and the spelling of the unchanged parts.
    void rewrite(const scenario::parser::Line&);
    void setTime(std::optional<Instant>);
    void setLength(std::optional<Duration>);
    void setRepetition(faults::actions::Repetition);
    void setStatement(scenario::parser::Statement);
    void pin(const faults::actions::Act&);
};

using DraftLines = std::list<DraftLine>;

/// Splits a scenario's text into its statements and the text between them.
DraftLines splitIntoLines(const scenario::parser::Scenario&);

std::string textOf(const DraftLines&);

/// Returns the number of the edited line in textOf(); 0 if no line is edited.
std::size_t editedLineOf(const DraftLines&);

/// Returns when a line begins if the previous line finishes at `clock`; nullopt if unknown.
std::optional<Instant> startOfLine(const scenario::parser::Line&, std::optional<Instant> clock);

/// Returns when a line that begins at `start` finishes; nullopt if only the run can tell.
std::optional<Instant> finishOfLine(const scenario::parser::Line&, std::optional<Instant> start);

/// Returns from + time, clamped to avoid an overflow.
inline Instant saturatedSum(Instant from, Duration time)
{
    return from + std::clamp(time, Duration::zero(), Instant::max() - from);
}

/// Returns the start of a repeated fault's occurrence. `index` counts from 0.
inline Instant startOfOccurrence(Instant first, faults::actions::Repetition repetition,
                                 std::uint32_t index)
{
    return index == 0
        ? first
        : saturatedSum(first, std::min(repetition.period, Duration::max() / index) * index);
}

} // namespace lightcone::session
