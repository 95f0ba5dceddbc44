#include "app/node/first_start.h"

#include "engine/real/cluster/storage/folder.h"

#include <filesystem>
#include <fmt/format.h>

namespace lightcone::node_program {
namespace {

std::string startNoteName(const Settings& settings)
{
    return settings.name + ".started";
}

/// Returns the line that records the node's first start. The file has a line for each cluster,
/// because members of several clusters can have the same name and the same folder.
std::string startNoteLine(const Settings& settings)
{
    return fmt::format("cluster {} {}\n", settings.cluster, settings.clusterId);
}

bool isInDataDirectory(const Settings& settings)
{
    const auto resolved = [](const std::string& path) {
        std::error_code ignored;
        return std::filesystem::weakly_canonical(std::filesystem::absolute(path, ignored), ignored);
    };
    const auto way =
        resolved(settings.stateDirectory).lexically_relative(resolved(settings.directory));
    return !way.empty() && *way.begin() != "..";
}

/// Returns the recorded starts of the members that have this node's name.
Result<Bytes> readStartNotes(const Settings& settings)
{
    if (settings.stateDirectory.empty()) {
        return fail("it has neither a configuration file nor --state-dir");
    }
    if (!settings.keepsStateWithConfig && isInDataDirectory(settings)) {
        return fail(settings.stateDirectory + " would be missing together with the data");
    }
    auto& files = real::cluster::posixFilesystem();
    const auto path = settings.stateDirectory + "/" + startNoteName(settings);
    const auto stamp = files.stamp(path);
    if (stamp && !*stamp) {
        return {boost::system::in_place_value};
    }
    return files.read(path);
}

bool hasStartNote(const Bytes& notes, const Settings& settings)
{
    return ("\n" + notes).contains("\n" + startNoteLine(settings));
}

Result<void> writeStateFile(const Settings& settings, const std::string& name, BytesView content)
{
    auto& files = real::cluster::posixFilesystem();
    const auto made = files.makeDirectory(settings.stateDirectory);
    return made ? replaceFile(files, settings.stateDirectory, name, content) : made;
}

/// Writes and removes a trial file. The marker itself is written only after the data directory,
/// because a start that fails earlier, for example at a busy port, must not count.
Result<void> tryStateDirectory(const Settings& settings)
{
    const auto name = settings.name + ".starting";
    const auto written = writeStateFile(settings, name, startNoteLine(settings));
    static_cast<void>(
        real::cluster::posixFilesystem().remove(settings.stateDirectory + "/" + name));
    return written;
}

} // namespace

Result<void> checkFirstStart(const Settings& settings, const std::string& again)
{
    if (!isUnused(real::cluster::posixFilesystem(), settings.directory)) {
        return {};
    }
    const auto notes = readStartNotes(settings);
    if (notes && hasStartNote(*notes, settings)) {
        const bool isReplaceable = settings.repairAbilities().canReplace;
        return fail(fmt::format(
            "{} has run before, but {} has no data: mount its volume or restore the directory; "
            "{}to start over with an empty cluster: lightcone-node reset {}",
            settings.name, settings.directory,
            isReplaceable ? "if only its data is lost: lightcone-node replace " + again + "; " : "",
            again));
    }
    if (const auto canRecord = notes ? tryStateDirectory(settings) : notes.error(); !canRecord) {
        return fail(fmt::format(
            "{} has no data, and {} cannot record its first start: {}. If the node has run before, "
            "mount its volume; otherwise give --state-dir a writable folder outside that volume",
            settings.directory, settings.name, canRecord.error().text()));
    }
    return {};
}

Result<void> recordFirstStart(const Settings& settings)
{
    const auto notes = readStartNotes(settings);
    if (!notes) {
        return notes.error();
    }
    return hasStartNote(*notes, settings)
        ? Result<void>()
        : writeStateFile(settings, startNoteName(settings), startNoteLine(settings) + *notes);
}

} // namespace lightcone::node_program
