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

/// Returns a session that simulates a scenario.
std::unique_ptr<Session> simulatedSession(const scenario::parser::PlanPtr&);

/// Returns a session that continues a saved session.
std::unique_ptr<Session> restoredSession(std::vector<RestoredBranch>);

/// The part of a run before the simulation took over, if the run did not begin as a simulation.
struct RecordedPrefix
{
    std::shared_ptr<const trace::StateSource> states{};
    EventId end{}; ///< the last event that was not simulated
};

/// The source of a simulated branch.
class SimulatedSource final : public Source
{
public:
    /// The state that a branch inherits from its ancestors.
    struct InheritedState
    {
        RecordedPrefix prior{};
        /// The number of the parent's interventions, which cannot be undone here.
        std::size_t acts = 0;
        std::shared_ptr<Answers> answers = std::make_shared<Answers>(); ///< kept across an undo
        std::shared_ptr<StateFinder> finder = std::make_shared<StateFinder>();
    };

    /// `recorded` is true if the simulation repeats a recording. Only forks of such a branch can
    /// grow.
    SimulatedSource(std::unique_ptr<TracedSimulation>, InheritedState, bool recorded = false);

    [[nodiscard]] EventId last() const override { return run().last(); }
    [[nodiscard]] Instant now() const override { return run().now(); }

    void start(Playback&) override;
    Duration advance(Playback&) override;
    void halt(const Playback& playback, HaltReason) override { waitForPace(playback); }

    void act(const UserAct&, Playback&) override;
    void completeStep(Stepping) override;
    [[nodiscard]] std::optional<std::string> whyNotAt(const UserAct&, EventId) const override;
    [[nodiscard]] Result<Fork> fork(EventId, const std::string& name,
                                    const std::string& parent) const override;
    [[nodiscard]] std::size_t undoableActCount() const override;
    [[nodiscard]] std::string undoableActLine(std::size_t number) const override;
    [[nodiscard]] EventId undoableActEvent(std::size_t number) const override;
    [[nodiscard]] SourcePtr beforeLastAct() const override;
    [[nodiscard]] Rerun rerun() const override;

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

/// Returns a source that runs another scenario of the plan's protocol, or nullptr if the scenario
/// is invalid.
SourcePtr siblingSource(const scenario::parser::Plan&, const std::string& scenario,
                        std::shared_ptr<StateFinder>);

} // namespace lightcone::session
