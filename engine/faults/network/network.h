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

/// At most a year, so that instants do not overflow.
Duration queueTime(double nanoseconds);

/// What the network does to one message. Cuts are not part of it: ask when the message arrives.
struct DeliveryOutcome
{
    std::optional<trace::DropReason> lost{};
    Instant due{};
    std::uint32_t heldBy = 0; ///< the id of a rule
    bool isDuplicated = false;
};

/// The links of a cluster with their cuts, settings and rules. Simulated nodes, hosted programs and
/// real nodes all use it. Each link has its own dice, so that messages on one link do not change
/// the fate of those on another.
class Network
{
public:
    enum class Kind : std::uint8_t {
        /// All ends are known from the start. A link keeps the order of its messages.
        Closed,
        /// Only the members are known. As in Maelstrom, messages with different latencies overtake
        /// each other, and the links of clients are perfect unless they are changed by name.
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
        std::uint32_t releases = 0; ///< the id of a removed rule, whose held messages go on

        [[nodiscard]] trace::Event event(EventId cause, Instant at) const
        {
            return {cause, at, from, to, kind, detail, 0, {}, payload};
        }
    };

    /// ends: the members, then the clients.
    Network(std::vector<NodeId> ends, const LinkModel& plan, const Dice&, Kind = Kind::Closed);

    /// Returns what has changed, in order. Links and rules that do not exist are left out.
    std::vector<FaultEffect> apply(const NetworkFault&);

    /// The queue of a link whose bandwidth has changed: it now ends at another time.
    struct QueueShift
    {
        NodeId from{};
        NodeId to{};
        Instant now{};
        Instant oldEnd{};
        Instant end{};

        /// The new time of something that was planned on this link. Order is kept.
        [[nodiscard]] Instant moved(Instant) const;
    };

    /// Decides the fate of a message of that type that is sent now. Its size matters only if the
    /// link isNarrow(). Its sender needs `handOver` to pass the last byte to the link.
    DeliveryOutcome send(NodeId from, NodeId to, std::string_view type, Instant now,
                         std::size_t bytes = 0, Duration handOver = {});

    /// When the last byte that was sent on a narrow link leaves.
    [[nodiscard]] Instant queueEndOf(NodeId from, NodeId to);

    /// Forgets what has not left yet. The rest has arrived by `lastArrival`.
    void dropQueue(NodeId from, NodeId to, Instant now, Instant lastArrival);

    /// Lets what waits in queues leave at the links' present bandwidths. Only for a closed network.
    std::vector<QueueShift> requeue(Instant now);

    /// Closes the connection that carries this direction. Its queue is gone, and what is sent
    /// within `reconnect` is lost.
    void close(NodeId from, NodeId to, Instant now);
    static constexpr Duration reconnectDelay = std::chrono::milliseconds(20);

    /// Draws a latency of the link, ignoring its order.
    Duration drawLatency(NodeId from, NodeId to);

    /// Copies the cuts, settings and rules of another network of the same members.
    void copyFaultsFrom(const Network& other);

    /// Messages between regions take longer by their latency. Only for a closed network.
    void setRegions(const std::vector<trace::Region>&);

    /// All further chance comes from these dice.
    void reseed(const Dice&);

    /// Only for an open network.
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

    /// The memory that a copy needs for the links.
    [[nodiscard]] std::size_t memoryUsage() const;

    /// The links that are cut or changed. Where there are many clients, a change of the whole
    /// network leaves out the links between them, which carry nothing.
    [[nodiscard]] std::vector<trace::LinkState> links() const;

    /// The index of a rule by its name or its number from 1; nothing if there is none.
    [[nodiscard]] std::optional<std::size_t> findRule(std::string_view nameOrNumber) const;

private:
    using Link = std::pair<NodeId, NodeId>; ///< from, to
    struct LinkTraffic
    {
        Dice dice;
        Instant lastArrival{};
        Instant queueEnd{}; ///< when the last byte that was sent so far leaves
        Bandwidth queuedAt = unlimited; ///< the bandwidth that gave that time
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
    std::shared_ptr<const RegionMap> m_placement; ///< nullptr: one site
    Dice m_dice;
    LinkModel m_plan;
    LinkChange m_change; ///< of the whole network
    LinkModel m_defaultModel; ///< the plan with that change
    std::map<Link, LinkChange> m_changes;
    boost::container::flat_set<Link> m_cuts;
    std::size_t m_tabledEnds; ///< so many of the first ends have their links in a table, for speed
    std::vector<LinkTraffic> m_table; ///< by the places of both ends
    std::map<Link, LinkTraffic> m_otherTraffic; ///< made at a link's first use
    std::vector<ActiveRule> m_rules;
    std::uint32_t m_ruleIds = 0;
};

} // namespace lightcone::faults::network
