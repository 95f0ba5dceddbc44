#include "app/cli/grammar/protected_files.h"

#include "app/cli/grammar/common_forms.h"
#include "app/cli/grammar/standard_streams.h"
#include "app/cli/open_run.h"
#include "app/common/replaced_file.h"
#include "engine/real/logs/import.h"
#include "engine/real/logs/input/lines.h"
#include "engine/real/logs/input/pattern.h"
#include "engine/trace/formats/lightcone_file.h"
#include "engine/trace/origins.h"

#include <algorithm>
#include <optional>

namespace lightcone::cli {

namespace {

/// A property by which the output of some subcommands is recognised.
struct OutputSignature
{
    std::string_view verbs;
    std::string_view signature;
};

/// The RunInfo::origin values that each subcommand writes. They identify the owner of a trace that
/// records no creator. `import` and the window write the same origins, so both always record a
/// creator.
constexpr OutputSignature traceSignatures[]{
    {"run", "simulated"},
    {"run", trace::realSystemOrigin},
    {"run host test challenge find", trace::programsOrigin},
    {"watch", trace::importedOrigin},
    {"watch", trace::importedWithoutTimes},
    {"watch", trace::realNodesOrigin},
    {"watch", trace::watchedOrigin},
};

/// The subcommands that may overwrite each other's reports and tables. The importers would accept
/// such a file as a log, but it needs no protection.
constexpr std::string_view reportingVerbs =
    "explain show state when operations stats compare export experiment";

/// Regular expressions that recognise each subcommand's text output. The scenarios that `export`
/// and `experiment` write have no pattern, because they look like scenarios that users write.
constexpr OutputSignature textSignatures[]{
    // The first lines of a shrunk scenario, in each wording that a stored file can have.
    {"find", R"(\A# (Invariant violated|How this breaks): |\A# .*\n# This line fails: )"},
    {"find host test challenge", R"(\A# .*\n# Shrunk from )"},
    // The history that `load` writes. Jepsen's own histories have these keys in another order.
    {"load", R"(\A\{:process \w+, :type :invoke, :f :\S+, :time -?\d+, :index 0, )"},
    {"export show", R"(\A\{"format":"lightcone",)"},
    {"export", R"(\A\n\n.*\n(\S+) \{.*"\1":\d+.*\}\n)"}, // ShiViz
    {"export", R"(\A(%%.*\n)*sequenceDiagram\n|\A\{"displayTimeUnit":)"},
    {"export import experiment", R"(\A(<\?xml .*\n)?<svg |\A<!DOCTYPE html>)"},
    {reportingVerbs, R"(\A *#\d+ +-?[\d.]+ \S{1,3}  )"}, // an event
    {reportingVerbs, R"(\A +(#\d+|-?[\d.]+ s|-?\d+(:\d\d)+)(?<=\A.{9})  \S)"}, // an episode
    {reportingVerbs, R"(\A(.+\n)+\n +#\d+(?<=^.{9})  \S)"}, // a request, and then its steps
    {reportingVerbs, R"(\A\nAt the end\b)"}, // a run without episodes
    {reportingVerbs, R"(\A\S+  (notStarted|up|paused|crashed)(  disk .*)?$)"}, // a node's state
    {reportingVerbs, R"(\A.+: \w+, \d+ nodes?, .*\d+ events? in )"}, // the heading of metrics
    {reportingVerbs, R"(\A\n  (no difference |.*\n    left   )|\A\{\s*"differences":)"},
    {reportingVerbs, R"(\A +(operation  |Value +Percentile ))"},
    {reportingVerbs, R"(\A(event,nanoseconds,|operation,wanted,|run,.*seed,state,figure,))"},
    {reportingVerbs, R"(\A(never|null|\[\]|\{"event":\d+,"at":-?\d+\})\n\z)"},
    {reportingVerbs,
     R"(\A(\[\s*)?\{\s*"(file":.*\s*"protocol"|node":.*\s*"life"|left":|operation":\s*"[^"]*#\d))"},
};

bool isOwnTrace(std::string_view verb, const std::string& path)
{
    const auto summary = trace::formats::readSummary(path);
    if (summary && !summary->creator.empty()) {
        return summary->creator == verb;
    }
    return summary && std::ranges::any_of(traceSignatures, [&](const OutputSignature& row) {
               return listsWord(row.verbs, verb) && row.signature == summary->about.origin;
           });
}

bool isOwnText(std::string_view verb, std::string_view text)
{
    return std::ranges::any_of(textSignatures, [&](const OutputSignature& row) {
        return listsWord(row.verbs, verb)
            && required(real::logs::Pattern::compile(row.signature)).search(text);
    });
}

bool hasLogLine(std::string_view text)
{
    // Matches a date and time, a kernel uptime, a leading log level, or a JSON logger's keys.
    constexpr std::string_view sign =
        R"((?m)\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:\d\d|^\[ *\d+\.\d+\] |)"
        R"(^\W?(TRACE|DEBUG|INFO|NOTICE|WARN|WARNING|ERROR|ALERT|FATAL)\b|)"
        R"x(^\{.*"(level|msg|message)": ?".*\}\r?$)x";
    if (required(real::logs::Pattern::compile(sign)).search(text)) {
        return true;
    }
    real::logs::LineIterator lines(text);
    for (real::logs::TextLine line; lines.next(line);) {
        if (line.stamp || real::logs::findTimestamp(line.text)) {
            return true;
        }
    }
    return false;
}

/// Returns true if the file name looks like that of a log, including a rotated log such as
/// n1.log.2.zst or n1.log-20260301.
bool isNamedAsLog(const std::filesystem::path& file)
{
    constexpr std::string_view ending =
        R"((?i)\.(log|edn|jsonl|ndjson|journal)([.-]\d[\d.-]*)?(\.(gz|bz2|xz|zst))?$)";
    return required(real::logs::Pattern::compile(ending)).search(file.filename().string());
}

/// The arguments that name the runs or logs that the subcommand reads.
Arguments runArgumentsOf(const Options& given)
{
    return given.list(given.verb() == "watch" ? "words" : "file");
}

/// Returns true if one shell wildcard, such as *.txt, could have matched both `file` and an input.
bool isSiblingOfInput(const Options& given, const std::filesystem::path& file)
{
    return std::ranges::any_of(runArgumentsOf(given), [&](const std::filesystem::path input) {
        std::error_code ignored;
        return input.extension() == file.extension()
            && (input.parent_path() == file.parent_path() || input.filename() == file.filename())
            && std::filesystem::is_regular_file(input, ignored);
    });
}

/// Returns true if the file looks like a log. The importers accept any text, so a file of unknown
/// format counts only if it has a typical log line or is a sibling of an input.
bool readsAsLog(const Options& given, const real::logs::InputFile& input)
{
    using Status = real::logs::DetectedFormat::Status;
    const auto status = real::logs::recognise({&input, 1}).status;
    return status == Status::Known
        || (status == Status::Unknown
            && (hasLogLine(input.text) || isSiblingOfInput(given, input.name)));
}

/// Returns why the subcommand may not overwrite the file, or nullopt if it may. The reason is
/// printed after the file's name, for example "is a trace that 'run' did not record".
std::optional<std::string> protectionOf(const Options& given, const std::string& path)
{
    const auto head = given.has("force") ? "" : headOfReplacedFile(path);
    if (head.empty() || (given.verb() == "snapshot" && beginsLikeSnapshot(head))) {
        return std::nullopt;
    }
    const auto extension = extensionOfContent(head);
    if (extension == ".lightcone" || extension == ".flight") {
        return isOwnTrace(given.verb(), path)
            ? std::nullopt
            : std::optional("is a trace that '" + given.verb() + "' did not record");
    }
    const auto input = real::logs::makeInput(path, head);
    if (input && !input->binary && isOwnText(given.verb(), input->text)) {
        return std::nullopt;
    }
    if (extension == ".scenario" || path.ends_with(".scenario")) {
        return "is a scenario";
    }
    if (isNamedAsLog(path) || (input && readsAsLog(given, *input))) {
        return "reads as a log, a history or a trace";
    }
    return std::nullopt;
}

} // namespace

bool isProtected(const Options& given, const std::string& path)
{
    return protectionOf(given, path).has_value();
}

void refuseIfProtected(const Options& given, const std::string& path)
{
    const auto reason = protectionOf(given, path);
    if (!reason) {
        return;
    }
    // --force cannot overwrite an input. So check for inputs first, with errors that do not suggest
    // --force.
    for (const auto& scenario : given.list("scenario")) {
        refuseIfOutputIsScenario(path, "the output", scenario);
    }
    refuseIfOutputIsInput(path, "the output", given.list("experiment"));
    for (const auto& input : runArgumentsOf(given)) {
        refuseIfOutputIsInput(path, "the output", inputFilesOf(input));
    }
    refuseToReplace(path, *reason);
}

} // namespace lightcone::cli
