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

/// A branch of a run of a person's own programs, in real time. One branch at a time has processes.
/// To go on with another, or from an earlier event, new ones are started and get the same messages
/// again.
class ProgramSource final : public session::Source
{
public:
    /// The processes, which all branches share.
    struct SharedProcesses
    {
        std::shared_ptr<const ProgramSettings> settings;
        support::process::Watchdog watchdog{};
        std::unique_ptr<ProgramHost> host{};
        std::optional<InputReplay> replay{}; ///< while the host is on its way
        std::uint64_t stateChanges = 0;
        bool manual = false;

        /// Replaces the host by one that has started nothing.
        void resetHost();
    };

    /// What has happened on a branch.
    struct BranchHistory
    {
        std::shared_ptr<const trace::LoggedStates> states{};
        std::shared_ptr<const RecordedInputs> tape{}; ///< only for the session's thread
        std::size_t inputs = 0; ///< how many of the tape belong to it
        EventId last{};
        Instant now{};
        std::vector<PerformedAct> performed{};
        std::vector<scenario::interpreter::LineReport> lines{};
        std::vector<scenario::interpreter::RunWarning> remarks{};
        std::vector<std::size_t> acts{}; ///< the places of the person's acts on the tape
        bool differed = false; ///< its processes answered differently when it was repeated
        std::shared_ptr<const ProgramRunResult> result{}; ///< nullptr until it is over
    };

    /// The first branch. It starts the programs when it first advances, because they end with the
    /// thread that has started them.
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

    // program_view.cpp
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
    std::vector<std::string> m_acts; ///< that wait for the programs
    Clock::time_point m_listensUntil{}; ///< for the answers to a step or an act
};

} // namespace lightcone::real::programs
