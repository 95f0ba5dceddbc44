#pragma once

#include "engine/foreign/host.h"
#include "engine/foreign/repetition.h"
#include "engine/session/session.h"
#include "engine/session/state_finder.h"

#include <condition_variable>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <thread>
#include <vector>

namespace lightcone::session {

/// A run of a person's own programs, in real time. One branch at a time has processes. To go on
/// with another, or from an earlier event, new ones are started and get the same messages again.
class ProgramSession final : public Session
{
public:
    explicit ProgramSession(foreign::Settings);
    ~ProgramSession() override;

    [[nodiscard]] Snapshot snapshot() const override;
    void stateAt(BranchId, EventId, std::function<void(StatePtr)> done) override;
    [[nodiscard]] std::optional<std::string> whyNot(std::string_view line) const override;

    void play(Pace) override;
    void pause() override;
    void step(std::uint64_t steps) override;
    Result<void> runUntil(std::string_view query) override;
    void runFor(Duration) override;
    void tellOn() override { } ///< programs are not told as a lesson

    Result<void> act(std::string_view line, EventId at) override;
    void fork(EventId at, std::string name) override;
    void switchTo(BranchId) override;
    void rename(BranchId, std::string name) override;
    void remove(BranchId) override;
    void undo() override;
    void redo() override;
    [[nodiscard]] bool canUndo() const override;
    [[nodiscard]] bool canRedo() const override;
    void answer(std::string /*choice*/) override { }

    [[nodiscard]] Result<std::string> asScenario() const override;
    Result<void> save(const std::string& path, const Progress&) override;

private:
    using Clock = std::chrono::steady_clock;

    /// What has happened on a branch.
    struct Past
    {
        std::shared_ptr<const foreign::States> states{};
        std::shared_ptr<const foreign::Tape> tape{}; ///< only for the session's thread
        std::size_t inputs = 0; ///< how many of the tape belong to it
        EventId last{};
        Instant now{};
        std::vector<foreign::Deed> deeds{};
        std::vector<foreign::LineOutcome> lines{};
        std::vector<std::size_t> acts{}; ///< the places of the person's acts on the tape
        bool differed = false; ///< its processes answered differently when it was repeated
        std::shared_ptr<const foreign::Finished> result{}; ///< nullptr until it is over
    };

    struct Track
    {
        Branch branch;
        Past past{};
        std::vector<Past> undone{};
    };

    /// What the window's thread sees.
    struct Shown
    {
        Snapshot snapshot{};
        std::map<BranchId, std::shared_ptr<const foreign::States>> states{};
        Past past{}; ///< of the current branch
        std::vector<trace::Life> lives{}; ///< empty while it has no processes
        bool canRedo = false;
    };

    /// Where playing stops by itself.
    struct Goal
    {
        std::uint64_t steps = 0;
        std::optional<foreign::Watch> watch{};
        Instant until = Instant::max();
    };

    // program_session.cpp: the window's thread
    void post(std::function<void()>);
    [[nodiscard]] std::shared_ptr<const Shown> shown() const;

    // program_engine.cpp: the session's thread
    void work();
    [[nodiscard]] bool isBusy() const;
    [[nodiscard]] bool hasPrograms() const;
    void turn();
    void revive();
    void doActs();
    bool reached(foreign::Input::Kind);
    void remember();
    void go(Goal);
    void halt();
    void branchAt(EventId, std::string name);
    void takeBack();
    [[nodiscard]] static Past shortened(const Past&, std::size_t inputs);
    void publish();
    [[nodiscard]] Status status() const;
    [[nodiscard]] Track& track() { return m_tracks.at(m_current); }
    [[nodiscard]] const Track& track() const { return m_tracks.at(m_current); }

    const foreign::Settings m_settings;
    foreign::Keeper m_keeper;
    std::unique_ptr<foreign::Host> m_host;
    std::optional<foreign::Repetition> m_repetition; ///< while m_host is on its way
    std::map<BranchId, Track> m_tracks;
    BranchId m_current{1};
    BranchId m_newest{1};
    std::optional<Goal> m_goal; ///< while it plays
    bool m_byHand = false;
    Clock::time_point m_listensUntil{}; ///< for the answers to a step or an act
    std::vector<std::string> m_acts; ///< that wait for the programs
    std::string m_problem;
    std::string m_stoppedBy;
    std::uint64_t m_stateChanges = 0;
    std::uint64_t m_revision = 0;

    mutable std::mutex m_mutex;
    std::condition_variable m_wake;
    std::deque<std::function<void()>> m_commands;
    std::shared_ptr<const Shown> m_shown;
    mutable EventId m_seen{}; ///< the end of the run in the last snapshot that was taken
    bool m_quit = false;

    StateWorker m_stateWorker;
    std::thread m_thread; ///< last, because it uses the members above
};

} // namespace lightcone::session
