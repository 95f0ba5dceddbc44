#include "engine/real/cluster/storage/folder.h"

#include "engine/real/cluster/random_seed.h"
#include "engine/real/cluster/storage/log_format.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::real::cluster {

namespace {

constexpr const char* footingName = "footing";
constexpr const char* membersName = "fixed-members";
constexpr const char* parametersName = "fixed-parameters";
constexpr const char* diskUpdatesName = "replaced-disks";
constexpr const char* ancestryName = "ancestry";

/// Reads and decodes the file. Returns nullopt if the directory has no such file.
template <class T>
Result<std::optional<T>> readIfThere(Filesystem& files, const std::string& directory,
                                     const char* name, Result<T> (*decode)(BytesView))
{
    const auto exists = hasFile(files, directory, name);
    if (!exists) {
        return exists.error();
    }
    if (!*exists) {
        return std::optional<T>();
    }
    const auto bytes = files.read(directory + "/" + name);
    const auto found = bytes ? decode(*bytes) : bytes.error();
    if (!found) {
        return fail(fmt::format("{}/{} is damaged ({}): return the data directory to the state in "
                                "which the node left it",
                                directory, name, found.error().message));
    }
    return std::optional(*found);
}

Result<FolderIdentity> readIdentity(Filesystem& files, const std::string& directory)
{
    const auto bytes = files.read(directory + "/" + identityName);
    if (!bytes) {
        return bytes.error();
    }
    auto found = decodeIdentity(*bytes);
    if (!found) {
        return fail(fmt::format("{}/{} is damaged ({}): return the data directory to the state in "
                                "which the node left it",
                                directory, identityName, found.error().message));
    }
    return found;
}

bool shareOne(const std::vector<std::string>& some, const std::vector<std::string>& others)
{
    return std::ranges::any_of(
        some, [&](const auto& each) { return std::ranges::find(others, each) != others.end(); });
}

} // namespace

std::string randomHexId()
{
    return fmt::format("{:016x}{:016x}", randomSeed(), randomSeed());
}

Result<std::optional<FolderFooting>> storedFooting(Filesystem& files, const std::string& directory)
{
    return readIfThere(files, directory, footingName, decodeFooting);
}

Result<std::optional<FolderMembers>> storedMembers(Filesystem& files, const std::string& directory)
{
    return readIfThere(files, directory, membersName, decodeMembers);
}

Result<void> saveMembers(Filesystem& files, const std::string& directory,
                         const FolderMembers& members)
{
    const auto stored = storedMembers(files, directory);
    return stored && *stored == members
        ? Result<void>()
        : replaceFile(files, directory, membersName, encodeMembers(members));
}

Result<void> saveFooting(Filesystem& files, const std::string& directory,
                         const FolderFooting& footing)
{
    return replaceFile(files, directory, footingName, encodeFooting(footing));
}

Result<FolderParameters> storedParameters(Filesystem& files, const std::string& directory)
{
    const auto stored = readIfThere(files, directory, parametersName, decodeFolderParameters);
    if (!stored) {
        return stored.error();
    }
    return stored->value_or(FolderParameters{});
}

Result<void> saveParameters(Filesystem& files, const std::string& directory,
                            const FolderParameters& parameters)
{
    return replaceFile(files, directory, parametersName, encodeFolderParameters(parameters));
}

Result<FolderNews> storedDiskUpdates(Filesystem& files, const std::string& directory)
{
    const auto stored = readIfThere(files, directory, diskUpdatesName, decodeDiskUpdates);
    if (!stored) {
        return stored.error();
    }
    return stored->value_or(FolderNews{});
}

Result<void> saveDiskUpdates(Filesystem& files, const std::string& directory,
                             const FolderNews& news)
{
    return replaceFile(files, directory, diskUpdatesName, encodeDiskUpdates(news));
}

Result<FolderAncestry> storedAncestry(Filesystem& files, const std::string& directory)
{
    const auto stored = readIfThere(files, directory, ancestryName, decodeFolderAncestry);
    if (!stored) {
        return stored.error();
    }
    return stored->value_or(FolderAncestry{});
}

