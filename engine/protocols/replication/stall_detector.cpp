#include "engine/protocols/replication/stall_detector.h"

#include <algorithm>

namespace lightcone::protocols::replication {

/// Returns the members that this node waits for, and that have not responded within stallTime().
NodeSet StallDetector::silentMembers(const Moment& moment) const
{
    NodeSet silent;
    for (const auto& [node, follower] : m_followers) {
        // A new tail serves no read until it has heard from its predecessor.
        const bool isNewTail = isChain() && node == back() && !follower.heardAt;
        const bool isNeeded = isNewTail || (m_waitsFor.contains(node) && hasWaitedLong(moment));
        const auto silence = moment.now - follower.heardAt.value_or(follower.resentAt);
        if (isMember(node) && isNeeded && silence > stallTime(parameters())) {
            silent.insert(node);
        }
    }
    return silent;
}

/// Returns true if the oldest uncommitted write has waited longer than stallTime(). Its timestamp
/// may come from another node's clock, so a time in the future also counts; it must not hide a
/// stall.
bool StallDetector::hasWaitedLong(const Moment& moment) const
{
    const auto* oldest = entryAt(m_commit + 1);
    return oldest != nullptr
        && (oldest->at > moment.now || moment.now - oldest->at > stallTime(parameters()));
}

/// Returns true if a primary that reaches too few backups may step down for one of them. The
/// backups may still reach each other, and one of them must have every acknowledged write. A
/// primary that has not served yet stays; otherwise the role would rotate for as long as one backup
/// is cut off from all others.
bool StallDetector::mayStepDown() const
{
    const auto hasAll = [&](const auto& each) {
        return isMember(each.first) && each.second.match >= m_commit;
    };
    return m_members.size() > 2 && m_commit >= m_readyAt
        && (parameters().acknowledge == Acknowledge::Sync
            || std::ranges::any_of(m_followers, hasAll));
}

/// Returns the view to request from the monitor, or nullopt if this node is not stalled. Returns
/// the current view if no other view would help.
std::optional<View> StallDetector::viewAfterStall(const Moment& moment) const
{
    if (parameters().dropAfter == Duration::zero() || !holdsLease(moment) || !isMember(self())) {
        return std::nullopt;
    }
    auto requested = view();
    if (front() == self() && waitsForMembers()) {
        return hasWaitedLong(moment) ? std::optional(requested) : std::nullopt;
    }
    const auto silent = silentMembers(moment);
    const bool semiSync = isSemiSync(parameters());
    const auto backups = m_members.size() - 1;
    const auto reached = backups - silent.size();
    if (silent.empty() || (semiSync && reached >= parameters().k)) {
        return std::nullopt;
    }
    const bool needsK = semiSync && !parameters().fallBack;
    bool dropsSilent = !needsK;
    if (!isChain() && (reached == 0 || needsK) && mayStepDown()) {
        std::erase(requested.members, self());
        // As the next primary, a silent backup would face the same cut. So it leaves too, if the
        // other backups have every write that is acknowledged by now, or will be before the lease
        // ends.
        dropsSilent = silent.size() < parameters().k
            && std::ranges::any_of(m_followers, [&](const auto& each) {
                          return isMember(each.first) && !silent.contains(each.first)
                              && each.second.match >= m_commit;
                      });
    }
    if (dropsSilent) {
        std::erase_if(requested.members, [&](NodeId node) { return silent.contains(node); });
    }
    return requested;
}

void StallDetector::markStall(const Moment& moment, const View& requested, Out& out) const
{
    if (out.isMarking() && requested.members != m_members) {
        out.misses(subject::stall, "follower", silentMembers(moment), 1, stallTime(parameters()));
    }
}

} // namespace lightcone::protocols::replication
