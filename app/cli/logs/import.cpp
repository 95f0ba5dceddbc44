#include "app/cli/arguments.h"
#include "app/cli/json_text.h"
#include "app/cli/logs/log_expectation.h"
#include "app/cli/logs/logs.h"
#include "app/cli/open_run.h"
#include "app/cli/run_options.h"
#include "app/cli/scenarios/line_output.h"
#include "app/cli/traces/export.h"
#include "engine/analysis/checkers/checks.h"
#include "engine/describe/json.h"
#include "engine/describe/printable.h"
#include "engine/language/plural.h"
#include "engine/real/logs/input/memory.h"
#include "engine/real/logs/input/stamp.h"
#include "engine/scenario/interpreter/finished_run.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/event_text.h"
#include "engine/trace/formats/lightcone_file.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <iostream>
#include <sstream>

namespace lightcone::cli {
namespace {

using analysis::checkers::VerdictStatus;

constexpr std::size_t maxSummariesPrinted = 10;
constexpr std::size_t maxRunsSummarised = 3;
constexpr std::size_t maxNodesPrinted = 12;

/// The result of checking one rule or one expectation against a log.
struct LogFinding
{
    std::string name;
    VerdictStatus status = VerdictStatus::NotChecked;
    std::string why{};
    std::string rule{}; ///< the sentence that states the rule
    std::optional<trace::Logged> line{};
    bool isExpectation = false;

    [[nodiscard]] std::string_view word() const
    {
        return isExpectation && status == VerdictStatus::Violated ? "failed" : nameOf(status);
    }

    /// Returns the verdict as users read it. word() is the JSON value.
    [[nodiscard]] std::string_view label() const
    {
        return isExpectation && status == VerdictStatus::Violated ? "failed" : verdictLabel(status);
    }
};

struct CheckedLog
{
    NumberedRun numbered;
    std::vector<LogFinding> rules{};
    std::vector<LogFinding> expectations{};
    std::vector<std::string> summaries{};

