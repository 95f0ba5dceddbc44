#pragma once

#include "engine/scenario/interpreter/naming_port.h"
#include "engine/session/runner/runner.h"

namespace lightcone::session {

/// Gives the Interpreter access to the simulation for the duration of one call.
class ScenarioRunner::SimulationPort final : public scenario::interpreter::NamingPort
{
public:
    SimulationPort(ScenarioRunner& runner, const RunOutput& output)
        : m_runner(runner)
        , m_output(output)
    {
    }

    [[nodiscard]] Instant now() const override { return m_runner.now(); }
    [[nodiscard]] EventId last() const override { return m_runner.last(); }
    trace::TracePtr trace() override { return m_output.history; }
    const analysis::query::ClusterView& nodes() override { return m_runner.cluster(); }
    [[nodiscard]] EventId newestChange() const override;
    [[nodiscard]] std::size_t openRequests() const override
    {
        return m_runner.m_simulation.openRequests();
    }
    [[nodiscard]] bool canContinue() const override
    {
        return m_runner.m_simulation.nextDue().has_value();
    }
    std::shared_ptr<const scenario::pacing::Focus> focusOf(const scenario::parser::PlannedLine&,
                                                           EventId after) override;
    EventId record(trace::Kind, std::string text, std::uint8_t detail, EventId cause) override;
    Result<void> perform(const scenario::parser::PlannedLine&) override;
    Result<void> nameNode(const scenario::parser::Let&) override;
    [[nodiscard]] const scenario::parser::NamedNodes& namedNodes() const override
    {
        return m_runner.m_named;
    }
    [[nodiscard]] const trace::RunInfo& about() const override { return m_runner.plan().about; }
    [[nodiscard]] const faults::network::Network* network() const override
    {
        return &m_runner.m_simulation.network();
    }
    [[nodiscard]] const sim::ActiveFaults* activeFaults() const override
    {
        return &m_runner.m_simulation.activeFaults();
    }
    bool isViolated(const scenario::parser::PlannedLine&) override;
    std::optional<analysis::checkers::Verdict> checkLinearizability(EventId) override;
    analysis::checkers::Verdict checkLostWrites() override;
    analysis::checkers::Verdict checkErasedWrites() override;

private:
    ScenarioRunner& m_runner;
    const RunOutput& m_output;
};

} // namespace lightcone::session
