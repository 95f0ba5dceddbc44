#include "engine/real/logs/jepsen/jepsen.h"

#include "engine/real/logs/import.h"
#include "engine/real/logs/jepsen/jepsen_import.h"
#include "engine/real/logs/members/format_scanner.h"

#include <fmt/format.h>

namespace lightcone::real::logs {

namespace {

std::string_view jepsenFolderOf(std::string_view path)
{
    return path.substr(0, path.rfind('/') + 1);
}

bool hasJepsensName(const InputFile& input)
{
    const auto name = input.fileName();
    return name == "history.edn" || name == "history.txt" || name == "jepsen.log"
        || name == "results.edn";
}

bool mayBeNodeLog(const InputFile& input)
{
    const auto name = input.fileName();
    return input.inFolder && !hasJepsensName(input)
        && (containsText(name, ".log") || name.ends_with(".out") || containsText(name, "stderr"));
}

/// Assigns the nodes' log files to their runs. Jepsen writes a folder for each node. Maelstrom
/// writes one folder, node-logs, with a file for each node.
void addNodeLogs(std::span<const InputFile> inputs, std::map<std::string_view, JepsenFiles>& runs)
{
    for (std::uint32_t i = 0; i < inputs.size(); ++i) {
        auto own = jepsenFolderOf(inputs[i].name);
        own.remove_suffix(own.empty() ? 0 : 1);
        const auto run = runs.find(jepsenFolderOf(own));
        const auto folder = own.substr(jepsenFolderOf(own).size());
        const auto file = inputs[i].fileName();
        if (run != runs.end() && mayBeNodeLog(inputs[i]) && folder != "elle") {
            run->second.nodeLogs[i] =
                folder == "node-logs" ? file.substr(0, file.find('.')) : folder;
        }
    }
}

/// Groups the inputs into runs. Files with Jepsen's standard names in one folder form one run. A
/// history with any other name is a separate run.
std::map<std::string_view, JepsenFiles> jepsenRunsOf(std::span<const InputFile> inputs)
{
    std::map<std::string_view, std::pair<JepsenFiles, JepsenFileFormat>> found;
    for (std::uint32_t i = 0; i < inputs.size(); ++i) {
        const auto& input = inputs[i];
        const auto form = jepsenFormatOf(input);
        auto& [files, best] = found[hasJepsensName(input) ? jepsenFolderOf(input.name)
                                                          : std::string_view(input.name)];
        if (form > best) {
            best = form;
            files.history = i;
        }
        files.log = form == JepsenFileFormat::Log ? i : files.log;
        files.results = input.fileName() == "results.edn" ? i : files.results;
    }
    std::map<std::string_view, JepsenFiles> runs;
    for (const auto& [folder, each] : found) {
        // Skip independent/KEY/, which repeats a part of the history in the run's main folder.
        const auto part = folder.rfind("independent/");
        if (each.second != JepsenFileFormat::None
            && (part == std::string_view::npos || !runs.contains(folder.substr(0, part)))) {
            runs.emplace(folder, each.first);
        }
    }
    addNodeLogs(inputs, runs);
    return runs;
}

/// Returns the inputs that belong to no run, such as a log beside the history.
std::vector<std::string_view> unusedJepsenFiles(std::span<const InputFile> inputs,
                                                const std::map<std::string_view, JepsenFiles>& runs)
{
    std::vector<bool> isUsed(inputs.size());
    for (const auto& [path, files] : runs) {
        for (const auto input : {files.log, files.results, std::optional(files.history)}) {
            isUsed[input.value_or(files.history)] = true;
        }
        for (const auto& log : files.nodeLogs) {
            isUsed[log.first] = true;
        }
    }
    std::vector<std::string_view> unused;
    for (std::size_t i = 0; i < inputs.size(); ++i) {
        if (!isUsed[i]) {
            unused.push_back(inputs[i].name);
        }
    }
    return unused;
}

/// Returns the last two components of the path, such as "lin-kv/20250620T005715.126+0900".
std::string nameOfJepsenRun(std::string_view path)
{
    path = path.substr(0, path.find_last_not_of('/') + 1);
    const auto last = path.rfind('/');
    return std::string(last == std::string_view::npos || last == 0
                           ? path
                           : path.substr(path.rfind('/', last - 1) + 1));
}

/// Creates a lane for each node in the test map that jepsen.log prints. The history itself names
/// nodes only in faults.
void addJepsenNodes(std::string_view log, RunBuilder& builder)
{
    analysis::history::edn::Reader reader(textAfter(log, "\n :nodes "));
    if (const auto nodes = reader.next(); nodes && *nodes) {
        for (const auto& node : (*nodes)->children) {
            builder.node(node.text);
        }
    }
}

} // namespace

FormatMatch recogniseJepsen(const InputFile& input)
{
    return jepsenFormatOf(input) != JepsenFileFormat::None ? FormatMatch::Sure
        : hasJepsensName(input) || mayBeNodeLog(input)     ? FormatMatch::Companion
                                                           : FormatMatch::No;
}

Result<std::vector<ImportedRun>> readJepsenRuns(const ImportJob& job)
{
    const auto found = jepsenRunsOf(job.inputs);
    if (found.empty() || found.size() > limits::runs) {
        return Error{fmt::format("expected 1 to {} Jepsen histories or logs, found {}",
                                 limits::runs, found.size()),
                     job.inputs.front().name};
    }
    const auto unused = unusedJepsenFiles(job.inputs, found);
    std::vector<ImportedRun> runs;
    for (const auto& [path, files] : found) {
        RunBuilder builder("a run of Jepsen or Maelstrom", job.inputs);
        builder.setOneClock();
        builder.report().name = nameOfJepsenRun(path);
        builder.report().files = {job.inputs[files.history].name};
        for (const auto input : {files.log, files.results}) {
            if (input && *input != files.history) {
                builder.report().files.push_back(job.inputs[*input].name);
            }
        }
        if (!unused.empty()) {
            builder.report().remarks.push_back(
                fmt::format("These files were not read: {}. A run has one history, and the logs of "
                            "a node belong in a folder with its name.",
                            fileListText(unused)));
        }
        addJepsenNodes(files.log ? job.inputs[*files.log].head() : "", builder);
        const auto marks = addJepsenHistory(job, files, builder);
        if (marks && !builder.failed()) {
            checkJepsenHistory(job, files, *marks, builder);
        }
        if (!marks || !addNodeLogLines(job, files, *marks, builder) || job.progress.cancelled()) {
            return cancelled();
        }
        auto run = builder.finish(job.finishProgress());
        if (!run) {
            return run.error();
        }
        runs.push_back(std::move(*run));
    }
    return runs;
}

} // namespace lightcone::real::logs
