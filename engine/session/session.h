#pragma once

#include "engine/analysis/checkers/checks.h"
#include "engine/core/error.h"
#include "engine/core/ids.h"
#include "engine/core/progress.h"
#include "engine/core/time.h"
#include "engine/node/card.h"
#include "engine/scenario/interpreter/run_warning.h"
#include "engine/scenario/pacing/focus.h"
#include "engine/session/abilities.h"
#include "engine/session/status.h"
#include "engine/trace/state.h"
#include "engine/trace/state_source.h"
#include "engine/trace/symptom.h"
#include "engine/trace/trace.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::session {

using BranchId = Id<struct BranchTag, std::uint32_t>;
using StatePtr = std::shared_ptr<const trace::ClusterState>;

/// How fast virtual time passes while playing.
struct Pace
{
    enum class Kind : std::uint8_t {
        Manual, ///< nothing happens until the user picks the next event
        Scaled, ///< `factor` seconds of virtual time per second
        Unbounded, ///< as fast as possible
    };
    Kind kind = Kind::Scaled;
    double factor = 0.05;
    friend bool operator==(const Pace&, const Pace&) = default;
};

/// How much of a step a simulation completes after each act of the user.
enum class Stepping : std::uint8_t {
    Off, ///< nothing happens until the run plays
    CompletesSyncs, ///< nodes boot, due lines of the scenario run, and disks finish their syncs
    ShowsSyncs, ///< like CompletesSyncs, but the user chooses when each sync finishes
};

struct UnsimulatedRun;

/// A branch of a run. Every branch except the first forks from another branch at some event.
struct Branch
{
    BranchId id;
    std::string name;
    BranchId parent{}; ///< unset for the first branch
    EventId forkedAt{}; ///< the last event shared with the parent
    trace::TracePtr trace{};
    std::uint64_t events = 0; ///< the number of published events
    Instant now{}; ///< the current virtual time
    Abilities abilities{};
    /// Equal for branches of the same scenario; unset for the scenario that was opened.
    BranchId scenarioRoot{};

    /// The states at the branch's events; nullptr if unknown. They still belong to `trace` after an
    /// undo.
    std::shared_ptr<const trace::StateSource> states{};

    /// Set for a saved branch that has not been shown yet. Its trace then has the notes, but no
    /// events, and `events` is 0. See withEvents().
    std::shared_ptr<const UnsimulatedRun> unsimulated{};

    /// The branch's own acts that continue the choice of an earlier act, in order.
    std::vector<EventId> joinedActs{};
};

/// What is known about a saved branch before it is simulated.
struct UnsimulatedRun
{
    std::uint64_t events = 0;
    Instant forkTime{}; ///< exact if an act began the branch; otherwise estimated
    std::function<Result<void>(Branch&, const Progress&)> simulateInto{};
};

/// Returns the branch with its events and states. Simulates a saved branch that has not been shown,
/// on the calling thread; the session does not keep that run.
Result<Branch> withEvents(Branch, const Progress&);

/// A step of a branch's Undo history.
struct HistoryStep
{
    std::string name{}; ///< the name of an edit, or the lines of acts; empty if unknown
    bool isEdit = false;
    std::vector<std::string> lines{}; ///< the acts, if the step is no edit
};

/// What an edit has done beside the change that the user asked for.
struct EditReport
{
    /// A later line that no longer applies, and has become a comment.
    struct SkippedLine
    {
        Instant at{};
        std::string line{};
        std::string why{};
    };
    std::vector<SkippedLine> skipped{};
    bool forkedForNotes = false; ///< true if the old run stays as a branch because of its notes
};

/// The result of a scenario line that asks, expects or narrates.
struct LineResult
{
    /// A question is Waiting until it is answered and, if an event decides it, until that event.
    /// Then it is Passed if the user's answer is right, and Failed otherwise. It is also Failed if
    /// the deciding event never came; `decidedAt` is then unset.
    enum class State : std::uint8_t { NotReached, Waiting, Passed, Failed, Narrated, NotChecked };
    enum class Kind : std::uint8_t { Say, Ask, Expect };
    std::size_t line = 0; ///< the line number in the scenario's text, from 1
    std::string text;
    State state = State::NotReached;
    EventId at{};
    Kind kind = Kind::Expect; ///< Expect is also used for a line that could not be executed

    /// For Say and Ask: the focus that the line names. If it is empty, use
    /// scenario::pacing::focusOf().
    scenario::pacing::Focus about{};

    std::string failureReason{}; ///< why the line failed or was not checked

    // For Ask:
    std::vector<std::string> choices{};
    std::optional<std::string> correctAnswer{}; ///< set if the scenario gives the answer
    std::string because{}; ///< why that answer is correct
    std::optional<std::string> userAnswer{}; ///< the user's answer on this branch
    bool isDecidedByEvent = false; ///< true if the question has a `when`
    EventId decidedAt{}; ///< the deciding event; unset until it happens
    /// The state fields that give the answer away ("role", "commitIndex"). They are hidden while
    /// the question is open.
    std::vector<std::string> hiddenFields{};
};

