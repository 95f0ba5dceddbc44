#include "app/node/first_start.h"

#include "engine/real/cluster/storage/folder.h"

#include <fmt/format.h>

namespace lightcone::node_program {
namespace {

std::string startNoteName(const Settings& settings)
{
    return settings.name + ".started";
}

/// Returns the content of the file that records the node's first start. The content names the
/// cluster, so the file does not count if the folder is reused for another cluster.
std::string startNoteText(const Settings& settings)
{
    return fmt::format("cluster {} {}\n", settings.cluster, settings.clusterId);
}

bool hasStartNote(const Settings& settings)
{
    if (settings.stateDirectory.empty()) {
        return false;
    }
    const auto note = real::cluster::posixFilesystem().read(settings.stateDirectory + "/"
                                                            + startNoteName(settings));
    return note && *note == startNoteText(settings);
}

} // namespace

Result<void> checkFirstStart(const Settings& settings, const std::string& again)
{
    if (!hasStartNote(settings)
        || !isUnused(real::cluster::posixFilesystem(), settings.directory)) {
        return {};
    }
    const bool isReplaceable = settings.repairAbilities().canReplace;
    return fail(fmt::format(
        "{} has run before, but {} has no data: mount its volume or restore the directory; {}to "
        "start over with an empty cluster: lightcone-node reset {}",
        settings.name, settings.directory,
        isReplaceable ? "if only its data is lost: lightcone-node replace " + again + "; " : "",
        again));
}

Result<void> recordFirstStart(const Settings& settings)
{
    if (settings.stateDirectory.empty()) {
        return fail("the node has no configuration file");
    }
    if (hasStartNote(settings)) {
        return {};
    }
    auto& files = real::cluster::posixFilesystem();
    const auto made = files.makeDirectory(settings.stateDirectory);
    return made ? replaceFile(files, settings.stateDirectory, startNoteName(settings),
                              startNoteText(settings))
                : made;
}

} // namespace lightcone::node_program
