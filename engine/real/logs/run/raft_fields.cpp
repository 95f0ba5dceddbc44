#include "engine/real/logs/run/draft.h"
#include "engine/real/logs/run/states.h"

namespace lightcone::real::logs {
namespace {

using describe::Facet;

/// Sets the Raft fields of one node's state. It remembers the current values and skips unchanged
/// ones, because most lines repeat them.
class RaftFieldSetter
{
public:
    void take(RunDraft& runDraft, EventRef eventRef, const RaftFacts& facts)
    {
        const bool restarts = runDraft[eventRef].kind == trace::Kind::Restart;
        const bool risen = facts.term && m_term && *facts.term > *m_term;
        // A node no longer leads after a stop, a restart or a term change, even if no line says so.
        const bool forgets = restarts || ((risen || facts.stops) && m_role == RaftRole::Leader);
        const auto role = facts.role ? facts.role
            : forgets                ? std::optional(RaftRole::Unknown)
                                     : std::nullopt;
        if (role && role != m_role) {
            m_role = role;
            runDraft.setField(eventRef, "role", raftRoleNames[static_cast<std::size_t>(*role)],
                              Facet::Role);
        }
        const auto set = [&](std::string_view name, auto& known, const auto& now, Facet facet) {
            if (now && now != known) {
                known = now;
                runDraft.setField(eventRef, name, *now, facet);
            }
        };
        const std::optional nobody = NodeId();
        set(runDraft.raft.epoch, m_term, facts.term, Facet::Epoch);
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

void setRaftFields(RunDraft& runDraft)
{
    std::vector<RaftFieldSetter> nodes(runDraft.laneCount());
    for (const auto& reported : runDraft.facts) {
        nodes[runDraft.laneNumber(runDraft[reported.event].node)].take(runDraft, reported.event,
                                                                       reported.facts);
    }
}

} // namespace lightcone::real::logs
