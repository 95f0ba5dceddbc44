#pragma once

#include "engine/scenario/interpreter/line_query.h"
#include "engine/scenario/interpreter/line_report.h"
#include "engine/scenario/interpreter/run_port.h"
#include "engine/scenario/interpreter/run_warning.h"
#include "engine/scenario/interpreter/statement.h"

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <tuple>
#include <vector>

namespace lightcone::scenario::interpreter {

/// The execution state of one line. A question that an event decides has the status Done until that
/// event.
struct LineState
{
    using Status = LineReport::Status;
    Status status = Status::NotReached;
    EventId at{};
    /// For a question: the event that decided it. For a fault with `for`: the last event when its
    /// latest occurrence had ended; unset while that occurrence lasts.
    EventId decidedAt{};
    EventId verdictAt{}; ///< for a question: the Expect event that records the verdict
    std::shared_ptr<const pacing::Focus> about{}; ///< set for a text that names its focus
    /// For a line that held: the number of events, states or operations checked.
    std::uint64_t examined = 0;
};

/// The latest point at which a lesson stops for its reader.
struct LessonStop
{
    EventId at{}; ///< the event of the text, question or verdict; unset before the first stop
    std::optional<std::size_t> verdictOf{}; ///< for a verdict: the question's line
};

/// The point at which a run skipped the rest of its scenario.
struct ScriptEnd
{
    EventId at{};
    std::size_t line = 0; ///< the first line that was not executed
};

/// A line with `for` or `every` that has begun, and whose ends or repetitions have not all run.
struct UnfinishedFault
{
    std::size_t line = 0;
    std::uint32_t completed = 0; ///< the number of leading occurrences that are over
    std::vector<EventId> lasting{}; ///< the Act events of the later occurrences that have begun
};

struct InterpreterOptions
{
    Duration maxWait = std::chrono::minutes(10); ///< the timeout of a line without `within`

    /// true if the run does not wait for its lines. README.md lists the consequences.
    bool realTime = false;
};

/// Executes the lines of a scenario on any source of runs. An Interpreter is a value: a copy
/// continues with a copy of the run. It reads no clock, so the time at which a line runs depends
/// only on the run's events.
class Interpreter
{
public:
    struct Deadline
    {
        Instant at{};
        std::size_t line = 0;
    };

    /// The lines must outlive the interpreter. An unbound query is parsed from its text.
    explicit Interpreter(std::span<const parser::PlannedLine>, InterpreterOptions = {});

    // A driver calls observe() after new events, and the other functions when they are due.

    /// Returns when the current timed wait ends. Call completeReadyLines() at that time.
    [[nodiscard]] std::optional<Instant> waitEnds(Instant now) const;

    /// Returns the line that performLine() would execute now, or nullptr.
    [[nodiscard]] const parser::PlannedLine* dueLine(Instant now) const;
    [[nodiscard]] std::optional<Deadline> deadline(Instant now) const;

    /// Evaluates the open queries, and then calls completeReadyLines().
    void observe(RunPort&);

    /// Completes the lines that need no event: waits that have ended, and conditions that hold.
    void completeReadyLines(RunPort&);

    /// Executes the due line. Returns false if the line waits for a checker; call it again later.
    bool performLine(RunPort&);
    void handleDeadline(std::size_t line, RunPort&);

    /// Executes everything that is due. For a driver that has no event order of its own to keep.
    void runDueLines(RunPort&);

    /// Returns when runDueLines() must be called if no new event occurs; Instant::max() if never.
    [[nodiscard]] Instant nextDue(Instant now) const;

    /// Concludes the lines that are still open. Call this when the run has ended.
    void finish(RunPort&);

    // Acts and texts that are not lines of the scenario

    /// Executes an act, and records the warnings that it causes.
    Result<void> performAct(const parser::PlannedLine&, RunPort&);

    /// Call this when rules were removed other than by performAct(). `before` lists the network's
    /// previous rules.
    void onRulesRemoved(const std::vector<faults::network::Network::ActiveRule>& before,
                        const faults::network::Network&);
    void recordNarration(const parser::Say&, RunPort&);
    void addWarning(RunWarning);

    /// Marks the run as failed because of the given line.
    void fail(const parser::PlannedLine&, analysis::checkers::Verdict);
    void setStopped(bool stopped) { m_stopped = stopped; }

    /// Skips all remaining lines. Expectations that have begun are still checked, so the run equals
    /// the run of the scenario without the skipped lines.
    void skipRemainingLines(EventId at);

    /// Skips the lines that another run with the same events has skipped.
    void skipRemainingLines(const ScriptEnd&);

    /// Returns true if the given lines would have behaved like the current lines up to `now`.
    [[nodiscard]] bool canAdopt(std::span<const parser::PlannedLine>, Instant now) const;

    /// Continues with the given lines. Requires canAdopt().
    void adopt(std::span<const parser::PlannedLine>);

    // Results

    [[nodiscard]] bool isStopped() const { return m_stopped; }

    /// Returns true if no line remains and no line is waiting.
    [[nodiscard]] bool isDone() const;
    [[nodiscard]] const std::vector<LineState>& lines() const { return m_states; }

    /// Returns the report of the lines. If `over` is true, no further event counts, so the lines
    /// that watch the whole run get their verdict.
    [[nodiscard]] std::vector<LineReport> report(bool over) const;
    [[nodiscard]] const std::vector<analysis::checkers::Verdict>& failures() const
    {
        return m_failures;
    }

