#pragma once

#include "engine/real/support/hosting/real_time_script.h"
#include "engine/real/systems/proxy/client_pool.h"
#include "engine/real/systems/proxy/processes.h"
#include "engine/real/systems/proxy/proxies.h"
#include "engine/real/systems/proxy/random_faults.h"
#include "engine/real/systems/proxy/service_runner.h"
#include "engine/session/runner/linearizability.h"

#include <any>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::real::systems {

/// What is known of a run besides its events.
struct RunReport
{
    struct Member
    {
        trace::Life life = trace::Life::NotStarted;
        Address address{}; ///< for clients
        std::string pollError{}; ///< why its last poll has failed; empty if it has not
        bool ready = false; ///< once
        friend bool operator==(const Member&, const Member&) = default;
    };

    struct PerformedAct
    {
        Duration at; ///< since the cluster was ready
        std::string line;
    };

    std::shared_ptr<const trace::LoggedStates> states; ///< with the trace
    bool began = false; ///< all members were ready
    bool over = false; ///< the processes are gone
    std::string problem{}; ///< why it did not begin or has ended early; a member that has died
    std::vector<Member> members{};
    std::vector<scenario::interpreter::LineReport> lines{};
    std::vector<scenario::interpreter::RunWarning> remarks{};
    std::vector<PerformedAct> acts{}; ///< all acts, with the nodes that they have met
    EventId scriptEnd{}; ///< the last event when the lines had ended
    std::vector<analysis::checkers::Verdict> verdicts{}; ///< by the card's invariants
    bool hasUnexpectedViolation = false; ///< an invariant is broken, and no line expects that
    RequestCounts requests{};
    TrafficCounts traffic{};
    session::LinearizabilityPtr history{}; ///< of the whole run, from runToEnd()
    std::shared_ptr<session::ProgramOutput> output = std::make_shared<session::ProgramOutput>();

    [[nodiscard]] bool passed() const;
};

/// A cluster of a real system, from the start of its processes to their end. One thread makes all
/// calls from start() on, and must live until the run is over; any thread may post to the loop.
class SystemRun final
{
public:
    explicit SystemRun(PlanPtr);
    SystemRun(const SystemRun&) = delete;
    SystemRun& operator=(const SystemRun&) = delete;
    ~SystemRun();

    void start();

    /// Waits at most that long, and does what is due.
    void runOnce(Duration maximum);

    /// The lines of the scenario have ended. The cluster goes on until stop().
    [[nodiscard]] bool scriptIsOver() const { return static_cast<bool>(m_report.scriptEnd); }

    /// Ends the random faults and the load.
    void stopFaultsAndLoad();

    /// Records the last verdicts, and ends the processes. problem: why it is too early.
    void stop(std::string problem = {});
    [[nodiscard]] bool isOver() const { return m_report.over; }

    [[nodiscard]] RunReport report() const;
    [[nodiscard]] IoLoop& loop() { return m_loop; }

    Result<void> perform(const scenario::parser::Statement&);
    [[nodiscard]] const std::shared_ptr<const trace::LoggedStates>& states() const
    {
        return m_queried;
    }
    [[nodiscard]] bool hasOpenRequests() const { return m_script.openRequests() > 0; }

    /// Whether the polls have shown what other clients had written by then.
    [[nodiscard]] bool knowsWritesUpTo(Instant) const;

    /// Nothing while the operations up to that event are being judged.
    std::optional<analysis::checkers::Verdict> checkHistory(EventId);

private:
    struct Poller
    {
        std::unique_ptr<Probe> probe{};
        bool waits = false;
        Instant asked{}; ///< the beginning of its newest poll that has ended
    };
    struct ActionApplier;

    class Script final : public support::hosting::RealTimeScript
    {
    public:
        explicit Script(SystemRun& run)
            : RealTimeScript(run.m_plan->bound->lines, run.m_recorder.journal())
            , m_run(run)
        {
        }

        [[nodiscard]] std::size_t openRequests() const override
        {
            return m_run.m_clients ? m_run.m_clients->pendingCount() : 0;
        }
        [[nodiscard]] const faults::network::Network* network() const override
        {
            return &m_run.m_network;
        }
        Result<void> perform(const scenario::parser::PlannedLine& line) override
        {
            return m_run.perform(line.line.statement);
        }
        void stop() override { m_run.m_stops = true; }
        bool isViolated(const scenario::parser::PlannedLine&) override;
        std::optional<analysis::checkers::Verdict> checkLinearizability(EventId end) override
        {
            return m_run.checkHistory(end);
        }

    private:
        const trace::LoggedStates& states() override { return *m_run.m_queried; }

        SystemRun& m_run;
    };

    Result<void> prepare();
    void boot(NodeId, EventId cause);
    void recordCrash(NodeId, EventId cause, trace::CrashReason);
    void tick();
    void stepProcedure();
    void stepServices();
    [[nodiscard]] ServiceRunner* serviceOf(NodeId);
    void poll(NodeId);
    void awaitReadiness();
    void serveScript(); ///< if it has anything to do
    void endScript();
    void recordVerdicts();

    Result<void> applyAction(const sim::Action&, std::string line);
    void logNetwork();
    [[nodiscard]] const trace::RunInfo& about() const { return m_plan->bound->about; }

    PlanPtr m_plan;
    IoLoop m_loop;
    std::unique_ptr<Processes> m_processes; ///< its layout outlives those who read it
    Recorder m_recorder;
    faults::network::Network m_network;
    std::optional<Proxies> m_proxies;
    std::any m_shared; ///< by the services
    std::map<NodeId, ServiceRunner> m_services;
    std::optional<ClientPool> m_clients;
    std::vector<Poller> m_pollers;
    RandomFaultInjector m_faults;
    std::unique_ptr<FaultProcedure> m_procedure;
    Script m_script;
    OneShotTimer m_tick;
    RunReport m_report;
    std::shared_ptr<const trace::LoggedStates>
        m_queried; ///< our own, so that it never waits for a reader
    std::unique_ptr<session::LinearizabilityChecker> m_checker;
    std::vector<analysis::checkers::VerdictStatus> m_recorded; ///< by invariant
    Instant m_begin{};
    EventId m_served{}; ///< the newest event that the script has seen
    EventId m_ticked{};
    std::uint64_t m_ticks = 0;
    bool m_stops = false; ///< `stop` was given
};

std::string unknownBytesText(std::uint64_t bytes);

/// Runs the lines of the scenario, waits for the open requests, and judges the history. It ends
/// early when stopped() says so.
RunReport runToEnd(const PlanPtr&, const std::function<bool()>& stopped);

} // namespace lightcone::real::systems
