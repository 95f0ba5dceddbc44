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
#include <span>
#include <vector>

namespace lightcone::scenario::interpreter {

/// The state of one line. A question that an event decides is Done until then.
struct LineState
{
    using Status = LineReport::Status;
    Status status = Status::NotReached;
    EventId at{};
    EventId decidedAt{}; ///< for a question: the event that decided it
    EventId verdictAt{}; ///< for a question: the Expect event that says so
    std::shared_ptr<const pacing::Focus> about{}; ///< for a text that says what it is about
    std::uint64_t examined = 0; ///< events, states or operations, when it has held
};

/// The newest moment at which a lesson stops.
struct LessonStop
{
    EventId at{}; ///< the text, question or verdict; none yet
    std::optional<std::size_t> verdictOf{}; ///< the question's line
};

/// Where a run has left the rest of its scenario out.
struct ScriptEnd
{
    EventId at{};
    std::size_t line = 0; ///< the first line that was not done
};

struct InterpreterOptions
{
    Duration maxWait = std::chrono::minutes(10); ///< of a line without `within`

    /// The run does not wait for its lines. README.md lists what follows from that.
    bool realTime = false;
};

/// Executes the lines of a scenario on any source of runs. It is a value: a copy continues with a
/// copy of the run. It reads no clock, and when a line runs depends only on the run's events.
class Interpreter
{
public:
    struct Deadline
    {
        Instant at{};
        std::size_t line = 0;
    };

    /// The lines must outlive it. A query that is not bound is read from its text.
    explicit Interpreter(std::span<const parser::PlannedLine>, InterpreterOptions = {});

    // A driver calls observe() after new events, and the other functions in their time.

    /// The end of a wait for a time; then settle() is due.
    [[nodiscard]] std::optional<Instant> waitEnds(Instant now) const;

    /// The line that performLine() would do now; nullptr if there is none.
    [[nodiscard]] const parser::PlannedLine* dueLine(Instant now) const;
    [[nodiscard]] std::optional<Deadline> deadline(Instant now) const;

    /// Judges the open queries, and settles.
    void observe(RunPort&);

    /// Completes lines that need no event: waits that are over, and conditions that hold.
    void completeReadyLines(RunPort&);

    /// False if the line waits for a judge; call it again later.
    bool performLine(RunPort&);
    void handleDeadline(std::size_t line, RunPort&);

    /// For a driver that has no order of its own to keep: does all that is due.
    void runDueLines(RunPort&);

    /// When serve() is due without a new event; Instant::max() if never.
    [[nodiscard]] Instant nextDue(Instant now) const;

    /// The run has ended: concludes the lines that are still open.
    void finish(RunPort&);

    // Acts and texts that are no lines of the script

    /// Does an act, and keeps what there is to say about it.
    Result<void> performAct(const parser::PlannedLine&, RunPort&);

    /// Rules have gone in another way. before: the network's rules until then.
    void onRulesRemoved(const std::vector<faults::network::Network::ActiveRule>& before,
                        const faults::network::Network&);
    void recordNarration(const parser::Say&, RunPort&);
    void addWarning(RunWarning);

    /// Fails the run for a line.
    void fail(const parser::PlannedLine&, analysis::checkers::Verdict);
    void setStopped(bool stopped) { m_stopped = stopped; }

    /// Skips all lines that are left. Expectations that have begun are still judged, so the run is
    /// that of the scenario without those lines.
    void skipRemainingLines(EventId at);

    /// Repeats what another run of the same events did.
    void skipRemainingLines(const ScriptEnd&);

    /// Whether these lines would have done the same as its own up to `now`.
    [[nodiscard]] bool canAdopt(std::span<const parser::PlannedLine>, Instant now) const;

    /// Continues with them. Requires canAdopt().
    void adopt(std::span<const parser::PlannedLine>);

    // Results

    [[nodiscard]] bool isStopped() const { return m_stopped; }

    /// Whether no line is left, and none waits for something to happen.
    [[nodiscard]] bool isDone() const;
    [[nodiscard]] const std::vector<LineState>& lines() const { return m_states; }

    /// over: no further event counts, so a line that watches the whole run has its verdict.
    [[nodiscard]] std::vector<LineReport> report(bool over) const;
    [[nodiscard]] const std::vector<analysis::checkers::Verdict>& failures() const
    {
        return m_failures;
    }

    /// By event. A rule that is still in force is idle only if the run is over.
    [[nodiscard]] std::vector<RunWarning> warnings(bool over, const faults::network::Network*,
                                                   EventId last) const;

    /// Whether a line expects that invariant to break.
    [[nodiscard]] bool expectsViolation(std::string_view invariant) const;

    /// The line with the newest question, until a later line is executed.
    [[nodiscard]] std::optional<std::size_t> openQuestion() const { return m_asked; }
    void closeQuestion() { m_asked.reset(); }
    [[nodiscard]] const LessonStop& newestStop() const { return m_stop; }
    [[nodiscard]] const std::optional<ScriptEnd>& end() const { return m_end; }

private:
    /// A query that is evaluated after every step.
    struct WatchedQuery
    {
        std::size_t line;
        std::optional<Instant> deadline{};
    };

    /// Why a line failed.
    struct FailureReason
    {
        std::string what{}; ///< "does not hold"
        std::string values{}; ///< as in Verdict
        std::string problem{}; ///< if set, the line could not be judged
    };

    /// A rule that is in force, and the remark that it gets if no message meets it.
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

    // remarks.cpp
    void warnIfLate(std::size_t line, Instant expected, Instant earliest, Instant began,
                    EventId at);

    std::span<const parser::PlannedLine> m_lines;
    InterpreterOptions m_options;
    std::vector<LineState> m_states;
    std::size_t m_next = 0;
    Instant m_arrived{}; ///< when the previous line was done
    Instant m_earliest{}; ///< the earliest time for that, by the times of the lines alone
    Instant m_began{}; ///< when the current line began to wait
    std::optional<EventId> m_awaitedHistoryEnd; ///< the end of the history whose verdict is awaited
    std::vector<WatchedQuery> m_watches;
    std::map<std::size_t, LineQuery> m_queries; ///< of the lines that are open, or that look back
    std::vector<std::size_t> m_askPastStates; ///< the lines that ask what was "preceded by" a state
    std::vector<analysis::checkers::Verdict> m_failures;
    std::optional<std::size_t> m_asked;
    bool m_stopped = false;
    LessonStop m_stop;
    std::optional<ScriptEnd> m_end;
    std::vector<RunWarning> m_warnings; ///< the first ones
    std::size_t m_omittedWarnings = 0; ///< how many others there are
    std::vector<AddedRule> m_rules;
};

/// The lines of a scenario whose queries cannot be bound before the run.
std::vector<parser::PlannedLine> unboundLines(const std::vector<parser::Line>&);

} // namespace lightcone::scenario::interpreter
