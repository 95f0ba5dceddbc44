#pragma once

#include "engine/real/programs/host.h"
#include "engine/real/programs/input_replay.h"
#include "engine/session/sources/source.h"

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::real::programs {

/// A branch of a real-time run of the user's programs. Only one branch at a time has processes. To
/// continue another branch, or from an earlier event, new processes are started and receive the
/// same messages again.
class ProgramSource final : public session::Source
{
public:
    /// The processes, which all branches share.
    struct SharedProcesses
    {
        std::shared_ptr<const ProgramSettings> settings;
        support::process::Watchdog watchdog{};
        std::unique_ptr<ProgramHost> host{};
        std::optional<InputReplay> replay{}; ///< set while the host is replaying earlier inputs
        std::uint64_t stateChanges = 0;
        bool manual = false;

        /// Replaces the host with a new host that has started no process.
        void resetHost();
    };

    /// What has happened on a branch.
    struct BranchHistory
    {
        std::shared_ptr<const trace::LoggedStates> states{};
        std::shared_ptr<const RecordedInputs> tape{}; ///< only for the session's thread
        std::size_t inputs = 0; ///< how many inputs of the tape belong to this branch
        EventId last{};
        Instant now{};
        std::vector<PerformedAct> performed{};
        std::vector<scenario::interpreter::LineReport> lines{};
        std::vector<scenario::interpreter::RunWarning> remarks{};
        std::vector<std::size_t> acts{}; ///< the indices of the user's actions on the tape
        /// True if the processes responded differently when the branch was replayed.
        bool differed = false;
        std::shared_ptr<const ProgramRunResult> result{}; ///< nullptr until the run has finished
    };

    /// Creates the first branch. The programs start in the first advance(), because they are killed
    /// when the thread that started them ends.
    explicit ProgramSource(std::shared_ptr<const ProgramSettings>);
    ProgramSource(std::shared_ptr<SharedProcesses>, BranchHistory);

    [[nodiscard]] EventId last() const override { return m_past.last; }
    [[nodiscard]] Instant now() const override { return m_past.now; }

    void start(session::Playback&) override;
    Duration advance(session::Playback&) override;
    void halt(const session::Playback&, HaltReason) override;
    void close() override;

    void act(const session::UserAct&, session::Playback&) override;
    [[nodiscard]] Result<Fork> fork(EventId, const std::string& name,
                                    const std::string& parent) const override;
    [[nodiscard]] std::size_t undoableActCount() const override { return m_past.acts.size(); }
    [[nodiscard]] session::SourcePtr beforeLastAct() const override;

    // Defined in program_view.cpp.
    [[nodiscard]] session::SourceViewPtr view(const session::Playback*) override;
    void fillSnapshot(session::Snapshot&) const override;

private:
    using Clock = std::chrono::steady_clock;

    [[nodiscard]] ProgramHost& host() const { return *m_programs->host; }
    [[nodiscard]] bool hasPrograms() const;
    [[nodiscard]] bool isBusy(const session::Playback&) const;
    void runOnce(session::Playback&);
    bool hasReachedGoal(session::Playback&, RunInput::Kind);
    void advanceReplay(session::Playback&);
    void cancelReplay();
    void performQueuedActs(session::Playback&);
    void updateHistory(session::Playback&);
    [[nodiscard]] session::SourcePtr shortened(std::size_t inputs) const;
    [[nodiscard]] session::Status status(const session::Snapshot&) const;

    std::shared_ptr<SharedProcesses> m_programs;
    BranchHistory m_past;
    std::vector<std::string> m_acts; ///< actions that are waiting for the programs
    /// How long to wait for the responses to a step or an action.
    Clock::time_point m_listensUntil{};
};

} // namespace lightcone::real::programs
