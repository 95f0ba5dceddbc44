#pragma once

#include "engine/analysis/requests/mark_index.h"
#include "engine/analysis/requests/path.h"
#include "engine/analysis/requests/requests.h"

namespace lightcone::analysis::requests {

/// The segments of an interval, collected backwards from its end. The part from `earliest` to
/// `reached` is not yet covered.
struct PartialPath
{
    Instant earliest{};
    Instant reached{};
    std::vector<PathSegment> segments{}; ///< the latest first

    [[nodiscard]] bool isDone() const { return reached <= earliest; }

    /// Adds a segment that covers the time from `from` to `reached`, and moves `reached` back to
    /// `from`.
    void add(Instant from, PathSegment);
    void add(PartialPath part);
    /// Returns an empty path for the interval from `from` to `reached`.
    [[nodiscard]] PartialPath backTo(Instant from) const
    {
        return {std::max(from, earliest), reached};
    }
};

/// The data that a PathBuilder reads.
struct PathInputs
{
    const trace::Trace& trace;
    const RequestTracker& requests;
    const FaultConditions& conditions;
    const DisruptionLog& disruptions;
    const MarkIndex& marks;
    bool seesCauses = true;
    bool hasMarks = true;
};

/// Caches the cause of each reason mark, by the mark's index, because many requests depend on the
/// same belief.
using ReasonCache = std::map<std::uint32_t, CausePtr>;

/// A wait in which a node does not receive the messages that it needs from its peers.
struct PeerWait
{
    Wait wait{};
    Instant since{};
    MessageTypes messages{};
    /// The subject under which the peers mark their own waits.
    std::optional<NodeSubject> peerTopic{};
    bool isPassive = false; ///< true if the node only listens, and has sent no request
    bool hasFailed = false; ///< true if a timer ended the wait, so clock skew is a possible cause
};

/// Builds critical paths and causes by following messages and marks backwards in time. Each
/// PathBuilder answers one query, with a bounded amount of work.
class PathBuilder
{
public:
    PathBuilder(const PathInputs& evidence, const ReasonCache& known)
        : m_inputs(evidence)
        , m_knownReasons(known)
    {
    }

    /// Returns the request's path from the time at which a client began it. Defined in
    /// attempts.cpp.
    CriticalPath pathOf(const Request&, Instant now);

    /// Returns the cause of the subject's wait, failure or belief after the given event. Defined in
    /// failure_reasons.cpp.
    CausePtr findCause(const NodeSubject&, EventId, Instant now);

    /// Fills the path with segments that say what kept the peers from responding. Defined in
    /// peer_waits.cpp.
    void attributePeerWait(PartialPath&, const PeerWait&);

    ReasonCache newReasons; ///< the causes that this builder has computed

private:
    using Entries = std::span<const MarkIndex::Entry>;
    using Mark = trace::MarkLog::Entry;
    struct RequestAttempt;
    struct PeerBlockage;
    class VisitGuard;

    // attempts.cpp
    void followAttempt(PartialPath&, const RequestAttempt&, CriticalPath&);
    void followHolder(PartialPath&, const RequestAttempt&, NodeId holder);
    void followResponse(PartialPath&, const RequestAttempt&, EventId sent, CriticalPath&);
    void followRequest(PartialPath&, const RequestAttempt&, EventId arrival, EventId closing,
                       CriticalPath&);
    void followUnmarked(PartialPath&, const RequestAttempt&, EventId arrival);
    CausePtr whyRejected(const RequestAttempt&, bool needsGround);

