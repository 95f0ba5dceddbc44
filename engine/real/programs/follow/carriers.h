#pragma once

#include "engine/trace/trace.h"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace lightcone::real::programs {

/// Returns the integer in a field of the body, or nullopt if the field holds no integer.
std::optional<std::int64_t> wholeNumberIn(const describe::Value& body, std::string_view field);

/// The values that clients have added to a replicated set, and the last read of each node.
struct SetContents
{
    struct Addition
    {
        EventId request{};
        EventId arrival{}; ///< the request's arrival at its node
        bool acknowledged = false;
    };
    struct Read
    {
        EventId request{};
        EventId response{}; ///< the Send event of the response
        std::set<std::int64_t> values{};
    };

    SetContents(const trace::Trace&, EventId last);

    /// Returns whether the node's last read contains the value. Returns nullopt if the node was not
    /// read after the value was added.
    [[nodiscard]] std::optional<bool> lastReadContains(NodeId, std::int64_t value) const;

    /// Returns the values that were acknowledged or read, but are missing from some node's last
    /// read. The oldest value comes first.
    [[nodiscard]] std::vector<std::int64_t> lost() const;

    std::vector<NodeId> programs; ///< the members that are not services
    std::vector<std::int64_t> order; ///< the values in the order in which they were added
    std::map<std::int64_t, Addition> added;
    std::map<NodeId, Read> reads;
    std::map<NodeId, std::vector<NodeId>> neighbours; ///< as the topology proposed them
};

/// Finds the messages between nodes that carry the requested values. Programs choose their own
/// message formats, so a number in a message may be something else, such as a round. A field is
/// taken to hold values if every number in it was a value that the sender had already received.
struct ValueCarriers
{
    struct Hop
    {
        EventId send{};
        EventId end{}; ///< the Deliver or Drop event; none while the message is in flight
        NodeId from{};
        NodeId to{};
        bool arrived = false;
    };
    struct Field
    {
        std::string path; ///< "gossip.values"
        bool holdsValues = true;
    };
    struct Occurrence
    {
        std::uint32_t hop = 0;
        std::uint32_t field = 0;
    };

    ValueCarriers(const trace::Trace&, EventId last, const SetContents&,
                  const std::vector<std::int64_t>& requested);

    std::vector<Hop> hops;
    std::vector<Field> fields;
    /// For each value, in the order of sending.
    std::map<std::int64_t, std::vector<Occurrence>> hits;
    /// Keyed by receiver and sender.
    std::map<std::pair<NodeId, NodeId>, std::uint64_t> messageCounts;
    std::map<NodeId, std::vector<EventId>> crashes;
};

} // namespace lightcone::real::programs
