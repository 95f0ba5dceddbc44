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

/// The whole number in a field; nothing if there is none.
std::optional<std::int64_t> wholeNumberIn(const describe::Value& body, std::string_view field);

/// What the clients of a set have added, and what the nodes have returned last.
struct SetContents
{
    struct Addition
    {
        EventId request{};
        EventId arrival{}; ///< at its node
        bool acknowledged = false;
    };
    struct Read
    {
        EventId request{};
        EventId response{}; ///< its Send
        std::set<std::int64_t> values{};
    };

    SetContents(const trace::Trace&, EventId last);

    /// Whether the node's last read has the value; nothing if it was not read after the addition.
    [[nodiscard]] std::optional<bool> lastReadContains(NodeId, std::int64_t value) const;

    /// The values that were acknowledged or read, and that a last read lacks; the oldest first.
    [[nodiscard]] std::vector<std::int64_t> lost() const;

    std::vector<NodeId> programs; ///< the members that are no services
    std::vector<std::int64_t> order; ///< in which the values were added
    std::map<std::int64_t, Addition> added;
    std::map<NodeId, Read> reads;
    std::map<NodeId, std::vector<NodeId>> neighbours; ///< as the topology has proposed them
};

/// The messages between nodes that contain some values. Programs choose their own formats, so a
/// number may be something else, such as a round. A field counts as one of values if each number
/// in it was a value that its sender had received.
struct ValueCarriers
{
    struct Hop
    {
        EventId send{};
        EventId end{}; ///< its Deliver or Drop; none while it is under way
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
    std::map<std::int64_t, std::vector<Occurrence>> hits; ///< in the order of sending
    std::map<std::pair<NodeId, NodeId>, std::uint64_t>
        messageCounts; ///< messages, by receiver and sender
    std::map<NodeId, std::vector<EventId>> crashes;
};

} // namespace lightcone::real::programs
