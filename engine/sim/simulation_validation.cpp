#include "engine/describe/described.h"
#include "engine/language/plural.h"
#include "engine/node/rescue.h"
#include "engine/sim/disk_backups.h"
#include "engine/sim/simulation_acts.h"

#include <algorithm>
#include <fmt/format.h>

/// The part of Simulation that decides whether an action is possible now, and explains why not.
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

Reason Simulation::ActionValidator::checkMember(NodeId node) const
{
    const auto place = simulation.findSlot(node);
    if (place && simulation.isMember(*place)) {
        return std::nullopt;
    }
    return simulation.nameOf(node) + " is not a member of this cluster";
}

Reason Simulation::ActionValidator::checkNodeExists(NodeId node) const
{
    if (simulation.findSlot(node)) {
        return std::nullopt;
    }
    return isClient(node) ? fmt::format("there is no client {}: this run has {} (clients={})",
                                        simulation.nameOf(node), simulation.m_clients.size(),
                                        simulation.m_clients.size())
                          : checkMember(node);
}

Reason Simulation::ActionValidator::checkLife(NodeId node, std::initializer_list<Life> allowed,
                                              std::string_view otherwise) const
{
    if (auto reason = checkMember(node)) {
        return reason;
    }
    const auto now = simulation.m_machines[simulation.slotOf(node)].life;
    return std::find(allowed.begin(), allowed.end(), now) != allowed.end()
        ? std::nullopt
        : Reason(simulation.nameOf(node) + " " + std::string(otherwise));
}

bool Simulation::ActionValidator::isWaitingToBoot(NodeId node) const
{
    return !checkMember(node) && simulation.m_recovery.waitsToBoot(simulation.slotOf(node));
}

Reason Simulation::ActionValidator::checkEndpoints(NodeId from, NodeId to) const
{
    if (auto reason = checkNodeExists(from)) {
        return reason;
    }
    if (auto reason = checkNodeExists(to)) {
        return reason;
    }
    return from == to ? Reason("expected two different ends of a link") : std::nullopt;
}

Reason Simulation::ActionValidator::checkLinks(NodeId from, NodeId toOrAll) const
{
    return toOrAll ? checkEndpoints(from, toOrAll) : checkNodeExists(from);
}

Reason Simulation::ActionValidator::checkMessage(EventId name) const
{
    return simulation.findPacket(name)
        ? std::nullopt
        : Reason(fmt::format("message #{} is not in flight", name.value));
}

Reason Simulation::ActionValidator::checkClient(NodeId node) const
{
    return isClient(node) ? checkNodeExists(node)
                          : Reason(simulation.nameOf(node) + " is not a client");
}

Reason Simulation::ActionValidator::checkRequestBody(const node::PayloadPtr& asked) const
{
    return asked && asked->shape() == simulation.m_config->protocol->card().request
        ? std::nullopt
        : Reason("this is not a request of this protocol");
}

Reason Simulation::ActionValidator::operator()(const Request& act) const
{
    if (auto reason = checkClient(act.client)) {
        return reason;
    }
    if (auto reason = checkRequestBody(act.body)) {
        return reason;
    }
    return act.to ? checkMember(act.to) : std::nullopt;
}

Reason Simulation::ActionValidator::operator()(const Load& act) const
{
    for (const auto node : act.clients) {
        if (auto reason = checkClient(node)) {
            return reason;
        }
    }
    for (const auto& asked : act.bodies) {
        if (auto reason = checkRequestBody(asked)) {
            return reason;
        }
    }
    if (act.clients.empty() || (act.bodies.empty() && !act.workload)) {
        return "a load needs a client and a request";
    }
    if (act.loop != Loop::Closed && act.interval == Duration::zero()) {
        return "an open loop needs an interval";
    }
    return isTime(act.interval) && isTime(act.duration)
        ? std::nullopt
        : Reason("expected a time from 0 to 24 hours");
}

Reason Simulation::ActionValidator::operator()(const EndFault& act) const
{
    return simulation.m_activeFaults.whyNot(
        act, [this](const Action& repair) { return simulation.whyNot(repair); });
}

