#include "engine/protocols/replication/stall_detector.h"

#include <algorithm>

namespace lightcone::protocols::replication {

/// Returns the members that this node waits for, and that have not responded within stallTime().
NodeSet StallDetector::silentMembers(const Moment& moment) const
{
    NodeSet silent;
    for (const auto& [node, follower] : m_followers) {
        // A silent new tail is a stall even if no write waits, because the tail serves no read
        // until it has heard from its predecessor.
        const bool isNewTail = isChain() && node == back() && !follower.heardAt;
        const bool isNeeded = isNewTail || (m_waitsFor.contains(node) && hasWaitedLong(moment));
        const auto silence = moment.now - follower.heardAt.value_or(follower.resentAt);
        if (isMember(node) && isNeeded && silence > stallTime(parameters())) {
            silent.insert(node);
        }
    }
    return silent;
}

/// Returns true if the oldest uncommitted write has waited longer than stallTime(). A timestamp in
/// the future also counts as a long wait. The timestamp may come from another node's clock, and
/// clock skew must not hide a stall.
bool StallDetector::hasWaitedLong(const Moment& moment) const
{
    const auto* oldest = entryAt(m_commit + 1);
    return oldest != nullptr
        && (oldest->at > moment.now || moment.now - oldest->at > stallTime(parameters()));
}

/// Returns true if a primary that reaches too few backups may step down, so that a backup takes
/// over. This can help because the backups may still reach each other. One backup must have every
/// acknowledged write. A primary that has not served yet does not step down; otherwise the role
/// would rotate for as long as one backup is cut off from all other nodes.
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
    if (!dropsStalledMembers() || !holdsLease(moment) || !isMember(self())) {
        return std::nullopt;
    }
    auto requested = view();
    if ((front() == self() || (isChain() && back() == self())) && waitsForMembers()) {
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
        // Remove the silent backups too, because as the next primary they would face the same cut
        // link. This is safe only if the other backups have every write that is acknowledged now,
        // or will be acknowledged before the lease ends.
        dropsSilent = silent.size() < parameters().k
            && std::ranges::any_of(
                          m_followers,
                          [&](const auto& each) {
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
