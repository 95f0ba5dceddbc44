#include "engine/real/cluster/mirror/rollback_losses.h"

#include "engine/describe/text.h"
#include "engine/trace/rollback_loss.h"

#include <algorithm>
#include <fmt/format.h>
#include <set>
#include <utility>

namespace lightcone::real::cluster::mirror {
namespace {

/// Returns the key that a successful request has changed, if any. Reads have other outcomes.
std::optional<std::string> keyChangedBy(const trace::Event& reply, const trace::Trace& trace)
{
    if (!reply.payload || !reply.cause || !trace[reply.cause].payload) {
        return std::nullopt;
    }
    const auto result = reply.payload->describe();
    const auto request = trace[reply.cause].payload->describe();
    const auto* outcome = result.find("outcome");
    const auto* key = request.find("key");
    return outcome != nullptr && key != nullptr && describe::toText(*outcome) == "done"
        ? std::optional(key->asText())
        : std::nullopt;
}

/// Removes from `losses` the writes that the store turns out to contain. A session stores only its
/// client's newest sequence number, and a higher number may come from the new history. So a
/// client's writes count as regained only if the session's number is that of a lost write.
void forgetRegainedWrites(node::Losses& losses, const kv::Store& store)
{
    std::erase_if(losses.list, [&](node::Loss& loss) {
        std::set<NodeId> clients;
        for (const auto& write : loss.writes) {
            if (store.hasExecuted(write.request)) {
                clients.insert(write.request.client);
            }
        }
        std::erase_if(loss.writes, [&](const node::Loss::Write& write) {
            return clients.contains(write.request.client) && store.isPast(write.request);
        });
        return loss.writes.empty();
    });
}

} // namespace

RollbackLosses::RollbackLosses(const scenario::parser::Plan& plan)
    : m_rescue(&node::rescueOf(*plan.protocol))
    , m_replicated(node::replicatedOf(*plan.protocol))
{
}

void RollbackLosses::observe(const ClusterMirror& world, const trace::Trace& trace, NodeId id)
{
    const auto sights = world.sights();
    const auto sight = std::ranges::find(sights, id, &node::Sight::id);
    if (m_replicated == nullptr || sight == sights.end()) {
        return;
    }
    const bool runs = sight->up && sight->node != nullptr;
    if (!runs) {
        m_now.leaders.erase(id);
    }
    if (!runs || update(world, trace, id, *sight->node)) {
        m_history[world.last()] = m_now;
    }
}

/// Returns true if more than the node's applied index has changed.
bool RollbackLosses::update(const ClusterMirror& world, const trace::Trace& trace, NodeId id,
                            const node::Node& node)
{
    const auto replica = m_replicated->replicaOf(node);
    const auto applied = std::exchange(m_now.applied[id], replica.applied);
    if (replica.store == nullptr || (!m_now.rollback && applied <= replica.applied)) {
        return false;
    }
    const auto position = m_rescue->positionOf(node, false);
    const bool isRollback = std::max(position.last, replica.applied) < applied;
    if (isRollback) {
        addRollback(world, id);
    }
    if (!m_now.rollback || !position.leads) {
        return isRollback;
    }
    auto& leader = m_now.leaders[id];
    const bool takesOver = !leader.since || leader.epoch != position.epoch;
    if (takesOver) {
        leader = {world.last(), position.epoch, position.last, replica.applied, *replica.store};
    }
    if (!leader.store || replica.applied < leader.inherited) {
        return takesOver;
    }
    // Check the store as of the last entry that the leader inherited. Newer entries advance the
    // sessions of their clients, which would hide those clients' lost writes.
    auto store = *std::exchange(leader.store, std::nullopt);
    bool isReplayed = true;
    for (auto index = leader.applied + 1; isReplayed && index <= leader.inherited; ++index) {
        isReplayed = m_replicated->applyAgain(node, index, store);
    }
    // With an injected bug, the store may keep no sessions.
    const bool keepsSessions = store.sessions() > 0 || store.size() == 0;
    if (keepsSessions && !isDeposed(world, position.epoch)) {
        checkLeader(world, trace, id, isReplayed ? store : *replica.store);
    }
    return true;
}

/// Records a rollback on this node. A node that was already the leader before the rollback cannot
/// have lost writes through it, so that leader is not checked.
void RollbackLosses::addRollback(const ClusterMirror& world, NodeId id)
{
    m_now.rollback = world.last();
    for (const auto& each : world.sights()) {
        const auto position = each.up && each.node != nullptr
            ? m_rescue->positionOf(*each.node, false)
            : node::Position{};
        if (position.leads) {
            m_now.leaders.try_emplace(each.id, Leadership{m_now.rollback, position.epoch});
        }
    }
    m_now.leaders.erase(id);
}

bool RollbackLosses::isDeposed(const ClusterMirror& world, std::uint64_t epoch) const
{
    return std::ranges::any_of(world.sights(), [&](const node::Sight& each) {
        return each.up && each.node != nullptr
            && m_rescue->positionOf(*each.node, false).epoch > epoch;
    });
}

void RollbackLosses::checkLeader(const ClusterMirror& world, const trace::Trace& trace,
                                 NodeId leader, const kv::Store& store)
{
    auto& all = m_now.losses;
    forgetRegainedWrites(all, store);
    node::Loss loss{world.last(),
                    fmt::format("{}{} leads without the writes of", trace::rollbackLossPrefix,
                                trace.about().nameOf(leader))};
    while (loss.at.value > 1 && trace[loss.at].node != leader) {
        --loss.at.value;
    }
    std::set<RequestId> known;
    for (const auto& list : {all.list, world.losses()}) {
        for (const auto& each : list) {
            for (const auto& write : each.writes) {
                known.insert(write.request);
            }
        }
    }
    const auto end = std::min(m_now.rollback, m_now.leaders.at(leader).since);
    for (EventId id(1); id < end; ++id.value) {
        const auto& event = trace[id];
        if (event.kind == trace::Kind::Reply
            && event.detail == static_cast<std::uint8_t>(node::Answer::Done)
            && !store.isPast(event.request) && !known.contains(event.request)) {
            if (auto key = keyChangedBy(event, trace)) {
                loss.writes.push_back({event.request, std::move(*key)});
            }
        }
    }
    if (!loss.writes.empty()) {
        std::ranges::stable_sort(loss.writes, {}, &node::Loss::Write::key);
        all.list.push_back(std::move(loss));
    }
}

void RollbackLosses::rewindTo(const ClusterMirror& world)
{
    m_history.erase(m_history.upper_bound(world.last()), m_history.end());
    m_now = m_history.empty() ? Findings() : m_history.rbegin()->second;
    for (const auto& each : world.sights()) {
        if (m_replicated != nullptr && each.up && each.node != nullptr) {
            m_now.applied[each.id] = m_replicated->replicaOf(*each.node).applied;
        }
    }
}

} // namespace lightcone::real::cluster::mirror
