#pragma once

#include "engine/session/branches/branch_tree.h"
#include "engine/session/core/session_view.h"
#include "engine/session/playback/playback.h"

#include <functional>
#include <optional>
#include <string>

namespace lightcone::session {

/// How the run of an edited scenario joins a session.
struct EditBranchOptions
{
    std::string name;
    EventId forkedAt{};
    bool hasOwnScenario = false;
    bool amends = false; ///< see addEditAsBranch()
};

/// A session without threads: the branches, the playback, stepping and undo. Its owner calls
/// runSlice() again and again, and commands between two slices. Session explains the commands; here
/// they are done at once. What differs between the kinds of runs is behind each branch's Source.
class SessionCore
{
public:
    SessionCore(BranchTree, std::string problem = {}, EventId opensAt = {});

    /// Repeating a recorded run is the one command that can take long. It reports to this.
    void setProgress(Progress progress) { m_progress = std::move(progress); }

    /// Works until nothing is due, or `mustYield` says so. Returns how long nothing more is due.
    Duration runSlice(const std::function<bool()>& mustYield);

    /// nullptr if nothing has changed since the last call. instead: a status to show for a while.
    [[nodiscard]] SessionViewPtr takeView(std::optional<Status> instead = {});

    /// Call it after a command, before the next one or the next slice.
    void endCommand();

    /// The session ends.
    void close();

    void play(Pace pace);
    void setMinSleep(Duration sleep) { m_playback.setMinSleep(sleep); }
    void step(std::uint64_t steps);
    void runToNextText();
    void answer(const std::string& choice);
    void switchTo(BranchId branch);
    void rename(BranchId branch, const std::string& name);
    void remove(BranchId branch);
    void undo();
    void redo();
    void pause() { halt(Source::HaltReason::Pause); }
    void start(PlaybackGoal);

    /// At the end of the current branch, or on a new branch that begins earlier. atEnd: the user
    /// saw that event as the end, although the run has gone on since.
    void act(const UserAct&, EventId at, bool atEnd = false);
    /// The same for several acts, which undo() and redo() treat as one.
    void actTogether(const std::vector<UserAct>&, EventId at, bool atEnd);

    /// Forks the current branch and switches to the fork. nullptr if its source refuses.
    BranchState* branchOff(EventId, const std::string& name);
    void addBranch(SourcePtr, const std::string& name);
    void addFork(SourcePtr, BranchId parent, EventId at, const std::string& name);
    void addEdit(SourcePtr, BranchId parent, const EditBranchOptions&);
    void followScript(bool follows) { m_followsScript = follows; }

    /// The next slices run the variant instead of the current branch. It cancels one that has not
    /// ended, as when people drag a slider.
    void runVariant(const ScenarioVariant&, std::uint64_t number);
    void cancelVariant() { m_running.reset(); }
    [[nodiscard]] bool isRunningVariant() const { return m_running.has_value(); }

private:
    struct RunningVariant
    {
        SourcePtr source; ///< nullptr if its text is wrong
        std::string name;
        std::uint64_t number = 0;
    };

    void advanceVariant(const std::function<bool()>& mustYield);
    void addScenarioBranch(SourcePtr, const std::string& name, const BranchState& parent);
    [[nodiscard]] bool hasUserChanges(const BranchState&) const;
    void applySourceUpdate();
    bool prepareSource();
    void halt(Source::HaltReason);
    void changeBranch(const std::function<void()>& change);
    Source& source() { return *m_branches.current().source; }

    BranchTree m_branches;
    Playback m_playback;
    Progress m_progress;
    std::string m_problem;
    EventId m_opensAt;
    bool m_followsScript = true;
    std::optional<RunningVariant> m_running;
    BranchId m_variant; ///< the newest one
    std::string m_variantName; ///< as it was made
    std::uint64_t m_variantsDone = 0;
    std::uint64_t m_commands = 0; ///< that have ended
    std::uint64_t m_revision = 0;
};

} // namespace lightcone::session