Reason Simulation::ActionValidator::operator()(const Crash& act) const
{
    return isWaitingToBoot(act.node) ? std::nullopt
                                     : checkLife(act.node, {Life::Up, Life::Paused}, "is not up");
}

Reason Simulation::ActionValidator::operator()(const Restart& act) const
{
    if (const auto* backups = simulation.m_recovery.backups(); backups != nullptr
        && !checkMember(act.node)
        && !backups->whyMustNotStart(simulation.slotOf(act.node)).empty()) {
        return fmt::format(
            "{} has marked its disk as unusable and cannot start on it: replace the disk",
            simulation.nameOf(act.node));
    }
    return isWaitingToBoot(act.node)
        ? simulation.nameOf(act.node) + " has already been started and is waiting for its peers"
        : checkLife(act.node, {Life::Crashed}, "has not crashed");
}

Reason Simulation::ActionValidator::operator()(const StartNode& act) const
{
    return checkLife(act.node, {Life::NotStarted}, "has already been started");
}

Reason Simulation::ActionValidator::operator()(const Pause& act) const
{
    return checkLife(act.node, {Life::Up}, "is not running");
}

Reason Simulation::ActionValidator::operator()(const Resume& act) const
{
    return checkLife(act.node, {Life::Paused}, "is not paused");
}

Reason Simulation::ActionValidator::operator()(const Cut& act) const
{
    return checkEndpoints(act.from, act.to);
}

Reason Simulation::ActionValidator::operator()(const Heal& act) const
{
    return checkEndpoints(act.from, act.to);
}

Reason Simulation::ActionValidator::operator()(const CloseConnection& act) const
{
    return checkLinks(act.from, act.to);
}

Reason Simulation::ActionValidator::operator()(const Partition& act) const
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
                return simulation.nameOf(node) + " is named twice";
            }
            seen.push_back(node);
        }
    }
    return std::nullopt;
}

Reason Simulation::ActionValidator::operator()(const Isolate& act) const
{
    return checkMember(act.node);
}

Reason Simulation::ActionValidator::operator()(const Rejoin& act) const
{
    return checkNodeExists(act.node);
}

Reason Simulation::ActionValidator::operator()(const ChangeNetwork& act) const
{
    return whyNotChange(act.change);
}

Reason Simulation::ActionValidator::operator()(const ChangeLink& act) const
{
    auto reason = checkLinks(act.from, act.to);
    return reason ? reason : whyNotChange(act.change);
}

Reason Simulation::ActionValidator::operator()(const ResetLink& act) const
{
    return checkLinks(act.from, act.to);
}

Reason Simulation::ActionValidator::operator()(const AddRule& act) const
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
    const auto& card = simulation.m_config->protocol->card();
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

Reason Simulation::ActionValidator::operator()(const RemoveRule& act) const
{
    const auto count = simulation.m_network.rules().size();
    return simulation.m_network.findRule(act.rule)
        ? std::nullopt
        : Reason(fmt::format("there is no rule '{}': rules are numbered from 1, and there {} {}",
                             act.rule, language::plural(count, "is", "are"), count));
}

