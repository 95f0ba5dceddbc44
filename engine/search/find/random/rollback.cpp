#include "engine/search/find/random/rollback.h"

#include <algorithm>
#include <utility>

namespace lightcone::search::find {

namespace {

/// The relative length of a pause in which the cluster elects a leader. For comparison, the pause
/// after a write has length 2.
constexpr std::int64_t electionShare = 20;

} // namespace

DiskRollbackTactic::DiskRollbackTactic(const sim::Simulation& world,
                                       const RequestGenerator& requests, const FaultBudget& budget,
                                       Instant from, Instant until, Dice& dice)
    : m_requests(&requests)
{
    auto others = world.setup()->ids();
    std::vector<NodeId> restored;
    const auto count = 1 + dice.below(std::min<std::uint64_t>(budget.restored, others.size()));
    while (restored.size() < count) {
        std::swap(others[dice.below(others.size())], others.back());
        restored.push_back(others.back());
        others.pop_back();
    }
    addWrites(1);
    wait(electionShare);
    // The unaware node is absent during the writes that the backups will lack. So it cannot detect
    // the rollback, and accepts the restored nodes.
    NodeId unaware;
    if (others.size() > 1 && dice.chance(0.6)) {
        std::swap(others[dice.below(others.size())], others.back());
        unaware = others.back();
        others.pop_back();
        addAbsence(unaware, dice);
        wait(dice.chance(0.5) ? electionShare : 0);
    }
    for (const auto node : restored) {
        m_acts.push_back({sim::SaveDisk{node}});
        addWrites(dice.chance(0.2) ? 1 : 0);
    }
    addWrites(1 + dice.below(2));
    for (const auto node : others) {
        if (dice.chance(0.9)) {
            addAbsence(node, dice);
        }
    }
    for (const auto node : restored) {
        m_acts.push_back({sim::RestoreDisk{node}, &FaultBudget::restored});
    }
    for (const auto node : unaware ? restored : std::vector<NodeId>()) {
        m_acts.push_back({sim::Restart{unaware}, &FaultBudget::restarts});
        m_acts.push_back({sim::Heal{unaware, node}});
    }
    wait(electionShare);
    addWrites(dice.below(5));
    if (dice.chance(0.7)) {
        for (const auto node : restored) {
            m_acts.push_back({sim::Crash{node}, &FaultBudget::crashes});
            m_acts.push_back({sim::Restart{node}, &FaultBudget::restarts});
        }
        wait(electionShare);
    }
    m_acts.push_back({sim::HealAll{}});
    for (const auto node : world.setup()->ids()) {
        m_acts.push_back({sim::Restart{node}, &FaultBudget::restarts});
    }
    wait(electionShare);
    std::int64_t shares = 0;
    for (const auto& each : m_acts) {
        shares += each.pause;
    }
    m_share = (until - from) / shares;
}

void DiskRollbackTactic::addWrites(std::uint64_t count)
{
    m_acts.insert(m_acts.end(), count, {sim::Request{}, &FaultBudget::requests, 2});
}

void DiskRollbackTactic::addAbsence(NodeId node, Dice& dice)
{
    if (dice.chance(0.6)) {
        m_acts.push_back({sim::Crash{node}, &FaultBudget::crashes});
    } else {
        m_acts.push_back({sim::Isolate{node}, &FaultBudget::cuts});
    }
}

DiskRollbackTactic::Move DiskRollbackTactic::next(const sim::Simulation& world, FaultBudget& left,
                                                  Dice& dice)
{
    auto [action, cost, pause] = m_acts[m_next++];
    Move move{.pause = m_share * pause};
    if (cost != nullptr && left.*cost == 0) {
        return move;
    }
    const auto kind = m_requests->firstKind(false);
    if (auto* request = std::get_if<sim::Request>(&action); request != nullptr && kind) {
        // Each write uses another client, because the previous client may still be waiting for a
        // response.
        request->client = clientId(left.requests % world.settings().clients + 1);
        request->body = m_requests->body(*kind, left.requests, dice);
    }
    if (!world.whyNot(action)) {
        move.action = std::move(action);
        if (cost != nullptr) {
            --(left.*cost);
        }
    }
    return move;
}

} // namespace lightcone::search::find
