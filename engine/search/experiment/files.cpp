#include "engine/search/experiment/files.h"

#include "engine/describe/csv.h"
#include "engine/render/drawing/svg.h"

#include <boost/json.hpp>

#include <cmath>
#include <fmt/format.h>

namespace lightcone::search::experiment {
namespace {

namespace json = boost::json;

constexpr std::array<std::string_view, 4> stateNames{"missing", "measured", "notApplied",
                                                     "noFigure"};

std::string_view stateWord(const Sample& sample)
{
    return sample.value == never ? "never" : stateNames.at(static_cast<std::size_t>(sample.state));
}

json::value figureJson(double figure)
{
    if (std::isinf(figure)) {
        return nullptr;
    }
    const bool isWhole =
        std::abs(figure) < 1e18 && (figure == std::round(figure) || std::abs(figure) > 1e7);
    return isWhole ? json::value(std::llround(figure))
                   : json::value(rounded(figure, analysis::metrics::Unit::Ratio));
}

json::value intervalJson(const std::optional<Interval>& interval)
{
    return interval ? json::array{figureJson(interval->low), figureJson(interval->high)}
                    : json::value();
}

json::object caseJson(const ExperimentResults& results, std::size_t place)
{
    const auto& which = results.experiment.cases[place];
    const auto& own = results.outcome.cases[place];
    json::object values;
    for (const auto& each : which.values) {
        values[each.key] = each.value;
    }
    json::object all{{"values", values},
                     {"measured", own.ranked.size()},
                     {"never", own.nevers},
                     {"notApplied", own.notApplied},
                     {"noFigure", own.withoutValue},
                     {"broken", own.failedRuns}};
    if (!which.plan) {
        all["cannotRun"] = which.whyNot.message;
    }
    if (which.published) {
        all["published"] = figureJson(*which.published);
    }
    if (!own.ranked.empty()) {
        all.insert({{"median", figureJson(own.median)},
                    {"mean", figureJson(own.mean)},
                    {"interval", intervalJson(own.interval)},
                    {"band", intervalJson(own.band)},
                    {"worstRun", own.worst}});
    }
    if (results.experiment.bound) {
        all["meetsBound"] = own.meetsBound;
    }
    if (const auto* group = results.outcome.comparisonOf(place);
        group != nullptr && group->best && group->best != place) {
        const auto& test = own.againstBest;
        all["againstBest"] = json::object{{"worse", own.isWorse},
                                          {"pairs", test.pairs},
                                          {"behind", test.wins},
                                          {"ahead", test.losses},
                                          {"by", intervalJson(test.gain)}};
    }
    return all;
}

json::object runJson(const ExperimentResults& results, std::size_t run)
{
    const auto& sample = results.samples[run];
    json::object all{{"run", run},
                     {"case", run % results.experiment.cases.size()},
                     {"seed", results.experiment.seedOf(run)},
                     {"events", sample.events},
                     {"failedPercent", sample.failedPercent},
                     {"state", stateWord(sample)},
                     {"figure", figureJson(sample.isMeasured() ? sample.value : never)}};
    if (sample.trouble) {
        all.insert(
            {{"broken", sample.trouble->failedCheck}, {"notApplied", sample.trouble->notApplied}});
    }
    if (sample.remarks) {
        auto& remarks = all["remarks"].emplace_array();
        for (const auto& each : *sample.remarks) {
            remarks.push_back(json::object{{"line", each.line}, {"text", each.text}});
        }
    }
    return all;
}

/// Returns the results as JSON, with one line for each top-level member, case and run. The runs are
/// serialized one by one, so they are never held in memory as a single JSON value.
std::string jsonFile(const ExperimentResults& results)
{
    const auto reported = summaryTextOf(results, {});
    const auto& outcome = results.outcome;
    json::array expectations;
    for (std::size_t i = 0; i < outcome.expectationsMet.size(); ++i) {
        expectations.push_back(
            json::object{{"text", results.experiment.design.expectations[i].text},
                         {"held", bool(outcome.expectationsMet[i])}});
    }
    json::array comparisons;
    for (const auto& each : outcome.comparisons) {
        comparisons.push_back(
            json::object{{"cases", json::array(each.cases.begin(), each.cases.end())},
                         {"top", json::array(each.top.begin(), each.top.end())}});
    }
    json::array highestLoads;
    for (const auto& sweep : outcome.loadSweeps) {
        const auto highest = outcome.highestLoadIn(sweep);
        highestLoads.push_back(highest ? json::value(*highest) : json::value());
    }
    const json::object head{
        {"experiment", textOf(results.experiment.design)},
        {"behaviour", results.experiment.cluster->about.card.behaviour},
        {"measure", results.experiment.measure.name},
        {"complete", outcome.done == outcome.requested},
        {"broken", outcome.failedRuns},
        {"result", reported.result},
        {"method", reported.method},
        {"assumptions", reported.assumptions},
        {"remarks", json::array(reported.remarks.begin(), reported.remarks.end())},
        {"winner", outcome.winner() ? json::value(*outcome.winner()) : json::value()},
        {"comparisons", comparisons},
        {"highestLoads", highestLoads},
        {"clients", reported.clients},
        {"expectations", expectations}};
    std::string text = "{\n";
    for (const auto& member : head) {
        text += fmt::format("  \"{}\": {},\n", member.key_c_str(), json::serialize(member.value()));
    }
    const auto addRow = [&](const json::object& row) {
        text += (text.back() == '[' ? "\n    " : ",\n    ") + json::serialize(row);
    };
    text += "  \"cases\": [";
    for (std::size_t i = 0; i < outcome.cases.size(); ++i) {
        addRow(caseJson(results, i));
    }
    text += "\n  ],\n  \"runs\": [";
    for (std::size_t run = 0; run < results.samples.size(); ++run) {
        if (results.samples[run].state != Sample::State::Missing) {
            addRow(runJson(results, run));
        }
    }
    text += "\n  ]\n}\n";
    return text;
}

std::string csvFile(const ExperimentResults& results)
{
    const auto& experiment = results.experiment;
    std::string text = "run,";
    for (const auto& each : experiment.design.variations) {
        text += describe::csvField(each.key) + ",";
    }
    text += "seed,state,figure,broken\n";
    for (std::size_t run = 0; run < results.samples.size(); ++run) {
        const auto& sample = results.samples[run];
        if (sample.state == Sample::State::Missing) {
            continue;
        }
        text += fmt::format("{},", run);
        for (const auto& each : experiment.caseOf(run).values) {
            text += describe::csvField(each.value) + ",";
        }
        text += fmt::format(
            "{},{},{},{}\n", experiment.seedOf(run), stateWord(sample),
            sample.isMeasured() ? fmt::format("{}", sample.value) : "",
            sample.hasFailedCheck() ? describe::csvField(sample.trouble->failedCheck) : "");
    }
    return text;
}

std::string chartFile(const ExperimentResults& results, ChartKind kind, const ExportStyle& look,
                      const std::vector<std::string>& captions = {})
{
    const auto chart = chartOf(results, kind, look.translate);
    return render::toSvg(drawingOf(chart, captions, render::SvgMeasure()), look.palette,
                         chart.title);
}

std::string element(std::string_view tag, std::string_view text)
{
    std::string escaped;
    for (const char c : text) {
        escaped += c == '<' ? "&lt;" : c == '&' ? "&amp;" : std::string(1, c);
    }
    return fmt::format("<{0}>{1}</{0}>\n", tag, escaped);
}

std::string tableElement(const std::vector<std::vector<std::string>>& rows)
{
    std::string table = "<table>\n";
    for (const auto& row : rows) {
        table += "<tr>";
        for (const auto& cell : row) {
            table += element(&row == rows.data() ? "th" : "td", cell);
        }
    }
    return table + "</table>\n";
}

std::string reportFile(const ExperimentResults& results, const ExportStyle& look)
{
    const auto& say = look.translate;
    const auto& design = results.experiment.design;
    const auto reported = summaryTextOf(results, say);
    const auto title =
        design.title.empty() ? chartOf(results, ChartKind::Curve, say).title : say(design.title);
    auto page = "<!doctype html>\n<html lang=\"" + say.code + R"(">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<style>
body { font: 15px/1.5 system-ui, sans-serif; max-width: 920px; margin: 2em auto; padding: 0 1em }
h2 { font-size: 1.15em } svg { max-width: 100%; height: auto } pre { white-space: pre-wrap }
table { border-collapse: collapse; margin: 1em 0 }
td, th { text-align: left; padding: .3em .8em; border-bottom: 1px solid silver }
</style>
)";
    page += element("title", title) + element("h1", title)
        + (results.outcome.failedRuns > 0 ? element("h2", reported.checks) : "")
        + element("h2", reported.result) + element("p", reported.cluster)
        + element("p", say(design.summary))
        + (results.outcome.failedRuns > 0 ? "" : element("p", reported.checks));
    for (const auto& remark : reported.remarks) {
        page += element("p", remark);
    }
    page += element("p", reported.clients) + tableElement(reported.briefTable) + "<details>\n"
        + element("summary", say("Statistics and assumptions")) + tableElement(reported.table)
        + element("p", reported.method) + element("p", reported.assumptions) + "</details>\n";
    for (const auto kind : {ChartKind::Curve, ChartKind::Distribution}) {
        const auto svg = chartFile(results, kind, look);
        page += svg.substr(svg.find("<svg"));
    }
    page += element("h2", say("The experiment")) + element("pre", textOf(design));
    if (const auto run = results.outcome.worst) {
        page += element("h2", say("The worst run")) + element("p", runText(results, *run, say))
            + element("pre", scenarioOf(results.experiment, *run));
    }
    return page + "</html>\n";
}

/// Reads a sample from JSON. Throws if the value is not a valid run.
Sample sampleIn(const json::value& run, analysis::metrics::Unit unit)
{
    const std::string_view word = run.at("state").as_string();
    const auto state =
        std::ranges::find(stateNames, word == "never" ? "measured" : word) - stateNames.begin();
    Sample sample{static_cast<Sample::State>(state), run.at("events").to_number<std::uint32_t>()};
    const auto figure = word == "measured" ? run.at("figure").to_number<double>() : 0;
    if (state == 0 || state == std::ssize(stateNames) || !(figure >= 0 && figure < 1e18)) {
        throw std::invalid_argument("run");
    }
    sample.failedPercent = run.at("failedPercent").to_number<std::uint8_t>();
    sample.value = word == "never" ? never : rounded(figure, unit);
    if (sample.state == Sample::State::NotApplied || run.as_object().contains("broken")) {
        sample.trouble = std::make_shared<const Sample::Problems>(
            Sample::Problems{std::string(run.at("broken").as_string()),
                             std::string(run.at("notApplied").as_string())});
    }
    if (const auto* given = run.as_object().if_contains("remarks")) {
        std::vector<scenario::interpreter::RunWarning> remarks;
        for (const auto& each : given->as_array()) {
            remarks.push_back({each.at("line").to_number<std::size_t>(),
                               {},
                               std::string(each.at("text").as_string())});
        }
        sample.remarks = std::make_shared<const std::vector<scenario::interpreter::RunWarning>>(
            std::move(remarks));
    }
    return sample;
}

Result<void> mergeShard(std::optional<ExperimentResults>& results, const json::value& shard)
{
    const std::string_view text = shard.at("experiment").as_string();
    if (!results) {
        const auto design = parseDesign(text, {});
        const auto prepared = design ? prepareStored(*design) : design.error();
        if (!prepared) {
            return fail(prepared.error().message);
        }
        results = ExperimentResults{*prepared, Samples(prepared->runs())};
    }
    const auto& experiment = results->experiment;
    if (text != textOf(experiment.design)
        || shard.at("behaviour") != experiment.cluster->about.card.behaviour) {
        return fail("expected shards of one experiment, made with this version of its protocol");
    }
    for (const auto& each : shard.at("runs").as_array()) {
        const auto run = each.at("run").to_number<std::size_t>();
        if (results->samples.at(run).state != Sample::State::Missing
            || !experiment.caseOf(run).plan) {
            return fail(
                fmt::format("run {} is a duplicate or unexpected: expected each shard once", run));
        }
        results->samples[run] = sampleIn(each, experiment.measure.unit);
    }
    return {};
}

} // namespace

std::string exportResults(const ExperimentResults& results, std::string_view format,
                          const ExportStyle& look)
{
    if (format == "svg") {
        const auto reported = summaryTextOf(results, look.translate);
        return chartFile(
            results, look.chart, look,
            {reported.checks, reported.result, reported.clients, reported.assumptions});
    }
    return format == "html" ? reportFile(results, look)
        : format == "csv"   ? csvFile(results)
        : format == "json"  ? jsonFile(results)
                            : textOf(results.experiment.design);
}

Result<void> mergeShard(std::optional<ExperimentResults>& results, std::string_view text)
{
    try {
        return mergeShard(results, json::parse(text));
    } catch (const std::exception&) {
        return fail("expected the complete output of experiment --json");
    }
}

} // namespace lightcone::search::experiment
