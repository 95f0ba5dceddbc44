#pragma once

#include "engine/describe/value.h"
#include "engine/trace/event.h"

#include <span>
#include <string>
#include <string_view>

namespace lightcone::trace {

/// Describes a kind of event that sets a lasting condition of one node, such as a slow disk. The
/// event's payload is the new condition. Pictures, menus and event lists need only this row.
struct NodeConditionCard
{
    Kind kind;
    std::string_view word; ///< the verb in scenarios: "cpu"
    std::string_view noun; ///< for users: "CPU"
    std::string_view sentence; ///< has placeholders for the node and the condition
    std::string (*text)(const describe::Value&); ///< in the scenario language: "slow=5ms"
};

/// Returns the cards in the order of a node's menu.
std::span<const NodeConditionCard> nodeConditionCards();

/// Returns nullptr if events of this kind set no condition of a node.
const NodeConditionCard* findNodeCondition(Kind);

inline bool setsNodeCondition(Kind kind)
{
    return findNodeCondition(kind) != nullptr;
}

/// Returns true if events of this kind start or end a fault of one node.
bool isNodeFaultOrRepair(Kind);

/// Returns true if events of this kind start or end a fault of a node or of the network.
bool isFaultOrRepair(Kind);

/// Returns the new condition of a node or link in the scenario language ("skew=-400ms",
/// "slow=90ms", "latency=40ms loss=20%"); empty for other events.
std::string conditionText(const Event&);

} // namespace lightcone::trace