Result<void> saveAncestry(Filesystem& files, const std::string& directory,
                          const FolderAncestry& ancestry)
{
    return replaceFile(files, directory, ancestryName, encodeFolderAncestry(ancestry));
}

bool isUnused(Filesystem& files, const std::string& directory)
{
    const auto names = files.list(directory);
    if (!names) {
        const auto stamp = files.stamp(directory);
        return stamp && !*stamp;
    }
    return std::ranges::none_of(*names, [](const std::string& name) {
        return name == identityName || numberInName(name, "checkpoint")
            || numberInName(name, "log");
    });
}

Result<FolderIdentity> storedIdentity(Filesystem& files, const std::string& directory)
{
    const auto exists = hasFile(files, directory, identityName);
    if (!exists) {
        return exists.error();
    }
    return *exists ? readIdentity(files, directory) : FolderIdentity{{}, randomHexId(), 0};
}

Result<FolderIdentity> identityOf(Filesystem& files, const std::string& directory,
                                  const std::vector<std::string>& clusters)
{
    auto found = storedIdentity(files, directory);
    if (found && !found->outdated.empty()) {
        return fail(fmt::format("{} cannot be used: {}", directory, found->outdated));
    }
    if (!found || clusters.empty()) {
        return found;
    }
    if (!found->clusters.empty() && !shareOne(found->clusters, clusters)) {
        return fail(fmt::format("{} belongs to another cluster, whose id is {}; the id of this one "
                                "is {}. Give the node the data directory of its own cluster",
                                directory, found->clusters.front(), clusters.front()));
    }
    found->clusters = clusters;
    return found;
}

Result<void> saveIdentity(Filesystem& files, const std::string& directory,
                          const FolderIdentity& identity)
{
    const auto exists = hasFile(files, directory, identityName);
    if (!exists) {
        return exists.error();
    }
    if (*exists) {
        const auto found = readIdentity(files, directory);
        if (!found) {
            return found.error();
        }
        if (*found == identity) {
            return {};
        }
    }
    return replaceFile(files, directory, identityName, encodeIdentity(identity));
}

Result<void> markOutdated(Filesystem& files, const std::string& directory, const std::string& why)
{
    auto identity = readIdentity(files, directory);
    if (!identity) {
        return identity.error();
    }
    identity->outdated = why;
    return saveIdentity(files, directory, *identity);
}

namespace {

Result<void> prepareEmpty(Filesystem& files, const std::string& directory, node::Footing footing,
                          std::int64_t now)
{
    if (const auto made = files.makeDirectory(directory); !made) {
        return made.error();
    }
    const auto lock = files.lock(directory);
    if (!lock) {
        return lock.error();
    }
    const auto names = files.list(directory);
    if (!names) {
        return names.error();
    }
    for (const auto& name : *names) {
        if (name != lockName && name != "lost+found" && name != identityName
            && name != footingName) {
            return fail(fmt::format(
                "expected an empty data directory, found {0}/{1}: move the "
                "directory away ('mv -T --backup=numbered {0} {0}.old'), and keep it until the "
                "member works again",
                directory, name));
        }
    }
    const auto kept = saveFooting(files, directory, {footing, 0});
    return kept ? saveIdentity(files, directory, {{}, randomHexId(), now}) : kept;
}

} // namespace

Result<void> beginReplacement(Filesystem& files, const std::string& directory, std::int64_t now)
{
    return prepareEmpty(files, directory, node::Footing::Blank, now);
}

Result<void> prepareForNewCluster(Filesystem& files, const std::string& directory)
{
    return prepareEmpty(files, directory, node::Footing::Whole, 0);
}

Result<void> readmit(Filesystem& files, const std::string& directory, const FolderFooting& footing,
                     std::int64_t now)
{
    const auto before = storedIdentity(files, directory);
    if (!before) {
        return before.error();
    }
    // The directory gets a new id, so that the peers refuse its other copies from now on.
    const FolderIdentity next{before->clusters, randomHexId(), std::max(now, before->replaced + 1)};
    const auto kept = saveFooting(files, directory, footing);
    return kept ? saveIdentity(files, directory, next) : kept;
}

} // namespace lightcone::real::cluster
