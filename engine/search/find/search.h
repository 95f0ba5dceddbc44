#pragma once

#include "engine/core/error.h"
#include "engine/core/progress.h"
#include "engine/core/time.h"
#include "engine/scenario/parser/plan.h"
#include "engine/search/find/attempt.h"
#include "engine/search/find/budget.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::search::find {

enum class Strategy : std::uint8_t {
    Automatic, ///< mostly Random, and occasionally Orders or All
    Random,
    Orders, ///< all runs with no deviation from the default order, then with one, with two, …
    All, ///< the whole state space
};

/// The step limit of a random run. It is needed because messages can keep causing new messages.
constexpr std::uint64_t maxStepsPerRun = 500'000;

/// The goal of a search and its limits.
struct SearchGoal
{
    std::string question{}; ///< the query to satisfy; empty: any invariant violation
    std::string invariant{}; ///< if set, runs that first violate another invariant do not count
    /// If not zero, the search looks for a run in which the query does not become true within this
    /// time after the faults were repaired. If the budget allows no restarts, crashed nodes stay
    /// down.
    Duration within{};
    FaultBudget budget{};
    /// The requests that clients may send; empty for the default set.
    std::vector<std::string> requests{};
    Duration from{}; ///< no act is added before this time of a run
    Duration settle = std::chrono::seconds(2); ///< how long a run continues after its last line
    std::uint64_t steps = 0; ///< the max number of steps of the search; 0 for no limit
    Duration time{}; ///< the max duration of the search; 0 for no limit
    bool endsWithFirst = true; ///< if false, the search continues after a counterexample
    bool shrinks = true;
    unsigned threads = 0; ///< 0 means one thread for each CPU
    Strategy strategy = Strategy::Automatic;

    // For Orders and All:
    Duration delay{}; ///< how long a message may take without being late
    bool anyNetwork = false; ///< if true, each message may arrive at any time, any number of times
    /// If true, All tries only one order of steps that commute, even for invariants.
    bool reduced = false;
    std::optional<std::uint32_t> deviations{}; ///< if set, Orders tries only this bound

    bool leavesFaults = false; ///< if true, no fault is repaired before `within` starts
    /// The names of the `budget` entries that the user has set. They are not raised, even if an
    /// injected bug needs such a fault.
    std::vector<std::string> explicitBudgets{};
    bool needsAllLines = true; ///< if true, a scenario act that is never reached is an error

    /// Used instead of `question`: the search looks for a run that ends with this anomaly.
    /// Violating the invariant that watches for lost writes also counts as LostWrite.
    Anomaly anomaly = Anomaly::None;
};

struct Counterexample
{
    Symptom violation{};
    std::string scenario{}; ///< a scenario that reproduces the violation
    std::uint64_t steps = 0; ///< the search's steps up to this counterexample
    std::uint64_t runs = 0;
    Duration after{}; ///< the search time up to this counterexample, without shrinking
    bool asWritten = false; ///< true if the unchanged scenario shows the violation
};

/// The settings, faults and requests that a search took from the card of the scenario's injected
/// bug.
struct BugRequirements
{
    std::string mistake{}; ///< the bug's name; empty if the scenario injects none
    std::string settings{}; ///< added to the cluster line: "strategy=quorum"
    std::vector<std::string> faults{}; ///< added to the budget: "disks"
    std::vector<std::string> requests{}; ///< the only requests that clients were allowed to send
    /// Faults that the bug needs, but the budget excludes.
    std::vector<std::string> missingFaults{};
    std::string cannotAct{}; ///< a sentence, if the settings prevent the bug from triggering
};

/// The part of the state space that a systematic search has exhausted without a counterexample.
struct Coverage
{
    bool whole = false; ///< true if no counterexample exists within the bounds
    /// All runs with up to this many deviations were tried.
    std::optional<std::uint32_t> deviations{};
    /// An invariant whose memory cannot be hashed, which keeps `whole` false.
    std::string uncompared{};
    bool lackedMemory = false;
    std::uint64_t states = 0;
    Instant until{};
    std::uint64_t seed =
        0; ///< the seed of all the protocol's random choices, which were not varied
};

struct Findings
{
    std::vector<Counterexample> list{}; ///< one counterexample for each distinct violation
    std::uint64_t steps = 0;
    std::uint64_t runs = 0;
    std::uint64_t states = 0; ///< the number of distinct states; random runs use a coarse hash
    /// The number of counterexamples that were dropped because their scenario did not reproduce
    /// them.
    std::uint64_t unreproduced = 0;
    Coverage coverage{};
    std::uint64_t events = 0; ///< the number of events in the random runs
    std::uint64_t unfinished = 0; ///< the number of runs that were stopped at `maxStepsPerRun`
    BugRequirements needs{};
    FaultBudget budget{}; ///< includes the faults that the injected bug needs
    std::optional<Error> unreached{}; ///< the first act of the scenario that the runs did not reach
    /// True if the search repaired faults that the scenario leaves active.
    bool repairedOwnFaults = false;
    /// The number of runs whose check for the anomaly was inconclusive.
    std::uint64_t unchecked = 0;
};

/// Searches for a run that fails. First checks the unchanged scenario, and then adds the
/// requirements of its injected bug, faults and requests. The same plan, goal and `steps` find the
/// same runs with any number of threads. A cancelled search returns its findings so far. `found` is
/// called immediately for each counterexample.
Result<Findings> search(const scenario::parser::PlanPtr&, const SearchGoal&, const Progress& = {},
                        const std::function<void(const Counterexample&)>& found = {});

} // namespace lightcone::search::find
