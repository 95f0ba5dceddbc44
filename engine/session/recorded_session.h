#pragma once

#include "engine/session/recording.h"
#include "engine/session/session.h"
#include "engine/session/simulated_session.h"
#include "engine/session/state_finder.h"

#include <condition_variable>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

namespace lightcone::session {

/// A run from a file. It is shown as recorded. If it was simulated and this build repeats it event
/// by event, the user can continue it as a simulation, on new branches.
class RecordedSession final : public Session
{
public:
    /// `known`: the protocols with which a run may continue.
    explicit RecordedSession(Recording, scenario::Protocols known = node::catalog());
    ~RecordedSession() override;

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
    void work();
    void goOn(std::function<void(SimulatedSession&)>);
    void repeat();
    void tell(Status, std::string problem);
    void readTrace();
    void readVerdict(EventId, const std::string& words);
    [[nodiscard]] std::shared_ptr<SimulatedSession> going() const;

    Recording m_recording;
    scenario::PlanPtr m_plan; ///< nullptr if the run cannot continue
    std::string m_whyNot; ///< the reason

    mutable std::mutex m_mutex;
    std::condition_variable m_wake;
    Snapshot m_snapshot;
    std::shared_ptr<SimulatedSession> m_going; ///< set once the run has been repeated
    std::deque<std::function<void(SimulatedSession&)>> m_waiting;
    bool m_quit = false;

    StateWorker m_stateWorker;
    std::thread m_thread; ///< last, because it uses the members above
};

} // namespace lightcone::session
