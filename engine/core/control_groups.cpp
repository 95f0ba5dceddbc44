#include "engine/core/control_groups.h"

#include <fstream>
#include <sstream>

namespace lightcone {

namespace {

bool listHas(std::string_view commaList, std::string_view word)
{
    return ("," + std::string(commaList) + ",").find("," + std::string(word) + ",")
        != std::string::npos;
}

/// The mount of a cgroup hierarchy. A container mounts only its own subtree of the hierarchy.
struct GroupMount
{
    std::filesystem::path top; ///< the cgroup that is mounted at `folder`
    std::filesystem::path folder;
};

/// Returns where the controller's hierarchy is mounted. An empty `controller` selects cgroup v2.
GroupMount groupMountOf(std::string_view controller, const std::filesystem::path& root)
{
    GroupMount mount{"/", std::filesystem::path("/sys/fs/cgroup") / controller};
    std::ifstream in(root / "proc/self/mountinfo");
    for (std::string line; std::getline(in, line);) {
        const auto dash = line.find(" - ");
        if (dash == std::string::npos) {
            continue;
        }
        std::string other;
        std::string type;
        std::string options;
        std::istringstream(line.substr(dash + 3)) >> type >> other >> options;
        if (controller.empty() ? type == "cgroup2"
                               : type == "cgroup" && listHas(options, controller)) {
            std::istringstream(line) >> other >> other >> other >> mount.top >> mount.folder;
            break;
        }
    }
    return mount;
}

} // namespace

std::vector<std::filesystem::path> controlGroups(std::string_view controller,
                                                 const std::filesystem::path& root)
{
    std::vector<std::filesystem::path> folders;
    std::ifstream in(root / "proc/self/cgroup");
    for (std::string line; std::getline(in, line);) {
        std::istringstream fields(line);
        std::string number;
        std::string controllers;
        std::string group;
        std::getline(std::getline(std::getline(fields, number, ':'), controllers, ':'), group);
        if (!controllers.empty() && !listHas(controllers, controller)) {
            continue;
        }
        const auto mount = groupMountOf(controllers.empty() ? "" : controller, root);
        folders.push_back(root / mount.folder.relative_path());
        for (const auto& part : std::filesystem::path(group).lexically_relative(mount.top)) {
            if (part == "." || part == "..") {
                break;
            }
            folders.push_back(folders.back() / part);
        }
    }
    return folders;
}

std::string textAfter(const std::filesystem::path& file, std::string_view label)
{
    std::ifstream in(file);
    for (std::string line; std::getline(in, line);) {
        if (line.starts_with(label)) {
            return line.substr(label.size());
        }
    }
    return {};
}

std::optional<std::uint64_t> numberAfter(const std::filesystem::path& file, std::string_view label)
{
    const auto text = textAfter(file, label);
    std::uint64_t number = 0;
    if (text.starts_with('-') || !(std::istringstream(text) >> number)) {
        return std::nullopt;
    }
    return text.ends_with("kB") ? number * 1024 : number;
}

} // namespace lightcone
