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

/// A branch of a run. All but the first one fork from another branch at some event.
struct Branch
{
    BranchId id;
    std::string name;
    BranchId parent{}; ///< none for the first branch
    EventId forkedAt{}; ///< the last event that it shares with its parent
    trace::TracePtr trace{};
    std::uint64_t events = 0; ///< the number of published events
    Instant now{}; ///< its current virtual time
    Abilities abilities{};
    BranchId scenarioRoot{}; ///< equal for branches of the same scenario; none for the one that was
                             ///< opened

    /// The states at its events; nullptr if unknown. They belong to this trace even after an undo.
    std::shared_ptr<const trace::StateSource> states{};
};

/// The result of a scenario line that asks, expects or narrates.
struct LineResult
{
    /// A question waits until it is answered and, if an event decides it, until that event. Then it
    /// Held if the user's answer is right, and Failed if not. It also Failed if the deciding event
    /// never came: then `decidedAt` is none.
    enum class State : std::uint8_t { NotReached, Waiting, Passed, Failed, Narrated, NotChecked };
    enum class Kind : std::uint8_t { Say, Ask, Expect };
    std::size_t line = 0; ///< in the scenario's text, from 1
    std::string text;
    State state = State::NotReached;
    EventId at{};
    Kind kind = Kind::Expect; ///< also for a line that could not be executed

    /// For Say and Ask: what the line names; empty: scenario::pacing::focusOf() finds it.
    scenario::pacing::Focus about{};

    std::string failureReason{}; ///< for a line that failed or is not judged: why

    // For Ask:
    std::vector<std::string> choices{};
    std::optional<std::string> correctAnswer{}; ///< the right one, if the scenario has it
    std::string because{}; ///< why it is right
    std::optional<std::string> userAnswer{}; ///< the user's answer on this branch
    bool isDecidedByEvent = false; ///< the question has a `when`: an event decides it
    EventId decidedAt{}; ///< the deciding event; none yet
    std::vector<std::string> hiddenFields{}; ///< the state fields that decide it ("role",
                                             ///< "commitIndex"): hidden while the question is open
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
        Silent, ///< connected, but it sends nothing
        Unreachable,
        Ended, ///< its process has ended
        Refused, ///< it rejected the connection, or it is not the expected node
    };
    NodeId id;
    std::string name;
    std::string address; ///< its control port
    State state = State::Connecting;
    std::string why{}; ///< the reason for the last three states, in one sentence
    std::string whyNoFaults{}; ///< why faults cannot be injected; empty if they can
    std::string whyNoRequests{}; ///< why requests cannot be sent; empty if they can
    Duration clockOffset{}; ///< how far its clock is ahead of this machine's
    friend bool operator==(const LiveNode&, const LiveNode&) = default;
};

/// A fault that an operator has injected into real nodes, and that is still in force.
struct InjectedFault
{
    std::string line; ///< as a scenario writes it
    std::string by; ///< the name on the operator's certificate; may be empty
    std::string repairLine; ///< the line that ends it
    friend bool operator==(const InjectedFault&, const InjectedFault&) = default;
};

/// How closely a session follows real nodes.
struct FollowStatus
{
    enum class Kind : std::uint8_t {
        Steps,
        PollsFirst, ///< it shows the nodes' status until their steps have arrived
        PollsOnly, ///< too much data, or steps that cannot be repeated: no messages, no checks
    };
    Kind kind = Kind::Steps;
    Duration lag{}; ///< from the newest repeated step to the present; 0 if it keeps up
    std::uint64_t bytes = 0; ///< of the states, if they are too large to be drawn whole
    std::uint64_t maxBytes = 0; ///< beyond which it only polls
    friend bool operator==(const FollowStatus&, const FollowStatus&) = default;
};

/// A variant of the scenario that runs beside it: a try, a solution, or other settings.
struct ScenarioVariant
{
    std::string scenario;
    std::string name; ///< of its branch
};

class ProgramOutput;

/// The state of a session at one moment. Cheap to copy, and complete: a view needs nothing else.
struct Snapshot
{
    bool running = false;
    bool finished = false; ///< no further event will happen without the user
    Pace pace{};
    BranchId current{};
    std::vector<Branch> branches{};
    std::vector<analysis::checkers::Check> checks{};
    std::vector<LineResult> lineResults{};
    std::vector<scenario::interpreter::RunWarning> warnings{};
    EventId opensAt{}; ///< where a saved session was left; none for any other run
    std::vector<LiveNode> nodes{}; ///< of a session that watches real nodes
    FollowStatus following{};
    std::vector<InjectedFault> injected{};
    std::vector<trace::Symptom> symptoms{}; ///< of those nodes now, whichever event is shown
    std::shared_ptr<const ProgramOutput> output{}; ///< of the programs that it has started, if any
    std::optional<Question> question{};
    Status status{};
    std::string problem{}; ///< why the last act could not be done; empty if it was
    std::uint64_t variants = 0; ///< the number of the last runVariant() that is done
    std::uint64_t commands = 0; ///< how many of Session::commandsQueued() have been executed
    std::uint64_t revision = 0; ///< changes with every other member and with the size of any branch

