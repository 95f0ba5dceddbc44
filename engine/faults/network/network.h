#pragma once

#include "engine/core/dice.h"
#include "engine/faults/network/faults.h"
#include "engine/faults/network/link_model.h"
#include "engine/trace/region.h"
#include "engine/trace/state.h"

#include <boost/container/flat_set.hpp>

#include <map>
#include <memory>
#include <string_view>
#include <utility>
#include <variant>

namespace lightcone::faults::network {

using NetworkFault =
    std::variant<Cut, Heal, Partition, Isolate, Rejoin, HealAll, ChangeNetwork, ChangeLink,
                 ResetLink, ResetNetwork, AddRule, RemoveRule, ClearRules>;

/// Converts nanoseconds to a Duration, capped at one year so that instants do not overflow.
Duration queueTime(double nanoseconds);

/// What the network does to one message. The outcome ignores cuts: call isCut() when the message
/// arrives.
struct DeliveryOutcome
{
    std::optional<trace::DropReason> lost{};
    Instant due{};
    std::uint32_t heldBy = 0; ///< the id of the rule that holds the message; 0 if none does
    bool isDuplicated = false;
};

/// The links of a cluster with their cuts, settings and rules. Simulated nodes, hosted programs and
/// real nodes all use this class. Each link has its own random generator, so that traffic on one
/// link does not change the delivery outcomes on another.
class Network
{
public:
    enum class Kind : std::uint8_t {
        /// All endpoints are known from the start. Each link delivers its messages in order.
        Closed,
        /// Only the members are known in advance. As in Maelstrom, messages with different
        /// latencies overtake each other, and a client's links are perfect unless a fault names
        /// them.
        Open,
    };

    struct ActiveRule
    {
        std::uint32_t id = 0; ///< never reused
        std::uint32_t timesApplied = 0;
        Rule rule{};
        std::string name{}; ///< may be empty
    };

    /// One consequence of a fault.
    struct FaultEffect
    {
        trace::Kind kind = trace::Kind::Link;
        NodeId from{};
        NodeId to{};
        std::uint8_t detail = 0;
        node::PayloadPtr payload{};
        std::uint32_t releases = 0; ///< the id of a removed rule, whose held messages are released

        [[nodiscard]] trace::Event event(EventId cause, Instant at) const
        {
            return {cause, at, from, to, kind, detail, 0, {}, payload};
        }
    };

    /// `ends` lists the members, followed by the clients.
    Network(std::vector<NodeId> ends, const LinkModel& plan, const Dice&, Kind = Kind::Closed);

    /// Applies a fault and returns its effects, in order. Links and rules that do not exist are
    /// skipped.
    std::vector<FaultEffect> apply(const NetworkFault&);

    /// Describes how the end of a link's queue has moved after a change of bandwidth.
    struct QueueShift
    {
        NodeId from{};
        NodeId to{};
        Instant now{};
        Instant oldEnd{};
        Instant end{};

        /// Maps a time that was planned on this link to its new time. The mapping preserves order.
        [[nodiscard]] Instant moved(Instant) const;
    };

    /// Decides the delivery outcome of a message that is sent now. `bytes` matters only if
    /// hasBandwidthLimit() is true for the link. `handOver` is the time that the sender needs to
    /// pass the last byte to the link.
    DeliveryOutcome send(NodeId from, NodeId to, std::string_view type, Instant now,
                         std::size_t bytes = 0, Duration handOver = {});

    /// Returns when the last queued byte leaves on a link with a bandwidth limit.
    [[nodiscard]] Instant queueEndOf(NodeId from, NodeId to);

    /// Discards the bytes that are still queued on the link. The messages that have already left
    /// arrive by `lastArrival`.
    void dropQueue(NodeId from, NodeId to, Instant now, Instant lastArrival);

    /// Reschedules the queued bytes at each link's current bandwidth, and returns the shifts. Only
    /// for Kind::Closed.
    std::vector<QueueShift> requeue(Instant now);

