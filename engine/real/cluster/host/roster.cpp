#include "engine/real/cluster/host/roster.h"

#include "engine/real/cluster/storage/log_format.h"
#include "engine/real/cluster/wire/address.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::real::cluster {

namespace {

constexpr const char* rosterName = "members";

Result<void> addMember(const node::Protocol& protocol, Membership& all, const MemberAddress& member)
{
    const auto known = std::ranges::find(all.roster.added, member.id, &MemberAddress::id);
    if (known != all.roster.added.end()) {
        return known->peer == member.peer
            ? Result<void>()
            : fail(fmt::format("{} was added at {} already", known->name, known->peer));
    }
    for (const auto& text : {member.peer, member.control}) {
        if (const auto address = parseAddress(text); !address) {
            return address.error();
        }
    }
    // If the configuration already lists the member, keep the configured addresses.
    if (all.setup->member(member.id) == nullptr) {
        auto setup = withOneMoreSpare(protocol, all.setup->parameters);
        if (!setup) {
            return setup.error();
        }
        const auto& next = (*setup)->members.back();
        if (next.id != member.id || next.name != member.name) {
            return fail(
                fmt::format("expected {} as the next member, found {}", next.name, member.name));
        }
        all.setup = std::move(*setup);
        all.members.push_back(member);
    }
    all.roster.added.push_back(member);
    return {};
}

} // namespace

Result<node::SetupPtr> withOneMoreSpare(const node::Protocol& protocol,
                                        const describe::Value& parameters)
{
    const auto& shape = parameters.shape();
    auto values = parameters.children();
    auto& spares = values.at(*shape->fieldIndex("spares"));
    spares = describe::Value::unsignedInteger(spares.shape(), spares.asUInt() + 1);
    return protocol.setup(describe::Value::list(shape, std::move(values)));
}

bool supportsMembershipChanges(const node::Card& card)
{
    return std::ranges::contains(card.requests, "addServer", &node::RequestCard::name)
        && std::ranges::contains(card.requests, "removeServer", &node::RequestCard::name)
        && std::ranges::any_of(card.parameters, [](const auto& each) {
               return each.name == "spares" && each.byDefault.kind() == describe::ShapeKind::UInt;
           });
}

Result<Membership> mergeRoster(const node::Protocol& protocol, Membership all, const Roster& roster)
{
    if (roster != Roster{} && !supportsMembershipChanges(protocol.card())) {
        return fail("a cluster of " + protocol.card().id + " cannot change its members");
    }
    for (const auto& member : roster.added) {
        if (const auto added = addMember(protocol, all, member); !added) {
            return added.error();
        }
    }
    for (const auto id : roster.removed) {
        const auto member = std::ranges::find(all.members, id, &MemberAddress::id);
        if (member == all.members.end()) {
            return fail(fmt::format("node {} is not a member", id.value));
        }
        member->takesRequests = false;
        if (!std::ranges::contains(all.roster.removed, id)) {
            all.roster.removed.push_back(id);
        }
    }
    std::ranges::sort(all.roster.added, {}, &MemberAddress::id);
    std::ranges::sort(all.roster.removed);
    return all;
}

Result<Roster> loadRoster(Filesystem& files, const std::string& directory)
{
    const auto exists = hasFile(files, directory, rosterName);
    if (!exists || !*exists) {
        return exists ? Result<Roster>(Roster{}) : exists.error();
    }
    const auto path = directory + "/" + rosterName;
    const auto bytes = files.read(path);
    if (!bytes) {
        return bytes.error();
    }
    auto roster = decodeRoster(*bytes);
    if (!roster) {
        return fail(fmt::format("{} is damaged ({}): copy that file from another member", path,
                                roster.error().message));
    }
    return roster;
}

Result<void> storeRoster(Filesystem& files, const std::string& directory, const Roster& roster)
{
    return replaceFile(files, directory, rosterName, encodeRoster(roster));
}

} // namespace lightcone::real::cluster
