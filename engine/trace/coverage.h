#pragma once

#include "engine/trace/trace.h"

#include <map>
#include <string_view>

/// Tracks which members a run observes, and which members have left the cluster.
namespace lightcone::trace {

/// The text of the Note that records a member's permanent removal. From then on, the member's Life
/// is NotStarted.
constexpr std::string_view removalNote = "was removed from the cluster";

/// The prefix of the reason that a removed node gives when it stops.
constexpr std::string_view removalReasonPrefix = "an operator has removed ";

/// Returns true if a node that stops with this reason was removed. The reason may quote a peer, so
/// the prefix can occur anywhere in the text.
bool isRemovalReason(std::string_view);

bool isRemoval(const RunInfo&, const Event&);

/// Returns true if the member had been removed at event `now`.
bool isRemoved(const Trace&, NodeId, EventId now);

/// Observes the events of a run, and tracks when a member may have taken steps that are missing
/// from the trace.
class StepCoverage
{
public:
    explicit StepCoverage(const RunInfo&);

    void observe(EventId, const Event&);

    /// Returns true if no step is missing from event `id` on.
    [[nodiscard]] bool isCompleteSince(EventId id) const { return m_lastIncomplete < id; }

private:
    struct Member
    {
        bool isSilent = false;
        bool isInGap = false;
        bool isDown = false;
    };

    /// Updates the flags of the event's node. Returns false if the event does not affect them.
    bool update(const Event&);

    const RunInfo* m_about;
    bool m_seesStart;
    bool m_isOfRealNodes;
    bool m_missesSteps = false;
    EventId m_lastIncomplete{};
    std::map<NodeId, Member> m_members; ///< only members that have been unobserved or down
};

} // namespace lightcone::trace
