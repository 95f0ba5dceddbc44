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
#include "engine/search/find/random/state_hash.h"
#include "engine/search/find/random/trigger.h"
#include "engine/search/find/scenario_acts.h"
#include "engine/sim/simulation.h"
#include "engine/trace/trace.h"

#include <boost/container/small_vector.hpp>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <unordered_set>
#include <variant>
#include <vector>

namespace lightcone::search::find {

/// What all runs of a search share.
struct SearchContext
{
    scenario::parser::PlanPtr plan;
    ScenarioActs past;
    std::vector<scenario::parser::PlannedLine>
        scenarioLines; ///< the scenario's own acts, from `past`
    std::vector<scenario::parser::PlannedLine> loads; ///< loads that a run can begin with
    std::optional<analysis::query::Query> question; ///< without one, the invariants are judged
    ActPicker picker;
    StateHash hash;
    FaultBudget budget;
    Instant from; ///< no act is added before this time
    Instant end;
    Duration within{}; ///< see Search::within
    RepairPolicy repairs = RepairPolicy::All;
    Anomaly anomaly = Anomaly::None;
};

struct SearchGoal;

/// The error says what is wrong with the question or the requests.
Result<SearchContext> contextOf(const scenario::parser::PlanPtr&, const SearchGoal&);

/// What all runs with one seed share. Loads are made once, because that takes long.
struct SeedSetup
{
    /// If the scenario does not get through its acts with this seed, it keeps its own.
    SeedSetup(const SearchContext&, std::uint64_t seed);

    scenario::parser::PlanPtr plan;
    std::vector<Instant> times; ///< of the scenario's acts, which may wait longer with this seed
    std::vector<std::optional<sim::Action>> own;
    std::vector<std::optional<sim::Action>> loads;
};

/// An executed act. Few runs need the lines of their random acts, so those are written on demand.
struct ExecutedAct
{
    Instant at{};
    std::variant<std::string, sim::Action> what{};
};

/// A snapshot of a run. A copy continues as an independent run.
struct RunSnapshot
{
    RunSnapshot(const SearchContext&, std::shared_ptr<const SeedSetup>);

    /// The acts of this run so far, as lines of a scenario.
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
};

struct WalkResult
{
    std::uint64_t steps = 0;
    std::uint64_t events = 0;
    std::optional<Symptom> violation{};
    std::vector<TimedAct> acts{}; ///< what led to the breach
    std::uint64_t seed = 0;
    std::vector<std::uint64_t> states{}; ///< hashes that were not known when the run began
    std::shared_ptr<const RunSnapshot> snapshot{}; ///< a snapshot in one of these states
    std::string problem{}; ///< why the question cannot be judged
    bool repaired = false; ///< faults were ended before its recovery was judged
    bool isUnchecked = false; ///< it is unknown whether the run has the anomaly
};

/// Continues a run with random acts until something is found or its time is over.
class RandomWalk
{
public:
    RandomWalk(const SearchContext&, RunSnapshot start, Dice,
               const std::unordered_set<std::uint64_t>& known);

    enum class Kind : std::uint8_t {
        Undisturbed, ///< only the scenario itself
        Random,
        HoldsElection, ///< a HeldElection comes before the random acts
        LosesVote, ///< a LostVote does
        RollsBack, ///< a Rollback does
    };

    WalkResult run(Kind);

    /// Runs only the scenario itself, up to that instant. Returns the run if it fails by then.
    std::optional<WalkResult> runUntil(Instant);
    [[nodiscard]] const RunSnapshot& snapshot() const { return m_state; }

    /// Runs the rest of the scenario, and returns its acts with the nodes that they have selected.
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
    NodeId m_target{}; ///< the next act is aimed at this node
    bool m_repaired = false;
    analysis::query::RunningCluster m_cluster;
    std::shared_ptr<trace::Trace> m_trace; ///< only for a question about events, or for the history
    std::optional<analysis::query::EventFilter> m_filter;
};

} // namespace lightcone::search::find
