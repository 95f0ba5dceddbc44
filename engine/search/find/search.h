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
    Automatic, ///< random, and from time to time one of the others
    Random,
    Orders, ///< all runs with no deviation from the usual order, then with one, with two, …
    All, ///< the whole space
};

/// The step limit of a random run. It is needed because messages can keep causing new messages.
constexpr std::uint64_t maxStepsPerRun = 500'000;

/// The goal of a search and its limits.
struct SearchGoal
{
    std::string question{}; ///< the query to satisfy; empty: any invariant violation
    std::string invariant{}; ///< if not empty, runs that break another one first do not count
    /// If not zero, the search is for a run in which the query does not come to hold within this
    /// time after the faults were repaired. With a budget of no restarts, crashed nodes stay down.
    Duration within{};
    FaultBudget budget{};
    std::vector<std::string> requests{}; ///< those that clients may send; empty: the usual ones
    Duration from{}; ///< no act is added before this time of a run
    Duration settle = std::chrono::seconds(2); ///< how long a run goes on after its last line
    std::uint64_t steps = 0; ///< ends the search after so many steps; 0: no limit
    Duration time{}; ///< ends the search after this time; 0: no limit
    bool endsWithFirst = true; ///< otherwise the search continues after a finding
    bool shrinks = true;
    unsigned threads = 0; ///< 0: one for each processor
    Strategy strategy = Strategy::Automatic;

    // For Orders and All:
    Duration delay{}; ///< how long a message may take without being late
    bool anyNetwork = false; ///< each message may arrive at any time, any number of times
    bool reduced = false; ///< All shows the invariants one order of steps that commute
    std::optional<std::uint32_t> deviations{}; ///< Orders tries only this bound

    bool leavesFaults = false; ///< for `within`: nothing is repaired
    /// The names of the amounts in `budget` that a person has set. A known mistake that needs such
    /// a fault does not raise them.
    std::vector<std::string> explicitBudgets{};
    bool needsAllLines = true; ///< an act of the scenario that is never reached is an error

    /// Instead of a question: the search is for a run that ends with this anomaly. A run that
    /// breaks the invariant which watches for lost writes counts for LostWrite too.
    Anomaly anomaly = Anomaly::None;
};

struct Counterexample
{
    Symptom violation{};
    std::string scenario{}; ///< its run shows the breach
    std::uint64_t steps = 0; ///< of the search until then
    std::uint64_t runs = 0;
    Duration after{}; ///< the time of the search until then, without shrinking
    bool asWritten = false; ///< the scenario shows it with nothing added
};

/// What a search has taken from the card of the scenario's known mistake.
struct BugRequirements
{
    std::string mistake{}; ///< its name; empty: the scenario has none
    std::string settings{}; ///< added to the cluster line: "strategy=quorum"
    std::vector<std::string> faults{}; ///< added to the budget: "disks"
    std::vector<std::string> requests{}; ///< the only ones that clients were given
    std::vector<std::string> missingFaults{}; ///< needed, but the budget was kept without them
    std::string cannotAct{}; ///< a sentence if the settings keep the mistake from acting
};

/// What a systematic search has seen to the end without a finding.
struct Coverage
{
    bool whole = false; ///< there is no such run within the bounds
    std::optional<std::uint32_t> deviations{}; ///< all runs with up to so many were tried
    std::string uncompared{}; ///< an invariant whose memory keeps `whole` from being true
    bool lackedMemory = false;
    std::uint64_t states = 0;
    Instant until{};
    std::uint64_t seed =
        0; ///< the protocol's random choices were not varied: all are those of this seed
};

struct Findings
{
    std::vector<Counterexample> list{}; ///< each breach once
    std::uint64_t steps = 0;
    std::uint64_t runs = 0;
    std::uint64_t states = 0; ///< the number of different states; coarsely in random runs
    /// Findings dropped because their scenario did not reproduce them.
    std::uint64_t unreproduced = 0;
    Coverage coverage{};
    std::uint64_t events = 0; ///< of the random runs
    std::uint64_t unfinished = 0; ///< runs that were stopped at `maxStepsPerRun`
    BugRequirements needs{};
    FaultBudget budget{}; ///< with the faults that the mistake needs
    std::optional<Error> unreached{}; ///< the first act of the scenario that the runs lack
    bool repairedOwnFaults = false; ///< the scenario ends with faults, and they were repaired
    std::uint64_t unchecked = 0; ///< runs of which it is unknown whether they have the anomaly
};

/// Judges the scenario as it is written. Then adds what its known mistake needs, and faults and
/// requests, and searches for a run that fails. The same plan, search and `steps` find the same
/// runs with any number of threads. A cancelled search returns its findings so far. `found` is
/// called immediately for each finding.
Result<Findings> search(const scenario::parser::PlanPtr&, const SearchGoal&, const Progress& = {},
                        const std::function<void(const Counterexample&)>& found = {});

} // namespace lightcone::search::find
