#include "engine/real/cluster/host/status_sources.h"

#include "engine/describe/text.h"
#include "engine/real/cluster/host/host.h"
#include "engine/real/cluster/host/role_change_logger.h"
#include "engine/real/cluster/host/roster.h"
#include "engine/real/cluster/round_trip.h"

#include <fmt/format.h>

namespace lightcone::real::cluster {

std::int64_t numberIn(const describe::Value& value)
{
    // For a compound value such as a ballot, use the first field, which is the round.
    const auto& first =
        value.exists() && !value.children().empty() ? value.children().front() : value;
    return first.exists() && first.isNumber() ? static_cast<std::int64_t>(first.asReal()) : -1;
}

void addProtocolStatus(const node::Card& card, const node::Setup& setup, const node::Node& node,
                       NodeStatus& status)
{
    using describe::Facet;
    if (const auto role = fieldWith(card, node, Facet::Role); role.exists()) {
        status.role = describe::toText(role);
    }
    status.committed = numberIn(fieldWith(card, node, Facet::Committed));
    status.applied = numberIn(fieldWith(card, node, Facet::Applied));
    if (const auto term = fieldWith(card, node, Facet::Epoch);
        term.exists() && status.committed >= 0) {
        status.term = describe::brief(term);
        status.termNumber = numberIn(term);
    }
    const auto configurations = node.field("configurations");
    if (!supportsMembershipChanges(card) || !configurations.exists()
        || configurations.children().empty()) {
        return;
    }
    if (const auto* voters = configurations.children().back().findPath("configuration.voters")) {
        for (const auto& voter : voters->children()) {
            const auto* member = setup.member(voter.asNode());
            status.voters.push_back(member != nullptr ? member->name : describe::toText(voter));
        }
    }
}

void addRoundTripStatus(const node::Card& card, const node::Setup& setup, NodeId self,
                        const std::string& farthest, Duration roundTrip, NodeStatus& status)
{
    status.roundTripMicroseconds = std::chrono::ceil<std::chrono::microseconds>(roundTrip).count();
    if (const auto settings = longerTimeouts(card, setup.parameters, roundTrip);
        !settings.empty()) {
        status.roundTripWarning = fmt::format(
            "the timeouts of {} are too short for its round trip of {} to {}: stop all nodes, and "
            "set {} under [parameters] in each node.toml",
            setup.member(self)->name,
            toText(std::chrono::round<std::chrono::milliseconds>(roundTrip)), farthest, settings);
    }
}

void addHostStatus(const Host& host, NodeStatus& status)
{
    status.diskFull = !host.alarm().empty();
    if (status.diskFull) {
        addCondition(
            status,
            {.name = "diskFull", .text = "the cluster refuses writes, because " + host.alarm()});
    }
    if (host.hasUnfinishedRestore()) {
        addCondition(status, {.name = "restoring", .text = whyRestoreIsUnfinished()});
    }
    if (host.paused()) {
        addCondition(status,
                     {pausedCondition, "", "", "an operator has paused the node",
                      trace::Symptom::Level::Warning});
    }
    if (host.isOverloaded()) {
        addCondition(
            status,
            {.name = "overloaded", .text = "the node is overloaded, and sheds new requests"});
    }
    status.pendingRequests = static_cast<std::int64_t>(host.pendingRequests());
    const auto& counters = host.counters();
    status.requests = counters.requests;
    status.refused = counters.refused;
    status.shed = counters.shed;
    status.messages = counters.messages;
    status.commits = counters.commits;
}

void addDiskStatus(Filesystem& files, const std::string& directory, NodeStatus& status)
{
    if (const auto free = files.availableBytes(directory)) {
        status.freeBytes = static_cast<std::int64_t>(*free);
    }
    if (const auto names = files.list(directory)) {
        status.dataBytes = 0;
        for (const auto& name : *names) {
            const auto size = files.size(fmt::format("{}/{}", directory, name));
            status.dataBytes += size ? static_cast<std::int64_t>(*size) : 0;
        }
    }
}

} // namespace lightcone::real::cluster
