/// This file explains why too few peers responded, by finding the fewest faults that blocked enough
/// of them.

#include "engine/analysis/requests/path_builder.h"

namespace lightcone::analysis::requests {

/// How directly the evidence shows that a peer could not respond, from strongest to weakest. Weaker
/// evidence is used only where stronger evidence does not block enough peers.
enum class EvidenceStrength : std::uint8_t {
    Certain, ///< the peer was down, paused or cut off
    Waiting, ///< the peer was itself waiting
    Dropped,
    Past, ///< stronger evidence ended earlier in this wait, and the retry was still to come
    Delayed,
    Earlier, ///< the last message before this wait was dropped
    Clock,
    Routine, ///< the peer was busy, without any fault
    None,
};

/// The approximate time that a message needs to run into a fault.
constexpr Duration lead = std::chrono::milliseconds(20);

namespace {

/// Returns whether the root cause is a real node's slow disk that no injected fault explains.
bool isMeasuredDisk(const RootCause& rootCause)
{
    return rootCause.kind == RootCause::Kind::SlowDisk && !rootCause.fault;
}

} // namespace

/// An interval in which one peer was prevented from responding.
struct PathBuilder::PeerBlockage
{
    NodeId peer{};
    EvidenceStrength strength = EvidenceStrength::Certain;
    Instant from{};
    Instant to{};
    PathSegment segment{};

    PeerBlockage(NodeId whom, EvidenceStrength how, PathSegment part)
        : peer(whom)
        , strength(how)
        , from(part.from)
        , to(part.to)
        , segment(std::move(part))
    {
    }
    PeerBlockage(NodeId whom, EvidenceStrength how, Instant begin, Instant end,
                 const RootCause& rootCause)
        : PeerBlockage(whom, how,
                       {PathSegment::Kind::Silence, {}, {}, {}, causeOf(rootCause), begin, end})
    {
    }