    // path_builder.cpp
    EventId attributeTime(PartialPath&, const NodeSubject&, EventId closing, bool isNested = false);
    void attributeWait(PartialPath&, const NodeSubject&, Entries, EventId closing);
    void attributeIdleWait(PartialPath&, const NodeSubject&, Entries, EventId closing);
    void attributeWaitBehind(PartialPath&, const NodeSubject&, Entries, EventId closing);
    void attributeAcrossNodes(PartialPath&, const NodeSubject&, EventId closing);
    void followTriggers(PartialPath&, const NodeSubject&, EventId step);
    void addJointCauses(PartialPath&, const PeerWait&);
    void attributeTransit(PartialPath&, EventId send, EventId delivery);
    void attributeCpuWait(PartialPath&, NodeId, EventId marked);
    void attributeDiskWait(PartialPath&, EventId send);
    void addPauses(PartialPath&, NodeId) const;
    void addUnansweredAttempt(CriticalPath&, EventId timeout, Instant from) const;
    void addCrash(PartialPath&, NodeId, Instant since, EventId after) const;
    [[nodiscard]] Wait waitOf(const NodeSubject&, const Mark&) const;
    [[nodiscard]] PeerWait peerWaitOf(const NodeSubject&, Entries) const;
    [[nodiscard]] bool isCircularWait(const NodeSubject&, Entries) const;

    // failure_reasons.cpp
    CausePtr findCause(const NodeSubject&, Entries, Instant now);
    CausePtr whyWaiting(const NodeSubject&, Entries, Instant now, bool hasFailed);
    CausePtr causeOfReason(const NodeSubject&, Entries);
    CausePtr computeCauseOfReason(const NodeSubject&, Entries);
    [[nodiscard]] bool isBelief(const Mark&) const;
    CausePtr whyInferred(const NodeSubject& from, EventId step);
    CausePtr whyTriggered(const NodeSubject& theirs, EventId step);
    std::optional<CausePtr> whyFailed(NodeSubject, EventId step);

    // peer_waits.cpp
    void addBlocksOfNode(std::vector<PeerBlockage>&, const PeerWait&, NodeId peer,
                         Instant to) const;
    void addBlocksOfLink(std::vector<PeerBlockage>&, const PeerWait&, NodeId peer,
                         Instant to) const;
    void addBlocksOfWaits(std::vector<PeerBlockage>&, const PeerWait&, NodeId peer,
                          const PartialPath&);
    static PathSegment blockingSegmentAt(const std::vector<PeerBlockage>&, const PeerWait&,
                                         Instant at);

    [[nodiscard]] const Mark& markOf(const MarkIndex::Entry& entry) const
    {
        return m_inputs.trace.marks()[entry.mark];
    }
    /// Returns the mark that started the wait which is still open after the given entries, or
    /// nullptr if no wait is open.
    [[nodiscard]] const Mark* waitAfter(Entries entries) const
    {
        const auto place = entries.empty() ? 0 : entries.back().wait;
        return place != 0 ? &markOf(entries[place - 1]) : nullptr;
    }
    [[nodiscard]] Instant timeOf(const Mark& mark) const
    {
        return m_inputs.trace[EventId(mark.step)].at;
    }
    [[nodiscard]] bool isVisiting(const NodeSubject& topic) const
    {
        return std::ranges::count(m_visiting, topic) > 0;
    }
    bool takeStep() { return m_depth < maxDepth && --m_stepsLeft > 0; }

    static constexpr int maxDepth = 32;
    static constexpr int maxSteps = 4000; ///< per attempt

    PathInputs m_inputs;
    const ReasonCache& m_knownReasons;
    std::vector<NodeSubject> m_visiting;
    int m_depth = 0;
    int m_stepsLeft = maxSteps;
};

/// Registers a subject as being visited, so that the PathBuilder does not recurse into it again.
class PathBuilder::VisitGuard
{
public:
    VisitGuard(PathBuilder& walk, const NodeSubject& topic)
        : m_walk(walk)
    {
        walk.m_visiting.push_back(topic);
        ++walk.m_depth;
    }
    VisitGuard(const VisitGuard&) = delete;
    VisitGuard& operator=(const VisitGuard&) = delete;
    ~VisitGuard()
    {
        m_walk.m_visiting.pop_back();
        --m_walk.m_depth;
    }

private:
    PathBuilder& m_walk;
};

} // namespace lightcone::analysis::requests
