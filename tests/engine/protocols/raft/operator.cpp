#include "tests/engine/protocols/raft/operator.h"

#include "engine/protocols/raft/raft.h"

#include <algorithm>
#include <functional>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::protocols::raft {
namespace {

using namespace std::chrono_literals;

NodeId anyMemberOf(const sim::Simulation& world, Dice& dice)
{
    const auto& members = world.setup()->members;
    return members[dice.below(members.size())].id;
}

/// One of the last clients sends the request, because the others have a load.
sim::Request asks(const sim::Simulation& world, Dice& dice, Request request, NodeId to = {})
{
    const auto clients = world.clients().ids();
    sim::Request action;
    action.client = clients[clients.size() - 1 - dice.below(operators)];
    action.body = node::makePayload<Request>(std::move(request));
    action.to = to;
    return action;
}

std::string anyKey(Dice& dice)
{
    return std::string(1, static_cast<char>('a' + dice.below(4)));
}

/// The node that believes it leads the latest term.
std::optional<NodeId> leaderOf(const sim::Simulation& world)
{
    std::optional<NodeId> leader;
    Term latest = 0;
    for (const auto& sight : world.sights()) {
        if (sight.up) {
            const auto& machine = node::machineOf<Raft>(*sight.node);
            if (machine.role() == Role::Leader && machine.term() >= latest) {
                latest = machine.term();
                leader = sight.id;
            }
        }
    }
    return leader;
}

std::optional<sim::Action> startsSpare(const sim::Simulation& world, Dice& dice)
{
    const sim::StartNode start{anyMemberOf(world, dice)};
    return world.whyNot(start) ? std::optional<sim::Action>() : start;
}

Request changeOf(const sim::Simulation& world, Dice& dice)
{
    switch (dice.below(3)) {
    case 0:
        return AddServer{anyMemberOf(world, dice)};
    case 1:
        return RemoveServer{anyMemberOf(world, dice)};
    default: {
        ChangeMembers change;
        const auto size = 2 + dice.below(3);
        while (change.voters.size() < size) {
            change.voters.insert(anyMemberOf(world, dice));
        }
        return change;
    }
    }
}

} // namespace

std::optional<sim::Action> anyOperation(const sim::Simulation& world, Dice& dice)
{
    const auto& parameters = *static_cast<const Parameters*>(world.setup()->typed.get());
    // Without pre-vote or check-quorum, a server that does not know of its removal keeps deposing
    // leaders (§4.2.3).
    const bool bearsRemoval = parameters.preVote || parameters.checkQuorum;
    switch (dice.below(6)) {
    case 0:
        return startsSpare(world, dice);
    case 1:
        return asks(world, dice,
                    bearsRemoval ? changeOf(world, dice) : AddServer{anyMemberOf(world, dice)});
    case 2:
    case 3:
        return asks(world, dice, TransferLeadership{anyMemberOf(world, dice)});
    default:
        return asks(world, dice, Campaign{}, anyMemberOf(world, dice));
    }
}

std::optional<sim::Action> Rebellion::operator()(const sim::Simulation& world, Dice& dice)
{
    if (m_acts.empty()) {
        const auto leader = leaderOf(world);
        if (!leader || dice.chance(0.3)) {
            return anyOperation(world, dice);
        }
        begin(world, dice, *leader);
    }
    auto act = std::move(m_acts.front());
    m_acts.pop_front();
    return act && world.whyNot(*act) ? std::nullopt : act;
}

void Rebellion::begin(const sim::Simulation& world, Dice& dice, NodeId leader)
{
    auto others =
        node::machineOf<Raft>(*world.sights()[leader.value - 1].node).configuration().voters;
    others.erase(leader);
    if (others.empty()) {
        m_acts.emplace_back();
        return;
    }
    if (dice.chance(0.5)) {
        transferAndReturn(world, dice, leader, *others.nth(dice.below(others.size())));
    }
    // With the rebel, the leader reaches exactly a majority. The promises of the nodes that do not
    // hear it end soon.
    const auto rebel = *others.nth(dice.below(others.size()));
    auto deaf = others.size() / 2;
    for (auto other = others.begin(); other != others.end() && deaf > 0; ++other) {
        if (*other != rebel) {
            m_acts.emplace_back(sim::Cut{leader, *other, trace::Direction::OneWay});
            --deaf;
        }
    }
    m_acts.resize(m_acts.size() + dice.below(15));
    provoke(world, dice, leader, rebel);
    for (auto left = 4 + dice.below(8); left > 0; --left) {
        const auto value = std::to_string(world.last().value) + "-" + std::to_string(left);
        m_acts.emplace_back(dice.chance(0.4)
                                ? asks(world, dice, kv::Put{anyKey(dice), value}, rebel)
                                : asks(world, dice, kv::Get{anyKey(dice)}, leader));
    }
    m_acts.emplace_back(sim::HealAll{});
}

/// Transfers leadership to another node and back while messages of the first term are delayed.
void Rebellion::transferAndReturn(const sim::Simulation& world, Dice& dice, NodeId leader,
                                  NodeId other)
{
    sim::Rule late{sim::RuleAction::Delay, dice.chance(0.7) ? "AppendEntries" : "Appended"};
    (late.message == "AppendEntries" ? late.from : late.to) = leader;
    late.delay = dice.between(50ms, 1s);
    late.limit = static_cast<std::uint32_t>(1 + dice.below(3));
    m_acts.emplace_back(sim::AddRule{late});
    m_acts.resize(m_acts.size() + dice.below(5));
    m_acts.emplace_back(asks(world, dice, TransferLeadership{other}));
    m_acts.resize(m_acts.size() + 2 + dice.below(5));
    m_acts.emplace_back(asks(world, dice, TransferLeadership{leader}, other));
    m_acts.resize(m_acts.size() + dice.below(10));
}

void Rebellion::provoke(const sim::Simulation& world, Dice& dice, NodeId leader, NodeId rebel)
{
    const sim::Isolate isolate{leader};
    const auto campaign = asks(world, dice, Campaign{}, rebel);
    switch (dice.below(6)) {
    case 0:
        m_acts.insert(m_acts.end(), {sim::Crash{rebel}, isolate, sim::Restart{rebel}, campaign});
        break;
    case 1: {
        sim::Rule late{sim::RuleAction::Delay, "TimeoutNow"};
        late.delay = dice.between(Duration::zero(), 600ms);
        m_acts.insert(
            m_acts.end(),
            {sim::AddRule{late}, asks(world, dice, TransferLeadership{rebel}, leader), isolate});
        break;
    }
    case 2:
        m_acts.insert(m_acts.end(),
                      {asks(world, dice, changeOf(world, dice), leader), isolate, campaign});
        break;
    case 3:
        m_acts.insert(m_acts.end(), {isolate, sim::FireTimer{rebel, {}}});
        break;
    default:
        m_acts.insert(m_acts.end(), {isolate, campaign});
    }
}

std::optional<sim::Action> anyChangeOfMembers(const sim::Simulation& world, Dice& dice)
{
    // Changes that still wait when all is healed would go on removing leaders.
    if (world.openRequests() > 2 * operators) {
        return std::nullopt;
    }
    if (dice.chance(0.3)) {
        return anyOperation(world, dice);
    }
    return dice.chance(0.3) ? startsSpare(world, dice) : asks(world, dice, changeOf(world, dice));
}

} // namespace lightcone::protocols::raft
