#pragma once

#include "engine/analysis/requests/mark_index.h"
#include "engine/analysis/requests/path.h"
#include "engine/analysis/requests/requests.h"

namespace lightcone::analysis::requests {

/// The legs of a stretch of time, collected from its end backwards.
struct PartialPath
{
    Instant earliest{};
    Instant reached{};
    std::vector<PathSegment> segments{}; ///< the latest first

    [[nodiscard]] bool isDone() const { return reached <= earliest; }

    /// The leg covers the time from `from` to where the way has reached.
    void add(Instant from, PathSegment);
    void add(PartialPath part);
    /// An empty way for the next part.
    [[nodiscard]] PartialPath backTo(Instant from) const { return {std::max(from, earliest), reached}; }
};

/// What a walk reads.
struct Evidence
{
    const trace::Trace& trace;
    const Requests& requests;
    const Conditions& conditions;
    const DisruptionLog& disruptions;
    const MarkIndex& marks;
    bool seesCauses = true;
    bool hasMarks = true;
};

/// The causes of grounds, by the numbers of their marks. Many requests meet the same belief.
using ReasonCache = std::map<std::uint32_t, CausePtr>;

/// A node that does not hear what it needs from its peers.
struct Stall
{
    Wait wait{};
    Instant since{};
    MessageTypes messages{};
    std::optional<Topic> theirs{}; ///< under which the peers mark their own waits
    bool isPassive = false; ///< it has asked nothing
    bool hasFailed = false; ///< a timer has ended it, so a wrong clock can be the cause
};

/// Follows time backwards through messages and marks. One walk answers one question, with a bounded
/// amount of work.
class Walk
{
public:
    Walk(const Evidence& evidence, const ReasonCache& known)
        : m_in(evidence)
        , m_known(known)
    {
    }

    /// From when a client began it. tries.cpp
    Path pathOf(const Request&, Instant now);

    /// Why a topic waits, has failed or is believed after that event. grounds.cpp
    CausePtr why(const Topic&, EventId, Instant now);

    /// Fills the way with what kept the peers from answering. stalls.cpp
    void explain(PartialPath&, const Stall&);

    ReasonCache found; ///< by this walk

private:
    using Entries = std::span<const MarkIndex::Entry>;
    using Mark = trace::Marks::Entry;
    struct Try;
    struct Block;
    class Visit;

    // tries.cpp
    void followTry(PartialPath&, const Try&, Path&);
    void followHolder(PartialPath&, const Try&, NodeId holder);
    void followAnswer(PartialPath&, const Try&, EventId sent, Path&);
    void followRequest(PartialPath&, const Try&, EventId arrival, EventId closing, Path&);
    void followUnmarked(PartialPath&, const Try&, EventId arrival);
    CausePtr whyAnswered(const Try&, bool needsGround);

    // walk.cpp
    EventId attributeTime(PartialPath&, const Topic&, EventId closing, bool isNested = false);
    void attributeWait(PartialPath&, const Topic&, Entries, EventId closing);
    void attributeIdleWait(PartialPath&, const Topic&, Entries, EventId closing);
    void attributeWaitBehind(PartialPath&, const Topic&, Entries, EventId closing);
    void attributeAcrossNodes(PartialPath&, const Topic&, EventId closing);
    void followTriggers(PartialPath&, const Topic&, EventId step);
    void addJointCauses(PartialPath&, const Stall&);
    void travel(PartialPath&, EventId send, EventId delivery);
    void waitForCpu(PartialPath&, NodeId, EventId marked);
    void waitForDisk(PartialPath&, EventId send);
    void addPauses(PartialPath&, NodeId) const;
    void addCrash(PartialPath&, NodeId, Instant since, EventId after) const;
    [[nodiscard]] Wait waitOf(const Topic&, const Mark&) const;
    [[nodiscard]] Stall stallOf(const Topic&, Entries) const;
    [[nodiscard]] bool waitsForVisitor(const Topic&, Entries) const;

    // grounds.cpp
    CausePtr why(const Topic&, Entries, Instant now);
    CausePtr whyWaiting(const Topic&, Entries, Instant now, bool hasFailed);
    CausePtr causeOfReason(const Topic&, Entries);
    CausePtr computeCauseOfReason(const Topic&, Entries);
    [[nodiscard]] bool isBelief(const Mark&) const;
    CausePtr whyInferred(const Topic& from, EventId step);
    CausePtr whyTriggered(const Topic& theirs, EventId step);
    std::optional<CausePtr> whyFailed(Topic, EventId step);

    // stalls.cpp
    void addBlocksOfNode(std::vector<Block>&, const Stall&, NodeId peer, Instant to) const;
    void addBlocksOfLink(std::vector<Block>&, const Stall&, NodeId peer, Instant to) const;
    void addBlocksOfWaits(std::vector<Block>&, const Stall&, NodeId peer, const PartialPath&);
    static PathSegment coverOf(const std::vector<Block>&, const Stall&, Instant at);

    [[nodiscard]] const Mark& markOf(const MarkIndex::Entry& entry) const
    {
        return m_in.trace.marks()[entry.mark];
    }
    /// The mark that began the wait that holds after these; nullptr if none does.
    [[nodiscard]] const Mark* waitAfter(Entries entries) const
    {
        const auto place = entries.empty() ? 0 : entries.back().wait;
        return place != 0 ? &markOf(entries[place - 1]) : nullptr;
    }
    [[nodiscard]] Instant timeOf(const Mark& mark) const
    {
        return m_in.trace[EventId(mark.step)].at;
    }
    [[nodiscard]] bool isVisiting(const Topic& topic) const
    {
        return std::ranges::count(m_visiting, topic) > 0;
    }
    bool mayGoOn() { return m_depth < deepest && --m_work > 0; }

    static constexpr int deepest = 32;
    static constexpr int maxSteps = 4000; ///< for each try

    Evidence m_in;
    const ReasonCache& m_known;
    std::vector<Topic> m_visiting;
    int m_depth = 0;
    int m_work = maxSteps;
};

/// Keeps a walk from going in circles while it explains a topic.
class Walk::Visit
{
public:
    Visit(Walk& walk, const Topic& topic)
        : m_walk(walk)
    {
        walk.m_visiting.push_back(topic);
        ++walk.m_depth;
    }
    Visit(const Visit&) = delete;
    Visit& operator=(const Visit&) = delete;
    ~Visit()
    {
        m_walk.m_visiting.pop_back();
        --m_walk.m_depth;
    }

private:
    Walk& m_walk;
};

} // namespace lightcone::analysis::requests
