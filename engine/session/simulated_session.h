#pragma once

#include "engine/scenario/plan.h"
#include "engine/session/breakpoint.h"
#include "engine/session/course.h"
#include "engine/session/saved_branches.h"
#include "engine/session/session.h"
#include "engine/session/state_finder.h"
#include "engine/trace/state_source.h"

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

namespace lightcone::session {

/// Whether the first branch of a simulated session can go on, or is a recording.
enum class Source : std::uint8_t { Simulated, Recorded };

/// The part of a run before the simulation, if it began as a run of another kind.
struct PriorRun
{
    std::shared_ptr<const trace::StateSource> states{};
    EventId end{}; ///< the last event that was not simulated
    std::string branch{}; ///< the name of the branch that continues it
};

/// A scenario in the simulated world. A thread runs it in slices of a few milliseconds and executes
/// queued commands between them.
class SimulatedSession final : public Session
{
public:
    explicit SimulatedSession(scenario::PlanPtr);

    /// Continues a finished run. If it was not simulated, it stays unchanged and new events go to a
    /// branch.
    SimulatedSession(scenario::PlanPtr, std::unique_ptr<Course>, Source, PriorRun past = {});

    /// Continues a saved session.
    explicit SimulatedSession(std::vector<RestoredBranch>);
    ~SimulatedSession() override;

    [[nodiscard]] Snapshot snapshot() const override;
    void stateAt(BranchId, EventId, std::function<void(StatePtr)> done) override;
    [[nodiscard]] std::optional<std::string> whyNot(std::string_view line) const override;

    void play(Pace) override;
    void pause() override;
    void step(std::uint64_t steps) override;
    Result<void> runUntil(std::string_view query) override;
    void runFor(Duration) override;
    void tellOn() override;

    Result<void> act(std::string_view line, EventId at) override;
    void fork(EventId at, std::string name) override;
    bool addBranch(const std::string& scenario, const std::string& name) override;
    void switchTo(BranchId) override;
    void rename(BranchId, std::string name) override;
    void remove(BranchId) override;
    void undo() override;
    void redo() override;
    [[nodiscard]] bool canUndo() const override;
    [[nodiscard]] bool canRedo() const override;
    void answer(std::string choice) override;

    [[nodiscard]] Result<std::string> asScenario() const override;
    [[nodiscard]] Result<std::string> asSession(EventId shown) const override;
    Result<void> save(const std::string& path, const Progress&) override;

private:
    using Clock = std::chrono::steady_clock;

    /// What undo() removed: a branch's previous course or, if the whole branch was removed, its
    /// number.
    struct Redo
    {
        std::unique_ptr<Course> course{};
        BranchId branch{};
    };

    /// The user's answers, by line.
    using Answers = std::map<std::size_t, std::string>;

    struct Track
    {
        BranchId id;
        std::string name;
        BranchId parent{};
        EventId forkedAt{};
        std::unique_ptr<Course> course;
        std::size_t inherited = 0; ///< interventions of the parent branch, which cannot be undone
                                   ///< here
        bool byAct = false; ///< created by an act in the past
        bool sealed = false; ///< a recording: no events are added
        bool hidden = false; ///< removed by undoing its first act
        std::vector<Redo> redo{};
        Answers answers{};
        BranchId story{};
    };

    enum class Mode : std::uint8_t { Stopped, Play, Steps, Until, Telling };

    /// Why a run continues, and how far.
    struct Playback
    {
        Mode mode = Mode::Stopped;
        Pace pace{};
        std::uint64_t stepsLeft = 0;
        std::optional<Instant> until{};
        std::optional<Breakpoint> breakpoint{};
        // for Scaled: virtual time started at `begin` when the real time was `since`
        Instant begin{};
        Clock::time_point since{};
    };

    /// What other threads may read.
    struct Published
    {
        Snapshot snapshot{};
        std::vector<std::pair<BranchId, CourseView>> views{};
        std::vector<Answers> answers{}; ///< for each view
        std::shared_ptr<Runner> moment{}; ///< a slightly older copy of the current run
        bool canUndo = false;
        bool canRedo = false;
    };

    // On the session's thread: simulated_engine.cpp
    void begin();
    void work();
    void post(std::function<void()>);
    bool runQueue();
    void slice();
    bool goOn(Instant target);
    void setBreakpoint(query::Query);
    [[nodiscard]] std::optional<std::string> reachedBreakpoint();
    [[nodiscard]] Instant target() const;
    void startGoing(Mode);
    void catchUp();
    void stop(Status::Kind why, std::string detail = {});
    void noticeEnd();
    void publish();
    [[nodiscard]] Snapshot describe() const;
    [[nodiscard]] std::chrono::milliseconds untilNext() const;

    // Texts and questions: simulated_lesson.cpp
    void doTellOn();
    void doAnswer(const std::string& choice);
    [[nodiscard]] bool reachedText(EventId before) const;
    [[nodiscard]] std::vector<LineResult> lessons() const;
    [[nodiscard]] LineResult questionResult(std::size_t line, const scenario::Ask&) const;
    [[nodiscard]] std::optional<Question> question() const;
    static void closeAnswered(Runner&, const Answers&);

    // Branches: simulated_branches.cpp
    Track* find(BranchId);
    Track& current() { return *m_current; }
    [[nodiscard]] const Track& current() const { return *m_current; }
    Track* addTrack(const Track& parent, EventId at, std::string name);
    void perform(scenario::PlannedLine, EventId at, bool atEnd);
    void setCurrent(Track&);
    void forgetRedo(Track&);
    void doUndo();
    void doRedo();
    void doRemove(BranchId);

    [[nodiscard]] std::optional<CourseView> viewOf(BranchId, EventId);

    [[nodiscard]] std::shared_ptr<const trace::StateSource> statesOf(const CourseView&) const;

    /// The current branch as it was last published. Safe on any thread.
    [[nodiscard]] CourseView publishedView() const;

    scenario::PlanPtr m_plan; ///< of the first branch
    PriorRun m_past;
    EventId m_opensAt{};

    // Used by the session's thread only:
    std::vector<std::unique_ptr<Track>> m_tracks;
    Track* m_current = nullptr;
    std::uint32_t m_branchIds = 0;
    Playback m_going;
    Pace m_pace;
    Status m_status;
    std::string m_problem;
    bool m_wasPlaying = false; ///< before a question paused it
    bool m_toldEnd = false; ///< the run has already stopped at the end of the scenario
    bool m_busy = false; ///< the snapshot is out of date
    Clock::time_point m_momentAt{};

    // Guarded by m_mutex:
    mutable std::mutex m_mutex;
    std::condition_variable m_wake;
    std::deque<std::function<void()>> m_queue;
    std::atomic<bool> m_hasWork{false};
    bool m_quit = false;
    std::shared_ptr<const Published> m_published;
    mutable BranchId m_seenBranch{}; ///< the branch in the last snapshot()
    mutable std::uint64_t m_seenEvents = 0;
    std::condition_variable m_publishedMore;

    StateFinder m_finder; ///< used by m_stateWorker
    StateWorker m_stateWorker;
    std::thread m_thread;
};

} // namespace lightcone::session
