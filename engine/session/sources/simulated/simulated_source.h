#pragma once

#include "engine/session/runner/simulation.h"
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
    struct Inherited
    {
        PriorRun prior{};
        std::size_t acts = 0; ///< interventions of the parent, which cannot be undone here
        std::shared_ptr<Answers> answers = std::make_shared<Answers>(); ///< an undo keeps them
        std::shared_ptr<StateFinder> finder = std::make_shared<StateFinder>();
    };

    /// recorded: the simulation repeats a recording, so only its forks grow.
    SimulatedSource(std::unique_ptr<Simulation>, Inherited, bool recorded = false);

    [[nodiscard]] EventId last() const override { return run().last(); }
    [[nodiscard]] Instant now() const override { return run().now(); }

    void start(Playback&) override;
    Duration advance(Playback&) override;
    void halt(const Playback& playback, Halt) override { waitForPace(playback); }

    void act(const UserAct&, Playback&) override;
    [[nodiscard]] std::optional<std::string> whyNotAt(const UserAct&, EventId) const override;
    [[nodiscard]] Result<Fork> fork(EventId, const std::string& name,
                                    const std::string& parent) const override;
    [[nodiscard]] std::size_t acts() const override;
    [[nodiscard]] SourcePtr beforeLastAct() const override;

    [[nodiscard]] bool isOver() const override { return run().over(); }
    [[nodiscard]] bool asks() const override { return run().asked().has_value(); }
    void answer(const std::string& choice) override;
    void leaveScript() override { m_simulation->leaveScript(); }
    Result<void> runAhead(const Progress&) override;

    [[nodiscard]] SourceViewPtr view(const Playback*) override;
    void fillSnapshot(Snapshot&) const override;

private:
    [[nodiscard]] const Runner& run() const { return m_simulation->run(); }
    bool step(Playback&, Instant limit);
    void stop(Playback&, Status::Kind why, std::string detail = {});
    void waitForPace(const Playback&);

    // Texts and questions: lesson.cpp
    [[nodiscard]] bool reachedText(EventId before) const;
    [[nodiscard]] std::optional<Question> question() const;
    static void closeAnswered(Runner&, const Answers&);

    std::unique_ptr<Simulation> m_simulation;
    Inherited m_inherited;
    mutable analysis::checkers::InvariantCoverage m_evidence;
    std::shared_ptr<const Runner> m_moment; ///< a slightly older copy of the run, for the view
    std::chrono::steady_clock::time_point m_momentAt{};
};

} // namespace lightcone::session
