#pragma once

#include "engine/core/bytes.h"
#include "engine/core/error.h"
#include "engine/describe/value.h"
#include "engine/node/protocol.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// How this build takes the steps of earlier releases, whose nodes give only their inputs.
/// node/releases.cpp lists how their steps differ.
namespace lightcone::real::cluster {

/// Whether a node that announces `shapes` to explorers has this build's types of state and writes,
/// or those of an earlier release.
bool hasCompatibleTypes(const node::Card&, std::uint64_t shapes);

/// The state of such a node. That of an earlier release lacks the fields that were added since.
Result<describe::Value> decodeState(const node::Card&, BytesView);

/// The node that has this state.
Result<std::unique_ptr<node::Node>> decodeNode(const node::Protocol&, NodeId, const node::SetupPtr&,
                                               BytesView state);

/// The settings that turn our parameters into theirs, apart from the number of spares. Nothing if
/// they differ in more than releases do.
std::optional<std::string> settingsOfRelease(const node::Card&, const describe::Value& ours,
                                             const describe::Value& theirs);

/// As a node tells them to explorers.
Bytes encodeParameters(const node::Card&, const describe::Value& parameters);

/// The parameters of such a node. Those that its release lacks get their defaults.
Result<describe::Value> decodeParameters(const node::Protocol&, std::uint64_t shapes, BytesView);

/// What a node announces to explorers: the number of an earlier release if it has the parameters of
/// that release and takes its steps, otherwise watchedShapes().
std::uint64_t announcedShapes(const node::Card&, const describe::Value& parameters);

/// A node as a node of an earlier release would show itself to explorers.
struct LegacyNodeFormat
{
    std::uint64_t shapes = 0;
    Bytes parameters{};
    std::vector<std::string> addedFields{}; ///< of the state, which that release lacks
};

/// Nothing unless the parameter `release` makes it take exactly the steps of such a node.
std::optional<LegacyNodeFormat> legacyFormatOf(const node::Card&,
                                               const describe::Value& parameters);

/// The parameters with which this build repeats a node.
struct ReplayParameters
{
    describe::Value parameters;
    bool exact = true; ///< if not, some steps may differ from the node's
};

/// From what the node announces, for which hasCompatibleTypes() must hold, and its encoded
/// parameters.
Result<ReplayParameters> replayParametersOf(const node::Protocol&, std::uint64_t shapes,
                                            BytesView parameters);

} // namespace lightcone::real::cluster
