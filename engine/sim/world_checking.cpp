#include "engine/describe/described.h"
#include "engine/language/plural.h"
#include "engine/node/rescue.h"
#include "engine/sim/backups.h"
#include "engine/sim/world_acts.h"

#include <algorithm>
#include <fmt/format.h>

/// Which actions are possible at the moment, and why others are not.
namespace lightcone::sim {

using trace::Life;
using Reason = std::optional<std::string>;

namespace {

bool isChance(const std::optional<double>& chance)
{
    return !chance || (*chance >= 0 && *chance <= 1);
}

bool isTime(const std::optional<Duration>& time)
{
    return !time || (*time >= Duration::zero() && *time <= std::chrono::hours(24));
}

Reason whyNotChange(const LinkChange& change)
{
    if (change.empty()) {
        return "expected a setting to change: latency, loss, duplicate, reorder, reorderBy or "
               "bandwidth";
    }
    if (!isChance(change.loss) || !isChance(change.duplicate) || !isChance(change.reorder)) {
        return "expected a probability from 0 to 1";
    }
    if (!isTime(change.reorderBy)) {
        return "expected a time from 0 to 24 hours";
    }
    return std::nullopt;
}

} // namespace

Reason World::Checking::member(NodeId node) const
{
    const auto place = world.findSlot(node);
    if (place && world.isMember(*place)) {
        return std::nullopt;
    }
    return world.nameOf(node) + " is not a member of this cluster";
}

Reason World::Checking::checkNodeExists(NodeId node) const
{
    if (world.findSlot(node)) {
        return std::nullopt;
    }
    return isClient(node)
        ? fmt::format("there is no client {}: this run has {} (clients={})", world.nameOf(node),
                      world.m_clients.size(), world.m_clients.size())
        : member(node);
}

Reason World::Checking::life(NodeId node, std::initializer_list<Life> allowed,
                             std::string_view otherwise) const
{
    if (auto reason = member(node)) {
        return reason;
    }
    const auto now = world.m_machines[world.slotOf(node)].life;
    return std::find(allowed.begin(), allowed.end(), now) != allowed.end()
        ? std::nullopt
        : Reason(world.nameOf(node) + " " + std::string(otherwise));
}

bool World::Checking::waits(NodeId node) const
{
    return !member(node) && world.m_recovery.waitsToBoot(world.slotOf(node));
}

Reason World::Checking::ends(NodeId from, NodeId to) const
{
    if (auto reason = checkNodeExists(from)) {
        return reason;
    }
    if (auto reason = checkNodeExists(to)) {
        return reason;
    }
    return from == to ? Reason("expected two different ends of a link") : std::nullopt;
}

Reason World::Checking::message(EventId name) const
{
    return world.findPacket(name) ? std::nullopt
                                  : Reason(fmt::format("message #{} is not in flight", name.value));
}

Reason World::Checking::client(NodeId node) const
{
    return isClient(node) ? checkNodeExists(node) : Reason(world.nameOf(node) + " is not a client");
}

Reason World::Checking::body(const node::PayloadPtr& asked) const
{
    return asked && asked->shape() == world.m_plan->protocol->card().request
        ? std::nullopt
        : Reason("this is not a request of this protocol");
}

Reason World::Checking::operator()(const Request& act) const
{
    if (auto reason = client(act.client)) {
        return reason;
    }
    if (auto reason = body(act.body)) {
        return reason;
    }
    return act.to ? member(act.to) : std::nullopt;
}

Reason World::Checking::operator()(const Load& act) const
{
    for (const auto node : act.clients) {
        if (auto reason = client(node)) {
            return reason;
        }
    }
    for (const auto& asked : act.bodies) {
        if (auto reason = body(asked)) {
            return reason;
        }
    }
    if (act.clients.empty() || (act.bodies.empty() && !act.workload)) {
        return "a load needs a client and a request";
    }
    if (act.loop != Loop::Closed && act.interval == Duration::zero()) {
        return "an open loop needs an interval";
    }
    return isTime(act.interval) && isTime(act.lasts) ? std::nullopt
                                                     : Reason("expected a time from 0 to 24 hours");
}

Reason World::Checking::operator()(const Crash& act) const
{
    return waits(act.node) ? std::nullopt : life(act.node, {Life::Up, Life::Paused}, "is not up");
}

Reason World::Checking::operator()(const Restart& act) const
{
    if (const auto* backups = world.m_recovery.backups(); backups != nullptr && !member(act.node)
        && !backups->markOf(world.slotOf(act.node)).empty()) {
        return fmt::format(
            "{} has marked its disk as unusable and cannot start on it: replace the disk",
            world.nameOf(act.node));
    }
    return waits(act.node)
        ? world.nameOf(act.node) + " has already been started and is waiting for its peers"
        : life(act.node, {Life::Crashed}, "has not crashed");
}

Reason World::Checking::operator()(const StartNode& act) const
{
    return life(act.node, {Life::NotStarted}, "has already been started");
}

Reason World::Checking::operator()(const Pause& act) const
{
    return life(act.node, {Life::Up}, "is not running");
}

Reason World::Checking::operator()(const Resume& act) const
{
    return life(act.node, {Life::Paused}, "is not paused");
}

Reason World::Checking::operator()(const Cut& act) const
{
    return ends(act.from, act.to);
}

Reason World::Checking::operator()(const Heal& act) const
{
    return ends(act.from, act.to);
}

Reason World::Checking::operator()(const Close& act) const
{
    return act.to ? ends(act.from, act.to) : checkNodeExists(act.from);
}

Reason World::Checking::operator()(const Partition& act) const
{
    if (act.groups.empty()) {
        return "expected at least one group";
    }
    std::vector<NodeId> seen;
    for (const auto& group : act.groups) {
        for (const auto node : group) {
            if (auto reason = checkNodeExists(node)) {
                return reason;
            }
            if (std::find(seen.begin(), seen.end(), node) != seen.end()) {
                return world.nameOf(node) + " is named twice";
            }
            seen.push_back(node);
        }
    }
    return std::nullopt;
}

Reason World::Checking::operator()(const Isolate& act) const
{
    return member(act.node);
}

Reason World::Checking::operator()(const Rejoin& act) const
{
    return checkNodeExists(act.node);
}

Reason World::Checking::operator()(const ChangeNetwork& act) const
{
    return whyNotChange(act.change);
}

Reason World::Checking::operator()(const ChangeLink& act) const
{
    auto reason = ends(act.from, act.to);
    return reason ? reason : whyNotChange(act.change);
}

Reason World::Checking::operator()(const ResetLink& act) const
{
    return ends(act.from, act.to);
}

Reason World::Checking::operator()(const AddRule& act) const
{
    const auto& rule = act.rule;
    for (const auto& end : {rule.from, rule.to}) {
        if (auto reason = end ? checkNodeExists(*end) : std::nullopt) {
            return reason;
        }
    }
    if (!isChance(rule.chance) || !isTime(rule.delay)) {
        return "expected a probability from 0 to 1 and a delay from 0 to 24 hours";
    }
    if (rule.message.empty()) {
        return std::nullopt;
    }
    const auto& card = world.m_plan->protocol->card();
    std::string known;
    for (const auto& shape : {card.message, card.request, card.reply}) {
        std::vector<std::string> names;
        for (const auto& field : shape->fields) {
            names.push_back(field.name);
        }
        if (shape->kind != describe::ShapeKind::Variant) {
            names = {shape->name};
        }
        if (std::find(names.begin(), names.end(), rule.message) != names.end()) {
            return std::nullopt;
        }
        for (const auto& name : names) {
            known += (known.empty() ? "" : ", ") + name;
        }
    }
    if (rule.message == "Redirect" || rule.message == "Refusal") {
        return std::nullopt;
    }
    return fmt::format("{} has no message '{}': expected one of {}, Redirect, Refusal", card.title,
                       rule.message, known);
}

Reason World::Checking::operator()(const RemoveRule& act) const
{
    const auto count = world.m_network.rules().size();
    return world.m_network.findRule(act.rule)
        ? std::nullopt
        : Reason(fmt::format("there is no rule '{}': rules are numbered from 1, and there {} {}",
                             act.rule, language::plural(count, "is", "are"), count));
}

Reason World::Checking::operator()(const SetClock& act) const
{
    constexpr auto maximum = std::chrono::hours(24);
    if (auto reason = member(act.node)) {
        return reason;
    }
    if (act.offset && (*act.offset > maximum || *act.offset < -maximum)) {
        return "expected a clock skew of at most 24 hours in either direction";
    }
    if (act.rate && !(*act.rate >= 0.01 && *act.rate <= 100)) {
        return "expected a clock drift from 0.01 to 100";
    }
    return act.offset || act.rate ? std::nullopt : Reason("expected a skew or a drift");
}

Reason World::Checking::operator()(const SetDisk& act) const
{
    if (auto reason = member(act.node)) {
        return reason;
    }
    const auto& disk = act.condition;
    if (!(disk.factor > 0 && disk.factor <= 1e6) || !isTime(disk.latency)) {
        return "expected a factor above 0 and up to 1000000, or a latency from 0 to 24 hours";
    }
    return disk.writes <= 100'000 ? std::nullopt : Reason("expected from 0 to 100000 lost writes");
}

Reason World::Checking::operator()(const SetCpu& act) const
{
    if (auto reason = member(act.node)) {
        return reason;
    }
    const auto& [factor, time] = act.condition;
    if (!(factor >= 1 && factor <= 1e6) || !isTime(time)) {
        return "expected a factor from 1 to 1000000, or a step time from 0 to 24 hours";
    }
    if (factor != 1 && time == Duration::zero() && world.settings().cpuTime == Duration::zero()) {
        return "steps take no time in this cluster: expected a duration such as slow=5ms, or the "
               "setting cpuTime";
    }
    return std::nullopt;
}

Reason World::Checking::operator()(const ReplaceDisk& act) const
{
    if (auto reason =
            life(act.node, {Life::Up, Life::Paused, Life::Crashed}, "has not started yet")) {
        return reason;
    }
    const auto& rescue = node::rescueOf(world.protocol());
    const auto [kind, text] = rescue.replacement(*world.setup(), act.node);
    if (kind == node::Replacement::Kind::Breaks) {
        return fmt::format("{} cannot be replaced, because it {}", world.nameOf(act.node), text);
    }
    return RejoiningMember::canFollow(rescue)
        ? std::nullopt
        : Reason("a simulation cannot copy this protocol's rules for a replaced disk: expected "
                 "node::Rejoin::clone()");
}

Reason World::Checking::operator()(const SaveDisk& act) const
{
    return life(act.node, {Life::Up, Life::Paused, Life::Crashed}, "has not started yet");
}

Reason World::Checking::operator()(const RestoreDisk& act) const
{
    if (auto reason = member(act.node)) {
        return reason;
    }
    const auto* backups = world.m_recovery.backups();
    return backups != nullptr && backups->hasCopy(world.slotOf(act.node))
        ? std::nullopt
        : Reason(fmt::format("the disk of {} has not been saved", world.nameOf(act.node)));
}

Reason World::Checking::operator()(const DeliverMessage& act) const
{
    if (auto reason = message(act.message)) {
        return reason;
    }
    const auto& packet = world.m_packets[*world.findPacket(act.message)];
    const bool paused =
        world.isMember(packet.to) && world.m_machines[packet.to].life == Life::Paused;
    return paused ? Reason(world.nameOf(world.idOf(packet.to)) + " is paused") : std::nullopt;
}

Reason World::Checking::operator()(const DropMessage& act) const
{
    return message(act.message);
}

Reason World::Checking::operator()(const DuplicateMessage& act) const
{
    return message(act.message);
}

Reason World::Checking::operator()(const DelayMessage& act) const
{
    if (!isTime(act.by)) {
        return "expected a delay from 0 to 24 hours";
    }
    return message(act.message);
}

Reason World::Checking::operator()(const FireTimer& act) const
{
    if (auto reason = life(act.node, {Life::Up}, "is not running")) {
        return reason;
    }
    if (world.findTimer(act.node, act.timer)) {
        return std::nullopt;
    }
    const auto& timers = world.m_plan->protocol->card().timers;
    return fmt::format("{} has no such timer armed: {}", world.nameOf(act.node),
                       act.timer.kind < timers.size() ? timers[act.timer.kind]
                                                      : std::to_string(act.timer.kind));
}

Reason World::Checking::operator()(const FinishSync& act) const
{
    if (auto reason = life(act.node, {Life::Up}, "is not running")) {
        return reason;
    }
    return world.m_machines[world.slotOf(act.node)].storage.syncing()
        ? std::nullopt
        : Reason("the disk of " + world.nameOf(act.node) + " has no sync in progress");
}

Reason World::Checking::operator()(const WakeClient& act) const
{
    if (auto reason = client(act.client)) {
        return reason;
    }
    return world.m_clients.at(world.slotOf(act.client)).alarm.armed()
        ? std::nullopt
        : Reason(world.nameOf(act.client) + " has no pending request");
}

Reason World::Checking::operator()(const Arrive& act) const
{
    if (auto reason = client(act.client)) {
        return reason;
    }
    return world.m_loads.findOpenLoop(world.slotOf(act.client))
        ? std::nullopt
        : Reason(world.nameOf(act.client) + " is not part of an open-loop load");
}

Reason World::Checking::operator()(const Annotation& act) const
{
    switch (act.kind) {
    case trace::Kind::Say:
    case trace::Kind::Ask:
    case trace::Kind::Expect:
    case trace::Kind::Violation:
    case trace::Kind::Note:
    case trace::Kind::Act:
        break;
    default:
        return "an annotation cannot be an event with an effect";
    }
    return act.cause > world.m_last ? Reason("a cause must precede its effect") : std::nullopt;
}

std::optional<std::string> World::whyNot(const Action& action) const
{
    return std::visit(Checking{*this}, action);
}

} // namespace lightcone::sim
