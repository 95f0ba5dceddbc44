#include "engine/search/find/random/held_election.h"

#include "engine/search/find/scenario_acts.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace lightcone::search::find {
namespace {

using namespace std::chrono_literals;

/// The maximum delay of a held message. Other delayed messages have the same limit.
constexpr Duration longestHold = 2s;

/// The maximum time for which a stage waits for the step that it expects.
constexpr Duration stageTimeout = 600ms;

const describe::Shape* rolesOf(const node::Card& card)
{
    const auto field = card.state->fieldWith(describe::Facet::Role);
    const auto* shape = field ? card.state->fields[*field].shape.get() : nullptr;
    return shape != nullptr && shape->kind == describe::ShapeKind::Enum ? shape : nullptr;
}

} // namespace

std::vector<sim::Packet> HeldElectionTactic::messagesOnOpenLinks(const sim::Simulation& world)
{
    auto packets = world.packets();
    const auto ends = world.membersAndClients();
    std::erase_if(packets, [&](const sim::Packet& packet) {
        return packet.channel != trace::Channel::Message || packet.from == packet.to
            || world.network().isCut(ends[packet.from], ends[packet.to]);
    });
    return packets;
}

HeldElectionTactic::Move
HeldElectionTactic::deliveryOf(EventId message, const sim::Simulation& world, Duration pause)
{
    const auto packets = world.packets();
    const auto packet = std::ranges::find(packets, message, &sim::Packet::id);
    if (packet == packets.end()) {
        return {};
    }
    return {sim::DeliverMessage{message}, "deliver " + nameInScenario(*packet, world), pause};
}

bool HeldElectionTactic::isPossible(const scenario::parser::Plan& plan, const FaultBudget& budget)
{
    const auto* roles = rolesOf(plan.protocol->card());
    const auto isLeading = [](const auto& role) { return role.tone == describe::Tone::Strong; };
    return budget.cuts > 0 && budget.late > 0 && roles != nullptr
        && std::ranges::any_of(roles->enumerators, isLeading)
        && std::ranges::count(plan.setup->members, std::string(), &node::Member::role) >= 2;
}

HeldElectionTactic::HeldElectionTactic(const scenario::parser::Plan& plan,
                                       const RequestGenerator& requests)
    : m_requests(&requests)
    , m_roles(rolesOf(plan.protocol->card()))
    , m_roleField(plan.protocol->card().state->fieldWith(describe::Facet::Role).value())
{
}

bool HeldElectionTactic::isLeader(const node::Sight& sight) const
{
    const auto role = static_cast<std::size_t>(m_role->readFrom(sight.node->object()));
    return m_roles->enumerators[role].tone == describe::Tone::Strong;
}

NodeId HeldElectionTactic::otherLeader(const sim::Simulation& world) const
{
    for (const auto& sight : world.sights()) {
        if (sight.id != m_leader && world.lifeOf(sight.id) == trace::Life::Up && isLeader(sight)) {
            return sight.id;
        }
    }
    return {};
}

bool HeldElectionTactic::awaits(const node::Observation& step)
{
    const auto sight = std::ranges::find(step.nodes, step.node, &node::Sight::id);
    if (!m_role) {
        m_role.emplace(*sight->node, m_roleField);
        m_memberRoles.resize(step.nodes.size(), -1);
    }
    const auto role = m_role->readFrom(sight->node->object());
    const auto before =
        std::exchange(m_memberRoles[static_cast<std::size_t>(sight - step.nodes.begin())], role);
    const auto sendsToLeader = [&](const auto& effect) {
        const auto* send = std::get_if<node::Send>(&effect);
        return send != nullptr && send->to == m_leader;
    };
    switch (m_stage) {
    case Stage::Campaign:
        if (before < 0 || before == role || std::ranges::contains(m_minority, step.node)) {
            return false;
        }
        if (m_skips > 0) {
            --m_skips;
            return false;
        }
        m_sender = step.node;
        m_changed = step.at;
        m_stage = Stage::Hold;
        return true;
    case Stage::Greet:
        return step.node == m_receiver && std::ranges::any_of(*step.effects, sendsToLeader);
    case Stage::Elect:
        return step.node != m_leader && isLeader(*sight);
    default:
        return false;
    }
}

HeldElectionTactic::Move HeldElectionTactic::next(const sim::Simulation& world, FaultBudget& left,
                                                  Dice& dice)
{
    switch (m_stage) {
    case Stage::Depose:
        return depose(world, left, dice);
    case Stage::Hold:
        return hold(world, left, dice);
    case Stage::Campaign: // No node has changed its role in time.
    case Stage::Return:
        return reconnectOldLeader(dice);
    case Stage::Greet:
        m_stage = Stage::Release;
        return {.pause = (1 + dice.below(8)) * 1ms};
    case Stage::Release:
        if (m_receiver) {
            return cutAgain(left, dice);
        }
        return release(world, dice);
    case Stage::Elect:
        m_stage = Stage::Read;
        return sendRequest(otherLeader(world), false, world, left, dice);
    case Stage::Read:
        if (m_old) {
            return deliveryOf(std::exchange(m_old, {}), world, 1ms);
        }
        m_stage = m_asked < 2 ? Stage::Read : Stage::Over;
        return sendRequest(m_leader, true, world, left, dice);
    case Stage::Over:
        break;
    }
    return {};
}

