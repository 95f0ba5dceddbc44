#include "engine/real/cluster/host/host.h"

#include <algorithm>
#include <utility>

/// This file guards a node that has lost data or files, or that has data which its leader lacks.
/// The host holds inputs back before the input log records them, so explorers replay the same
/// steps.
namespace lightcone::real::cluster {

void Host::beginRejoin(node::Rejoin& rejoin)
{
    m_rejoin = &rejoin;
    deferBoot();
}

void Host::deferBoot()
{
    m_stored = node::nodeOnDisk(*m_plan.protocol, m_plan.self, m_plan.setup, m_committer->disk());
    m_roles.begin(*m_stored);
}

void Host::startAfter(const std::vector<node::PayloadPtr>& writes)
{
    if (m_over) {
        return;
    }
    for (const auto& record : writes) {
        m_writtenBeforeBoot = m_committer->write(record, node::Sync::Forced);
    }
    if (writes.empty()) {
        start();
    }
}

bool Host::checkFiles()
{
    if (!m_whyFilesAreLost.empty()) {
        return false;
    }
    const auto inPlace = m_committer->checkFiles();
    if (!inPlace) {
        m_whyFilesAreLost = inPlace.error().text();
        // Stop reporting a full disk, so that the other nodes accept writes again.
        m_alarm.clear();
        withdraw();
        m_log(LogLevel::Error, "stopped participating", {{"why", m_whyFilesAreLost}});
    }
    return inPlace.has_value();
}

void Host::peerReplaced(NodeId peer)
{
    m_replacedPeers.push_back(peer);
    const auto mark = [&](OutgoingMessage& each) {
        if (each.to == peer && node::rescueOf(*m_plan.protocol).isVote(*each.payload)) {
            each.isForOldDisk = true;
        }
    };
    std::ranges::for_each(m_outbox, mark);
    std::ranges::for_each(m_held, mark, &HeldMessage::outgoing);
    for (auto& [due, each] : m_delayed) {
        mark(each);
    }
}

void Host::forgetVotes()
{
    for (const auto peer : std::exchange(m_replacedPeers, {})) {
        if (const auto timer = node::rescueOf(*m_plan.protocol).forgetting(*m_node, peer)) {
            fireTimer(*timer);
        }
    }
}

bool Host::acceptsMessage(NodeId from, const node::Payload& message)
{
    if (const auto found = m_distrusted.find(from); found != m_distrusted.end()
        && (found->second == Distrust::Messages
            || node::rescueOf(*m_plan.protocol).isVote(message))) {
        return false;
    }
    if (m_isWithdrawn || (m_rejoin != nullptr && !m_rejoin->receives(*m_node, from, message))) {
        return false;
    }
    const auto index = m_plan.rescue != nullptr ? m_plan.rescue->contradicted(*m_node, message) : 0;
    m_isWithdrawn = index != 0;
    if (m_isWithdrawn && onCommitConflict) {
        onCommitConflict(from, index);
    }
    return !m_isWithdrawn;
}

void Host::watchCatchUp()
{
    if (m_rejoin == nullptr || m_isWithdrawn) {
        return;
    }
    if (!m_caughtUpAt && m_rejoin->hasCaughtUp(*m_node)) {
        m_caughtUpAt = m_committer->written();
    }
    if (m_caughtUpAt && m_committer->synced() >= *m_caughtUpAt) {
        onCaughtUp();
    }
}

} // namespace lightcone::real::cluster
