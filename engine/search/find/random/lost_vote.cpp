#include "engine/search/find/random/lost_vote.h"

#include "engine/node/rescue.h"

#include <algorithm>
#include <chrono>

namespace lightcone::search::find {

using namespace std::chrono_literals;

bool LostVoteTactic::isPossible(const scenario::parser::Plan& plan, const FaultBudget& budget)
{
    return budget.replaced > 0 && budget.pauses > 0 && HeldElectionTactic::isPossible(plan, budget)
        && plan.protocol->card().state->fieldWith(describe::Facet::Votes);
}

LostVoteTactic::LostVoteTactic(const scenario::parser::Plan& plan, const RequestGenerator& requests)
    : m_requests(&requests)
    , m_rescue(&node::rescueOf(*plan.protocol))
{
    const auto& state = *plan.protocol->card().state;
    m_votesField = state.fields[state.fieldWith(describe::Facet::Votes).value()].name;
}

LostVoteTactic::Move LostVoteTactic::next(const sim::Simulation& world, FaultBudget& left,
                                          Dice& dice)
{
    constexpr std::uint32_t maxPolls = 600;
    auto move = moveIfDue(world, left, dice);
    if (!move) {
        m_stage = ++m_polls < maxPolls ? m_stage : Stage::Over;
        return {.pause = (m_stage == Stage::Depose ? 20 + dice.below(100) : 1) * 1ms};
    }
    m_polls = 0;
    if (m_stage != Stage::Join || m_joined == m_minority.size()) {
        m_stage = static_cast<Stage>(static_cast<int>(m_stage) + 1);
    }
    return std::move(*move);
}

std::optional<LostVoteTactic::Move> LostVoteTactic::moveIfDue(const sim::Simulation& world,
                                                              FaultBudget& left, Dice& dice)
{
    switch (m_stage) {
    case Stage::Depose:
        return depose(world, left, dice);
    case Stage::Hold:
        return hold(world, left, dice);
    case Stage::Pause:
        return pause(world, left, dice);
    case Stage::Replace:
        --left.replaced;
        return Move{sim::ReplaceDisk{m_voter}};
    case Stage::Join:
        return Move{sim::Heal{m_voter, m_minority[m_joined++]}};
    case Stage::WriteAtLeader:
        if (world.isRejoining(m_voter)) {
            return std::nullopt;
        }
        return write(m_minority.front(), world, left, dice);
    case Stage::Release:
        return HeldElectionTactic::deliveryOf(m_held, world, dice.below(10) * 1ms);
    case Stage::Resume:
        return Move{sim::Resume{m_candidate}, {}, 10ms};
    case Stage::WriteAtCandidate:
        return write(m_candidate, world, left, dice);
    case Stage::Over:
        break;
    }
    return std::nullopt;
}

std::optional<LostVoteTactic::Move> LostVoteTactic::depose(const sim::Simulation& world,
                                                           FaultBudget& left, Dice& dice)
{
    m_majority.clear();
    for (const auto& sight : world.sights()) {
        if (!sight.up) {
            continue;
        }
        const auto position = m_rescue->positionOf(*sight.node, false);
        if (position.leads && m_minority.empty()) {
            m_minority = {sight.id};
            m_epoch = position.epoch;
        } else {
            m_majority.push_back(sight.id);
        }
    }
    if (m_minority.empty()) {
        return std::nullopt;
    }
    while (m_majority.size() > m_minority.size() + 2) {
        std::swap(m_majority[dice.below(m_majority.size())], m_majority.back());
        m_minority.push_back(m_majority.back());
        m_majority.pop_back();
    }
    --left.cuts;
    return Move{sim::Partition{{m_minority, m_majority}}};
}

/// Holds back one request of the first node that votes for itself in a later epoch.
std::optional<LostVoteTactic::Move> LostVoteTactic::hold(const sim::Simulation& world,
                                                         FaultBudget& left, Dice& dice)
{
    const auto sights = world.sights();
    auto packets = HeldElectionTactic::messagesOnOpenLinks(world);
    std::erase_if(packets, [&](const sim::Packet& packet) {
        const auto& sender = sights[packet.from];
        return packet.sent + 1ms < world.instant()
            || m_rescue->positionOf(*sender.node, false).epoch <= m_epoch
            || votesOf(world, sender.id) != std::vector{sender.id};
    });
    if (packets.empty()) {
        return std::nullopt;
    }
    const auto& packet = packets[dice.below(packets.size())];
    m_candidate = sights[packet.from].id;
    m_held = packet.id;
    return HeldElectionTactic::holdBack(packet, world, left);
}

std::optional<LostVoteTactic::Move> LostVoteTactic::pause(const sim::Simulation& world,
                                                          FaultBudget& left, Dice& dice)
{
    auto voters = votesOf(world, m_candidate);
    std::erase(voters, m_candidate);
    if (voters.empty() || voters.size() + 2 < m_majority.size()) {
        return std::nullopt;
    }
    m_voter = voters[dice.below(voters.size())];
    --left.pauses;
    return Move{sim::Pause{m_candidate}};
}

/// Sends a write to the node. Each write uses another client, because the previous client may still
/// be waiting for a response.
LostVoteTactic::Move LostVoteTactic::write(NodeId node, const sim::Simulation& world,
                                           FaultBudget& left, Dice& dice) const
{
    const auto kind = m_requests->firstKind(false);
    Move move{.pause = (15 + dice.below(15)) * 1ms};
    if (kind && left.requests > 0) {
        const auto client = clientId(left.requests % world.settings().clients + 1);
        if (auto body = m_requests->body(*kind, left.requests--, dice)) {
            move.action = sim::Request{client, std::move(body), node};
        }
    }
    return move;
}

std::vector<NodeId> LostVoteTactic::votesOf(const sim::Simulation& world, NodeId node) const
{
    const auto sights = world.sights();
    const auto field = std::ranges::find(sights, node, &node::Sight::id)->node->field(m_votesField);
    std::vector<NodeId> votes;
    for (const auto& vote : field.children()) {
        if (vote.kind() == describe::ShapeKind::Node) {
            votes.push_back(vote.asNode());
        }
    }
    return votes;
}

} // namespace lightcone::search::find