    [[nodiscard]] EvidenceStrength strengthAt(Instant at) const
    {
        if (at < from || (at >= to && !hasRootCauses(segment.cause))) {
            return EvidenceStrength::None;
        }
        return at < to ? strength : std::max(strength, EvidenceStrength::Past);
    }
};

void PathBuilder::addBlocksOfNode(std::vector<PeerBlockage>& blocks, const PeerWait& peerWait,
                                  NodeId peer, Instant to) const
{
    using Is = FaultCondition::Kind;
    using By = RootCause::Kind;
    const auto self = peerWait.wait.node;
    const auto since = peerWait.since + Duration(1);
    const auto add = [&](Is is, By by, EvidenceStrength strength, NodeId node, NodeId other = {}) {
        const auto all = m_inputs.conditions.during(since, to, is, node, other);
        for (const auto& each : all.last(std::min<std::size_t>(all.size(), 8))) {
            blocks.emplace_back(peer, strength, each.from, each.to,
                                RootCause{by, node, other, each.fault, each.event});
        }
    };
    add(Is::Down, By::Down, EvidenceStrength::Certain, peer);
    add(Is::Paused, By::Paused, EvidenceStrength::Certain, peer);
    // A cut can block a peer without a Drop event: a proxy may hold the bytes, or the peer may not
    // have sent anything yet.
    if (peerWait.isPassive || !m_inputs.hasMarks) {
        add(Is::Cut, By::Cut,
            m_inputs.hasMarks ? EvidenceStrength::Earlier : EvidenceStrength::Waiting, peer, self);
    }
    if (!peerWait.isPassive && !m_inputs.hasMarks) {
        add(Is::Cut, By::Cut, EvidenceStrength::Waiting, self, peer);
        add(Is::ProtocolDefined, By::Operator, EvidenceStrength::Delayed, peer);
    }
    add(Is::Rejoining, By::Rejoining, EvidenceStrength::Dropped, peer);
    if (!peerWait.hasFailed) {
        return;
    }
    for (const auto node : {self, peer}) {
        for (const auto& each : m_inputs.conditions.during(since, to, Is::Clock, node)) {
            const auto rate = node == self ? each.clock.rate : 1 / each.clock.rate;
            const bool jumps = node == self && (each.from >= since || each.to <= to)
                && std::chrono::abs(each.clock.offset) >= (to - since) / 4;
            if (rate >= 1.5 || jumps) {
                blocks.emplace_back(peer, EvidenceStrength::Clock, peerWait.since, to,
                                    RootCause{By::Clock, node, {}, each.fault, each.event});
            }
        }
    }
}

void PathBuilder::addBlocksOfLink(std::vector<PeerBlockage>& blocks, const PeerWait& peerWait,
                                  NodeId peer, Instant to) const
{
    const auto self = peerWait.wait.node;
    const auto notable = std::min((to - peerWait.since) / 5, 2 * lead);
    const auto add = [&](const Disruption& disruption) {
        const auto& rootCause = disruption.rootCause;
        if (rootCause.onlyDelays()) {
            if (disruption.maxDelay >= notable) {
                const bool isEnough = (peerWait.hasFailed || disruption.maxDelay > 10 * lead)
                    && disruption.maxDelay >= (to - peerWait.since) / 2;
                blocks.emplace_back(
                    peer, isEnough ? EvidenceStrength::Waiting : EvidenceStrength::Delayed,
                    disruption.firstSentAt, disruption.recoveredAt, rootCause);
            }
            return;
        }
        if (disruption.lastSentAt >= peerWait.since) {
            blocks.emplace_back(peer, EvidenceStrength::Dropped, disruption.firstSentAt,
                                disruption.recoveredAt, rootCause);
        } else if (disruption.recoveredAt > peerWait.since) {
            blocks.emplace_back(peer, EvidenceStrength::Earlier, disruption.firstSentAt,
                                disruption.recoveredAt, rootCause);
        }
        for (const auto& cut : m_inputs.conditions.during(
                 peerWait.since, to, FaultCondition::Kind::Cut, rootCause.node, rootCause.peer)) {
            if (cut.fault == rootCause.fault) {
                blocks.emplace_back(peer, EvidenceStrength::Certain, cut.from, cut.to, rootCause);
            }
        }
    };
    const auto addFrom = [&](NodeId sender, NodeId receiver) {
        std::ranges::for_each(
            m_inputs.disruptions.onLink(sender, receiver, peerWait.messages, peerWait.since, to),
            add);
        for (const auto& sync : m_inputs.disruptions.onDisk(sender, peerWait.since, to)) {
            // A node that waits for a single peer, such as its leader, may have nothing to send.
            // Its own slow disk then does not explain the wait.
            const bool mayOnlyListen = sender != peer && peerWait.wait.peers.size() == 1;
            if (!isMeasuredDisk(sync.rootCause)
                || !(mayOnlyListen
                     || m_inputs.disruptions.sentDuringSync(sync, receiver, peerWait.messages))) {
                add(sync);
            }
        }
    };
    if (!peerWait.isPassive && peer != self) {
        addFrom(self, peer);
    }
    addFrom(peer, self);
}

void PathBuilder::addBlocksOfWaits(std::vector<PeerBlockage>& blocks, const PeerWait& peerWait,
                                   NodeId peer, const PartialPath& partial)
{
    const auto topic = peerWait.peerTopic->onNode(peer);
    if (isVisiting(topic) || m_inputs.marks.before(topic, partial.reached).empty()) {
        return;
    }
    PartialPath theirs{std::max(peerWait.since, partial.earliest - DisruptionLog::maxDropEffect),
                       partial.reached};
    attributeTime(theirs, topic, {});
    // A pause of a real node is invisible in the trace. The other nodes then wait for each other's
    // disks, but those disks are not the reason why the quorum is missing, so they are ignored.
    const auto isOthersDisk = [&](const RootCause& each) {
        return isMeasuredDisk(each) && each.node != peer;
    };
    for (auto& segment : theirs.segments) {
        if (segment.cause && peerWait.wait.peers.size() > peerWait.wait.needed
            && std::ranges::any_of(segment.cause->rootCauses, isOthersDisk)) {
            continue;
        }
        const bool isBusy =
            segment.kind >= PathSegment::Kind::Work && segment.kind <= PathSegment::Kind::Lock;
        if (segment.cause && segment.kind != PathSegment::Kind::Stopped) {
            const auto strength = isBusy        ? EvidenceStrength::Waiting
                : !hasRootCauses(segment.cause) ? EvidenceStrength::Routine
                : segment.kind == PathSegment::Kind::Unknown || segment.length() < lead
                ? EvidenceStrength::Earlier
                : EvidenceStrength::Waiting;
            blocks.emplace_back(peer, strength, std::move(segment));
        }
    }
}

/// Returns the segment that explains the wait at the given time. The segment has no cause if enough
/// peers were free to respond.
PathSegment PathBuilder::blockingSegmentAt(const std::vector<PeerBlockage>& blocks,
                                           const PeerWait& peerWait, Instant at)
{
    const auto& wait = peerWait.wait;
    const auto tooMany =
        wait.peers.size() + 1 - std::clamp<std::size_t>(wait.needed, 1, wait.peers.size());
    std::vector<const PeerBlockage*> usable;
    std::set<NodeId> blocked;
    for (int strength = 0;
         strength < static_cast<int>(EvidenceStrength::None) && blocked.size() < tooMany;
         ++strength) {
        const auto first = std::ssize(usable);
        for (const auto& block : blocks) {
            if (static_cast<int>(block.strengthAt(at)) == strength) {
                usable.push_back(&block);
                blocked.insert(block.peer);
            }
        }
        // Prefer blockages that are still active. Among those, prefer the oldest, because it
        // blocked the peer before the others began.
        std::stable_sort(usable.begin() + first, usable.end(),
                         [&](const PeerBlockage* one, const PeerBlockage* other) {
                             return std::pair(std::min(other->to, at), one->from)
                                 < std::pair(std::min(one->to, at), other->from);
                         });
    }
    PathSegment segment{PathSegment::Kind::Silence, wait.node, {}, wait.step};
    if (blocked.size() < tooMany) {
        return segment;
    }
    std::set<NodeId> hindered;
    for (const auto* block : usable) {
        if (hasRootCauses(block->segment.cause)) {
            hindered.insert(block->peer);
        }
    }
    for (blocked.clear(); blocked.size() < tooMany;) {
        std::map<FaultIds, std::set<NodeId>> reach;
        for (const auto* block : usable) {
            reach[block->segment.cause->faults].insert(block->peer);
        }
        const auto* best = *std::ranges::max_element(usable, {}, [&](const PeerBlockage* block) {
            return std::pair(
                std::min(reach[block->segment.cause->faults].size(), tooMany - blocked.size()),
                hasRootCauses(block->segment.cause));
        });
        if (blocked.empty() && best->segment.node && at < best->to) {
            segment = best->segment;
        }
        for (const auto* block : usable) {
            if (block->segment.cause->faults == best->segment.cause->faults
                && blocked.insert(block->peer).second) {
                segment.cause = mergeCauses(segment.cause, block->segment.cause);
            }
        }
        std::erase_if(usable,
                      [&](const PeerBlockage* block) { return blocked.contains(block->peer); });
    }
    // Real disks are often slow. If they block too few peers to explain the wait, the real cause
    // was not observed.
    if (hindered.size() < tooMany && hasRootCauses(segment.cause)
        && std::ranges::all_of(segment.cause->rootCauses, isMeasuredDisk)) {
        return {PathSegment::Kind::Silence, wait.node, {}, wait.step};
    }
    return segment;
}

void PathBuilder::attributePeerWait(PartialPath& partial, const PeerWait& peerWait)
{
    constexpr std::size_t maxSlices = 24;
    if (partial.isDone() || peerWait.wait.peers.empty() || !takeStep()) {
        partial.add(partial.earliest,
                    {PathSegment::Kind::Silence,
                     peerWait.wait.node,
                     {},
                     peerWait.wait.step,
                     prependWait(peerWait.wait, {})});
        return;
    }
    std::vector<PeerBlockage> blocks;
    for (const auto peer : peerWait.wait.peers) {
        addBlocksOfNode(blocks, peerWait, peer, partial.reached);
        addBlocksOfLink(blocks, peerWait, peer, partial.reached);
        if (peerWait.peerTopic) {
            addBlocksOfWaits(blocks, peerWait, peer, partial);
        }
    }
    std::set<Instant> edges{partial.earliest};
    for (const auto& block : blocks) {
        for (const auto edge : {block.from, block.to}) {
            if (edge > partial.earliest && edge < partial.reached) {
                edges.insert(edge);
            }
        }
    }
    const auto shortest = edges.size() > maxSlices
        ? (partial.reached - partial.earliest) / static_cast<int>(maxSlices)
        : Duration();
    PartialPath slices = partial.backTo(partial.earliest);
    for (auto edge = edges.rbegin(); edge != edges.rend(); ++edge) {
        if (*edge > partial.earliest && slices.reached - *edge < shortest) {
            continue;
        }
        auto pathSegment =
            blockingSegmentAt(blocks, peerWait, *edge + (slices.reached - *edge) / 2);
        auto* later = slices.segments.empty() ? nullptr : &slices.segments.back();
        const bool isSame = later != nullptr && later->kind == pathSegment.kind
            && later->node == pathSegment.node
            && (pathSegment.cause && later->cause
                    ? std::ranges::is_permutation(pathSegment.cause->rootCauses,
                                                  later->cause->rootCauses,
                                                  &RootCause::hasSameSource)
                    : !pathSegment.cause
                        && (!later->cause || slices.reached - peerWait.since < lead));
        if (isSame) {
            slices.reached = later->from = *edge;
        } else {
            slices.add(*edge, std::move(pathSegment));
        }
    }
    const auto clock = std::ranges::find(blocks, EvidenceStrength::Clock, &PeerBlockage::strength);
    for (auto& segment : slices.segments) {
        segment.cause =
            prependWait(peerWait.wait,
                        withIncidentalFaults(
                            segment.cause, clock != blocks.end() ? clock->segment.cause : nullptr));
    }
    partial.add(std::move(slices));
}

} // namespace lightcone::analysis::requests
