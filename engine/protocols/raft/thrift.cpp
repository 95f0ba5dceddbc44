#include "engine/protocols/raft/raft.h"

#include <algorithm>
#include <utility>

// A thrifty leader sends new entries at once only to the followers that complete its majority. The
// other followers get many entries in few messages, and sync their disks less often. Safety is not
// affected: to a follower, a held entry is just a late message.
namespace lightcone::protocols::raft {

/// Returns true if entries may be held back from this follower, because enough other voters are
/// ahead of it. If one of those voters fails or is slow, this follower overtakes that voter with
/// the held entries, and from then on gets entries at once.
bool Raft::mayDelayEntries(NodeId follower) const
{
    const auto& settings = parameters();
    if (settings.thriftyDelay == Duration::zero() || !settings.grouped || m_change || m_transfer
        || configuration().joint()) {
        return false;
    }
    const auto held = lastIndex() + 1 - m_nextIndex.at(follower);
    if (2 * held > std::uint64_t{settings.window} * settings.maxBatch) {
        return false; // A follower that is far behind catches up at full speed.
    }
    const auto match = m_matchIndex.at(follower);
    const auto& voters = configuration().voters;
    const auto ahead = std::ranges::count_if(m_progress, [&](const auto& each) {
        const auto& [other, progress] = each;
        const auto theirs = m_matchIndex.at(other);
        return progress.flow == Flow::Replicate && voters.contains(other)
            && (theirs > match || (theirs == match && other < follower));
    });
    return std::cmp_greater_equal(ahead + (voters.contains(self()) ? 1 : 0), m_quorum);
}

void Raft::holdEntries(Out& out)
{
    if (!std::exchange(m_holdsEntries, true)) {
        out.arm(Timer::HeldEntries, parameters().thriftyDelay);
    }
}

void Raft::sendHeldEntries(const Moment& moment, Out& out)
{
    out.applies("sendsHeld");
    m_holdsEntries = false;
    if (!isLeader()) {
        return;
    }
    persistNewEntries(out);
    for (auto& [node, progress] : m_progress) {
        if (progress.flow == Flow::Replicate && m_nextIndex[node] >= m_logStart) {
            fillWindow(moment, node, progress, out);
        }
    }
}

} // namespace lightcone::protocols::raft
