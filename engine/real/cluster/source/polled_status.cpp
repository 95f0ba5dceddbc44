#include "engine/real/cluster/source/polled_status.h"

#include "engine/real/cluster/state_size.h"
#include "engine/session/watching/polled_playback.h"
#include "engine/trace/origins.h"
#include "engine/trace/silence.h"

#include <algorithm>

namespace lightcone::real::cluster {

namespace {

/// Returns the member's id. Members are listed in the order of their ids, starting at 1.
NodeId idAmong(const ClusterHealth& health, const MemberHealth& member)
{
    return NodeId(static_cast<std::uint32_t>(&member - health.members.data() + 1));
}

describe::Value stateInStatus(const describe::ShapePtr& shape, const NodeStatus& status)
{
    using describe::Facet;
    using describe::Value;
    Value::List values;
    for (const auto& field : shape->fields) {
        if (field.facet == Facet::Role) {
            const auto& roles = field.shape->enumerators;
            const auto role = std::ranges::find(roles.begin(), roles.end() - 1, status.role,
                                                &describe::EnumeratorShape::name);
            values.push_back(Value::unsignedInteger(
                field.shape, static_cast<std::uint64_t>(role - roles.begin())));
            continue;
        }
        const auto number = field.facet == Facet::Epoch ? status.termNumber
            : field.facet == Facet::Committed           ? status.committed
                                                        : status.applied;
        values.push_back(Value::unsignedInteger(
            field.shape, static_cast<std::uint64_t>(std::max<std::int64_t>(number, 0))));
    }
    return Value::list(shape, std::move(values));
}

} // namespace

trace::RunInfo aboutPolled(const trace::RunInfo& whole)
{
    using describe::Facet;
    using describe::ShapeKind;
    const auto& all = *whole.card.state;
    auto shape = std::make_shared<describe::Shape>(describe::Shape{ShapeKind::Record, all.name});
    for (const auto facet : {Facet::Role, Facet::Epoch, Facet::Committed, Facet::Applied}) {
        const auto place = all.fieldWith(facet);
        if (!place) {
            continue;
        }
        const auto& field = all.fields[*place];
        if (facet == Facet::Role && field.shape->kind == ShapeKind::Enum) {
            auto roles = std::make_shared<describe::Shape>(*field.shape);
            // For a status whose role the protocol does not define, such as that of a node without
            // data.
            roles->enumerators.push_back({"unknown"});
            shape->fields.push_back({field.name, std::move(roles), facet});
        } else if (facet != Facet::Role && all.fieldWith(Facet::Committed)) {
            shape->fields.push_back({field.name, describe::shapeOfKind(ShapeKind::UInt), facet});
        }
    }
    auto about = whole;
    about.origin = trace::watchedOrigin;
    about.card.state = std::move(shape);
    about.card.requests.clear();
    about.card.invariants.clear();
    about.card.timers = {"poll"};
    about.card.pictures = {.boards = {{"fields"}}};
    return about;
}

std::vector<session::PollSample> pollsOf(const ClusterHealth& health, const trace::RunInfo& about,
                                         Instant at)
{
    std::vector<trace::LinkState> links;
    for (const auto& member : health.members) {
        for (const auto& name : member.status.cutTo) {
            if (const auto* peer = health.member(name)) {
                links.push_back({idAmong(health, member), idAmong(health, *peer), true});
            }
        }
    }
    std::vector<session::PollSample> polls;
    for (const auto& member : health.members) {
        auto& poll =
            polls.emplace_back(session::PollSample{at, {idAmong(health, member), member.name, {}}});
        poll.links = links;
        if (member.whyDown.empty()) {
            poll.state = stateInStatus(about.card.state, member.status);
        } else {
            poll.whyNoResponse = trace::pollGapText(member.whyDown);
        }
    }
    return polls;
}

std::vector<session::LiveNode> nodesOf(const ClusterMonitor::Report& report)
{
    std::vector<session::LiveNode> nodes;
    for (std::size_t i = 0; report.health && i < report.health->members.size(); ++i) {
        const auto& member = report.health->members[i];
        if (member.removed) {
            continue;
        }
        nodes.push_back({idAmong(*report.health, member), member.name, report.controlAddresses[i],
                         member.whyDown.empty() ? session::LiveNode::State::Connected
                                                : session::LiveNode::State::Unreachable,
                         member.whyDown, report.whyNoFaults, session::readOnlyReason});
    }
    return nodes;
}

session::FollowStatus chooseFollowMode(const ClusterHealth& health, std::uint64_t maxBytes,
                                       bool fromOldest)
{
    // A node can copy this many bytes within one heartbeat interval.
    constexpr std::uint64_t maxCopied = 16'000'000;
    // A replay catches up with this much state and this many inputs in well under a second.
    constexpr std::uint64_t quickBytes = 2'000'000;
    constexpr std::uint64_t quickInputs = 50'000;
    // Clamp the reported numbers, so that their sums cannot overflow.
    const auto count = [](std::int64_t reported) {
        return static_cast<std::uint64_t>(
            std::clamp<std::int64_t>(reported, 0, std::int64_t{1} << 50));
    };
    std::uint64_t bytes = 0;
    std::uint64_t inputs = 0;
    bool isLarge = false;
    for (const auto& member : health.members) {
        const auto& status = member.status;
        if (count(status.copiedBytes) > maxCopied) {
            return {
                session::FollowStatus::Kind::PollsOnly, {}, count(status.copiedBytes), maxCopied};
        }
        bytes += count(status.stateBytes);
        inputs += count(status.messages) + count(status.requests);
        isLarge = isLarge || count(status.stateBytes) > largeStateBytes;
    }
    if (bytes > maxBytes) {
        return {session::FollowStatus::Kind::PollsOnly, {}, bytes, maxBytes};
    }
    const bool isQuick = bytes <= quickBytes && (!fromOldest || inputs <= quickInputs);
    return {isQuick ? session::FollowStatus::Kind::Steps : session::FollowStatus::Kind::PollsFirst,
            {},
            isLarge ? bytes : 0,
            maxBytes};
}

} // namespace lightcone::real::cluster
