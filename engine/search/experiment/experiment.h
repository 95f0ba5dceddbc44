#pragma once

#include "engine/search/experiment/measures.h"
#include "engine/search/experiment/variables.h"

namespace lightcone::search::experiment {

/// One combination of the varied values.
struct ExperimentCase
{
    std::vector<Setting> values{}; ///< one value for each variation
    bool isBaseline = false; ///< true if these are the scenario's own values
    scenario::parser::PlanPtr plan{}; ///< nullptr if the case cannot run
    Error whyNot{};
    std::optional<analysis::query::Query> query{}; ///< the measure's query
    std::optional<double> published{};
};

/// A limit for the measure, as in `measure p99 < 50ms`.
struct MeasureBound
{
    std::string relation; ///< "<", "<=", ">=" or ">"
    double value = 0;
};

/// A validated design that is ready to run. Runs are numbered from 0: first all cases with the
/// first seed, then all cases with the second seed. So adding seeds only appends runs.
struct Experiment
{
    ExperimentDesign design; ///< with canonical values
    scenario::parser::PlanPtr cluster{};
    std::vector<Variable> variables{}; ///< one variable for each variation
    std::vector<ExperimentCase> cases{}; ///< the first variation changes fastest
    MeasureCard measure{};
    std::uint64_t firstSeed = 0;
    bool opensLoad = false; ///< true if a closed-loop load was converted to an open loop
    /// The design's number of clients, if `cluster` was given more.
    std::uint32_t originalClients = 0;
    std::optional<MeasureBound> bound{};

    [[nodiscard]] std::size_t runs() const { return design.seeds * cases.size(); }
    [[nodiscard]] const ExperimentCase& caseOf(std::size_t run) const
    {
        return cases[run % cases.size()];
    }
    [[nodiscard]] std::uint64_t seedOf(std::size_t run) const
    {
        return firstSeed + run / cases.size();
    }
    [[nodiscard]] bool takesMean() const
    {
        return design.measure.takesMean || !measure.incidence.empty();
    }
};

/// Validates a design and builds its cases. A case that cannot run causes an error only if no case
/// can run.
Result<Experiment> prepare(ExperimentDesign);

/// Like prepare(), for the design of stored results. It adds no setting that the measure needs,
/// because the design already has the settings with which its runs were made.
Result<Experiment> prepareStored(ExperimentDesign);

/// Returns true if the result depends on how much load the nodes can take.
bool measuresCapacity(const Experiment&);

/// Of two variations, returns the one that sets the workload or another circumstance. Cases are
/// compared only if they have the same value of it. Returns nullopt if all cases are compared.
std::optional<std::size_t> workloadVariationOf(const Experiment&);

/// The variables that set the amount of load.
constexpr std::array<std::string_view, 2> loadKeys{"load.rate", "clients"};

/// Returns the variation of the first of loadKeys that is varied.
std::optional<std::size_t> loadVariationOf(const Experiment&);

/// Returns a value as a number by which it can be ordered; nullopt for a value such as a name.
std::optional<double> sizeOfValue(const std::string&);

/// Returns the indices of the cases that have all the given canonical values.
std::vector<std::size_t> casesWith(const Experiment&, const std::vector<Setting>&);

/// Parses a value in the measure's unit, such as "500ms", "5%", "200/s" or "2.5".
Result<double> parseMetricValue(std::string_view, analysis::metrics::Unit);

/// Returns the plan of one run. The run's case must be able to run.
scenario::parser::PlanPtr planOf(const Experiment&, std::size_t run);

/// Returns one run as the text of a plain scenario.
std::string scenarioOf(const Experiment&, std::size_t run);

/// Returns a scenario with only the run's cluster and first load, without faults or an end.
std::string faultFreeScenarioOf(const Experiment&, std::size_t run);

using Samples = std::vector<Sample>; ///< indexed by run

constexpr const char* outOfMemory = "out of memory: use fewer threads or a shorter run";

struct ExecutionOptions
{
    unsigned threads = 0; ///< 0 means one thread for each CPU
    std::size_t shard = 0; ///< runs every `shards`th seed, starting with this index
    std::size_t shards = 1;
    std::function<bool()> shouldPause = [] { return false; }; ///< true stops new runs from starting
};

/// Executes the runs that have no sample yet. Every thread calls `shouldPause` and
/// Progress::cancelled.
Result<void> runMissing(const Experiment&, Samples&, const ExecutionOptions&, const Progress&);

} // namespace lightcone::search::experiment
