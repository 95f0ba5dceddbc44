#include "app/cli/arguments.h"
#include "app/cli/json_text.h"
#include "app/cli/long_work.h"
#include "app/cli/memory_guard.h"
#include "app/cli/numbers.h"
#include "app/cli/run_options.h"
#include "app/cli/scenarios/scenario_input.h"
#include "engine/core/output_file.h"
#include "engine/core/processors.h"
#include "engine/language/plural.h"
#include "engine/search/experiment/module.h"

#include <charconv>
#include <fmt/ranges.h>
#include <fstream>
#include <iostream>
#include <sstream>

namespace lightcone::cli {
namespace {

using search::experiment::ExperimentResults;

void addExperimentOptions(Options& given)
{
    Arguments measures;
    for (const auto& card : search::experiment::measureCards()) {
        measures.push_back(
            std::string(card.name)
            + (card.needs == search::experiment::MeasureCard::Needs::Query ? " QUERY" : ""));
    }
    const auto text = [&](const char* name, const std::string& help) {
        given.add()(name, options::value<std::string>(), help.c_str());
    };
    given.add()("vary", options::value<Arguments>(),
                "KEY=A,B,C: a setting to vary, at most two; overrides the file's vary lines");
    text("seeds", "number of runs per value (default: 100)");
    text("measure",
         fmt::format("{}; with a bound such as 'p99 < 50ms', a sweep of load reports the highest "
                     "load that meets it",
                     fmt::join(measures, ", ")));
    given.add()("seed", options::value<std::uint64_t>(), "the first seed");
    given.add()("set", options::value<Arguments>(), "KEY=VALUE: a setting for all runs");
    text("output,o",
         "write a report (.html), a chart (.svg), the runs (.csv, .json), or the experiment "
         "(.scenario)");
    text("to", "the output format, if the file extension does not imply one");
    text("chart", "what an .svg shows: curve or distribution");
    text("scenario-of", "print the scenario of one run: its number, or worst");
    given.add()("threads", options::value<unsigned>()->default_value(0),
                "number of threads; 0: one per CPU");
    text("shard", "K/N: run only the Kth of N shards of the seeds");
    given.add()("merge", "merge the --json results of all shards, without running anything")(
        "json", "print JSON");
    given.add()("list", "list the experiments that come with Lightcone")(
        "details", "also print the statistics and the assumptions");
    given.addPositionalList("experiment");
}

/// Parses the whole text as a non-negative integer. Returns nullopt if that fails.
std::optional<std::size_t> countIn(std::string_view text)
{
    std::size_t count = 0;
    const auto read = std::from_chars(text.data(), text.data() + text.size(), count);
    return read.ec == std::errc() && read.ptr == text.data() + text.size() ? std::optional(count)
                                                                           : std::nullopt;
}

std::string wholeFile(const std::string& path)
{
    std::ostringstream text;
    if (!(text << std::ifstream(path, std::ios::binary).rdbuf())) {
        refuse("the file is empty, or cannot be read", path);
    }
    return std::move(text).str();
}

search::experiment::Experiment experimentOf(const Options& given,
                                            const std::optional<std::string>& measure)
{
    auto file = given.requireSingle("experiment", "expected one scenario file");
    std::error_code ignored;
    if (const auto shipped = resources() / "experiments" / (file + ".scenario");
        !std::filesystem::exists(file, ignored) && exists(shipped, ignored)) {
        file = shipped.string();
    }
    setGuardedInput(file);
    const auto overrides = overridesOf(given);
    auto read = search::experiment::readDesign(scenarioTextFor(file, overrides), file, {});
    if (!read) {
        refuseScenario(given, file, read.error(), overrides);
    }
    auto& design = *read;
    const auto add = [&](const std::string& option, const std::string& words) {
        if (const auto added = addLine(design, option + " " + words); !added) {
            refuse("--" + option + ": " + added.error().message);
        }
    };
    for (const auto& each : overrides) {
        search::experiment::assignSetting(design.cluster.settings, each.key, each.value);
    }
    if (given.has("vary") || given.has("measure") || given.has("set")) {
        design.published.clear();
    }
    if ((given.has("vary") || given.has("measure"))
        && !std::exchange(design.expectations, {}).empty()) {
        given.warn("--vary and --measure change the experiment, so the file's 'expect result' "
                   "lines are not checked");
    }
    if (given.has("vary")) {
        design.variations.clear();
    }
    for (const auto& words : given.list("vary")) {
        add("vary", words);
    }
    if (measure) {
        design.measure = {};
        add("measure", *measure);
    }
    if (const auto words = given.find("seeds")) {
        add("seeds", *words);
    }
    return required(search::experiment::prepare(std::move(design)));
}

void listExperiments(const Options& given)
{
    if (given.has("experiment") || given.has("output")) {
        refuse("--list prints the shipped experiments: expected no file");
    }
    const auto folder = resources() / "experiments";
    std::istringstream names(wholeFile((folder / "contents.txt").string()));
    std::vector<Arguments> table;
    boost::json::array rows;
    for (std::string name; names >> name;) {
        const auto file = (folder / (name + ".scenario")).string();
        const auto design = required(search::experiment::parseDesign(wholeFile(file), file));
        table.push_back({name, design.cluster.protocol, design.title});
        rows.push_back(boost::json::object{{"name", name},
                                           {"protocol", design.cluster.protocol},
                                           {"file", file},
                                           {"title", design.title},
                                           {"summary", design.summary}});
    }
    if (given.has("json")) {
        std::cout << prettyJson(rows);
    } else {
        printTable(table);
    }
}

void runExperimentShard(ExperimentResults& results, const Options& given)
{
    const auto part = given.find("shard").value_or("1/1");
    const auto slash = part.find('/');
    const auto shard = countIn(part.substr(0, slash)).value_or(0);
    const search::experiment::ExecutionOptions work{given.get<unsigned>("threads"), shard - 1,
                                                    countIn(part.substr(slash + 1)).value_or(0)};
    if (slash == std::string::npos || shard == 0 || shard > work.shards) {
        refuse("--shard: expected K/N with K from 1 to N, such as 2/8");
    }
    if (work.threads > 1024) {
        refuse("--threads: expected a number from 0 to 1024");
    }
    setGuardedThreadCount(work.threads != 0 ? work.threads : processorCount());
    const InterruptGuard interrupts(InterruptGuard::SecondSignal::EndsProgram);
    const ProgressLine shown(results.experiment.design.file);
    required(runMissing(results.experiment, results.samples, work,
                        {shown.progress().report, wasInterrupted}));
    results.outcome =
        outcomeOf(results.experiment, results.samples,
                  work.shards > 1 || wasInterrupted() ? search::experiment::CompareCases::NotYet
                                                      : search::experiment::CompareCases::Now);
}

ExperimentResults mergedResults(const Options& given)
{
    for (const std::string option : {"vary", "seeds", "measure", "seed", "set", "shard"}) {
        if (given.has(option)) {
            refuse("--merge runs nothing: expected no --" + option);
        }
    }
    std::optional<ExperimentResults> results;
    for (const auto& file : given.list("experiment")) {
        required(mergeShard(results, wholeFile(file)), file);
    }
    if (!results) {
        refuse("--merge: expected files that experiment --json has written");
    }
    const auto& outcome = results->outcome =
        outcomeOf(results->experiment, results->samples, search::experiment::CompareCases::Now);
    if (outcome.done < outcome.requested) {
        refuse(fmt::format("--merge: the files have {} of {} runs: expected all shards",
                           outcome.done, outcome.requested));
    }
    return std::move(*results);
}

/// Returns the format in which the results are written, or an empty string if none was requested.
std::string resultsFormatOf(const Options& given)
{
    const auto output = given.find("output");
    if (given.has("scenario-of") && (output || given.has("to") || given.has("json"))) {
        refuse("--scenario-of prints a scenario: expected no -o, --to or --json");
    }
    if (!output && given.has("to") && given.has("json")) {
        refuse("expected either --to or --json, or -o with a file");
    }
    if (const auto chart = given.find("chart");
        chart && chart != "curve" && chart != "distribution") {
        refuse("--chart: expected curve or distribution");
    }
    auto format = given.find("to").value_or(output ? output->substr(output->rfind('.') + 1) : "");
    if ((output || given.has("to"))
        && !std::ranges::contains(search::experiment::fileFormats, format)) {
        refuse(fmt::format("expected one of the formats {}, as the extension or after --to",
                           fmt::join(search::experiment::fileFormats, ", ")));
    }
    return format;
}

void printExperimentResults(const ExperimentResults& results, const Options& given)
{
    const auto reported = summaryTextOf(results, {});
    const auto print = [](const std::string& line) {
        std::cout << line << (line.empty() ? "" : "\n");
    };
    const auto& outcome = results.outcome;
    print(outcome.failedRuns > 0 ? reported.checks + "\n" : "");
    print(outcome.hasVerdict ? reported.result
                             : fmt::format("{} of {} completed: no conclusion.", outcome.done,
                                           language::counted(outcome.requested, "run")));
    std::cout << '\n';
    print(results.experiment.design.title);
    print(reported.cluster + " · " + measureText(results.experiment, {}));
    const bool showsDetails = given.has("details");
    printTable(showsDetails ? reported.table : reported.briefTable);
    std::cout << '\n';
    std::ranges::for_each(reported.remarks, print);
    print(reported.clients);
    print(showsDetails ? reported.method : "");
    print(showsDetails ? reported.assumptions : "");
    print(outcome.failedRuns > 0 ? "" : reported.checks);
    if (outcome.worst) {
        print(fmt::format("The worst run (--scenario-of {}): {}", *outcome.worst,
                          runText(results, *outcome.worst, {})));
    }
    print(showsDetails ? "" : "--details adds the statistics and the assumptions.");
}

int exitStatusOfResults(const ExperimentResults& results, const Options& given)
{
    const auto& outcome = results.outcome;
    const auto& design = results.experiment.design;
    for (std::size_t i = 0; i < outcome.expectationsMet.size(); ++i) {
        if (const auto& line = design.expectations[i]; !outcome.expectationsMet[i]) {
            given.warn(
                Error{"'" + line.text + "' does not hold: " + measuredValueText(results, line, {}),
                      design.file, design.file.empty() ? 0 : line.location.line}
                    .text());
        }
    }
    const bool hasResult = std::ranges::any_of(
        outcome.comparisons, [](const auto& each) { return each.best.has_value(); });
    return outcome.failedRuns > 0 || std::ranges::contains(outcome.expectationsMet, false)
        ? exitFailed
        : wasInterrupted() || (outcome.hasVerdict && !hasResult) ? exitUndecided
                                                                 : exitSuccess;
}

/// Runs and prints one experiment for each metric in a list such as `--measure p99,throughput`.
int printEachMeasure(const Options& given, const std::string& list)
{
    std::vector<ExperimentResults> resultses;
    std::istringstream measures(list);
    for (std::string measure; std::getline(measures, measure, ',');) {
        resultses.push_back({experimentOf(given, measure)});
    }
    int status = exitSuccess;
    for (auto& study : resultses) {
        runExperimentShard(study, given);
        std::cout << (&study == &resultses.front() ? "" : "\n");
        printExperimentResults(study, given);
        const int own = exitStatusOfResults(study, given);
        status = status == exitSuccess || own == exitFailed ? own : status;
        if (wasInterrupted()) {
            break;
        }
    }
    return status;
}

} // namespace

int runExperiment(const Arguments& arguments)
{
    Options given("experiment");
    addExperimentOptions(given);
    given.parse(arguments);
    if (given.has("list")) {
        listExperiments(given);
        return exitSuccess;
    }
    const auto format = resultsFormatOf(given);
    const auto measure = given.find("measure");
    const bool onlyPrints =
        format.empty() && !given.has("json") && !given.has("merge") && !given.has("scenario-of");
    // A comma separates metrics unless the value has brackets or quotes. In that case the comma may
    // be part of a query.
    if (onlyPrints && measure && measure->contains(',')
        && measure->find_first_of("([{\"") == std::string::npos) {
        return printEachMeasure(given, *measure);
    }
    std::optional<OutputFile> output;
    if (const auto path = given.find("output")) {
        refuseIfOutputIsInput(*path, "-o", given.list("experiment"));
        output = required(OutputFile::open(*path));
    }
    auto study =
        given.has("merge") ? mergedResults(given) : ExperimentResults{experimentOf(given, measure)};
    const auto requested = given.find("scenario-of");
    if (!given.has("merge") && requested.value_or("worst") == "worst") {
        runExperimentShard(study, given);
    }
    if (requested) {
        const auto run = requested == "worst" ? study.outcome.worst : countIn(*requested);
        if (!run || *run >= study.experiment.runs() || !study.experiment.caseOf(*run).plan) {
            refuse("--scenario-of: there is no such run: expected a number that --json lists, or "
                   "worst");
        }
        std::cout << scenarioOf(study.experiment, *run);
        return exitSuccess;
    }
    if (!format.empty()) {
        const auto tokens = (resources() / "theme" / "tokens.json").string();
        (output ? output->stream() : std::cout) << exportResults(
            study, format,
            {required(render::Palette::read(wholeFile(tokens), render::ColorScheme::Light), tokens),
             given.find("chart") == "distribution" ? search::experiment::ChartKind::Distribution
                                                   : search::experiment::ChartKind::Curve});
    }
    if (output) {
        required(output->finish());
    }
    if (given.has("json")) {
        std::cout << exportResults(study, "json", {});
    } else if (output || format.empty()) {
        printExperimentResults(study, given);
    }
    return exitStatusOfResults(study, given);
}

} // namespace lightcone::cli
