#pragma once

#include "engine/analysis/requests/request_analysis.h"
#include "engine/analysis/stalls/cluster_stalls.h"
#include "engine/explain/episodes/episode.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/trace.h"

#include <map>

namespace lightcone::explain::episodes {

/// The meaning of a protocol's role in an election.
enum class ElectionRole : std::uint8_t {
    Other,
    Campaigns,
    Leads,
    Proposes, ///< the node has won a campaign in a protocol without leaders
};

/// An episode's trigger together with its underlying cause.
struct TriggerWithCause
{
    Trigger trigger{};
    analysis::requests::CausePtr cause{};
    EventId lastHeard{};

    void applyTo(Episode&) const;
};

/// Tracks the members' roles as of the current event, and the last delivery on each link.
class ClusterTracker
{
public:
    struct MemberState
    {
        NodeId id{};
        /// The latest lane change; its event is unset until the first change.
        trace::LaneChange lane{};
        bool isStopped = false; ///< true if the member is down or paused
        Instant listensSince{}; ///< when the member booted, or when a gap in its events ended
        bool inGap = false;
        EventId step{}; ///< the member's latest step
        Instant steppedAt{};
        EventId contactLostNote{}; ///< the note that reports lost contact with a real node
        /// True if only the records of its peers show that the member runs.
        bool isUnrecorded = false;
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

    /// Returns true if the trace reports a silent node only seconds later, so a node that takes no
    /// step may already be silent.
    [[nodiscard]] bool detectsSilenceLate() const
    {
        return !m_capabilities.seesStart && m_capabilities.seesCrashes;
    }

    [[nodiscard]] const std::vector<MemberState>& members() const { return m_members; }
    /// Returns nullptr for clients and unknown nodes.
    [[nodiscard]] MemberState* find(NodeId);
    [[nodiscard]] const MemberState* find(NodeId) const;

    [[nodiscard]] bool hasLeaders() const;
    [[nodiscard]] ElectionRole electionRoleOf(const trace::LaneChange&) const;
    [[nodiscard]] bool isLeader(NodeId) const; ///< true if the node is up and has a leader role

    /// The winner of the latest election.
    NodeId leader{};
    std::uint64_t leaderEpoch = 0;
    bool hasShards = false; ///< true if several nodes lead by design
    std::uint64_t quorum = 0; ///< the quorum size; 0 if unknown

    void handleEvent(EventId, const trace::Event&);

    [[nodiscard]] bool isCut(NodeId from, NodeId to) const;
    [[nodiscard]] bool isHealedAt(NodeId from, NodeId to, Instant) const;

    /// Both directions together count as one link.
    [[nodiscard]] std::uint64_t cutLinkCount() const;

    /// Returns the sides of the partition, with the largest last. The result is empty unless the
    /// cut links between members form exactly a partition.
    [[nodiscard]] std::vector<std::vector<NodeId>> partitionSides() const;

    /// Returns the reason why `receiver` has received nothing from `sender` up to `now`.
    [[nodiscard]] TriggerWithCause causeOfSilence(NodeId sender, NodeId receiver,
                                                  Instant now) const;

    /// Returns the reason why the node has just received nothing from any of the members that have
    /// reached it before.
    [[nodiscard]] analysis::requests::CausePtr causeOfIsolation(NodeId, Instant now) const;

    /// Returns the reason, according to the node's marks, why the node has no leader or a new
    /// leader.
    [[nodiscard]] analysis::requests::CausePtr whyLeaderless(NodeId, EventId, Instant now) const;

    /// Call this whenever a node's life cycle state or role, a cut or the quorum changes.
    void updateStalls(Instant now);
    [[nodiscard]] const analysis::stalls::ClusterStallLog& stalls() const { return m_stalls; }

    /// Returns the missing quorum or missing leader that covers two thirds of [from, to].
    [[nodiscard]] TriggerWithCause causeOfUnavailability(Instant from, Instant to) const;

private:
    [[nodiscard]] std::optional<std::size_t> linkOf(NodeId from, NodeId to) const;
    [[nodiscard]] std::vector<std::vector<NodeId>> components() const;
    [[nodiscard]] std::vector<analysis::requests::FaultCondition> cuts() const;

    const analysis::requests::RequestAnalysis* m_analysis;
    const trace::Trace* m_trace;
    trace::Capabilities m_capabilities;
    std::vector<MemberState> m_members;
    std::vector<std::uint32_t> m_memberIndices; ///< by node id: the index in m_members, plus 1
    std::vector<ElectionRole> m_electionRoles; ///< indexed by role
    /// The latest Deliver event of each link. Empty if the source does not see every message.
    std::vector<EventId> m_lastDeliveries;
    analysis::stalls::ClusterStallLog m_stalls;
};

} // namespace lightcone::explain::episodes
