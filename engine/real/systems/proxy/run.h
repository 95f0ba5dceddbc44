#pragma once

#include "engine/real/support/hosting/real_time_script.h"
#include "engine/real/systems/proxy/client_pool.h"
#include "engine/real/systems/proxy/processes.h"
#include "engine/real/systems/proxy/proxies.h"
#include "engine/real/systems/proxy/random_faults.h"
#include "engine/real/systems/proxy/service_runner.h"
#include "engine/session/runner/linearizability.h"
#include "engine/sim/active_faults.h"

#include <any>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::real::systems {

/// What is known about a run besides its events.
struct RunReport
{
    struct Member
    {
        trace::Life life = trace::Life::NotStarted;
        Address address{}; ///< the address for clients
        std::string pollError{}; ///< why the last poll failed; empty if it succeeded
        bool ready = false; ///< true if the member has ever been ready
        std::string connectCommand{}; ///< see System::connectCommand()
        friend bool operator==(const Member&, const Member&) = default;
    };

    struct PerformedAct
    {
        Duration at; ///< since the cluster was ready
        std::string line;
    };

    std::shared_ptr<const trace::LoggedStates> states; ///< also holds the trace
    bool began = false; ///< true if all members became ready
    bool over = false; ///< true if the processes have ended
    std::string problem{}; ///< why the run did not begin or ended early, or which member has died
    std::vector<Member> members{};
    std::vector<scenario::interpreter::LineReport> lines{};
    std::vector<scenario::interpreter::RunWarning> remarks{};
    std::vector<PerformedAct> acts{}; ///< all actions, with the nodes that they affected
    EventId scriptEnd{}; ///< the newest event when the scenario's lines had ended
    std::vector<analysis::checkers::Verdict> verdicts{}; ///< one for each invariant of the card
    /// True if an invariant or, after runToEnd(), linearizability is violated, and no scenario line
    /// expects that.
    bool hasUnexpectedViolation = false;
    RequestCounts requests{};
    TrafficCounts traffic{};
    session::LinearizabilityPtr history{}; ///< the check of the whole run, from runToEnd()
    std::shared_ptr<session::ProgramOutput> output = std::make_shared<session::ProgramOutput>();

    [[nodiscard]] bool passed() const;
};

/// A cluster of a real system, from the start of its processes to their end. One thread must make
/// all calls from start() on, and must live until the run is over. Any thread may post to the loop.
class SystemRun final
{
public:
    explicit SystemRun(PlanPtr);
    SystemRun(const SystemRun&) = delete;
    SystemRun& operator=(const SystemRun&) = delete;
    ~SystemRun();

    void start();

    /// Waits up to `maximum`, and does the work that is due.
    void runOnce(Duration maximum);

    /// Returns true if the scenario's lines have ended. The cluster keeps running until stop().
    [[nodiscard]] bool scriptIsOver() const { return static_cast<bool>(m_report.scriptEnd); }

    /// Ends the random faults and the load.
    void stopFaultsAndLoad();

    /// Records the final verdicts, and stops the processes. If the run ends early, `problem` says
    /// why.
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

    /// Returns true if the polls have revealed all writes by outside clients up to that time.
    [[nodiscard]] bool knowsWritesUpTo(Instant) const;

    /// Returns the linearizability verdict for the operations up to that event, or nullopt while
    /// the check is running.
    std::optional<analysis::checkers::Verdict> checkHistory(EventId);

private:
    struct Poller
    {
        std::unique_ptr<Probe> probe{};
        bool waits = false;
        Instant asked{}; ///< the start of the newest completed poll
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
        [[nodiscard]] const sim::ActiveFaults* activeFaults() const override
        {
            return &m_run.m_activeFaults;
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
    void serveScript(); ///< runs the script if it has work to do
    void endScript();
    void recordVerdicts();

    Result<void> applyAction(const sim::Action&, std::string line);
    void logNetwork();
    [[nodiscard]] const trace::RunInfo& about() const { return m_plan->bound->about; }

    PlanPtr m_plan;
    IoLoop m_loop;
    /// Its layout must outlive the members below that read it.
    std::unique_ptr<Processes> m_processes;
    Recorder m_recorder;
    faults::network::Network m_network;
    sim::ActiveFaults m_activeFaults;
    std::optional<Proxies> m_proxies;
    std::any m_shared; ///< shared by the services
    std::map<NodeId, ServiceRunner> m_services;
    std::optional<ClientPool> m_clients;
    std::vector<Poller> m_pollers;
    RandomFaultInjector m_faults;
    std::unique_ptr<FaultProcedure> m_procedure;
    Script m_script;
    OneShotTimer m_tick;
    RunReport m_report;
    /// The run's own copy, so that the run never waits for a reader.
    std::shared_ptr<const trace::LoggedStates> m_queried;
    std::unique_ptr<session::LinearizabilityChecker> m_checker;
    std::vector<analysis::checkers::VerdictStatus> m_recorded; ///< indexed by invariant
    Instant m_begin{};
    EventId m_served{}; ///< the newest event that the script has seen
    EventId m_ticked{};
    std::uint64_t m_ticks = 0;
    bool m_stops = false; ///< true if the scenario has reached `stop`
};

std::string unknownBytesText(std::uint64_t bytes);

/// Runs the scenario's lines, waits for the pending requests, and checks the history. Ends early
/// when stopped() returns true.
RunReport runToEnd(const PlanPtr&, const std::function<bool()>& stopped);

} // namespace lightcone::real::systems
