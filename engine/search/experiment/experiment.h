#pragma once

#include "engine/search/experiment/measures.h"
#include "engine/search/experiment/variables.h"

namespace lightcone::search::experiment {

/// One combination of the varied values.
struct ExperimentCase
{
    std::vector<Setting> values{}; ///< one for each variation
    bool isBaseline = false; ///< the scenario has these values
    scenario::parser::PlanPtr plan{}; ///< nullptr if it cannot run
    Error whyNot{};
    std::optional<analysis::query::Query> query{}; ///< of the measure
    std::optional<double> published{};
};

/// A design that is checked and ready to run. Runs are numbered from 0: all cases with the first
/// seed, then all with the second. So more seeds only add runs.
struct Experiment
{
    ExperimentDesign design; ///< with canonical values
    scenario::parser::PlanPtr cluster{};
    std::vector<Variable> variables{}; ///< one for each variation
    std::vector<ExperimentCase> cases{}; ///< the first variation changes fastest
    MeasureCard measure{};
    std::uint64_t firstSeed = 0;
    bool opensLoad = false; ///< a closed loop has become an open one
    std::uint32_t originalClients = 0; ///< if `cluster` got more clients than the design has: those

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

/// A case that cannot run is an error only if no other can.
Result<Experiment> prepare(ExperimentDesign);

/// The places of the cases that have all these canonical values.
std::vector<std::size_t> casesWith(const Experiment&, const std::vector<Setting>&);

/// "500ms", "5%", "200/s", "2.5": a figure in the measure's unit.
Result<double> parseMetricValue(std::string_view, analysis::metrics::Unit);

/// The plan of one run, whose case can run.
scenario::parser::PlanPtr planOf(const Experiment&, std::size_t run);

/// The same as a plain scenario.
std::string scenarioOf(const Experiment&, std::size_t run);

/// The cluster of that run with its first load, and without faults or an end.
std::string faultFreeScenarioOf(const Experiment&, std::size_t run);

using Samples = std::vector<Sample>; ///< by run

constexpr const char* outOfMemory = "out of memory: use fewer threads or a shorter run";

struct ExecutionOptions
{
    unsigned threads = 0; ///< 0: one for each processor
    std::size_t shard = 0; ///< takes every `shards`th seed, from this one on
    std::size_t shards = 1;
    std::function<bool()> shouldPause = [] { return false; }; ///< true: no further run begins
};

/// Does the runs that are missing. All threads ask `pauses` and `cancelled`.
Result<void> runMissing(const Experiment&, Samples&, const ExecutionOptions&, const Progress&);

} // namespace lightcone::search::experiment
