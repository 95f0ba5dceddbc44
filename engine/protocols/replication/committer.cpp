#include "engine/protocols/replication/committer.h"

#include "engine/protocols/replication/log_storage.h"

#include <boost/container/small_vector.hpp>

#include <algorithm>
#include <utility>

namespace lightcone::protocols::replication {

/// Returns the nodes whose disks must have a write before it is committed.
NodeSet Committer::requiredBackups() const
{
    NodeSet required = m_admitting;
    if (!isChain()) {
        required.insert(m_members.begin(), m_members.end());
        required.erase(self());
    }
    return required;
}

/// Returns the joining nodes that have almost caught up. Commits wait for these nodes, so that they
/// get all committed writes and can be admitted. The monitor does not know of this wait and cannot
/// end it, so a node that stops responding is left out of the result.
NodeSet Committer::awaitedJoiners(const Moment& moment) const
{
    NodeSet joiners;
    for (const auto& [node, follower] : m_followers) {
        if (!isMember(node) && needsEachMember() && isAlmostCaughtUp(moment, node, follower)) {
            joiners.insert(node);
        }
    }
    return joiners;
}

/// Returns the highest index that the primary or tail may commit, given the members'
/// acknowledgements.
Index Committer::safeIndex() const
{
    if (waitsForMembers()) {
        return m_commit;
    }
    const bool all = isSynchronous(parameters());
    boost::container::small_vector<Index, 8> matches;
    for (const auto node : requiredBackups()) {
        if (!all && !isMember(node)) {
            // A joining node cannot become the primary, so it does not count towards semiSync's k
            // backups.
            continue;
        }
        const auto follower = m_followers.find(node);
        matches.push_back(follower == m_followers.end() ? 0 : follower->second.match);
    }
    std::sort(matches.begin(), matches.end(), std::greater<>());
    if (all) {
        return matches.empty() ? lastIndex() : std::min(lastIndex(), matches.back());
    }
    if (parameters().acknowledge == Acknowledge::Async || matches.empty()) {
        return lastIndex();
    }
    const auto enough = std::min<std::size_t>(parameters().k, matches.size());
    return std::min(lastIndex(), matches[enough - 1]);
}

void Committer::advanceCommit(const Moment& moment, Out& out)
{
    const bool decidesCommits =
        isMember(self()) && (isChain() ? back() == self() : front() == self());
    const bool mayCommit =
        // One node of a view decides: the primary, or the tail (van Renesse and Schneider §3).
        decidesCommits
        // Without a lease, the monitor may already have given that role to another node.
        && holdsLease(moment)
        // Until a new tail has heard its predecessor in this view, the old tail may still serve.
        && m_confirmed;
    if (mayCommit) {
        auto safe = safeIndex();
        for (const auto node : awaitedJoiners(moment)) {
            safe = std::min(safe, m_followers.at(node).match);
        }
        if (safe > m_commit) {
            const auto when = parameters().acknowledge;
            out.applies(isChain()                           ? "commitsAtTail"
                            : when == Acknowledge::Sync     ? "commitsWithAll"
                            : when == Acknowledge::SemiSync ? "commitsWithSome"
                                                            : "commitsAlone",
                        safe, m_members.size() - 1, epochAt(safe) < m_epoch);
            if (!isChain()) {
                out.winsRound(rounds::copies(safe));
            }
            commitUpTo(moment, safe, out);
        }
    }
    m_waitsFor.clear();
    if (m_commit >= lastIndex() || !isMember(self())) {
        return;
    }
    if (isChain() && back() != self()) {
        m_waitsFor.insert(successor());
        return;
    }
    if (!decidesCommits) {
        return;
    }
    const bool wantsMore = waitsForMembers();
    auto needed = wantsMore ? currentFollowers() : requiredBackups();
    for (const auto node : awaitedJoiners(moment)) {
        needed.insert(node);
    }
    for (const auto node : needed) {
        const auto follower = m_followers.find(node);
        if (follower == m_followers.end() || follower->second.match <= m_commit
            || (wantsMore && !isMember(node))) {
            m_waitsFor.insert(node);
        }
    }
}

/// Commits and executes the writes up to `index`. The node that received a request responds to the
/// client, if it may still serve.
void Committer::commitUpTo(const Moment& moment, Index index, Out& out)
{
    if (index <= m_commit) {
        return;
    }
    m_commit = index;
    while (m_applied < m_commit) {
        const auto next = m_applied + 1;
        const auto& entry = *entryAt(next);
        const auto result = m_store.apply(
            entry.request,
            std::visit([](const auto& held) { return kv::Operation(held); }, entry.command));
        m_applied = next;
        const auto write =
            std::find_if(m_writes.begin(), m_writes.end(),
                         [&](const PendingWrite& each) { return each.index == next; });
        if (write != m_writes.end()) {
            if (front() == self() && holdsLease(moment)) {
                replyToClient(moment, write->request, result, out);
            } else {
                if (result.outcome < kv::Outcome::Stale) {
                    out.infers({"effect", node::Subject(write->request).number}, "executed");
                }
                markUnserved(moment, write->request, out);
                out.backsOff(write->request, "unanswered");
            }
            m_writes.erase(write);
        } else if (out.isMarking() && predecessor()) {
            out.ends(subject::write(next));
        } else if (out.isMarking() && front() == self() && result.outcome < kv::Outcome::Stale) {
            out.infers({"effect", node::Subject(entry.request).number}, "executed");
        }
    }
    LogStorage(m_node).considerSnapshot(moment, out);
    if (const auto before = predecessor()) {
        out.send(before, Ack{m_epoch, m_commit, m_commit, moment.now});
    }
}

void Committer::replyToClient(const Moment&, RequestId id, kv::Result result, Out& out)
{
    if (parameters().reads == Reads::Single || isChain()) {
        out.reply(id, std::move(result));
        return;
    }
    Sight sight;
    sight.outcome = result.outcome;
    sight.value = std::move(result.value);
    sight.token = {epochAt(m_applied), m_applied};
    out.reply(id, std::move(sight));
}

} // namespace lightcone::protocols::replication