Reason Simulation::ActionValidator::operator()(const SetClock& act) const
{
    constexpr auto maximum = std::chrono::hours(24);
    if (auto reason = checkMember(act.node)) {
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

Reason Simulation::ActionValidator::operator()(const SetDisk& act) const
{
    if (auto reason = checkMember(act.node)) {
        return reason;
    }
    const auto& disk = act.condition;
    if (!(disk.factor > 0 && disk.factor <= 1e6) || !isTime(disk.latency)) {
        return "expected a factor above 0 and up to 1000000, or a latency from 0 to 24 hours";
    }
    return disk.writes <= 100'000 ? std::nullopt : Reason("expected from 0 to 100000 lost writes");
}

Reason Simulation::ActionValidator::operator()(const ReplaceDisk& act) const
{
    if (auto reason =
            checkLife(act.node, {Life::Up, Life::Paused, Life::Crashed}, "has not started yet")) {
        return reason;
    }
    const auto& rescue = node::rescueOf(simulation.protocol());
    const auto [kind, text] = rescue.replacement(*simulation.setup(), act.node);
    if (kind == node::Replacement::Kind::Breaks) {
        return fmt::format("{} cannot be replaced, because it {}", simulation.nameOf(act.node),
                           text);
    }
    return RejoiningMember::supportsRules(rescue)
        ? std::nullopt
        : Reason("a simulation cannot copy this protocol's rules for a replaced disk: expected "
                 "node::Rejoin::clone()");
}

Reason Simulation::ActionValidator::operator()(const SaveDisk& act) const
{
    return checkLife(act.node, {Life::Up, Life::Paused, Life::Crashed}, "has not started yet");
}

Reason Simulation::ActionValidator::operator()(const RestoreDisk& act) const
{
    if (auto reason = checkMember(act.node)) {
        return reason;
    }
    const auto* backups = simulation.m_recovery.backups();
    return backups != nullptr && backups->hasCopy(simulation.slotOf(act.node))
        ? std::nullopt
        : Reason(fmt::format("the disk of {} has not been saved", simulation.nameOf(act.node)));
}

Reason Simulation::ActionValidator::operator()(const DeliverMessage& act) const
{
    if (auto reason = checkMessage(act.message)) {
        return reason;
    }
    const auto& packet = simulation.m_packets[*simulation.findPacket(act.message)];
    const bool paused =
        simulation.isMember(packet.to) && simulation.m_machines[packet.to].life == Life::Paused;
    return paused ? Reason(simulation.nameOf(simulation.idOf(packet.to)) + " is paused")
                  : std::nullopt;
}

Reason Simulation::ActionValidator::operator()(const DropMessage& act) const
{
    return checkMessage(act.message);
}

Reason Simulation::ActionValidator::operator()(const DuplicateMessage& act) const
{
    return checkMessage(act.message);
}

Reason Simulation::ActionValidator::operator()(const DelayMessage& act) const
{
    if (!isTime(act.by)) {
        return "expected a delay from 0 to 24 hours";
    }
    return checkMessage(act.message);
}

Reason Simulation::ActionValidator::operator()(const HoldMessage& act) const
{
    return checkMessage(act.message);
}

Reason Simulation::ActionValidator::operator()(const FireTimer& act) const
{
    if (auto reason = checkLife(act.node, {Life::Up}, "is not running")) {
        return reason;
    }
    if (simulation.findTimer(act.node, act.timer)) {
        return std::nullopt;
    }
    const auto& timers = simulation.m_config->protocol->card().timers;
    return fmt::format("{} has no such timer armed: {}", simulation.nameOf(act.node),
                       act.timer.kind < timers.size() ? timers[act.timer.kind]
                                                      : std::to_string(act.timer.kind));
}

Reason Simulation::ActionValidator::operator()(const FinishSync& act) const
{
    if (auto reason = checkLife(act.node, {Life::Up}, "is not running")) {
        return reason;
    }
    return simulation.m_machines[simulation.slotOf(act.node)].storage.isSyncing()
        ? std::nullopt
        : Reason("the disk of " + simulation.nameOf(act.node) + " has no sync in progress");
}

Reason Simulation::ActionValidator::operator()(const WakeClient& act) const
{
    if (auto reason = checkClient(act.client)) {
        return reason;
    }
    return simulation.m_clients.at(simulation.slotOf(act.client)).alarm.armed()
        ? std::nullopt
        : Reason(simulation.nameOf(act.client) + " has no pending request");
}

Reason Simulation::ActionValidator::operator()(const StartArrival& act) const
{
    if (auto reason = checkClient(act.client)) {
        return reason;
    }
    return simulation.m_loads.findOpenLoop(simulation.slotOf(act.client))
        ? std::nullopt
        : Reason(simulation.nameOf(act.client) + " is not part of an open-loop load");
}

Reason Simulation::ActionValidator::operator()(const Annotation& act) const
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
    return act.cause > simulation.m_last ? Reason("a cause must precede its effect") : std::nullopt;
}

std::optional<std::string> Simulation::whyNot(const Action& action) const
{
    return std::visit(ActionValidator{*this}, action);
}

} // namespace lightcone::sim
