#pragma once

#include "engine/trace/trace.h"

#include <cstdint>
#include <string>
#include <vector>

namespace lightcone::session {

/// What a kind of fault applies to.
enum class FaultTargetShape : std::uint8_t {
    None, ///< the form shows no target
    Node,
    NodeOrRegion,
    Group, ///< some of the nodes
    Link, ///< two nodes or two regions
    Connections, ///< a node, and one peer or all peers
    Links, ///< one link, all links of a node, or the whole network
    Messages, ///< a message type, with an optional sender and receiver
};

/// A kind of fault that users can add. The texts are English.
struct FaultKind
{
    std::string label; ///< "Packet loss"
    FaultTargetShape shape = FaultTargetShape::None;
    /// The action, with the placeholder {target}, and at most one of {strength} (a single value)
    /// and {settings} (several words).
    std::string line{};
    std::string strengthLabel{}; ///< empty if the kind has no strength
    std::string defaultStrength{};
    std::string strengthHint{};
    bool closesConnections = false; ///< true for a crash that also closes the node's connections
    bool isOfProtocol = false; ///< true if the kind comes from the protocol's card
    /// The terms that a target must meet, from a condition of the card.
    std::vector<std::string> targetTerms{};
};

/// Returns the kinds that a simulation of the run supports. The first kind is the crash.
std::vector<FaultKind> faultKindsOf(const trace::RunInfo&);

} // namespace lightcone::session
