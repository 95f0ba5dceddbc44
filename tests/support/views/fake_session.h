#pragma once

#include "engine/session/session.h"

#include <functional>
#include <map>
#include <mutex>
#include <string>
#include <vector>

namespace lightcone::testing_support {

/// A session without an engine. It has a small fixed run of three nodes, two of which communicate,
/// and it logs all calls. Everything happens at once, on the caller's thread.
///
/// The run has eighteen events: n1 begins an election, n2 grants its vote, the message to n3 is
/// lost, n1 becomes leader, a client's put succeeds, and n3 crashes.
class FakeSession final : public session::Session
{
public:
    FakeSession();

    [[nodiscard]] session::Snapshot snapshot() const override;
    [[nodiscard]] std::uint64_t commandsQueued() const override { return m_commands; }
    void stateAt(session::BranchId branch, EventId event,
                 std::function<void(session::StatePtr)> done) override;
    [[nodiscard]] std::optional<std::string> whyNot(std::string_view line) const override;
    void play(session::Pace pace) override;
    void pause() override;
    void step(std::uint64_t steps) override;
    Result<void> runUntil(std::string_view query) override;
    void runFor(Duration duration) override;
    void runToNextText() override;
    Result<void> act(std::string_view line, EventId at) override;
    void fork(EventId at, std::string name) override;
    void switchTo(session::BranchId branch) override;
    void rename(session::BranchId branch, std::string name) override;
    void remove(session::BranchId branch) override;
    void undo() override;
    void redo() override;
    [[nodiscard]] bool canUndo() const override { return undoable; }
    [[nodiscard]] bool canRedo() const override { return redoable; }
    void answer(std::string choice) override;
    [[nodiscard]] Result<std::string> toScenarioText() const override;
    Result<void> save(const std::string& path, const Progress& progress) override;

    /// Continues the run by that many heartbeats.
    void grow(std::uint64_t events);

    /// Changes the next snapshot; its revision increases automatically.
    void change(const std::function<void(session::Snapshot&)>& how);

    std::vector<std::string> log; ///< "act crash n3 @18", "play", "fork @4 what if"
    std::map<std::string, std::string> refused; ///< what whyNot() returns for each line
    std::string syntaxError; ///< if not empty, act() and runUntil() fail with it
    std::string scenario = "cluster pair nodes=3 seed=42\n"; ///< what toScenarioText() returns
    bool undoable = false;
    bool redoable = false;
    session::BranchId hold{}; ///< state requests for this branch never complete

private:
    void keepTrace(std::shared_ptr<trace::Trace> trace, std::string name, session::BranchId parent,
                   EventId at);

    std::map<std::uint32_t, std::shared_ptr<trace::Trace>> m_traces;
    session::Snapshot m_snapshot;
    std::uint64_t m_commands = 0; ///< slow commands, which complete with the next change()
};

} // namespace lightcone::testing_support
