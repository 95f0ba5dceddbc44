#pragma once

#include "engine/analysis/requests/conditions.h"

#include <optional>
#include <set>

namespace lightcone::analysis::requests {

/// Consecutive messages of one type on one link that were dropped or delayed by the same root
/// cause, or consecutive slow syncs of a disk.
struct Disruption
{
    RootCause rootCause{};
    Instant firstSentAt{}; ///< when the first affected message was sent
    Instant lastSentAt{}; ///< when the last affected message was sent
    Instant recoveredAt = Instant::max(); ///< when messages got through again
    Duration maxDelay{}; ///< zero for dropped messages
};

/// A filter of message types, by tag. An empty list matches all types.
using MessageTypes = std::vector<std::uint16_t>;

/// Records the actual effects of faults on messages and writes.
class DisruptionLog
{
public:
    DisruptionLog(const trace::Trace&, const FaultConditions&);

    void observe(EventId, const trace::Event&);

    [[nodiscard]] RootCause whyDropped(EventId drop) const;

    /// Returns why a message was still in flight at `until`, or nullopt if no fault delayed it.
    [[nodiscard]] std::optional<RootCause> whyLate(EventId send, Instant until) const;

    /// Returns the disruptions on the link that overlap [from, to]. A long result keeps only its
    /// first and last entries.
    [[nodiscard]] std::vector<Disruption>
    onLink(NodeId sender, NodeId receiver, const MessageTypes&, Instant from, Instant to) const;
    [[nodiscard]] std::vector<Disruption> onDisk(NodeId, Instant from, Instant to) const;

    /// Returns true if a real node sent messages of these types to `receiver` during the given slow
    /// sync.
    [[nodiscard]] bool sentDuringSync(const Disruption& sync, NodeId receiver,
                                      const MessageTypes&) const;

    /// Returns how many messages the fault has dropped or delayed.
    [[nodiscard]] std::uint64_t affectedMessageCount(EventId fault) const;

    /// A dropped message can explain a wait for at most this long after it was sent.
    static constexpr Duration maxDropEffect = std::chrono::seconds(1);

private:
    struct TypeDisruptions
    {
        std::vector<Disruption> dropped{};
        std::vector<Disruption> late{};
        std::set<EventId> inFlight{}; ///< messages that a fault may be delaying
    };
    using Link = std::map<std::uint16_t, TypeDisruptions>;

    /// The syncs of a real node, which can be slow without an injected fault.
    struct RealDisk
    {
        EventId newest{}; ///< the latest forced write that is not yet durable, if any
        Instant since{}; ///< when the current sync began
        Instant stepped{};
        Duration longestGap{}; ///< the longest gap between the node's steps in the current sync
        std::vector<Disruption> slow{};
        /// The receivers and types of the messages that were sent without waiting for a sync. Keyed
        /// by the start of each slow sync, and of the current sync.
        std::map<Instant, std::set<std::pair<NodeId, std::uint16_t>>> overtaking{};
    };

    void observeSend(EventId, const trace::Event&);
    void observeDeliver(const trace::Event&);
    void observeDrop(EventId, const trace::Event&);
    void observeDisk(EventId, const trace::Event&);
    void observeRealDisk(EventId, const trace::Event&);
    [[nodiscard]] EventId faultOfLoss(const trace::Event& send, Instant dropped) const;
    [[nodiscard]] bool mayDelay(const trace::Event& send) const;

    const trace::Trace* m_trace;
    const FaultConditions* m_conditions;
    bool m_hasRealDisks;
    std::map<std::pair<NodeId, NodeId>, Link> m_links;
    std::map<NodeId, std::vector<Disruption>> m_disks;
    std::map<NodeId, RealDisk> m_realDisks;
    std::map<NodeId, EventId> m_forced; ///< each slow disk's latest forced write
    std::map<EventId, EventId> m_delayed; ///< maps a message to the Act that delayed it
    std::map<EventId, std::vector<EventId>> m_hits; ///< by fault: one event per affected message
    Duration m_travel{}; ///< the total transit time of m_travels messages that no fault delayed
    std::int64_t m_travels = 0;
};

/// Returns the Send of a delivered or dropped message, or EventId {} if the trace does not contain
/// it.
EventId sendOf(const trace::Trace&, EventId arrival);

} // namespace lightcone::analysis::requests