    /// Closes the connection from `from` to `to`. Its queue is discarded, and messages that are
    /// sent within `reconnectDelay` are lost.
    void close(NodeId from, NodeId to, Instant now);
    static constexpr Duration reconnectDelay = std::chrono::milliseconds(20);

    /// Draws a random latency for the link, without regard to the order of its messages.
    Duration drawLatency(NodeId from, NodeId to);

    /// Copies the cuts, settings and rules of another network of the same members.
    void copyFaultsFrom(const Network& other);

    /// Sets the regions. The latency between two regions is added to the messages between them.
    /// Only for Kind::Closed.
    void setRegions(const std::vector<trace::Region>&);

    /// Draws all further random numbers from the given generator.
    void reseed(const Dice&);

    /// Replaces the list of members. Only for Kind::Open.
    void setMembers(std::vector<NodeId>);

    [[nodiscard]] bool isCut(NodeId from, NodeId to) const
    {
        return !m_cuts.empty() && m_cuts.contains({from, to});
    }
    [[nodiscard]] bool hasBandwidthLimit(NodeId from, NodeId to) const
    {
        return (m_defaultModel.bandwidth != unlimited || !m_changes.empty()) && from != to
            && model(from, to).bandwidth != unlimited;
    }
    [[nodiscard]] bool hasCuts() const { return !m_cuts.empty(); }
    [[nodiscard]] bool isChanged() const { return !m_change.empty() || !m_changes.empty(); }
    [[nodiscard]] const std::vector<ActiveRule>& rules() const { return m_rules; }
    [[nodiscard]] LinkModel model(NodeId from, NodeId to) const;

    /// Returns the memory that a copy of the network needs for the links.
    [[nodiscard]] std::size_t memoryUsage() const;

    /// Returns the links that are cut or changed. If there are many clients, a change of the whole
    /// network omits the links between clients, which carry no messages.
    [[nodiscard]] std::vector<trace::LinkState> links() const;

    /// Returns the index of the rule with this name or number (counted from 1), or nullopt if there
    /// is none.
    [[nodiscard]] std::optional<std::size_t> findRule(std::string_view nameOrNumber) const;

private:
    using Link = std::pair<NodeId, NodeId>; ///< from, to
    struct LinkTraffic
    {
        Dice dice;
        Instant lastArrival{};
        Instant queueEnd{}; ///< when the last byte that was sent so far leaves
        Bandwidth queuedAt = unlimited; ///< the bandwidth with which queueEnd was computed
        Instant closedUntil{};
    };
    struct RegionMap
    {
        std::vector<trace::Region> regions;
        std::vector<std::size_t> regionOfEnd;
    };
    struct FaultApplier;

    [[nodiscard]] std::size_t indexOf(NodeId) const;
    [[nodiscard]] Duration regionLatency(NodeId from, NodeId to) const;
    [[nodiscard]] bool isPerfect(NodeId from, NodeId to) const;
    [[nodiscard]] LinkTraffic unusedTraffic(NodeId from, NodeId to) const;
    LinkTraffic& trafficOn(NodeId from, NodeId to);
    const ActiveRule* ruleFor(NodeId from, NodeId to, std::string_view type, Dice&);

    Kind m_kind;
    std::shared_ptr<const std::vector<NodeId>> m_ends;
    std::shared_ptr<const RegionMap> m_placement; ///< nullptr if there are no regions
    Dice m_dice;
    LinkModel m_plan;
    LinkChange m_change; ///< the change to the whole network
    LinkModel m_defaultModel; ///< m_plan with m_change applied
    std::map<Link, LinkChange> m_changes;
    boost::container::flat_set<Link> m_cuts;
    /// The links among this many first endpoints are in m_table, for speed.
    std::size_t m_tabledEnds;
    std::vector<LinkTraffic> m_table; ///< indexed by the positions of both endpoints
    std::map<Link, LinkTraffic> m_otherTraffic; ///< created at a link's first use
    std::vector<ActiveRule> m_rules;
    std::uint32_t m_ruleIds = 0;
};

} // namespace lightcone::faults::network
