#include "app/node/offline_directory.h"

#include "app/common/wrong_input.h"
#include "engine/real/cluster/host/roster.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::node_program {

std::string commandFor(const RepairOptions& repair, std::string_view verb)
{
    return fmt::format("lightcone-node {}{}{}", verb, verb.empty() ? "" : " ", repair.nodeOptions);
}

OfflineDirectory readOffline(const RepairOptions& repair)
{
    const auto& settings = repair.settings;
    const auto& directory = settings.directory;
    auto& files = real::cluster::posixFilesystem();
    const auto ifLost = settings.repairAbilities().canReplace
        ? commandFor(repair, "replace")
        : "restore a backup of the data directory";
    if (const auto names = files.list(directory); !names) {
        refuse(names.error().message + "; mount its volume, or if the data is lost: " + ifLost);
    }
    OfflineDirectory offline;
    if (auto lock = files.lock(directory)) {
        offline.lock = std::move(*lock);
    } else if (lock.error().code == Error::Code::InUse) {
        refuse(lock.error().message + "; stop that node, or query it with 'lightcone-cli status'");
    }
    const real::cluster::Owner owner{settings.cluster, settings.protocol->card().id, settings.self};
    auto data = real::cluster::salvage(files, directory, *settings.protocol, owner,
                                       real::cluster::StorageLimits{}.firstSegmentBytes);
    if (!data) {
        refuse(data.error().message + "; if the data is lost: " + ifLost);
    }
    offline.data = std::move(*data);
    const auto valueOf = [&](auto read) {
        if (!read && !offline.data.damage) {
            offline.data.damage = read.error();
        }
        return read ? *read : typename decltype(read)::value_type{};
    };
    offline.identity = valueOf(real::cluster::storedIdentity(files, directory));
    offline.identity.outdated = real::cluster::refusalFacts(offline.identity.outdated);
    offline.footing = valueOf(real::cluster::storedFooting(files, directory))
                          .value_or(real::cluster::FolderFooting{});
    const auto roster = valueOf(real::cluster::loadRoster(files, directory));
    const auto members = real::cluster::mergeRoster(*settings.protocol,
                                                    {settings.setup, settings.members, {}}, roster);
    offline.setup = members ? members->setup : settings.setup;
    offline.members = members ? members->members : settings.members;
    offline.configured = real::cluster::fixedMembersOf(*settings.protocol, settings.setup,
                                                       settings.self, settings.members);
    if (const auto stored = valueOf(real::cluster::storedMembers(files, directory));
        stored && !real::cluster::haveSameMembers(*stored, offline.configured)) {
        offline.before = stored;
        offline.members = stored->members;
        offline.members.insert(offline.members.end(), roster.added.begin(), roster.added.end());
    }
    std::erase_if(offline.members,
                  [&](const auto& each) { return std::ranges::count(roster.removed, each.id); });
    offline.removed = std::ranges::contains(roster.removed, settings.self);
    const auto& protocol = *settings.protocol;
    const auto& disk = *offline.data.recovered.disk;
    offline.parameters = real::cluster::fixedParametersOf(protocol, *settings.setup);
    offline.changes =
        harmfulChanges(protocol, disk, valueOf(real::cluster::storedParameters(files, directory)),
                       offline.parameters);
    // If the configuration has changed the meaning of the stored data, use an empty disk instead.
    const auto empty = protocol.makeDisk();
    offline.node = node::nodeOnDisk(protocol, settings.self, offline.setup,
                                    offline.cannotFollow() ? *empty : disk);
    return offline;
}

OfflineDirectory readUndamaged(const RepairOptions& repair)
{
    auto offline = readOffline(repair);
    if (offline.data.damage) {
        refuse(offline.data.damage->message + "; to save the remaining data: "
               + commandFor(repair, "snapshot") + " --output FILE");
    }
    if (offline.hasNothing()) {
        refuse(repair.settings.directory
               + " has no data: expected the data directory of a member that has run; "
                 "'lightcone-node inspect' on each member shows which one has the latest data");
    }
    if (!offline.lock) {
        refuse(repair.settings.directory + " is not writable: run this command as the node's user");
    }
    if (offline.cannotFollow()) {
        refuse(fmt::format("{} is incompatible with {}: {}", repair.settings.directory,
                           offline.changes.front().text, offline.changes.front().advice()));
    }
    return offline;
}

} // namespace lightcone::node_program
