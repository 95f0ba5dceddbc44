#pragma once

#include "engine/scenario/parser/plan.h"
#include "engine/session/playback/playback.h"
#include "engine/session/session.h"

#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace lightcone::session {

class Source;
using SourcePtr = std::unique_ptr<Source>;

/// Simulates a run again. Holds the run's scenario and length, but none of its events.
using Rerun = std::function<Result<SourcePtr>(const Progress&)>;

/// The user's answers, by the question's index in Plan::lines.
using Answers = std::map<std::size_t, std::string>;

/// An idle time so long that in practice only a command ends it.
constexpr Duration untilWoken = std::chrono::hours(24);

/// Returns true when a state is no longer needed.
using IsStale = std::function<bool()>;

/// How long a session works before it checks for commands.
constexpr Duration sliceTime = std::chrono::milliseconds(8);

/// A line that the user has entered.
struct UserAct
{
    std::string line;
    std::string name; ///< for a branch that the act begins
};

/// An immutable view of a source at one moment. It does not refer to its source, so other threads
/// can read it while the run continues.
struct SourceView
{
    trace::TracePtr trace{};
    std::shared_ptr<const trace::StateSource> states{}; ///< nullptr if unknown
    EventId last{}; ///< the latest event that is shown
    Instant now{};
    scenario::parser::PlanPtr plan{}; ///< nullptr if the simulator does not know the protocol
    Answers answers{};
    std::vector<LiveNode> nodes{};
    std::shared_ptr<const UnsimulatedRun> unsimulated{}; ///< see Branch::unsimulated

    SourceView() = default;
    SourceView(const SourceView&) = delete;
    SourceView& operator=(const SourceView&) = delete;
    virtual ~SourceView() = default;

    [[nodiscard]] virtual bool hasEvent(EventId event) const { return event <= last; }

    /// Returns the state after one of the view's events, or nullptr if the state is unknown or no
    /// longer needed. Only the StateWorker calls this.
    [[nodiscard]] virtual StatePtr stateAt(EventId, const IsStale&) const;

    /// Returns the line in its canonical spelling, or an error if it is not a valid act for this
    /// source.
    [[nodiscard]] virtual Result<std::string> normalizeAct(std::string_view line) const;

    /// See Session::whyNot(). Called only on the view of the current branch.
    [[nodiscard]] virtual std::optional<std::string> whyNot(std::string_view line) const = 0;

    [[nodiscard]] virtual Result<std::string> scenario() const = 0;
    [[nodiscard]] virtual Result<void> save(const std::string& path, const Progress&) const;

    /// Returns a source that runs another scenario beside this source, or nullptr if that is not
    /// supported.
    [[nodiscard]] virtual SourcePtr createSibling(const std::string& /*scenario*/) const;

protected:
    /// `scenario` is the scenario that replays the run, if it differs from the trace's own
    /// scenario.
    [[nodiscard]] Result<void> write(const std::string& path, const Progress&,
                                     std::optional<std::string> scenario) const;
};

using SourceViewPtr = std::shared_ptr<const SourceView>;

/// Produces the events of one branch. Only the session's thread calls a source. The default
/// implementations do nothing, so a source overrides the functions that its Abilities promise.
class Source
{
public:
    /// Why the session stops the playback.
    enum class HaltReason : std::uint8_t {
        Pause,
        Manual,
        OtherBranch,
        CatchUp, ///< like Pause, but a source that records in real time shows its latest event
    };

    struct Fork
    {
        SourcePtr source;
        EventId at{}; ///< the last event shared with the parent
    };

    /// The changes since the session last called takeUpdate().
    struct Update
    {
        std::optional<std::string> problem{}; ///< replaces Snapshot::problem
        bool acted = false; ///< true if an act was executed
    };

    struct BackgroundResult
    {
        Duration idleTime = untilWoken; ///< the time until more work is due
        /// True if older events were dropped, and the rest were renumbered.
        bool renumbered = false;
    };

    explicit Source(Abilities can)
        : m_abilities(can)
    {
    }
    Source(const Source&) = delete;
    Source& operator=(const Source&) = delete;
    virtual ~Source() = default;

    [[nodiscard]] const Abilities& abilities() const { return m_abilities; }

    /// Returns the last event of the branch that is shown.
    [[nodiscard]] virtual EventId last() const = 0;
    [[nodiscard]] virtual Instant now() const = 0;

