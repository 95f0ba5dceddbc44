#include "engine/search/experiment/experiment.h"

#include "engine/core/ascii.h"
#include "engine/faults/actions/suggestion.h"
#include "engine/scenario/parser/named_nodes.h"
#include "engine/scenario/parser/new_run.h"
#include "engine/search/experiment/values.h"
#include "engine/search/support/thread_pool.h"

#include <charconv>
#include <cmath>
#include <fmt/format.h>
#include <tuple>

namespace lightcone::search::experiment {
namespace {

using faults::actions::failAt;

// Returns the result's value, or throws its error with the position `place`. prepare() catches the
// error.
template <class T>
T orThrowAt(SourcePosition place, Result<T> result)
{
    if (!result) {
        throw failAt(place, result.error().message);
    }
    return *std::move(result);
}

template <class Rows, class Name>
auto rowNamed(const Rows& rows, Name nameOf, const std::string& name, const char* what,
              SourcePosition place)
{
    std::vector<std::string> known;
    for (const auto& row : rows) {
        if (known.emplace_back(std::invoke(nameOf, row)) == name) {
            return row;
        }
    }
    throw failAt(
        place,
        fmt::format("'{}' is not {}: {}", name, what, faults::actions::suggestion(name, known)));
}

void checkSize(const ExperimentDesign& design)
{
    std::size_t cases = 1;
    for (const auto& variation : design.variations) {
        cases *= variation.values.size();
        if (cases == 0 || cases > maxCases) {
            throw failAt(
                variation.location,
                fmt::format("expected 1 to {} combinations of values, found {}", maxCases, cases));
        }
    }
    if (cases * design.seeds > maxRuns) {
        throw failAt(
            design.seedsLocation,
            fmt::format("expected at most {} runs, found {}", maxRuns, cases * design.seeds));
    }
    bool waits = false;
    for (const auto& each : design.lines) {
        const auto& line = each.line;
        const auto* run = std::get_if<scenario::parser::RunFor>(&line.statement);
        constexpr Duration longest = std::chrono::hours(1);
        const auto& every = line.repetition;
        if ((run != nullptr && run->time > longest) || (line.when && line.when->time > longest)
            || (every && every->times > 1 && every->period > longest / (every->times - 1))) {
            throw failAt(line.position,
                         "expected each run of an experiment to last at most one hour");
        }
        waits = waits || run != nullptr || line.when || line.length || line.repetition
            || std::holds_alternative<scenario::parser::Until>(line.statement);
    }
    if (!waits) {
        throw failAt(design.cluster.position,
                     "no time passes in this scenario: expected a line such as: run 10s");
    }
}

void bindVariations(Experiment& experiment)
{
    const auto known = variablesOf(experiment.design, *experiment.cluster);
    for (auto& variation : experiment.design.variations) {
        if (variation.key == "seed") {
            throw failAt(variation.location,
                         "each value runs with all seeds: expected another setting, and a line "
                         "such as: seeds 200");
        }
        const auto& variable = experiment.variables.emplace_back(rowNamed(
            known, [](const Variable& each) { return each.card.name; }, variation.key, "a setting",
            variation.location));
        if (const auto done = expandValues(variation, variable, *experiment.cluster); !done) {
            throw failAt(variation.location, done.error().message);
        }
    }
}

void makeCases(Experiment& experiment)
{
    experiment.cases = {{.isBaseline = true}};
    for (std::size_t i = 0; i < experiment.variables.size(); ++i) {
        auto& variation = experiment.design.variations[i];
        const auto& variable = experiment.variables[i];
        const auto earlier = std::exchange(experiment.cases, {});
        for (auto& value : variation.values) {
            value =
                orThrowAt(variation.location, canonicalValue(variable, value, *experiment.cluster));
            if (value.empty() || std::ranges::count(variation.values, value) > 1) {
                throw failAt(variation.location, "expected each value once");
            }
            for (auto each : earlier) {
                each.values.push_back({variation.key, value});
                each.isBaseline = each.isBaseline && value == variable.baselineValue;
                experiment.cases.push_back(std::move(each));
            }
        }
    }
    if (const auto& both = experiment.variables; both.size() == 2 && both[0].scope == both[1].scope
        && both[0].card.parameters[0] == both[1].card.parameters[0]) {
        throw failAt(experiment.design.variations[1].location,
                     "expected one or two different settings to vary");
    }
}

/// Reads the words after a measure that takes no query: "< 50ms", or "under 50ms".
MeasureBound boundIn(const MeasureLine& line, const MeasureCard& card)
{
    constexpr std::array<std::pair<std::string_view, std::string_view>, 6> relations{
        {{"<=", "<="}, {">=", ">="}, {"<", "<"}, {">", ">"}, {"under", "<"}, {"over", ">"}}};
    for (const auto& [word, relation] : relations) {
        if (line.query.text.starts_with(word) && relation.starts_with('>') == card.moreIsBetter) {
            auto value = line.query.text.substr(word.size());
            std::erase(value, ' ');
            return {std::string(relation),
                    orThrowAt(line.location, parseMetricValue(value, card.unit))};
        }
    }
    const bool isTime = card.unit == analysis::metrics::Unit::Time;
    throw failAt(line.location,
                 fmt::format("expected nothing after '{}', or a bound such as '{}'", line.name,
                             card.moreIsBetter                                 ? "> 100/s"
                                 : isTime                                      ? "< 50ms"
                                 : card.unit == analysis::metrics::Unit::Share ? "< 1%"
                                                                               : "< 1"));
}

void bindMeasure(Experiment& experiment)
{
    auto& line = experiment.design.measure;
    if (line.name.empty() && !experiment.variables.empty()) {
        line.name = experiment.variables.front().card.measure;
    }
    line.name = line.name.empty() ? "p99" : line.name;
    if (line.name.contains(',')) {
        throw failAt(line.location,
                     "expected one measure, found a list: make an experiment for each");
    }
    for (const auto& card : measureCards()) {
        // Accept a name that is written as two words, such as "stale reads" for staleReads.
        if (ascii::lowerCase(line.name + line.query.text)
            == ascii::lowerCase(std::string(card.name))) {
            line.name = card.name;
            line.query = {};
        }
    }
    experiment.measure =
        rowNamed(measureCards(), &MeasureCard::name, line.name, "a measure", line.location);
    orThrowAt(line.location, checkMeasure(experiment.measure, *experiment.cluster));
    const bool takesQuery = experiment.measure.needs == MeasureCard::Needs::Query;
    if (takesQuery && line.query.text.empty()) {
        throw failAt(line.location, fmt::format("expected a query after '{}'", line.name));
    }
    if (!takesQuery && !line.query.text.empty()) {
        experiment.bound = boundIn(line, experiment.measure);
    }
}

/// Converts the values in `settings` to their canonical form, and returns the cases that have these
/// values.
std::vector<std::size_t> bindCases(const Experiment& experiment, std::span<Setting> settings)
{
    for (auto& setting : settings) {
        for (const auto& variable : experiment.variables) {
            if (variable.card.name == setting.key) {
                setting.value =
                    orThrowAt(setting.valuePosition,
                              canonicalValue(variable, setting.value, *experiment.cluster));
            }
        }
    }
    const std::vector<Setting> all(settings.begin(), settings.end());
    auto cases = casesWith(experiment, all);
    if (cases.empty()) {
        throw failAt(all.front().position,
                     "expected a value that is varied, found " + faults::actions::toText(all));
    }
    return cases;
}

void bindReferences(Experiment& experiment)
{
    for (auto& each : experiment.design.lines) {
        if (each.condition) {
            bindCases(experiment, {&*each.condition, 1});
        }
    }
    for (auto& each : experiment.design.published) {
        for (const auto place : bindCases(experiment, each.with)) {
            experiment.cases[place].published =
                orThrowAt(each.location, parseMetricValue(each.figure, experiment.measure.unit));
        }
    }
    for (auto& each : experiment.design.expectations) {
        const auto cases = bindCases(experiment, each.with);
        if (each.than.empty()) {
            orThrowAt(each.location, parseMetricValue(each.figure, experiment.measure.unit));
        } else if (cases.size() > 1 || bindCases(experiment, each.than).size() > 1) {
            throw failAt(each.location,
                         "expected a value of each varied setting on both sides of 'than'");
        }
    }
}

/// Turns a closed-loop load into an open-loop load if the measure needs that. A closed loop sends
/// nothing during an outage, and so hides the outage from the latency percentiles.
void openLoad(Experiment& experiment, scenario::parser::Line& line)
{
    auto* load = actAs<faults::actions::Load>(line);
    if (experiment.measure.needs != MeasureCard::Needs::OpenLoad || load == nullptr || load->stop
        || valueOf(load->settings, "loop") == "open") {
        return;
    }
    if (!rateOf(*load) || hasFork(experiment.design)) {
        throw failAt(line.position,
                     "a closed loop hides outages from latencies: expected loop=open with a rate, "
                     "or another measure");
    }
    std::erase_if(load->settings, [](const Setting& each) { return each.key == "think"; });
    assignSetting(load->settings, "loop", "open");
    experiment.opensLoad = true;
}

/// Adds the settings without which the measure would give a wrong answer. Infinitely fast nodes
/// have no capacity, and a node that coordinates all requests serves no stale read. Keeps what the
/// design sets or varies, and the events of a design that forks a run or names event numbers.
void provideSettings(Experiment& experiment)
{
    auto& design = experiment.design;
    if (hasFork(design) || std::ranges::any_of(design.lines, isAtEvent, &RunLine::line)) {
        return;
    }
    const auto addUnlessChosen = [&](const std::vector<Setting>& settings) {
        const bool isChosen = std::ranges::any_of(settings, [&](const Setting& each) {
            return !valueOf(design.cluster.settings, each.key).empty()
                || std::ranges::contains(design.variations, each.key, &Variation::key);
        });
        if (!isChosen) {
            for (const auto& each : settings) {
                assignSetting(design.cluster.settings, each.key, each.value);
            }
            experiment.cluster = orThrowAt(design.cluster.position, clusterOf(design));
        }
    };
    if (measuresCapacity(experiment)) {
        addUnlessChosen(scenario::parser::measuredLimitsFor(experiment.cluster->about.card));
    }
    const bool hasLoad = std::ranges::any_of(design.lines, [](const RunLine& each) {
        return actAs<faults::actions::Load>(each.line) != nullptr;
    });
    if (experiment.measure.name == "staleReads" && hasLoad) {
        addUnlessChosen({{"spreadClients", "true"}});
    }
}

/// Adds enough clients for the loads that are, or will become, open-loop. Does nothing if the
/// design sets the number of clients, or if it forks a run, whose shared prefix must not change.
void provideClients(Experiment& experiment)
{
    const auto& design = experiment.design;
    if (!valueOf(design.cluster.settings, "clients").empty() || hasFork(design)
        || std::ranges::contains(design.variations, "clients", &Variation::key)) {
        return;
    }
    const auto own = experiment.cluster->settings.clients;
    auto clients = own;
    for (const auto& each : design.lines) {
        const auto* load = actAs<faults::actions::Load>(each.line);
        if (load != nullptr && !load->stop && valueOf(load->settings, "clients").empty()
            && (experiment.measure.needs == MeasureCard::Needs::OpenLoad
                || valueOf(load->settings, "loop") == "open")) {
            clients = std::max(clients, clientsFor(*load));
        }
    }
    if (clients > own) {
        ExperimentDesign larger{.cluster = design.cluster};
        assignSetting(larger.cluster.settings, "clients", std::to_string(clients));
        experiment.cluster = orThrowAt(design.cluster.position, clusterOf(larger));
        experiment.originalClients = own;
    }
}

/// Limits a closed-loop load to the original number of clients. The clients that provideClients()
/// added would otherwise increase that load.
void keepClosedLoad(const Experiment& experiment, scenario::parser::Line& line)
{
    auto* load = actAs<faults::actions::Load>(line);
    if (experiment.originalClients != 0 && load != nullptr && !load->stop
        && valueOf(load->settings, "loop") != "open"
        && valueOf(load->settings, "clients").empty()) {
        assignSetting(load->settings, "clients", std::to_string(experiment.originalClients));
    }
}

scenario::parser::Scenario scenarioOfCase(Experiment& experiment, const ExperimentCase& which)
{
    auto design = experiment.design;
    design.cluster = experiment.cluster->scenario.cluster;
    for (std::size_t i = 0; i < which.values.size(); ++i) {
        applyValue(experiment.variables[i], which.values[i].value, *experiment.cluster, design);
    }
    const bool countsEvents = std::ranges::any_of(design.lines, isAtEvent, &RunLine::line);
    scenario::parser::Scenario made;
    made.file = design.file;
    made.cluster = design.cluster;
    for (auto& each : design.lines) {
        openLoad(experiment, each.line);
        keepClosedLoad(experiment, each.line);
        // Let `until` time out without failing, so that the slowest runs stay in the results.
        if (auto* until = std::get_if<scenario::parser::Until>(&each.line.statement);
            until != nullptr && !countsEvents) {
            until->mayTimeOut = true;
        }
        if (const auto* reseed = actAs<faults::actions::Reseed>(each.line)) {
            experiment.firstSeed = reseed->seed;
        }
        if (!each.isProposed || design.takesProposal) {
            made.lines.push_back(std::move(each.line));
        }
    }
    return made;
}

void planCase(Experiment& experiment, ExperimentCase& which)
{
    const auto plan = scenario::parser::preparePlan(scenarioOfCase(experiment, which));
    if (!plan) {
        which.whyNot = plan.error();
        return;
    }
    if (experiment.measure.needs == MeasureCard::Needs::Query) {
        const auto& text = experiment.design.measure.query;
        const auto parsed = scenario::parser::queryWithNames(
            text.text, (*plan)->provisionalNames, (*plan)->about, analysis::query::Scope::Both);
        if (!parsed) {
            which.whyNot =
                failAt(text.positionAt(std::max<std::size_t>(parsed.error().column, 1) - 1),
                       parsed.error().message);
            return;
        }
        which.query = *parsed;
    }
    // Drop the card's picture descriptions, because each run copies the card and no measure draws a
    // picture.
    auto lean = std::make_shared<scenario::parser::Plan>(**plan);
    lean->about.card.pictures = {.failures = (*plan)->about.card.pictures.failures};
    which.plan = std::move(lean);
}

Error inDesign(const ExperimentDesign& design, Error error)
{
    error.line = design.file.empty() ? 0 : error.line;
    error.column = error.line == 0 ? 0 : error.column;
    error.file = error.line == 0 ? "" : design.file;
    return error;
}

scenario::parser::Scenario seeded(const Experiment& experiment, std::size_t run)
{
    auto made = experiment.caseOf(run).plan->scenario;
    for (auto line = made.lines.rbegin(); line != made.lines.rend(); ++line) {
        if (auto* reseed = actAs<faults::actions::Reseed>(*line)) {
            reseed->seed = experiment.seedOf(run);
            return made;
        }
    }
    assignSetting(made.cluster.settings, "seed", std::to_string(experiment.seedOf(run)));
    return made;
}

Result<Sample> sampleOfRun(const Experiment& experiment, std::size_t run, const Progress& progress)
{
    try {
        return runAndMeasure(planOf(experiment, run), experiment.measure,
                             experiment.caseOf(run).query, Instant(experiment.design.from),
                             progress);
    } catch (const std::bad_alloc&) {
        return fail(outOfMemory);
    } catch (const std::exception& error) {
        return fail(error.what());
    }
}

enum class MissingSettings : std::uint8_t { Provide, Keep };

Result<Experiment> prepareWith(ExperimentDesign design, MissingSettings missing)
{
    const auto cluster = clusterOf(design);
    if (!cluster) {
        return cluster.error();
    }
    Experiment experiment{
        .design = std::move(design), .cluster = *cluster, .firstSeed = (*cluster)->settings.seed};
    try {
        bindVariations(experiment);
        checkSize(experiment.design);
        makeCases(experiment);
        bindMeasure(experiment);
        bindReferences(experiment);
        if (missing == MissingSettings::Provide) {
            provideSettings(experiment);
        }
        provideClients(experiment);
        for (auto& each : experiment.cases) {
            planCase(experiment, each);
        }
    } catch (const Error& error) {
        return inDesign(experiment.design, error);
    }
    if (std::ranges::all_of(experiment.cases, std::logical_not(), &ExperimentCase::plan)) {
        const auto& why = experiment.cases.front().whyNot;
        const auto& varied = experiment.design.variations;
        return inDesign(
            experiment.design,
            why.line != 0 || varied.empty() ? why : failAt(varied.front().location, why.message));
    }
    return experiment;
}

} // namespace

Result<Experiment> prepare(ExperimentDesign design)
{
    return prepareWith(std::move(design), MissingSettings::Provide);
}

Result<Experiment> prepareStored(ExperimentDesign design)
{
    return prepareWith(std::move(design), MissingSettings::Keep);
}

bool measuresCapacity(const Experiment& experiment)
{
    const bool variesRate =
        std::ranges::contains(experiment.design.variations, "load.rate", &Variation::key);
    return experiment.measure.name == "throughput"
        || (variesRate && experiment.measure.needs == MeasureCard::Needs::OpenLoad)
        || (experiment.bound && loadVariationOf(experiment));
}

std::optional<std::size_t> workloadVariationOf(const Experiment& experiment)
{
    const auto& both = experiment.variables;
    if (both.size() != 2 || std::ranges::none_of(both, isCircumstance)) {
        return std::nullopt;
    }
    const auto rank = [&](std::size_t i) {
        return std::tuple(isCircumstance(both[i]), loadVariationOf(experiment) == i,
                          both[i].scope == Variable::Scope::Load);
    };
    return rank(0) > rank(1) ? 0 : 1;
}

std::optional<std::size_t> loadVariationOf(const Experiment& experiment)
{
    const auto& variations = experiment.design.variations;
    for (const auto key : loadKeys) {
        if (const auto found = std::ranges::find(variations, key, &Variation::key);
            found != variations.end()) {
            return static_cast<std::size_t>(found - variations.begin());
        }
    }
    return std::nullopt;
}

std::optional<double> sizeOfValue(const std::string& value)
{
    if (const auto time =
            parseMetricValue(value.substr(0, value.find("..")), analysis::metrics::Unit::Time)) {
        return *time;
    }
    const auto number = parseMetricValue(value,
                                         value.ends_with("/s") ? analysis::metrics::Unit::PerSecond
                                                               : analysis::metrics::Unit::Share);
    return number ? std::optional(*number) : std::nullopt;
}

std::vector<std::size_t> casesWith(const Experiment& experiment, const std::vector<Setting>& values)
{
    std::vector<std::size_t> places;
    for (std::size_t i = 0; i < experiment.cases.size(); ++i) {
        if (std::ranges::all_of(values, [&](const Setting& each) {
                return std::ranges::contains(experiment.cases[i].values, each);
            })) {
            places.push_back(i);
        }
    }
    return places;
}

Result<double> parseMetricValue(std::string_view text, analysis::metrics::Unit unit)
{
    if (unit == analysis::metrics::Unit::Time) {
        const auto time = parseDuration(text);
        return time ? Result<double>(static_cast<double>(time->count())) : time.error();
    }
    double number = 0;
    const auto read = std::from_chars(text.data(), text.data() + text.size(), number);
    const std::string_view rest(read.ptr, text.data() + text.size());
    if (read.ec != std::errc() || !std::isfinite(number)
        || !(rest.empty() || rest == (unit == analysis::metrics::Unit::PerSecond ? "/s" : "%"))) {
        return fail(fmt::format("expected a number, found '{}'", text));
    }
    return rounded(rest == "%" ? number / 100 : number, unit);
}

scenario::parser::PlanPtr planOf(const Experiment& experiment, std::size_t run)
{
    if (hasFork(experiment.design)) {
        return scenario::parser::preparePlan(seeded(experiment, run)).value();
    }
    // The runs of a case differ only in their seed, so the plan needs no second validation.
    auto plan = std::make_shared<scenario::parser::Plan>(*experiment.caseOf(run).plan);
    plan->about.seed = plan->settings.seed = experiment.seedOf(run);
    return plan;
}

std::string scenarioOf(const Experiment& experiment, std::size_t run)
{
    const auto made = seeded(experiment, run);
    auto text = toText(made.cluster) + "\n";
    for (const auto& line : made.lines) {
        text += toText(line) + "\n";
    }
    return text;
}

std::string faultFreeScenarioOf(const Experiment& experiment, std::size_t run)
{
    auto made = seeded(experiment, run);
    auto text = toText(made.cluster) + "\n";
    for (auto& line : made.lines) {
        if (auto* load = actAs<faults::actions::Load>(line)) {
            std::erase_if(load->settings,
                          [](const Setting& each) { return each.key == "duration"; });
            return text + scenario::parser::toText(line.statement) + "\n";
        }
    }
    return text;
}

Result<void> runMissing(const Experiment& experiment, Samples& samples,
                        const ExecutionOptions& work, const Progress& progress)
{
    samples.resize(experiment.runs());
    std::mutex mutex;
    std::map<std::size_t, Error> errors;
    // Runs before the first failed run still execute, so the reported error does not depend on the
    // number of threads.
    std::atomic<std::size_t> end = samples.size();
    support::ThreadPool(work.threads).run(samples.size(), [&](std::size_t run, unsigned thread) {
        if (run >= end || samples[run].state != Sample::State::Missing
            || !experiment.caseOf(run).plan
            || run / experiment.cases.size() % work.shards != work.shard) {
            return;
        }
        if (work.shouldPause() || progress.cancelled()) {
            end = 0;
        } else if (auto sample = sampleOfRun(experiment, run, progress)) {
            samples[run] = std::move(*sample);
        } else {
            const std::scoped_lock lock(mutex);
            errors.emplace(run, sample.error());
            end = errors.begin()->first;
        }
        if (thread == 0) {
            progress.report(static_cast<double>(run) / static_cast<double>(samples.size()));
        }
    });
    if (errors.empty()) {
        return {};
    }
    const auto& [run, error] = *errors.begin();
    auto values = experiment.caseOf(run).values;
    assignSetting(values, "seed", std::to_string(experiment.seedOf(run)));
    return Error{faults::actions::toText(values) + ": " + error.message, experiment.design.file};
}

} // namespace lightcone::search::experiment