    [[nodiscard]] const Branch& branch() const;
};

class LiveWatch;

/// A run that a user watches. Call all functions from one thread, usually the window's. They never
/// wait for the engine: acts are queued for its thread, and their result appears in the next
/// snapshot. Callbacks run on the engine's thread.
class Session
{
public:
    Session() = default;
    Session(const Session&) = delete;
    Session& operator=(const Session&) = delete;
    virtual ~Session() = default;

    [[nodiscard]] virtual Snapshot snapshot() const = 0;

    /// How often snapshots are taken. A simulation that plays then wakes less often, at the same
    /// pace.
    virtual void setFrameInterval(Duration) { }

    /// How many commands have been queued. A snapshot that counts as many shows all their effects.
    [[nodiscard]] virtual std::uint64_t commandsQueued() const { return 0; }

    /// Finds the state right after an event of a branch; EventId{} is before the first. A newer
    /// call cancels older ones that have not started; their callback gets nullptr.
    virtual void stateAt(BranchId, EventId, std::function<void(StatePtr)> done) = 0;

    /// Why the user cannot execute this line now; nothing if it is possible.
    [[nodiscard]] virtual std::optional<std::string> whyNot(std::string_view line) const = 0;

    virtual void play(Pace) = 0;
    virtual void pause() = 0;

    /// Executes the next `steps` events (deliveries, timers, scenario lines), then pauses.
    virtual void step(std::uint64_t steps = 1) = 0;

    /// Runs until the query holds after a step (a breakpoint), or nothing is left to do. The error
    /// is the query's.
    virtual Result<void> runUntil(std::string_view query) = 0;
    virtual void runFor(Duration) = 0;

    /// Runs as fast as possible to the next text, question or deciding event of an answered
    /// question, or to the end of the scenario, and pauses there. A live run has no texts: it does
    /// nothing.
    virtual void runToNextText() = 0;

    /// Executes a line of the scenario language ("crash n3", "cut n1 n2", "request put x 1", "pick
    /// #812") at an event of the current branch. At an earlier event than the last, a new branch
    /// begins there and becomes current. The error is about the syntax; an act that cannot be done
    /// appears in Snapshot::problem.
    virtual Result<void> act(std::string_view line, EventId at) = 0;

    /// Creates a branch that shares everything up to that event, and switches to it.
    virtual void fork(EventId at, std::string name) = 0;

    /// Adds a branch that runs another scenario from its start. When it returns, that branch is
    /// the current one. False if this session cannot have such a branch.
    virtual bool addBranch(const std::string& /*scenario*/, const std::string& /*name*/)
    {
        return false;
    }

    /// Runs a variant to its last line, past its questions, and then makes it the current branch.
    /// It replaces the variant before it, unless that holds work of the user. Returns its number
    /// for Snapshot::variants; Snapshot::problem then says why it could not run.
    virtual std::uint64_t runVariant(ScenarioVariant) { return 0; }

    /// While this is false no question is open, and a branch that goes on leaves the rest of its
    /// scenario out, for good. A fork from before that moment has it again.
    virtual void followScript(bool /*follows*/) { }

    virtual void switchTo(BranchId) = 0;
    virtual void rename(BranchId, std::string name) = 0;
    virtual void remove(BranchId) = 0;

    /// Removes the last act on the current branch with everything after it. redo() brings it back.
    virtual void undo() = 0;
    virtual void redo() = 0;
    [[nodiscard]] virtual bool canUndo() const = 0;
    [[nodiscard]] virtual bool canRedo() const = 0;

    virtual void answer(std::string choice) = 0;

    /// The current branch as a scenario that replays the identical trace; an error if there is
    /// none.
    [[nodiscard]] virtual Result<std::string> toScenarioText() const = 0;

    /// The same with all other branches in comments, as far as scenarios can repeat them. It opens
    /// at that event.
    [[nodiscard]] virtual Result<std::string> toSessionText(EventId /*shown*/) const
    {
        return toScenarioText();
    }

    /// The flight recorder; nullptr if the session watches no real nodes.
    virtual LiveWatch* liveWatch() { return nullptr; }

    /// Writes the current branch to a .lightcone file, on the calling thread.
    virtual Result<void> save(const std::string& path, const Progress&) = 0;

    /// Like act() for each line, on one branch. One undo() takes all of them back.
    virtual Result<void> actTogether(const std::vector<std::string>& lines, EventId at)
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
