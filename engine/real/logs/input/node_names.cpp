#include "engine/real/logs/input/node_names.h"

#include "engine/core/ascii.h"
#include "engine/real/logs/input/cri_lines.h"
#include "engine/real/logs/input/lines.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <map>
#include <optional>
#include <set>

namespace lightcone::real::logs {
namespace {

struct PodContainer
{
    std::string podNamespace;
    std::string pod;
    std::string container;
};

/// Splits "a_b_c" into three parts. No name in Kubernetes contains an underscore.
std::optional<std::array<std::string, 3>> splitKubeletName(const std::string& name)
{
    const auto first = name.find('_');
    const auto last = name.rfind('_');
    if (std::ranges::count(name, '_') != 2 || first == 0 || last == first + 1
        || last + 1 == name.size()) {
        return std::nullopt;
    }
    return std::array{name.substr(0, first), name.substr(first + 1, last - first - 1),
                      name.substr(last + 1)};
}

bool isWrittenByRuntime(const InputFile& input)
{
    LineIterator lines(input.text);
    TextLine line;
    // Try two lines, because a copy of a log may begin in the middle of a line.
    for (int i = 0; i < 2 && lines.next(line); ++i) {
        if (parseCriRecord(line.whole) || line.whole.starts_with(R"({"log":)")) {
            return true;
        }
    }
    return false;
}

/// Returns the pod and container of a kubelet log file. The kubelet writes
/// NAMESPACE_POD_UID/CONTAINER/RESTARTS.log, and links to that file from
/// POD_NAMESPACE_CONTAINER-ID.log. The content must also come from a container runtime, because a
/// path such as my_first_run/logs/0.log fits by chance.
std::optional<PodContainer> podContainerOf(const InputFile& input)
{
    constexpr std::size_t idLength = 64;
    const auto file = input.fileName();
    const std::string stem(file.substr(0, file.rfind(".log")));
    if (stem.empty() || stem.size() == file.size() || !isWrittenByRuntime(input)) {
        return std::nullopt;
    }
    if (std::ranges::all_of(stem, ascii::isDigit)) {
        std::error_code ignored;
        const auto folder =
            std::filesystem::absolute(input.name, ignored).lexically_normal().parent_path();
        const auto parts = splitKubeletName(folder.parent_path().filename().string());
        return parts
            ? std::optional(PodContainer{(*parts)[0], (*parts)[1], folder.filename().string()})
            : std::nullopt;
    }
    const auto dash = stem.rfind('-');
    const auto parts = dash != stem.npos && stem.size() - dash - 1 == idLength
        ? splitKubeletName(stem.substr(0, dash))
        : std::nullopt;
    return parts ? std::optional(PodContainer{(*parts)[1], (*parts)[0], (*parts)[2]})
                 : std::nullopt;
}

/// Names the node of each kubelet log file after its pod. If that is ambiguous, adds the container
/// or namespace: "container@namespace/pod". The pod comes last, because log lines refer to a node
/// by the number at the end of its name.
void nameByPods(std::span<const InputFile> inputs, std::vector<std::string>& nodes)
{
    std::map<std::size_t, PodContainer> files;
    std::map<std::string, std::map<std::string, std::set<std::string>>> containersOfPods;
    for (std::size_t i = 0; i < inputs.size(); ++i) {
        if (const auto found = podContainerOf(inputs[i])) {
            containersOfPods[found->pod][found->podNamespace].insert(found->container);
            files.emplace(i, *found);
        }
    }
    for (const auto& [i, file] : files) {
        const auto& namespaces = containersOfPods.at(file.pod);
        nodes[i] = (namespaces.at(file.podNamespace).size() > 1 ? file.container + "@" : "")
            + (namespaces.size() > 1 ? file.podNamespace + "/" : "") + file.pod;
    }
}

/// Returns "raft" for raft.log.2 and raft.txt. For raft.n1, returns the whole name.
std::string stemOfLog(std::string_view file)
{
    const auto rotated = file.find(".log");
    file = file.substr(0, rotated != file.npos && rotated > 0 ? rotated : file.size());
    const auto dot = file.rfind('.');
    const bool isExtension = rotated == file.npos && dot != file.npos && dot > 0
        && dot + 1 < file.size() && file[dot + 1] > '9' && !ascii::isDigit(file.back());
    return std::string(file.substr(0, isExtension ? dot : file.size()));
}

/// The names in a folder's path, from the innermost to the outermost.
using FolderNames = std::vector<std::string>;

/// Returns the folder of each file. logrotate's `olddir` moves n1.log to old/n1.log.1. A rotated
/// file therefore counts as a file of the parent folder if the current log exists only there.
std::vector<FolderNames> foldersOfLogs(std::span<const InputFile> inputs)
{
    std::vector<std::filesystem::path> paths;
    for (const auto& input : inputs) {
        paths.push_back(std::filesystem::path(input.name).lexically_normal());
    }
    const std::set<std::filesystem::path> all(paths.begin(), paths.end());
    std::vector<FolderNames> folders;
    for (const auto& path : paths) {
        auto folder = path.parent_path();
        const auto current = stemOfLog(path.filename().string()) + ".log";
        if (path.filename().string().starts_with(current) && !all.contains(folder / current)
            && all.contains(folder.parent_path() / current)) {
            folder = folder.parent_path();
        }
        auto& names = folders.emplace_back();
        for (const auto& name : folder) {
            names.push_back(name.string());
        }
        std::ranges::reverse(names);
    }
    return folders;
}

/// Labels each folder with the innermost path components that tell the folders apart. For example,
/// a/logs and b/logs get "a" and "b".
std::map<FolderNames, std::string> labelsOfFolders(const std::set<FolderNames>& folders)
{
    // The set is sorted, so the common prefix of its first and last entry is common to all entries.
    const auto& first = *folders.begin();
    const auto shared = static_cast<std::size_t>(std::ranges::mismatch(first, *folders.rbegin()).in1
                                                 - first.begin());
    std::map<FolderNames, std::string> labels;
    std::set<std::string> distinct;
    for (auto depth = shared; distinct.size() < folders.size(); ++depth) {
        distinct.clear();
        for (const auto& folder : folders) {
            auto& label = labels[folder];
            if (depth < folder.size()) {
                label.insert(0, label.empty() ? folder[depth] : folder[depth] + "/");
            }
            distinct.insert(label);
        }
    }
    return labels;
}

/// Names the node of each file that has no node yet. The name is the file's stem, or includes the
/// folder if several folders have that stem.
void nameByStems(std::span<const InputFile> inputs, std::vector<std::string>& nodes)
{
    const auto folders = foldersOfLogs(inputs);
    std::map<std::size_t, std::string> stems;
    std::map<std::string, std::set<FolderNames>> foldersOfStems;
    for (std::size_t i = 0; i < inputs.size(); ++i) {
        if (nodes[i].empty()) {
            stems[i] = stemOfLog(inputs[i].fileName());
            foldersOfStems[stems[i]].insert(folders[i]);
        }
    }
    std::map<std::string, std::map<FolderNames, std::string>> labels;
    std::map<std::string, std::set<std::string>> stemsOfLabels;
    for (const auto& [stem, all] : foldersOfStems) {
        if (all.size() > 1) {
            for (const auto& each : labels[stem] = labelsOfFolders(all)) {
                stemsOfLabels[each.second].insert(stem);
            }
        } else if (!all.begin()->empty()) {
            stemsOfLabels[all.begin()->front()].insert(stem);
        }
    }
    for (const auto& [i, stem] : stems) {
        const auto& label = labels[stem][folders[i]];
        nodes[i] = label.empty()              ? stem
            : stemsOfLabels[label].size() > 1 ? label + "/" + stem
                                              : label;
    }
}

} // namespace

std::vector<std::string> nodesOfFiles(std::span<const InputFile> inputs)
{
    std::vector<std::string> nodes(inputs.size());
    nameByPods(inputs, nodes);
    nameByStems(inputs, nodes);
    return nodes;
}

std::vector<std::string> originsOf(std::span<const InputFile> inputs)
{
    const auto files = nodesOfFiles(inputs);
    std::set<std::string> origins;
    for (std::size_t i = 0; i < inputs.size(); ++i) {
        LineIterator lines(inputs[i].text);
        std::set<std::string_view> sources;
        // Without --follow, Compose and kubectl may print all lines of one container first.
        for (TextLine line; (lines.offset() < inputs[i].head().size() || sources.size() == 1)
             && lines.next(line);) {
            if (!line.source.empty()) {
                sources.insert(line.source);
            }
        }
        if (sources.empty()) {
            sources.insert(files[i]);
        }
        for (const auto source : sources) {
            origins.emplace(source);
        }
    }
    return origins.size() > 1 ? std::vector(origins.begin(), origins.end())
                              : std::vector<std::string>();
}

} // namespace lightcone::real::logs
