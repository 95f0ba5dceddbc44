#pragma once

#include "engine/scenario/parser/scenario.h"

#include <algorithm>
#include <list>

namespace lightcone::session {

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

    template <class T>
    [[nodiscard]] const T* as() const
    {
        return line ? std::get_if<T>(&line->statement) : nullptr;
    }
    [[nodiscard]] bool isManual() const
    {
        return line && line->when && line->when->kind == scenario::parser::LineTiming::Kind::Event;
    }
    [[nodiscard]] bool isScripted() const { return line && !isManual(); }
    [[nodiscard]] bool waits() const
    {
        return as<scenario::parser::RunFor>() != nullptr
            || as<scenario::parser::Until>() != nullptr;
    }

    /// Changes the statement, and keeps the comments and the spelling of the unchanged parts.
    void rewrite(const scenario::parser::Line&);
    void setTime(std::optional<Instant>);
    void setLength(std::optional<Duration>);
    void setStatement(scenario::parser::Statement);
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

} // namespace lightcone::session
