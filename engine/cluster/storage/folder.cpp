#include "engine/cluster/storage/folder.h"

#include "engine/cluster/random_seed.h"
#include "engine/cluster/storage/log_format.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::cluster {

namespace {

constexpr const char* identityName = "identity";

Result<FolderIdentity> readIdentity(Filesystem& files, const std::string& directory)
{
    const auto bytes = files.read(directory + "/" + identityName);
    if (!bytes) {
        return bytes.error();
    }
    auto found = decodeIdentity(*bytes);
    if (!found) {
        return fail(fmt::format("{}/{} is damaged ({}): put the data directory back as the node "
                                "left it, or replace the member",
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

std::string drawId()
{
    return fmt::format("{:016x}{:016x}", randomSeed(), randomSeed());
}

Result<FolderIdentity> identityOf(Filesystem& files, const std::string& directory,
                                  const std::vector<std::string>& clusters)
{
    const auto exists = hasFile(files, directory, identityName);
    if (!exists) {
        return exists.error();
    }
    if (!*exists) {
        return FolderIdentity{clusters, drawId(), 0};
    }
    auto found = readIdentity(files, directory);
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

Result<void> keepIdentity(Filesystem& files, const std::string& directory,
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
    return keepIdentity(files, directory, *identity);
}

Result<void> beginReplacement(Filesystem& files, const std::string& directory, std::int64_t now)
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
        if (name != "lock" && name != "lost+found" && name != identityName) {
            return fail(fmt::format("expected an empty data directory, found {}/{}: move the "
                                    "directory away, and keep it until the member works again",
                                    directory, name));
        }
    }
    return keepIdentity(files, directory, {{}, drawId(), now});
}

} // namespace lightcone::cluster
