#pragma once

#include "engine/analysis/checkers/invariants/monitor.h"
#include "engine/analysis/query/cluster.h"
#include "engine/analysis/query/query.h"
#include "engine/core/dice.h"
#include "engine/kv/log.h"
#include "engine/scenario/parser/plan.h"
#include "engine/search/find/attempt.h"
#include "engine/search/find/budget.h"
#include "engine/search/find/random/held_election.h"
#include "engine/search/find/random/lost_vote.h"
#include "engine/search/find/random/picker.h"
#include "engine/search/find/random/rollback.h"
#include "engine/search/find/random/scenario_faults.h"
#include "engine/search/find/random/state_hash.h"
#include "engine/search/find/random/trigger.h"
#include "engine/search/find/scenario_acts.h"
#include "engine/sim/simulation.h"
#include "engine/trace/trace.h"

#include <boost/container/small_vector.hpp>

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <unordered_set>
#include <variant>
#include <vector>

namespace lightcone::search::find {

/// The data that all runs of a search share.
struct SearchContext
{
    scenario::parser::PlanPtr plan;
    ScenarioActs past;
    std::vector<scenario::parser::PlannedLine>
        scenarioLines; ///< the scenario's own acts, from `past`
    std::vector<scenario::parser::PlannedLine> loads; ///< loads that a run can begin with
    std::optional<analysis::query::Query> question; ///< if unset, the search checks the invariants
    ActPicker picker;
    StateHash hash;
    FaultBudget budget;
    Instant from; ///< no act is added before this time
    Instant end;
    Duration within{}; ///< see SearchGoal::within
    RepairPolicy repairs = RepairPolicy::All;
    Anomaly anomaly = Anomaly::None;
};

struct SearchGoal;

/// Returns an error if the goal's query or requests are invalid.
Result<SearchContext> contextOf(const scenario::parser::PlanPtr&, const SearchGoal&);

/// The data that all runs with one seed share. Loads are built only once, because that is slow.
struct SeedSetup
{
    /// Falls back to the scenario's own seed if the scenario does not reach all its acts with
    /// `seed`.
    SeedSetup(const SearchContext&, std::uint64_t seed);

    scenario::parser::PlanPtr plan;
    /// The times of the scenario's acts, which may be later with this seed.
    std::vector<Instant> times;
    std::vector<std::optional<sim::Action>> own;
    std::vector<std::optional<sim::Action>> loads;
};

/// An executed act. Few runs need the scenario lines of their random acts, so the lines are
/// formatted on demand.
struct ExecutedAct
{
    Instant at{};
    std::variant<std::string, sim::Action> what{};
};

/// A snapshot of a run. A copy continues as an independent run.
struct RunSnapshot
{
    RunSnapshot(const SearchContext&, std::shared_ptr<const SeedSetup>);

    /// Returns the run's acts so far as scenario lines.
    [[nodiscard]] std::vector<TimedAct> lines() const;

    std::shared_ptr<const SeedSetup> origin;
    sim::Simulation world;
    analysis::checkers::InvariantMonitor monitor;
    kv::Log<ExecutedAct> acts{};
    std::size_t next = 0; ///< the index of the next act in SearchContext::past
    FaultBudget remainingBudget;
    RecentFlows traffic{};
    boost::container::small_vector<bool, 16> paused;
    EventId observed{};
    /// The coming repairs whose faults have hit other nodes than in SearchContext::past, by index.
    std::map<std::size_t, faults::actions::Act> movedRepairs{};
    ScenarioFaults scenarioFaults;
};

struct WalkResult
{
    std::uint64_t steps = 0;
    std::uint64_t events = 0;
    std::optional<Symptom> violation{};
    std::vector<TimedAct> acts{}; ///< the acts that led to the violation
    std::uint64_t seed = 0;
    std::vector<std::uint64_t> states{}; ///< the state hashes that were unknown when the run began
    std::shared_ptr<const RunSnapshot> snapshot{}; ///< taken in one of the new states
    std::string problem{}; ///< why the query cannot be evaluated
    bool repaired = false; ///< true if faults were repaired before the check for recovery
    bool isUnchecked = false; ///< true if the check for the anomaly was inconclusive
};

/// Continues a run with random acts until it finds a violation or the run's time is over.
class RandomWalk
{
public:
    RandomWalk(const SearchContext&, RunSnapshot start, Dice,
               const std::unordered_set<std::uint64_t>& known);

    enum class Kind : std::uint8_t {
        Undisturbed, ///< only the scenario itself
        Random,
        HoldsElection, ///< HeldElectionTactic runs before the random acts
        LosesVote, ///< LostVoteTactic runs before the random acts
        RollsBack, ///< DiskRollbackTactic runs before the random acts
    };

    WalkResult run(Kind);

    /// Runs only the scenario's own acts, up to the given instant. Returns a result if the run
    /// fails by then.
    std::optional<WalkResult> runUntil(Instant);
    [[nodiscard]] const RunSnapshot& snapshot() const { return m_state; }

    /// Runs the rest of the scenario, and returns its acts together with the resolved actions.
    std::vector<std::pair<TimedAct, sim::Action>> remainingActs();

private:
    bool passTime(Instant until);
    bool performRandomAct(const SwarmProfile&);
    template <class Tactic>
    bool followTactic(std::optional<Tactic>&, const SwarmProfile&);
    void awaitRecovery();
    bool perform(const sim::Action&);
    bool performScenarioAct();
    Result<sim::Action> scenarioAction(std::size_t);
    [[nodiscard]] std::string scenarioText(std::size_t) const;
    void moveRepairsOf(const faults::actions::Act&, const MovingFault&);
    WalkResult finish();
    bool perform(const sim::Action&, const std::string& text);
    void updatePausedNodes();
    void detectAnomaly();
    bool checkLastStep();
    bool evaluateQuery(NodeId stepped);
    void beginLoad();
    void recordStateHash();
    [[nodiscard]] Instant nextActTime(Duration gap);
    const analysis::query::ClusterView& cluster(NodeId stepped);

    const SearchContext& m_context;
    RunSnapshot m_state;
    Dice m_dice;
    const std::unordered_set<std::uint64_t>& m_known;
    WalkResult m_result;
    Instant m_nextAct = Instant::max();
    std::optional<FaultTrigger> m_trigger;
    std::optional<HeldElectionTactic> m_election;
    std::optional<LostVoteTactic> m_lostVote;
    std::optional<DiskRollbackTactic> m_rollback;
    NodeId m_target{}; ///< the target of the next act
    bool m_repaired = false;
    analysis::query::RunningCluster m_cluster;
    /// Recorded only for a query about events, or for a history check.
    std::shared_ptr<trace::Trace> m_trace;
    std::optional<analysis::query::EventFilter> m_filter;
};

} // namespace lightcone::search::find