/// Cuts off the leader, either alone or with as many other nodes as still leaves a majority on the
/// other side.
HeldElectionTactic::Move HeldElectionTactic::depose(const sim::Simulation& world, FaultBudget& left,
                                                    Dice& dice)
{
    const auto leader = m_role ? otherLeader(world) : NodeId{};
    if (left.cuts == 0 || left.late == 0) {
        m_stage = Stage::Over;
        return {};
    }
    if (!leader) {
        return {.pause = (20 + dice.below(100)) * 1ms};
    }
    if (const auto packets = messagesOnOpenLinks(world);
        !m_old && !packets.empty() && dice.chance(0.5)) {
        const auto& packet = packets[dice.below(packets.size())];
        m_old = packet.id;
        return holdBack(packet, world, left);
    }
    m_leader = leader;
    m_minority = {leader};
    std::vector<NodeId> rest;
    for (const auto& member : world.setup()->members) {
        if (member.id != leader) {
            rest.push_back(member.id);
        }
    }
    for (const bool accompanied = dice.chance(0.7);
         accompanied && rest.size() > m_minority.size() + 2;) {
        const auto other = rest.begin() + static_cast<std::ptrdiff_t>(dice.below(rest.size()));
        m_minority.push_back(*other);
        rest.erase(other);
    }
    m_skips = dice.below(5) / 2;
    m_steps = 1 + dice.below(4) / 2;
    m_stage = Stage::Campaign;
    --left.cuts;
    return {sim::Partition{{m_minority, rest}}, {}, stageTimeout};
}

/// Holds back messages of the node that changed its role. Of the first such step, only one message
/// is held, so that the other receivers respond. Of later steps, all messages are held.
HeldElectionTactic::Move HeldElectionTactic::hold(const sim::Simulation& world, FaultBudget& left,
                                                  Dice& dice)
{
    const auto everyone = world.membersAndClients();
    auto packets = messagesOnOpenLinks(world);
    std::erase_if(packets, [&](const sim::Packet& packet) {
        return everyone[packet.from] != m_sender || packet.sent < m_changed;
    });
    const auto isHeld = [&](const sim::Packet& packet) {
        return std::ranges::contains(m_held, packet.id);
    };
    if (packets.empty() && world.instant() < m_changed + 5ms) {
        return {.pause = 1ms}; // The messages may still wait for the disk.
    }
    std::erase_if(packets, isHeld);
    if (packets.empty() && !m_held.empty() && world.instant() >= m_changed + 5ms) {
        m_stage = Stage::Campaign; // This step has sent nothing, so it does not count.
        return {.pause = stageTimeout};
    }
    Move move;
    const bool isFirst = m_held.empty();
    if (!packets.empty() && left.late > 0) {
        const auto& packet = packets[dice.below(packets.size())];
        m_receiver = isFirst ? everyone[packet.to] : m_receiver;
        m_held.push_back(packet.id);
        move = holdBack(packet, world, left);
        if (!isFirst && packets.size() > 1) {
            return move;
        }
    }
    m_stage = --m_steps > 0 ? Stage::Campaign : Stage::Return;
    move.pause = m_stage == Stage::Campaign ? stageTimeout : Duration::zero();
    return move;
}

HeldElectionTactic::Move HeldElectionTactic::holdBack(const sim::Packet& packet,
                                                      const sim::Simulation& world,
                                                      FaultBudget& left)
{
    --left.late;
    return {sim::DelayMessage{packet.id, longestHold},
            "delay " + nameInScenario(packet, world) + " " + toScenarioText(longestHold)};
}

/// Usually heals the link between the old leader and the node whose election message is held.
HeldElectionTactic::Move HeldElectionTactic::reconnectOldLeader(Dice& dice)
{
    if (!m_receiver || dice.chance(0.25)) {
        m_receiver = {};
        m_stage = Stage::Release;
        return {.pause = dice.exponential(100ms)};
    }
    m_stage = Stage::Greet;
    return {sim::Heal{m_leader, m_receiver}, {}, stageTimeout};
}

/// Usually cuts the healed link again. Otherwise the old leader soon learns of the election.
HeldElectionTactic::Move HeldElectionTactic::cutAgain(FaultBudget& left, Dice& dice)
{
    const auto receiver = std::exchange(m_receiver, {});
    if (left.cuts == 0 || dice.chance(0.3)) {
        return {};
    }
    --left.cuts;
    return {sim::Cut{m_leader, receiver}};
}

HeldElectionTactic::Move HeldElectionTactic::release(const sim::Simulation& world, Dice& dice)
{
    if (m_held.empty()) {
        m_stage = Stage::Elect;
        return {.pause = otherLeader(world) ? Duration::zero() : stageTimeout};
    }
    const auto chosen = m_held.begin() + static_cast<std::ptrdiff_t>(dice.below(m_held.size()));
    const auto message = *chosen;
    m_held.erase(chosen);
    return deliveryOf(message, world, (m_held.empty() ? 0 : 1 + dice.below(15)) * 1ms);
}

/// Sends a read or a write to the node. Each request uses the next client, because the previous
/// client may still be waiting for a response.
HeldElectionTactic::Move HeldElectionTactic::sendRequest(NodeId node, bool reads,
                                                         const sim::Simulation& world,
                                                         FaultBudget& left, Dice& dice)
{
    const auto clients = world.settings().clients;
    const auto number = m_asked++;
    const auto kind = m_requests->firstKind(reads);
    Move move{.pause = (10 + dice.below(25)) * 1ms};
    if (node && kind && clients > 0 && left.requests > 0) {
        if (auto body = m_requests->body(*kind, left.requests--, dice)) {
            move.action = sim::Request{clientId(number % clients + 1), std::move(body), node};
        }
    }
    return move;
}

} // namespace lightcone::search::find
