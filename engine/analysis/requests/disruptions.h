#pragma once

#include "engine/analysis/requests/conditions.h"

#include <optional>
#include <set>

namespace lightcone::analysis::requests {

/// Messages of one type on one link that the same obstacle has hit in a row, or slow syncs.
struct Disruption
{
    RootCause rootCause{};
    Instant firstSentAt{}; ///< when the first was sent
    Instant lastSentAt{}; ///< when the last was sent
    Instant recoveredAt = Instant::max(); ///< when one arrived after that
    Duration maxDelay{}; ///< the longest; zero for those that were dropped
};

/// The types of messages that matter, by tag. Empty: all.
using MessageTypes = std::vector<std::uint16_t>;

/// What faults have really done to messages and writes.
class DisruptionLog
{
public:
    DisruptionLog(const trace::Trace&, const FaultConditions&);

    void observe(EventId, const trace::Event&);

    [[nodiscard]] RootCause whyDropped(EventId drop) const;

    /// Why a message was still under way at that instant; nothing if no fault held it up.
    [[nodiscard]] std::optional<RootCause> whyLate(EventId send, Instant until) const;

    /// Those between two members that touch this time. Of very many, the first and the last few.
    [[nodiscard]] std::vector<Disruption>
    onLink(NodeId sender, NodeId receiver, const MessageTypes&, Instant from, Instant to) const;
    [[nodiscard]] std::vector<Disruption> onDisk(NodeId, Instant from, Instant to) const;

    /// Whether messages of these types have left a real node during that slow sync.
    [[nodiscard]] bool sentDuringSync(const Disruption& sync, NodeId receiver,
                                      const MessageTypes&) const;

    /// How many messages a fault has dropped or delayed.
    [[nodiscard]] std::uint64_t affectedMessageCount(EventId fault) const;

    /// A dropped message explains a silence for at most this long after it was sent.
    static constexpr Duration maxDropEffect = std::chrono::seconds(1);

private:
    struct TypeDisruptions
    {
        std::vector<Disruption> dropped{};
        std::vector<Disruption> late{};
        std::set<EventId> inFlight{}; ///< that a fault may hold up
    };
    using Link = std::map<std::uint16_t, TypeDisruptions>;

    /// The syncs of a real node, which can be slow without any act.
    struct RealDisk
    {
        EventId newest{}; ///< of the forced writes that wait; none if none does
        Instant since{}; ///< when the present sync began
        Instant stepped{};
        Duration longestGap{}; ///< between the node's steps since then
        std::vector<Disruption> slow{};
        /// By the beginning of a slow or the present sync: the receivers and types of messages that
        /// did not wait for it.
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
    std::map<NodeId, EventId> m_forced; ///< the newest forced write on a slow disk
    std::map<EventId, EventId> m_delayed; ///< the act, by the message that it has delayed
    std::map<EventId, std::vector<EventId>> m_hits; ///< by fault: the Drop or Deliver events
    Duration m_travel{}; ///< the sum over m_travels messages that no fault has held up
    std::int64_t m_travels = 0;
};

/// The Send of a message that has arrived or was dropped; none if the trace does not have it.
EventId sendOf(const trace::Trace&, EventId arrival);

} // namespace lightcone::analysis::requests
