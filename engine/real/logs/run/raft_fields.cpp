#include "engine/real/logs/run/draft.h"
#include "engine/real/logs/run/states.h"

namespace lightcone::real::logs {
namespace {

using describe::Facet;

/// What has been set of one node's state. Most lines repeat it.
class RaftFieldSetter
{
public:
    void take(Draft& draft, Mark mark, const RaftFacts& facts)
    {
        const bool restarts = draft[mark].kind == trace::Kind::Restart;
        const bool risen = facts.term && m_term && *facts.term > *m_term;
        // Nobody leads across a restart or into another term, whether the log says so or not.
        const bool forgets = restarts || (risen && m_role == RaftRole::Leader);
        const auto role = facts.role ? facts.role
            : forgets                ? std::optional(RaftRole::Unknown)
                                     : std::nullopt;
        if (role && role != m_role) {
            m_role = role;
            draft.set(mark, "role", raftRoleNames[static_cast<std::size_t>(*role)], Facet::Role);
        }
        const auto set = [&](std::string_view name, auto& known, const auto& now, Facet facet) {
            if (now && now != known) {
                known = now;
                draft.set(mark, name, *now, facet);
            }
        };
        const std::optional nobody = NodeId();
        set(draft.raft.epoch, m_term, facts.term, Facet::Epoch);
        set("votedFor", m_vote, !facts.vote && risen && m_vote ? nobody : facts.vote, Facet::Peer);
        set("leader", m_leader,
            !facts.leader && (risen || restarts) && m_leader ? nobody : facts.leader, Facet::None);
        set("lastLogIndex", m_lastIndex, facts.lastIndex, Facet::None);
        set("lastLogTerm", m_lastTerm, facts.lastTerm, Facet::None);
        set("commitIndex", m_commit, facts.commit, Facet::Committed);
    }

private:
    std::optional<RaftRole> m_role;
    std::optional<std::uint64_t> m_term;
    std::optional<NodeId> m_vote;
    std::optional<NodeId> m_leader;
    std::optional<std::uint64_t> m_lastIndex;
    std::optional<std::uint64_t> m_lastTerm;
    std::optional<std::uint64_t> m_commit;
};

} // namespace

void setRaftFields(Draft& draft)
{
    std::vector<RaftFieldSetter> nodes(draft.laneCount());
    for (const auto& reported : draft.facts) {
        nodes[draft.laneNumber(draft[reported.mark].node)].take(draft, reported.mark, reported.facts);
    }
}

} // namespace lightcone::real::logs