/// A question to the user. The run pauses until it is answered.
struct Question
{
    std::size_t line = 0;
    std::string text;
    std::vector<std::string> choices;
};

/// A real node and its connection.
struct LiveNode
{
    enum class State : std::uint8_t {
        Connecting,
        Connected,
        Silent, ///< connected, but the node sends nothing
        Unreachable,
        Ended, ///< the node's process has ended
        Refused, ///< the node rejected the connection, or is not the expected node
    };
    NodeId id;
    std::string name;
    std::string address; ///< the address of the control port
    State state = State::Connecting;
    std::string why{}; ///< the reason for Unreachable, Ended or Refused, in one sentence
    std::string whyNoFaults{}; ///< why faults cannot be injected; empty if they can
    std::string whyNoRequests{}; ///< why requests cannot be sent; empty if they can
    Duration clockOffset{}; ///< how far the node's clock is ahead of this machine's
    /// For a member of a started system: the shell command that connects the system's own client.
    std::string connectCommand{};
    friend bool operator==(const LiveNode&, const LiveNode&) = default;
};

/// A fault that an operator has injected into real nodes, and that is still active.
struct InjectedFault
{
    std::string line; ///< the fault as a scenario line
    std::string by; ///< the name on the operator's certificate; may be empty
    std::string repairLine; ///< the line that ends the fault
    friend bool operator==(const InjectedFault&, const InjectedFault&) = default;
};

/// How closely a session follows real nodes.
struct FollowStatus
{
    enum class Kind : std::uint8_t {
        Steps,
        PollsFirst, ///< the session shows the nodes' polled status until their steps arrive
        /// Only polls, without messages or checks, because there is too much data or the steps
        /// cannot be replayed.
        PollsOnly,
    };
    Kind kind = Kind::Steps;
    Duration lag{}; ///< the time from the latest replayed step to now; 0 if the session keeps up
    std::uint64_t bytes = 0; ///< the size of the states, if they are too large to be drawn whole
    std::uint64_t maxBytes = 0; ///< the state size above which the session only polls
    friend bool operator==(const FollowStatus&, const FollowStatus&) = default;
};

/// A variant of the scenario that runs as a separate branch: a try, a solution, or other settings.
struct ScenarioVariant
{
    std::string scenario;
    std::string name; ///< the name of the variant's branch
};

class ProgramOutput;

/// The state of a session at one moment. Cheap to copy, and complete: a view needs nothing else.
struct Snapshot
{
    bool running = false;
    bool finished = false; ///< true if no further event will happen without the user
    Pace pace{};
    BranchId current{};
    std::vector<Branch> branches{};
    std::vector<analysis::checkers::Check> checks{};
    std::vector<LineResult> lineResults{};
    std::vector<scenario::interpreter::RunWarning> warnings{};
    EventId opensAt{}; ///< the event at which a saved session was left; unset for other runs
    std::vector<LiveNode> nodes{}; ///< set if the session watches real nodes
    FollowStatus following{};
    std::vector<InjectedFault> injected{};
    /// The real nodes' current symptoms, whichever event is shown.
    std::vector<trace::Symptom> symptoms{};
    /// The output of the programs that the session has started, if any.
    std::shared_ptr<const ProgramOutput> output{};
    std::optional<Question> question{};
    Status status{};
    std::string problem{}; ///< why the last act failed; empty if it succeeded
    /// True if the current branch is a simulation outside any lesson. An edit then replaces the
    /// branch's run instead of forking it.
    bool isFreeSimulation = false;
    HistoryStep undoStep{}; ///< what Session::undo() would revert
    HistoryStep redoStep{}; ///< what Session::redo() would restore
    std::shared_ptr<const EditReport> lastEdit{}; ///< a new object for each edit
    std::uint64_t variants = 0; ///< the number of the last runVariant() that has finished
    std::uint64_t commands = 0; ///< how many of Session::commandsQueued() have been executed
    std::uint64_t revision = 0; ///< changes whenever another member or the size of a branch changes

    [[nodiscard]] const Branch& branch() const;
};

class LiveWatch;

/// A run that a user watches and controls. Call all functions from one thread, usually the
/// window's. The functions never wait for the engine: acts are queued for the engine's thread, and
/// their result appears in the next snapshot. Callbacks run on the engine's thread.
class Session
{
public:
    Session() = default;
    Session(const Session&) = delete;
    Session& operator=(const Session&) = delete;
    virtual ~Session() = default;

    [[nodiscard]] virtual Snapshot snapshot() const = 0;

    /// Tells the session how often snapshots are taken. A playing simulation can then wake less
    /// often, without changing its pace.
    virtual void setFrameInterval(Duration) { }

