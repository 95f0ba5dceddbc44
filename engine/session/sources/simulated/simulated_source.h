#pragma once

#include "engine/session/runner/traced_simulation.h"
#include "engine/session/saving/saved_branches.h"
#include "engine/session/sources/simulated/state_finder.h"
#include "engine/session/sources/source.h"

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::session {

/// A session that runs a scenario.
std::unique_ptr<Session> simulatedSession(const scenario::parser::PlanPtr&);

/// Continues a saved session.
std::unique_ptr<Session> restoredSession(std::vector<RestoredBranch>);

/// The part of a run before the simulation, if it began as a run of another kind.
struct PriorRun
{
    std::shared_ptr<const trace::StateSource> states{};
    EventId end{}; ///< the last event that was not simulated
};

/// A branch in the simulated world.
class SimulatedSource final : public Source
{
public:
    /// What a branch has from the branches before it.
    struct InheritedState
    {
        PriorRun prior{};
        std::size_t acts = 0; ///< interventions of the parent, which cannot be undone here
        std::shared_ptr<Answers> answers = std::make_shared<Answers>(); ///< an undo keeps them
        std::shared_ptr<StateFinder> finder = std::make_shared<StateFinder>();
    };

    /// recorded: the simulation repeats a recording, so only its forks grow.
    SimulatedSource(std::unique_ptr<TracedSimulation>, InheritedState, bool recorded = false);

    [[nodiscard]] EventId last() const override { return run().last(); }
    [[nodiscard]] Instant now() const override { return run().now(); }

    void start(Playback&) override;
    Duration advance(Playback&) override;
    void halt(const Playback& playback, HaltReason) override { waitForPace(playback); }

    void act(const UserAct&, Playback&) override;
    [[nodiscard]] std::optional<std::string> whyNotAt(const UserAct&, EventId) const override;
    [[nodiscard]] Result<Fork> fork(EventId, const std::string& name,
                                    const std::string& parent) const override;
    [[nodiscard]] std::size_t undoableActCount() const override;
    [[nodiscard]] SourcePtr beforeLastAct() const override;

    [[nodiscard]] bool isOver() const override { return run().isOver(); }
    [[nodiscard]] bool hasOpenQuestion() const override { return run().openQuestion().has_value(); }
    void answer(const std::string& choice) override;
    void skipRemainingLines() override { m_simulation->skipRemainingLines(); }
    Result<void> runToEnd(const Progress&) override;

    [[nodiscard]] SourceViewPtr view(const Playback*) override;
    void fillSnapshot(Snapshot&) const override;

private:
    [[nodiscard]] const ScenarioRunner& run() const { return m_simulation->run(); }
    bool step(Playback&, Instant limit);
    void stop(Playback&, Status::Kind why, std::string detail = {});
    void waitForPace(const Playback&);

    // Texts and questions: lesson.cpp
    [[nodiscard]] bool reachedText(EventId before) const;
    [[nodiscard]] std::optional<Question> question() const;
    static void closeAnswered(ScenarioRunner&, const Answers&);

    std::unique_ptr<TracedSimulation> m_simulation;
    InheritedState m_inherited;
    mutable analysis::checkers::InvariantCoverage m_evidence;
    std::shared_ptr<const ScenarioRunner>
        m_runCopy; ///< a slightly older copy of the run, for the view
    std::chrono::steady_clock::time_point m_runCopiedAt{};
};

} // namespace lightcone::session
