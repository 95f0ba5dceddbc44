#pragma once

#include "engine/trace/trace.h"

#include <map>
#include <string_view>

/// Which members a run sees, and which have left the cluster.
namespace lightcone::trace {

/// The note with which a member leaves for good. From there on its life is NotStarted.
constexpr std::string_view removalNote = "was removed from the cluster";

/// How the reason begins with which a removed node stops.
constexpr std::string_view removalReasonPrefix = "an operator has removed ";

/// Whether a node that stops for this reason was removed. It may quote a peer.
bool isRemovalReason(std::string_view);

bool isRemoval(const RunInfo&, const Event&);

/// Whether the member had been removed at that event.
bool isRemoved(const Trace&, NodeId, EventId now);

/// Follows the events of a run, and knows when some member may have taken steps that it lacks.
class StepCoverage
{
public:
    explicit StepCoverage(const RunInfo&);

    void observe(EventId, const Event&);

    /// Whether no step is missing from that event on.
    [[nodiscard]] bool isCompleteSince(EventId id) const { return m_lastIncomplete < id; }

private:
    struct Member
    {
        bool isSilent = false;
        bool isInGap = false;
        bool isDown = false;
    };

    /// Returns whether the event says something about what is seen of its node.
    bool update(const Event&);

    const RunInfo* m_about;
    bool m_seesStart;
    bool m_isOfRealNodes;
    bool m_missesSteps = false;
    EventId m_lastIncomplete{};
    std::map<NodeId, Member> m_members; ///< only those that have been unseen or down
};

} // namespace lightcone::trace