    /// Returns the number of commands queued so far. A snapshot whose `commands` has reached this
    /// number shows the effects of all of them.
    [[nodiscard]] virtual std::uint64_t commandsQueued() const { return 0; }

    /// Computes the state right after an event of a branch; EventId{} means before the first event.
    /// A newer call cancels older calls that have not started, and their callbacks get nullptr.
    virtual void stateAt(BranchId, EventId, std::function<void(StatePtr)> done) = 0;

    /// Returns why the user cannot execute this line now, or nullopt if it is possible.
    [[nodiscard]] virtual std::optional<std::string> whyNot(std::string_view line) const = 0;

    virtual void play(Pace) = 0;
    virtual void pause() = 0;

    /// Shows all that real nodes have recorded during a pause, and stays paused. Unlike the other
    /// functions, this one waits for the engine, so the next snapshot has the events.
    virtual void catchUp() { }

    /// Begins or ends manual stepping. A simulation completes its current step at once, and each
    /// later act with the act itself, so that one undo() reverts both.
    virtual void setStepping(Stepping) { }

    /// Executes the next `steps` events (deliveries, timers, scenario lines), then pauses.
    virtual void step(std::uint64_t steps = 1) = 0;

    /// Runs until the query holds after a step (a breakpoint), or nothing is left to do. Returns an
    /// error if the query is invalid.
    virtual Result<void> runUntil(std::string_view query) = 0;
    virtual void runFor(Duration) = 0;

    /// Runs as fast as possible, and pauses at the next text, the next question, the event that
    /// decides an answered question, or the end of the scenario. Does nothing in a live run, which
    /// has no texts.
    virtual void runToNextText() = 0;

    /// Runs as fast as possible, and pauses after the scenario's last line or at a question. Does
    /// nothing if no line is left, or if the run is not a simulation.
    virtual void runToEnd() { }

    /// Executes a line of the scenario language ("crash n3", "cut n1 n2", "request put x 1", "pick
    /// #812") at an event of the current branch. If `at` is not the last event, a new branch begins
    /// there and becomes current. Returns only syntax errors; an impossible act is reported in
    /// Snapshot::problem.
    virtual Result<void> act(std::string_view line, EventId at) = 0;

    /// Creates a branch that shares everything up to that event, and switches to it.
    virtual void fork(EventId at, std::string name) = 0;

    /// Adds a branch that runs another scenario from its start. The new branch is current when the
    /// call returns. Returns false if this session does not support such a branch.
    virtual bool addBranch(const std::string& /*scenario*/, const std::string& /*name*/)
    {
        return false;
    }

    /// Runs a variant to its last line, past its questions, and then makes it the current branch.
    /// The variant replaces the previous variant, unless the user has changed that branch. Returns
    /// the number that Snapshot::variants has once the variant has finished. If the variant could
    /// not run, Snapshot::problem then gives the reason.
    virtual std::uint64_t runVariant(ScenarioVariant) { return 0; }

    /// While `follows` is false, no question is open, and a branch that continues skips the rest of
    /// its scenario permanently. A fork from an earlier event has the whole scenario again.
    virtual void followScript(bool /*follows*/) { }

    /// Simulates a saved branch first, if it has not been shown yet.
    virtual void switchTo(BranchId) = 0;
    virtual void rename(BranchId, std::string name) = 0;
    virtual void remove(BranchId) = 0;

    /// Reverts the last step of the current branch: removes an act and everything after it, or
    /// restores the run from before an edit. redo() restores the step.
    virtual void undo() = 0;
    virtual void redo() = 0;
    [[nodiscard]] virtual bool canUndo() const = 0;
    [[nodiscard]] virtual bool canRedo() const = 0;

    virtual void answer(std::string choice) = 0;

    /// Returns the current branch as a scenario that replays the identical trace, or an error if no
    /// such scenario exists.
    [[nodiscard]] virtual Result<std::string> toScenarioText() const = 0;

    /// Like toScenarioText(), and adds the other branches as comments, as far as scenarios can
    /// repeat them. The saved session opens at the event `shown`.
    [[nodiscard]] virtual Result<std::string> toSessionText(EventId /*shown*/) const
    {
        return toScenarioText();
    }

    /// Returns the flight recorder, or nullptr if the session watches no real nodes.
    virtual LiveWatch* liveWatch() { return nullptr; }

    /// Writes the current branch to a .lightcone file, on the calling thread.
    virtual Result<void> save(const std::string& path, const Progress&) = 0;

    /// Calls act() for each line, all on one branch. One undo() reverts all the lines. A new branch
    /// gets `branchName`, or else the first line as its name.
    virtual Result<void> actTogether(const std::vector<std::string>& lines, EventId at,
                                     const std::string& /*branchName*/)
    {
        for (const auto& line : lines) {
            if (auto done = act(line, at); !done) {
                return done;
            }
        }
        return {};
    }
};

} // namespace lightcone::session
