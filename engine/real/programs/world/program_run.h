#pragma once

#include "engine/real/programs/challenges/prober.h"
#include "engine/real/programs/run.h"
#include "engine/real/programs/vocabulary.h"
#include "engine/real/programs/workloads/clients.h"
#include "engine/real/programs/world/cluster.h"
#include "engine/real/programs/world/nemesis.h"
#include "engine/real/programs/world/periodic_faults.h"
#include "engine/real/programs/world/scenario_commands.h"
#include "engine/sim/active_faults.h"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::real::programs {

/// An external input to a ProgramRun. The inputs alone determine the run's trace.
struct RunInput
{
    enum class Kind : std::uint8_t {
        Start, ///< the programs are started
        Arrival, ///< the next message is due
        Alarm, ///< a request, a timeout, a fault or a scenario line is due
        Line, ///< the node wrote the text to stdout
        Note, ///< the node wrote the text to stderr
        Exit, ///< the node's program exited; the text says how
        Act, ///< the user entered the text as a line of the scenario language
        Remark, ///< the text is recorded as a note on the node
        Failure, ///< the run cannot continue; the text says why
    };

    Kind kind = Kind::Alarm;
    NodeId node{};
    std::string text{};
    EventId about{}; ///< for Remark: the event that the remark is about
    Instant at{};
    Instant played{}; ///< see Journal::played()
    Duration real{}; ///< the time on the programs' own clocks, without long idle periods
    EventId last{}; ///< the newest event after the input was applied
};

/// An action of the user or of a scenario that was performed.
struct PerformedAct
{
    EventId event;
    Duration at; ///< since the nodes were ready
    scenario::parser::Statement statement;
};

/// A run of programs, from their start to the verdict. The class writes to the programs, but reads
/// neither their output nor a clock. The same inputs therefore produce the same trace, and send the
/// same lines.
class ProgramRun final
{
public:
    enum class Phase : std::uint8_t {
        Starting, ///< until all nodes have responded to init
        Requesting,
        Draining, ///< all faults have ended; the clients wait for their last responses
        Settling, ///< the wait without requests before the final reads
        Reading, ///< the final read from each node
        Probing, ///< for a challenge's extra targets
        Over,
    };

    /// Both arguments must outlive this object.
    ProgramRun(const ProgramSettings&, const support::process::Watchdog&);
    ProgramRun(const ProgramRun&) = delete;
    ProgramRun& operator=(const ProgramRun&) = delete;
    ~ProgramRun() = default;

    void setListener(const LineListener& listener) { m_cluster.setListener(listener); }

    /// Applies an input. If it is an action that cannot be performed, returns the reason and
    /// changes nothing.
    Result<void> applyInput(const RunInput&);

    /// Performs a line from the user or the scenario. Call it only while an input is being applied.
    Result<void> perform(const scenario::parser::Statement&);

    /// Returns the played time at which the next Alarm input is due.
    [[nodiscard]] Instant due() const;

    [[nodiscard]] Phase phase() const { return m_phase; }
    [[nodiscard]] bool over() const { return m_phase == Phase::Over; }
    [[nodiscard]] EventId last() const { return m_journal.last(); }
    [[nodiscard]] const ProgramCluster& cluster() const { return m_cluster; }
    [[nodiscard]] const WorkloadClients& clients() const { return m_clients; }
    [[nodiscard]] const support::hosting::RealTimeScript& script() const { return m_script; }
    [[nodiscard]] const std::vector<PerformedAct>& acts() const { return m_acts; }

    /// Returns the trace and its states. A trace's description is immutable, so whenever the
    /// programs use a new type, the result is a new trace with the same events.
    const std::shared_ptr<const trace::LoggedStates>& states();

    /// Makes states() return a new trace, so that its readers start over.
    void renewTrace() { m_states.reset(); }

    /// The result is complete when the run has finished.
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
        [[nodiscard]] const sim::ActiveFaults* activeFaults() const override
        {
            return &m_run.m_activeFaults;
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
    sim::ActiveFaults m_activeFaults;
    WorkloadClients m_clients;
    Nemesis m_nemesis;
    Script m_script;
    std::optional<Prober> m_prober;
    Phase m_phase = Phase::Starting;
    Instant m_begin{}; ///< the start of Phase::Requesting
    Instant m_phaseEnd{}; ///< the end of Phase::Requesting or Phase::Settling
    bool m_introduced = false; ///< true once all nodes have responded to their first init
    std::int64_t m_sent = 0;
    std::int64_t m_fresh = 1'000'000; ///< the next value for a manual request
    std::map<NodeId, SetupRequest> m_setupRequests; ///< the requests that have no response yet
    std::vector<PerformedAct> m_acts;
    std::shared_ptr<const trace::LoggedStates> m_states;
    std::uint64_t m_describedVersion = 0;
    std::uint32_t m_namedClients = 0;
    ProgramRunResult m_result;
};

} // namespace lightcone::real::programs
