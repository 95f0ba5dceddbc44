#pragma once

#include "engine/scenario/offers.h"
#include "engine/session/playback/breakpoint.h"
#include "engine/session/runner/recording.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// Runs and judges what a lesson offers. Each try, solution and choice is a scenario of its own, so
/// a session shows it as a branch. Nothing here has a thread: call the slow parts on a worker.
namespace lightcone::session {

/// The lesson, then the lines, then a text that says `then` unless that is empty. Its run has the
/// events of the lesson, and more.
std::string lessonWith(const scenario::Scenario&, const std::vector<std::string>& lines,
                       const std::string& then = {});

/// Watches a growing run for a task's goal.
class TaskJudge
{
public:
    /// Only events after `after` count. The error is the goal's.
    static Result<TaskJudge> of(const scenario::Task&, trace::TracePtr, EventId after);

    /// Judges the events up to `last`. Returns the event at which the goal was reached; none if not
    /// yet. The cost grows with the new events, but "not linearizable" reads the whole history.
    /// Cancelling ends the reading of states. The judge is of no use after that.
    EventId advance(const trace::StateSource&, EventId last, const Progress& = {});

private:
    TaskJudge(trace::TracePtr, EventId after);
    [[nodiscard]] EventId violationUpTo(EventId last) const;
    EventId answerUpTo(const trace::StateSource&, EventId last, const Progress&);

    trace::TracePtr m_trace;
    EventId m_after;
    EventId m_judged;
    EventId m_reached{};
    bool m_wantsViolation = false;
    std::optional<std::size_t> m_invariant{};
    std::optional<Breakpoint> m_query{};
    bool m_asksStates = false;
};

/// The run so far with another choice of a control: the same seed and the same acts at the same
/// times, without texts, questions and expectations. It ends at `now`. A choice of a setting counts
/// from the beginning; lines are executed at `now`. `scenario` is the one that made the trace.
std::string runWithChoice(const scenario::Scenario&, const trace::Trace&, EventId last, Instant now,
                          const scenario::Control&, std::size_t choice);

/// Whether clients were given a load in a text of runWithChoice().
bool hasLoad(std::string_view run);

/// What clients got from a run.
struct Figures
{
    std::uint64_t done = 0;
    std::uint64_t failed = 0; ///< refused, or without an answer in time
    Duration p50{};
    Duration p99{};
    std::uint64_t broken = 0; ///< invariants

    /// Whether these are better in a figure of a scenario::Claim; nothing for another word.
    [[nodiscard]] std::optional<bool> beat(const Figures& other, std::string_view figure) const;
};

/// How far figuresOfChoice() runs on.
constexpr Duration figuresAhead = std::chrono::seconds(4);

/// Runs a text of runWithChoice() on for figuresAhead. It counts the operations of the whole run
/// for a setting, and those that arrive after the choice for lines.
Result<Figures> figuresOfChoice(const std::string& text, const scenario::Control&,
                                const std::vector<scenario::Setting>& overrides = {},
                                const Progress& = {});

/// Runs every try, solution and choice of a lesson, and each claim for ten seeds. One sentence for
/// each that fails.
std::vector<std::string> flawsOfOffers(const scenario::PlanPtr&, const Progress& = {});

/// Whether a saved session solves a task.
struct Grade
{
    std::string branch{}; ///< the first that solves it; its name may be empty
    EventId reached{}; ///< none if no branch does
    Instant at{};
};

/// One grade for each task of the lesson. A branch counts if it has the lesson's cluster, but for
/// what controls set, and only the student's own acts after the lesson's lines.
Result<std::vector<Grade>> grade(const scenario::PlanPtr& lesson, std::string_view session,
                                 const std::string& file, const Progress& = {});

} // namespace lightcone::session
