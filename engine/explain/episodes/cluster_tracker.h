#pragma once

#include "engine/analysis/requests/request_analysis.h"
#include "engine/explain/episodes/episode.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/trace.h"

#include <map>

namespace lightcone::explain::episodes {

/// What a role means for elections.
enum class ElectionRole : std::uint8_t {
    Other,
    Campaigns,
    Leads,
    Proposes, ///< it has won a campaign, but in a protocol without leaders
};

/// A trigger with the cause behind it.
struct TriggerWithCause
{
    Trigger trigger{};
    analysis::requests::CausePtr cause{};
    EventId lastHeard{};

    void applyTo(Episode&) const;
};

/// The roles of members at the event that is being read, and who heard whom last.
class ClusterTracker
{
public:
    struct MemberState
    {
        NodeId id{};
        trace::LaneChange lane{}; ///< has no event before the first
        bool isStopped = false; ///< down or paused
        Instant listensSince{}; ///< its boot, or the end of a gap in its events
        bool inGap = false;
        EventId step{}; ///< its newest
        Instant steppedAt{};
        EventId
            contactLostNote{}; ///< the note since which the explorer hears nothing from a real node
        bool isUnrecorded = false; ///< only its peers' records show that it runs
        bool isRemoved = false;

        [[nodiscard]] bool isUp() const
        {
            return lane.life == trace::Life::Up && !isStopped && !contactLostNote;
        }
    };

    explicit ClusterTracker(const analysis::requests::RequestAnalysis&);

    [[nodiscard]] const analysis::requests::RequestAnalysis& requestAnalysis() const
    {
        return *m_analysis;
    }
    [[nodiscard]] bool hasCondition(analysis::requests::FaultCondition::Kind kind,
                                    NodeId node) const
    {
        return m_analysis->conditions().find(kind, node) != nullptr;
    }
    [[nodiscard]] const trace::Trace& trace() const { return *m_trace; }
    [[nodiscard]] const trace::RunInfo& about() const { return m_trace->about(); }
    [[nodiscard]] const trace::Capabilities& capabilities() const { return m_capabilities; }
    [[nodiscard]] bool hasFacet(describe::Facet) const;

    /// Whether a node that takes no step may be silent, which its trace says only seconds later.
    [[nodiscard]] bool detectsSilenceLate() const
    {
        return !m_capabilities.seesStart && m_capabilities.seesCrashes;
    }

    [[nodiscard]] const std::vector<MemberState>& members() const { return m_members; }
    /// nullptr for clients and unknown nodes.
    [[nodiscard]] MemberState* find(NodeId);
    [[nodiscard]] const MemberState* find(NodeId) const;

    [[nodiscard]] bool hasLeaders() const;
    [[nodiscard]] ElectionRole electionRoleOf(const trace::LaneChange&) const;
    [[nodiscard]] bool isLeader(NodeId) const; ///< it is up, and has a leader's role

    /// The winner of the newest election.
    NodeId leader{};
    std::uint64_t leaderEpoch = 0;
    bool hasShards = false; ///< several nodes lead by design
    std::uint64_t quorum = 0; ///< 0 if it is not known

    void handleEvent(EventId, const trace::Event&);

    [[nodiscard]] bool isCut(NodeId from, NodeId to) const;
    [[nodiscard]] bool isHealedAt(NodeId from, NodeId to, Instant) const;

    [[nodiscard]] std::uint64_t cutLinkCount() const; ///< both directions count once

    /// The sides of the partition, the largest last. Empty unless the cuts between members are
    /// exactly those of a partition.
    [[nodiscard]] std::vector<std::vector<NodeId>> partitionSides() const;

    /// Why `receiver` has heard nothing from `sender` until now.
    [[nodiscard]] TriggerWithCause causeOfSilence(NodeId sender, NodeId receiver,
                                                  Instant now) const;

    /// What has just kept all members from a node that it has ever heard.
    [[nodiscard]] analysis::requests::CausePtr causeOfIsolation(NodeId, Instant now) const;

    /// Why the node has no leader, or a new one, as its marks say.
    [[nodiscard]] analysis::requests::CausePtr whyLeaderless(NodeId, EventId, Instant now) const;

    /// Call this after each change of a life, a role, a cut or the quorum.
    void updateUnavailability(Instant now);

    /// The lack of a quorum or a leader that covers two thirds of this time.
    [[nodiscard]] TriggerWithCause causeOfUnavailability(Instant from, Instant to) const;

private:
    [[nodiscard]] std::optional<std::size_t> linkOf(NodeId from, NodeId to) const;
    [[nodiscard]] std::vector<std::vector<NodeId>> components(bool onlyUp) const;
    [[nodiscard]] std::vector<analysis::requests::FaultCondition> cuts() const;
    [[nodiscard]] TriggerWithCause currentUnavailability() const;

    const analysis::requests::RequestAnalysis* m_analysis;
    const trace::Trace* m_trace;
    trace::Capabilities m_capabilities;
    std::vector<MemberState> m_members;
    std::vector<std::uint32_t> m_memberIndices; ///< by id: the place in m_members, plus 1
    std::vector<ElectionRole> m_electionRoles; ///< by role
    /// By link: the newest Deliver. Empty if the source does not see every message.
    std::vector<EventId> m_lastDeliveries;
    std::vector<TriggerWithCause> m_unavailability; ///< in order
};

} // namespace lightcone::explain::episodes