    [[nodiscard]] bool has(VerdictStatus status) const
    {
        return std::ranges::count(rules, status, &LogFinding::status)
            + std::ranges::count(expectations, status, &LogFinding::status)
            > 0;
    }
};

std::optional<trace::Logged> lineOfEvent(const trace::Trace& trace, EventId id)
{
    auto logged = id ? trace::logSourceOf(trace[id]) : std::nullopt;
    return logged && logged->line != 0 ? logged : std::nullopt;
}

CheckedLog checkLog(NumberedRun numbered)
{
    CheckedLog checked{std::move(numbered)};
    const auto& trace = *checked.numbered.run.trace;

    forEach(trace, EventId(1), EventId(trace.size()), [&](EventId, const trace::Event& event) {
        if (event.kind == trace::Kind::Say) {
            checked.summaries.push_back(trace::textOf(event));
        }
    });
    for (const auto& check : analysis::checkers::checksOf(trace)) {
        checked.rules.push_back(
            {check.card.name, check.verdict.status(), check.verdict.text,
             check.card.text + (check.card.source.empty() ? "" : " (" + check.card.source + ")"),
             lineOfEvent(trace, check.verdict.event)});
    }
    return checked;
}

/// Checks the expectation against each run. A query may be invalid for one run only, because that
/// run lacks a name that the other runs have. So the query is an error only if it is invalid for
/// all runs.
void addExpectation(const LogExpectation& expectation, std::vector<CheckedLog>& logs)
{
    using When = scenario::parser::Expect::Kind;
    std::optional<Error> refusal;
    bool checked = false;
    for (auto& log : logs) {
        const auto& run = log.numbered.run;
        const auto report = scenario::interpreter::checkFinishedRun(
            expectation.expect, {run.trace, run.states.get(), EventId(run.trace->size())});
        const auto verdict = report
            ? report->verdict
            : analysis::checkers::Verdict::notChecked(report.error().message);
        const bool isRefused = verdict.status() == analysis::checkers::VerdictStatus::NotChecked
            && !verdict.isVacuous();
        checked = checked || !isRefused;
        refusal = refusal || !isRefused ? refusal : fail(verdict.text);
        // A single event decides only a violated `always` or `never`, or a fulfilled `eventually`.
        const bool hasEvent = verdict.isViolated()
            ? expectation.expect.kind == When::Always || expectation.expect.kind == When::Never
            : expectation.expect.kind == When::Eventually;
        log.expectations.push_back(
            {expectation.line,
             verdict.status(),
             verdict.sentence(),
             {},
             lineOfEvent(*run.trace, hasEvent && !isRefused ? report->at : EventId()),
             true});
    }
    if (!checked) {
        refuse(Error{fmt::format("'{}': {}", expectation.line, refusal->message), expectation.file,
                     expectation.number});
    }
}

std::vector<LogExpectation> expectationsOf(const Options& given)
{
    std::vector<LogExpectation> all;
    for (const auto& path : given.list("expect-file")) {
        std::ranges::move(readLogExpectations(path), std::back_inserter(all));
    }
    for (const auto& line : given.list("expect")) {
        const auto expectation = parseLogExpectation(line);
        if (!expectation) {
            refuse("--expect: " + expectation.error().message);
        }
        all.push_back(*expectation);
    }
    return all;
}

void printLogLine(std::string_view indent, const std::string& text)
{
    std::cout << indent << describe::printableLine(text) << '\n';
}

void printFinding(const LogFinding& finding)
{
    const auto what = fmt::format("{}: {}{}", finding.label(),
                                  finding.isExpectation ? "expect " : "", finding.name);
    if (finding.status <= VerdictStatus::Holds) {
        printLogLine("  ", finding.why.empty() ? what : what + ": " + finding.why);
        return;
    }
    printLogLine("  ", what);
    if (const auto& line = finding.line) {
        printLogLine("    ",
                     fmt::format("{}:{}: {}", line->file, line->line,
                                 line->text.substr(0, line->text.find('\n'))));
    }
    for (const auto& text : {finding.why, finding.rule}) {
        std::istringstream lines(text); // An explanation has one line per step.
        for (std::string each; std::getline(lines, each);) {
            printLogLine("    ", each);
        }
    }
}

std::string shiftText(Duration shift)
{
    return shift % real::logs::QuarterHours(1) == Duration::zero()
        ? fmt::format("{:g} h", std::chrono::duration<double, std::ratio<3600>>(shift).count())
        : toText(shift);
}

/// Prints the summaries of the last episodes, because users usually care about how a log ends.
/// Prints none if the log has many runs, because the summaries would bury the verdicts.
void printSummaries(const CheckedLog& log, const Options& given)
{
    const auto runs = given.has("run") ? 1 : log.numbered.total;
    const auto shown =
        std::min(log.summaries.size(), runs > maxRunsSummarised ? 0 : maxSummariesPrinted / runs);
    if (shown < log.summaries.size()) {
        printLogLine("  ",
                     fmt::format("{} omitted; --json lists all episodes",
                                 language::counted(log.summaries.size() - shown,
                                                   shown > 0 ? "earlier episode" : "episode")));
    }
    for (const auto& summary : std::span(log.summaries).last(shown)) {
        for (std::size_t at = 0; at < summary.size();
             at = std::min(summary.find('\n', at), summary.size()) + 1) {
            printLogLine(at == 0 ? "  " : "    ", summary.substr(at, summary.find('\n', at) - at));
        }
    }
}

std::string clockCorrectionText(const trace::ClockCorrection& correction)
{
    std::vector<std::string> parts;
    if (correction.shift != Duration{}) {
        parts.push_back(fmt::format("all timestamps shifted {} {}",
                                    shiftText(abs(correction.shift)),
                                    correction.shift > Duration{} ? "later" : "earlier"));
    }
    if (correction.events > 0) {
        parts.push_back(fmt::format("{} moved later by up to {}",
                                    language::counted(correction.events, "event"),
                                    toText(correction.most)));
    }
    return fmt::format("clock of {}: {}", correction.node, fmt::join(parts, ", and "));
}

void printCheckedLog(const CheckedLog& log, const Options& given)
{
    const auto& [run, number, of] = log.numbered;
    const auto& report = run.report;
    const auto& about = run.trace->about();
    if (of > 1 || !report.name.empty()) {
        printLogLine("",
                     fmt::format("run {} of {}{}", number, of,
                                 report.name.empty() ? "" : ": " + report.name));
    }
    printLogLine("",
                 fmt::format("{}: {}, {}{}", report.format, language::counted(report.lines, "line"),
                             language::counted(run.trace->size(), "event"),
                             trace::capabilitiesOf(about).seesTimes ? "" : " without timestamps"));
    printLogLine(
        "  ",
        fmt::format("lines: {} with facts, {} with a timestamp and a node, {} not recognised",
                    report.withFacts.value_or(0), report.withTimeAndNode.value_or(0),
                    report.notUnderstood));
    std::vector<std::string> nodes;
    for (const auto& member : about.members) {
        nodes.push_back(nodes.size() < maxNodesPrinted
                            ? member.name
                            : fmt::format("and {} more", about.members.size() - maxNodesPrinted));
        if (nodes.size() > maxNodesPrinted) {
            break;
        }
    }
    printLogLine("  ",
                 fmt::format("nodes: {}",
                             nodes.empty() ? "none" : fmt::format("{}", fmt::join(nodes, ", "))));
    for (const auto& correction : report.corrections) {
        printLogLine("  ", clockCorrectionText(correction));
    }
    for (const auto& remark : report.remarks) {
        printLogLine("  ", remark);
    }
    for (const auto& line :
         given.has("unread") ? std::span(report.unread) : std::span<const trace::UnreadLine>()) {
        printLogLine("  ",
                     fmt::format("not recognised: {}:{}: {}", line.file, line.line, line.text));
    }
    printSummaries(log, given);
    std::ranges::for_each(log.rules, printFinding);
    std::ranges::for_each(log.expectations, printFinding);
}

boost::json::array jsonOfFindings(const std::vector<LogFinding>& findings)
{
    boost::json::array all;
    for (const auto& finding : findings) {
        boost::json::object object{
            {"name", finding.name}, {"standing", finding.word()}, {"why", finding.why}};
        object["file"] = finding.line ? boost::json::value(finding.line->file) : nullptr;
        object["line"] = finding.line ? boost::json::value(finding.line->line) : nullptr;
        all.push_back(std::move(object));
    }
    return all;
}

boost::json::value jsonOfCheckedLog(const CheckedLog& log)
{
    const auto& run = log.numbered.run;
    auto object = describe::toJson(describe::toValue(run.report)).as_object();
    object.erase("type");
    object.erase("summarised");
    object["run"] = log.numbered.number;
    object["events"] = run.trace->size();
    auto& nodes = object["nodes"].emplace_array();
    for (const auto& member : run.trace->about().members) {
        nodes.emplace_back(member.name);
    }
    object["summaries"] = boost::json::array(log.summaries.begin(), log.summaries.end());
    object["rules"] = jsonOfFindings(log.rules);
    object["expectations"] = jsonOfFindings(log.expectations);
    return object;
}

/// Writes the run with the worst verdict to `path`. If several runs tie, writes the first.
void writeWorstLog(const std::vector<CheckedLog>& logs, const std::string& path,
                   const Options& given)
{
    const auto badness = [](const CheckedLog& log) {
        return log.has(VerdictStatus::Violated) ? 2 : log.has(VerdictStatus::Suspect) ? 1 : 0;
    };
    const auto& worst = std::ranges::max_element(logs, {}, badness)->numbered;
    const session::Recording recording{worst.run.trace, worst.run.states};
    if (!exportIfPicture(recording, path, given)) {
        trace::formats::setCreator("import");
        required(session::saveRecording(recording, path, ProgressLine(path).progress()));
    }
    if (logs.size() > 1) {
        std::cerr << fmt::format(
            "lightcone-cli import: {} contains run {} of {}; --run selects another\n",
            describe::printableLine(path), worst.number, worst.total);
    }
}

int checkLogs(std::span<const real::logs::InputFile> inputs, const Options& given)
{
    const auto expectations = expectationsOf(given);
    std::vector<CheckedLog> logs;
    for (auto& run : runsOfLogs(inputs, given)) {
        logs.push_back(checkLog(std::move(run)));
    }
    for (const auto& expectation : expectations) {
        addExpectation(expectation, logs);
    }
    if (const auto output = given.find("output")) {
        writeWorstLog(logs, *output, given);
    }
    boost::json::array json;
    int status = exitSuccess;
    for (const auto& log : logs) {
        if (given.has("json")) {
            json.push_back(jsonOfCheckedLog(log));
        } else {
            printCheckedLog(log, given);
        }
        const bool doubts = given.has("strict")
            && (log.has(VerdictStatus::Suspect)
                || std::ranges::contains(log.expectations, VerdictStatus::NotChecked,
                                         &LogFinding::status));
        status = log.has(VerdictStatus::Violated) || doubts ? exitFailed : status;
    }
    std::cout << (given.has("json") ? prettyJson(json) : "");
    const auto hasEvidence = [](const CheckedLog& log) { return log.has(VerdictStatus::Holds); };
    if (status == exitSuccess && given.has("strict") && std::ranges::none_of(logs, hasEvidence)) {
        given.warn("undecided: the logs have no evidence for any check or expectation");
        return exitUndecided;
    }
    return status;
}

void checkImportOptions(const Options& given)
{
    if (!given.has("file")) {
        refuse("expected one or more logs, or a folder");
    }
    for (const auto* other : {"output", "mapping", "format", "run", "expect", "expect-file",
                              "strict", "unread", "json"}) {
        if (given.has("propose") && given.has(other)) {
            refuse(fmt::format("--propose only prints a mapping: it cannot be combined with --{}",
                               other));
        }
    }
    auto read = given.list("expect-file");
    for (const auto& file : given.list("file")) {
        std::ranges::move(inputFilesOf(file), std::back_inserter(read));
    }
    if (given.has("mapping")) {
        read.push_back(given.get<std::string>("mapping"));
    }
    // A trace that an earlier import wrote into the log folder is not an input, so -o may overwrite
    // it.
    std::erase_if(read, [&](const std::string& file) { return file.ends_with(".lightcone"); });
    refuseIfOutputIsInput(given.find("output").value_or(""), "-o", read);
}

} // namespace

int importLogs(const Arguments& arguments)
{
    Options given("import");
    given.add()("output,o", options::value<std::string>(),
                "write the run to a .lightcone, .svg or .html file; with several runs, the first "
                "one with the worst verdict")("expect", options::value<std::vector<std::string>>(),
                                              "'never QUERY', 'always QUERY', 'eventually QUERY "
                                              "[within 5s]', or a QUERY that must hold at the end")(
        "expect-file", options::value<std::vector<std::string>>(),
        "a file with one expectation per line")(
        "strict",
        "also fail on a suspect invariant, on an expectation that was not checked, or if nothing "
        "was checked")("unread", "list the lines that were not recognised")(
        "propose", "only print the mapping that would be used for a text log")(
        "json", "print a JSON array with one object per run");
    addLogOptions(given);
    given.addPositionalList("file");
    given.parse(arguments);
    checkImportOptions(given);
    const auto inputs =
        required(real::logs::readInputs(given.list("file"), ProgressLine("reading").progress()));
    if (given.has("propose")) {
        std::cout << real::logs::mappingText(real::logs::proposeMapping(inputs));
        return exitSuccess;
    }
    return required(real::logs::catchOutOfMemory(
        inputs.front().name, [&]() -> Result<int> { return checkLogs(inputs, given); }));
}

} // namespace lightcone::cli
