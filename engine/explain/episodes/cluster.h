#pragma once

#include "engine/analysis/requests/analysis.h"
#include "engine/explain/episodes/episode.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/trace.h"

#include <map>

namespace lightcone::explain::episodes {

/// What a role means for elections.
enum class Rank : std::uint8_t {
    Other,
    Campaigns,
    Leads,
    Proposes, ///< it has won a campaign, but in a protocol without leaders
};

/// A trigger with the cause behind it.
struct Explained
{
    Trigger trigger{};
    analysis::requests::CausePtr cause{};
    EventId lastHeard{};

    void explain(Episode&) const;
};

/// The roles of members at the event that is being read, and who heard whom last.
class Cluster
{
public:
    struct Member
    {
        NodeId id{};
        trace::LaneChange lane{}; ///< has no event before the first
        bool isStopped = false; ///< down or paused
        Instant listensSince{}; ///< its boot, or the end of a gap in its events
        bool inGap = false;
        EventId step{}; ///< its newest
        Instant steppedAt{};
        EventId contactLostNote{}; ///< the note since which the explorer hears nothing from a real node
        bool isUnrecorded = false; ///< only its peers' records show that it runs
        bool isRemoved = false;

        [[nodiscard]] bool isUp() const
        {
            return lane.life == trace::Life::Up && !isStopped && !contactLostNote;
        }
    };

    explicit Cluster(const analysis::requests::Analysis&);

    [[nodiscard]] const analysis::requests::Analysis& facts() const { return *m_facts; }
    [[nodiscard]] bool has(analysis::requests::FaultCondition::Kind kind, NodeId node) const
    {
        return m_facts->conditions().find(kind, node) != nullptr;
    }
    [[nodiscard]] const trace::Trace& trace() const { return *m_trace; }
    [[nodiscard]] const trace::About& about() const { return m_trace->about(); }
    [[nodiscard]] const trace::Capabilities& source() const { return m_source; }
    [[nodiscard]] bool hasFacet(describe::Facet) const;

    /// Whether a node that takes no step may be silent, which its trace says only seconds later.
    [[nodiscard]] bool seesSilenceLate() const
    {
        return !m_source.seesStart && m_source.seesCrashes;
    }

    [[nodiscard]] const std::vector<Member>& members() const { return m_members; }
    /// nullptr for clients and unknown nodes.
    [[nodiscard]] Member* find(NodeId);
    [[nodiscard]] const Member* find(NodeId) const;

    [[nodiscard]] bool hasLeaders() const;
    [[nodiscard]] Rank rankOf(const trace::LaneChange&) const;
    [[nodiscard]] bool leads(NodeId) const; ///< it is up, and has a leader's role

    /// The winner of the newest election.
    NodeId leader{};
    std::uint64_t leaderEpoch = 0;
    bool hasShards = false; ///< several nodes lead by design
    std::uint64_t quorum = 0; ///< 0 if it is not known

    void see(EventId, const trace::Event&);

    [[nodiscard]] bool isCut(NodeId from, NodeId to) const;
    [[nodiscard]] bool isHealedAt(NodeId from, NodeId to, Instant) const;

    [[nodiscard]] std::uint64_t cutLinks() const; ///< both directions count once

    /// The sides of the partition, the largest last. Empty unless the cuts between members are
    /// exactly those of a partition.
    [[nodiscard]] std::vector<std::vector<NodeId>> sides() const;

    /// Why `receiver` has heard nothing from `sender` until now.
    [[nodiscard]] Explained silence(NodeId sender, NodeId receiver, Instant now) const;

    /// What has just kept all members from a node that it has ever heard.
    [[nodiscard]] analysis::requests::CausePtr whyAlone(NodeId, Instant now) const;

    /// Why the node has no leader, or a new one, as its marks say.
    [[nodiscard]] analysis::requests::CausePtr whyLeaderless(NodeId, EventId, Instant now) const;

    /// Call this after each change of a life, a role, a cut or the quorum.
    void review(Instant now);

    /// The lack of a quorum or a leader that covers two thirds of this time.
    [[nodiscard]] Explained shortage(Instant from, Instant to) const;

private:
    [[nodiscard]] std::optional<std::size_t> linkOf(NodeId from, NodeId to) const;
    [[nodiscard]] std::vector<std::vector<NodeId>> components(bool onlyUp) const;
    [[nodiscard]] std::vector<analysis::requests::FaultCondition> cuts() const;
    [[nodiscard]] Explained presentShortage() const;

    const analysis::requests::Analysis* m_facts;
    const trace::Trace* m_trace;
    trace::Capabilities m_source;
    std::vector<Member> m_members;
    std::vector<std::uint32_t> m_memberIndices; ///< by id: the place in m_members, plus 1
    std::vector<Rank> m_ranks; ///< by role
    /// By link: the newest Deliver. Empty if the source does not see every message.
    std::vector<EventId> m_heard;
    std::vector<Explained> m_shortages; ///< in order
};

} // namespace lightcone::explain::episodes
