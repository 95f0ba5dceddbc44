#include "engine/protocols/replication/stall_detector.h"

#include <algorithm>

namespace lightcone::protocols::replication {

/// The members that this node waits for, and that have not answered it for too long.
NodeSet StallDetector::silentMembers(const Moment& moment) const
{
    NodeSet silent;
    for (const auto& [node, follower] : m_followers) {
        // A new tail answers no read before it has heard the previous link.
        const bool isNewTail = isChain() && node == back() && !follower.heardAt;
        const bool isNeeded = isNewTail || (m_waitsFor.contains(node) && hasWaitedLong(moment));
        const auto silence = moment.now - follower.heardAt.value_or(follower.resentAt);
        if (isMember(node) && isNeeded && silence > stallTime(parameters())) {
            silent.insert(node);
        }
    }
    return silent;
}

/// Whether the oldest write that is not committed has waited for too long. Its time can be that of
/// another clock; a time in the future must not hide a stall.
bool StallDetector::hasWaitedLong(const Moment& moment) const
{
    const auto* oldest = entryAt(m_commit + 1);
    return oldest != nullptr
        && (oldest->at > moment.now || moment.now - oldest->at > stallTime(parameters()));
}

/// Whether a primary that reaches too few backups may leave its role to one of them. They may still
/// reach each other. One of them must have every acknowledged write. A primary that has not served
/// yet stays, or the role would go round for as long as a backup is cut off from all.
bool StallDetector::mayStepDown() const
{
    const auto hasAll = [&](const auto& each) {
        return isMember(each.first) && each.second.match >= m_commit;
    };
    return m_members.size() > 2 && m_commit >= m_readyAt
        && (parameters().acknowledge == Acknowledge::Sync
            || std::ranges::any_of(m_followers, hasAll));
}

/// The view that this node asks for if it is stalled. It is the present one if no other would help.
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
        // A silent backup would meet the same cut as the next primary. It leaves too if the others
        // have every write that is acknowledged by now, or will be before the lease ends.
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