    /// Returns the warnings, sorted by event. A rule that is still active is reported as unused
    /// only if `over` is true.
    [[nodiscard]] std::vector<RunWarning> warnings(bool over, const faults::network::Network*,
                                                   EventId last) const;

    /// Returns true if a line expects the invariant to be violated.
    [[nodiscard]] bool expectsViolation(std::string_view invariant) const;

    /// Returns the line of the latest question, until a later line is executed.
    [[nodiscard]] std::optional<std::size_t> openQuestion() const { return m_asked; }
    void closeQuestion() { m_asked.reset(); }
    [[nodiscard]] const LessonStop& newestStop() const { return m_stop; }
    [[nodiscard]] const std::optional<ScriptEnd>& end() const { return m_end; }

    /// Also lists the faults whose ends and repetitions skipRemainingLines() has skipped.
    [[nodiscard]] std::vector<UnfinishedFault> unfinishedFaults() const;

private:
    /// A query that is evaluated after every step.
    struct WatchedQuery
    {
        std::size_t line;
        std::optional<Instant> deadline{};
    };

    /// The end or the next occurrence of a fault. At the same instant, ends come first.
    struct FaultStep
    {
        Instant at{};
        bool starts = false;
        std::size_t line = 0;
        std::uint32_t occurrence = 1; ///< counted from 1
        EventId start{}; ///< for an end: the fault's Act event
        std::shared_ptr<const parser::Act> fault{}; ///< for an end: with the nodes that were hit

        bool operator<(const FaultStep& other) const
        {
            return std::tie(at, starts, line, occurrence)
                < std::tie(other.at, other.starts, other.line, other.occurrence);
        }
    };

    /// Why a line failed.
    struct FailureReason
    {
        std::string what{}; ///< "does not hold"
        std::string values{}; ///< see Verdict::values
        std::string problem{}; ///< if not empty, why the line could not be checked
    };

    /// An active rule, and the warning to report if it matches no message.
    struct AddedRule
    {
        std::uint32_t id = 0;
        RunWarning ifIdle;
    };

    [[nodiscard]] Instant requestedTime() const;
    [[nodiscard]] bool isReady(Instant now) const;
    [[nodiscard]] Instant endOfWait(Instant from, const std::optional<Duration>& within) const;
    void completeLine(LineState::Status, RunPort&);
    void skipRest();

    // expectations.cpp
    LineQuery& queryOf(std::size_t line);
    QueryResult evaluateQuery(std::size_t line, RunPort&, std::optional<bool> explained = {});
    FailureReason whyNotYet(std::size_t line, std::string what, RunPort&);
    void startExpectation(std::size_t line, const parser::Expect&, RunPort&);
    void checkWatches(RunPort&);
    void concludeWithoutFailure(std::size_t line, std::uint64_t examined, RunPort&);
    void conclude(std::size_t line, bool held, const FailureReason&, RunPort&);
    void conclude(std::size_t line, const analysis::checkers::Verdict&, RunPort&);
    void startQuestion(std::size_t line, const parser::Ask&, RunPort&);
    void decideQuestion(std::size_t line, EventId by, const FailureReason&, RunPort&);
    std::vector<std::size_t> takeQuestions();
    void failQuestions(RunPort&);

    // fault_steps.cpp
    [[nodiscard]] const FaultStep* nextFaultStep() const
    {
        return m_faultSteps.empty() || m_end ? nullptr : &*m_faultSteps.begin();
    }
    void scheduleEnd(std::size_t line, std::uint32_t occurrence, RunPort&);
    void scheduleRepetition(std::size_t line, std::uint32_t occurrence, Instant began);
    void performFaultStep(RunPort&);
    void endFault(const FaultStep&, RunPort&);

    // warnings.cpp
    void warnIfLate(std::size_t line, Instant expected, Instant earliest, Instant began,
                    EventId at);

    std::span<const parser::PlannedLine> m_lines;
    InterpreterOptions m_options;
    std::vector<LineState> m_states;
    std::size_t m_next = 0;
    Instant m_arrived{}; ///< when the previous line finished
    Instant m_earliest{}; ///< the earliest possible m_arrived, from the lines' times alone
    Instant m_began{}; ///< when the current line began to wait
    std::optional<EventId> m_awaitedHistoryEnd; ///< the end of the history whose verdict is awaited
    std::vector<WatchedQuery> m_watches;
    std::set<FaultStep> m_faultSteps;
    /// By line, for lines that are open or refer to the past.
    std::map<std::size_t, LineQuery> m_queries;
    /// The lines whose query applies "preceded by" to a state.
    std::vector<std::size_t> m_askPastStates;
    std::vector<analysis::checkers::Verdict> m_failures;
    std::optional<std::size_t> m_asked;
    bool m_stopped = false;
    LessonStop m_stop;
    std::optional<ScriptEnd> m_end;
    std::vector<RunWarning> m_warnings; ///< only the first warnings are kept
    std::size_t m_omittedWarnings = 0; ///< the number of warnings that were not kept
    std::vector<AddedRule> m_rules;
};

/// Wraps the lines of a scenario whose queries cannot be bound before the run starts.
std::vector<parser::PlannedLine> unboundLines(const std::vector<parser::Line>&);

} // namespace lightcone::scenario::interpreter
