#pragma once

#include "engine/real/programs/challenges/prober.h"
#include "engine/real/programs/run.h"
#include "engine/real/programs/vocabulary.h"
#include "engine/real/programs/workloads/clients.h"
#include "engine/real/programs/world/cluster.h"
#include "engine/real/programs/world/nemesis.h"
#include "engine/real/programs/world/periodic_faults.h"
#include "engine/real/programs/world/scenario_commands.h"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::real::programs {

/// Something that happens to a World from outside.
struct RunInput
{
    enum class Kind : std::uint8_t {
        Start, ///< the programs are started
        Arrival, ///< the next message is due
        Alarm, ///< a request, a time-out, a fault or a line is due
        Line, ///< the node wrote the text to stdout
        Note, ///< the node wrote the text to stderr
        Exit, ///< the node's program ended; the text says how
        Act, ///< a person gave the text as a line of the scenario language
        Remark, ///< the text is noted on the node
        Failure, ///< the run cannot go on; the text says why
    };

    Kind kind = Kind::Alarm;
    NodeId node{};
    std::string text{};
    EventId about{}; ///< for Remark
    Instant at{};
    Instant played{}; ///< see Journal::played()
    Duration real{}; ///< as the programs' own clocks saw it, without long silences
    EventId last{}; ///< the newest event after it
};

/// An act of a person or a scenario that was done.
struct PerformedAct
{
    EventId event;
    Duration at; ///< since the nodes were ready
    scenario::parser::Statement statement;
};

/// A run of programs from their start to the verdict. It writes to the programs, but reads neither
/// them nor a clock: the same inputs give the same trace, and send the same lines again.
class ProgramRun final
{
public:
    enum class Phase : std::uint8_t {
        Starting, ///< until all nodes have answered init
        Requesting,
        Draining, ///< all faults have ended; the clients wait for their last answers
        Settling, ///< the quiet wait
        Reading, ///< from all nodes, once
        Probing, ///< for a challenge's further targets
        Over,
    };

    /// Both must outlive it.
    ProgramRun(const ProgramSettings&, const support::process::Watchdog&);
    ProgramRun(const ProgramRun&) = delete;
    ProgramRun& operator=(const ProgramRun&) = delete;
    ~ProgramRun() = default;

    void setListener(const LineListener& listener) { m_cluster.setListener(listener); }

    /// The error says why an act cannot be done; then nothing has changed.
    Result<void> applyInput(const RunInput&);

    /// Does a line of a person or of the scenario, while an input is being taken.
    Result<void> perform(const scenario::parser::Statement&);

    /// The played time at which an Alarm is wanted.
    [[nodiscard]] Instant due() const;

    [[nodiscard]] Phase phase() const { return m_phase; }
    [[nodiscard]] bool over() const { return m_phase == Phase::Over; }
    [[nodiscard]] EventId last() const { return m_journal.last(); }
    [[nodiscard]] const ProgramCluster& cluster() const { return m_cluster; }
    [[nodiscard]] const WorkloadClients& clients() const { return m_clients; }
    [[nodiscard]] const support::hosting::RealTimeScript& script() const { return m_script; }
    [[nodiscard]] const std::vector<PerformedAct>& acts() const { return m_acts; }

    /// The trace and its states. A trace's description cannot change, so there is a new one with
    /// the same events whenever the programs have shown a new type.
    const std::shared_ptr<const trace::LoggedStates>& states();

    /// Makes states() give a new trace, so that its readers start over.
    void renewTrace() { m_states.reset(); }

    /// Complete when the run is over.
    [[nodiscard]] const ProgramRunResult& result() const { return m_result; }

private:
    class Script final : public support::hosting::RealTimeScript
    {
    public:
        explicit Script(ProgramRun& world)
            : RealTimeScript(scenario::interpreter::unboundLines(world.m_settings.scenario.lines),
                             world.m_journal)
            , m_run(world)
        {
        }

        [[nodiscard]] std::size_t openRequests() const override
        {
            return m_run.m_clients.pendingCount();
        }
        [[nodiscard]] const faults::network::Network* network() const override
        {
            return &m_run.m_cluster.network();
        }
        Result<void> perform(const scenario::parser::PlannedLine& line) override
        {
            return m_run.perform(line.line.statement);
        }
        void stop() override { std::ignore = m_run.perform(scenario::parser::Stop{}); }
        bool isViolated(const scenario::parser::PlannedLine&) override;

    private:
        const trace::LoggedStates& states() override { return *m_run.states(); }

        ProgramRun& m_run;
    };

    struct SetupRequest
    {
        std::int64_t id = 0;
        std::string type{};
        Duration timeout{};
        Instant deadline{};
    };

    void sendInit(NodeId);
    void sendTopology(NodeId);
    void send(NodeId, boost::json::object body);
    void handleClientMessage(NodeId client, NodeId from, const Message&, EventId);
    void checkSetupTimeouts();
    [[nodiscard]] std::optional<std::string> whyNot(const ScenarioCommand&) const;
    [[nodiscard]] NodeId receiverOf(const SendRequest&) const;
    void injectFault(const sim::Action&, EventId act);
    void injectNemesisFault(const sim::Action&);
    void advance();
    void stopRequests();
    void record(const Verdict&);
    void computeMetrics();
    void runChecks();
    void finish();

    const ProgramSettings& m_settings;
    Dice m_dice;
    Journal m_journal;
    ProgramCluster m_cluster;
    WorkloadClients m_clients;
    Nemesis m_nemesis;
    Script m_script;
    std::optional<Prober> m_prober;
    Phase m_phase = Phase::Starting;
    Instant m_begin{}; ///< of Asking
    Instant m_phaseEnd{}; ///< of Asking and Resting
    bool m_introduced = false; ///< all nodes have answered their first init
    std::int64_t m_sent = 0;
    std::int64_t m_fresh = 1'000'000; ///< the next value of a request by hand
    std::map<NodeId, SetupRequest> m_setupRequests; ///< without an answer
    std::vector<PerformedAct> m_acts;
    std::shared_ptr<const trace::LoggedStates> m_states;
    std::uint64_t m_describedVersion = 0;
    std::uint32_t m_namedClients = 0;
    ProgramRunResult m_result;
};

} // namespace lightcone::real::programs