    // Advancing

    /// Called before each start, act and fork, and may take long. Returns a replacement source for
    /// the same run that supports these operations, or nullptr if none is needed. Returns an error
    /// if the run cannot continue.
    virtual Result<SourcePtr> prepare(const Progress&) { return SourcePtr(); }

    /// Returns true for a saved branch that has no events yet.
    [[nodiscard]] virtual bool isUnsimulated() const { return false; }

    /// Returns the source that replaces an unsimulated source, and may take long. The new source
    /// shares its common past with `relative`, the view of another branch. The fork's event number
    /// can differ from the saved one.
    virtual Result<Fork> simulateSaved(const SourceView& /*relative*/, const Progress&)
    {
        return fail("this run cannot be branched");
    }

    /// Called when the playback gets a new goal.
    virtual void start(Playback&) { }

    /// Does a small part of the work that is due on the current branch, even while the playback is
    /// stopped. Returns the time until more work is due.
    virtual Duration advance(Playback&) { return untilWoken; }

    /// Does the work that cannot wait, whichever branch is current.
    virtual BackgroundResult doBackgroundWork(bool /*hasForks*/) { return {}; }

    /// Called just before the playback is stopped.
    virtual void halt(const Playback&, HaltReason) { }

    /// Called just before the session's thread ends.
    virtual void close() { }

    // Acts and forks

    /// Executes a line at the end of the branch, now or as soon as possible. The result is reported
    /// through takeUpdate().
    virtual void act(const UserAct&, Playback&) { }

    /// Does what follows an act without a further choice; see Stepping.
    virtual void completeStep(Stepping) { }

    /// Returns why a fork at the given event cannot begin with this line, in one sentence; nullopt
    /// if it can.
    [[nodiscard]] virtual std::optional<std::string> whyNotAt(const UserAct&, EventId) const
    {
        return std::nullopt;
    }

    /// Returns a source that continues from the given event. `name` is the name of the new branch,
    /// and `parent` the name of this branch.
    [[nodiscard]] virtual Result<Fork> fork(EventId, const std::string& name,
                                            const std::string& parent) const;

    [[nodiscard]] virtual std::size_t undoableActCount() const { return 0; }

    /// Returns the line of an undoable act, counted from 1; empty if unknown.
    [[nodiscard]] virtual std::string undoableActLine(std::size_t /*number*/) const { return {}; }
    /// Returns the Act event of that act.
    [[nodiscard]] virtual EventId undoableActEvent(std::size_t /*number*/) const { return {}; }

    /// Returns a source that ends before the last undoable act.
    [[nodiscard]] virtual SourcePtr beforeLastAct() const { return nullptr; }

    /// Returns a function that recreates this source as it is now; empty if that is impossible.
    [[nodiscard]] virtual Rerun rerun() const { return {}; }

    // Lessons

    /// Returns true if the scenario has no lines left.
    [[nodiscard]] virtual bool isOver() const { return false; }
    [[nodiscard]] virtual bool hasOpenQuestion() const { return false; }

    /// Closes the open question.
    virtual void answer(const std::string& /*choice*/) { }

    /// Skips the rest of the scenario, including its open question.
    virtual void skipRemainingLines() { }

    /// Runs the scenario to its last line, past its questions. Returns an error if the run stops
    /// earlier.
    virtual Result<void> runToEnd(const Progress&) { return {}; }

    // Showing

    /// `playback` is nullptr unless this is the current branch.
    [[nodiscard]] virtual SourceViewPtr view(const Playback* playback) = 0;

    /// Adds the data of the current branch to the snapshot, such as checks and line results. Also
    /// corrects the fields that the playback cannot know.
    virtual void fillSnapshot(Snapshot&) const = 0;

    /// Marks the last view as out of date.
    void invalidate() { m_outdated = true; }
    bool takeOutdated() { return std::exchange(m_outdated, false); }
    void reportProblem(std::string problem) { pendingUpdate().problem = std::move(problem); }
    Update takeUpdate() { return std::exchange(m_update, {}); }

protected:
    Update& pendingUpdate()
    {
        invalidate();
        return m_update;
    }

private:
    Abilities m_abilities;
    Update m_update;
    bool m_outdated = true;
};

} // namespace lightcone::session
