#pragma once

#include "engine/core/bytes.h"
#include "engine/core/error.h"
#include "engine/describe/value.h"
#include "engine/node/protocol.h"
#include "engine/scenario/parser/plan.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// Lets this build replay the steps of nodes from earlier releases, since a node sends only its
/// inputs. node/releases.cpp lists how the steps of each release differ.
namespace lightcone::real::cluster {

/// Returns true if a node that announces `shapes` to explorers has the state and write types of
/// this build or of an earlier release.
bool hasCompatibleTypes(const node::Card&, std::uint64_t shapes);

/// Decodes the state of a node with compatible types. The state from an earlier release lacks the
/// fields that were added since.
Result<describe::Value> decodeState(const node::Card&, BytesView);

/// Creates a protocol node from an encoded state.
Result<std::unique_ptr<node::Node>> decodeNode(const node::Protocol&, NodeId, const node::SetupPtr&,
                                               BytesView state);

/// Returns the settings that turn the parameters `ours` into `theirs`, ignoring the number of
/// spares. Returns nullopt if the parameters differ in more than the differences between releases.
std::optional<std::string> settingsOfRelease(const node::Card&, const describe::Value& ours,
                                             const describe::Value& theirs);

/// Encodes the parameters in the form that a node sends to explorers.
Bytes encodeParameters(const node::Card&, const describe::Value& parameters);

/// Decodes the parameters of a node that announces `shapes`. Parameters that the node's release
/// lacks get their defaults.
Result<describe::Value> decodeParameters(const node::Protocol&, std::uint64_t shapes, BytesView);

/// Returns the fingerprint that a node announces to explorers. That is an earlier release's
/// fingerprint if the node has the parameters and takes the steps of that release, and otherwise
/// watchedShapes().
std::uint64_t announcedShapes(const node::Card&, const describe::Value& parameters);

/// The form in which a node presents itself to explorers as a node of an earlier release.
struct LegacyNodeFormat
{
    std::uint64_t shapes = 0;
    Bytes parameters{};
    std::vector<std::string> addedFields{}; ///< the state fields that the earlier release lacks
};

/// Returns the format of an earlier release if the parameter `release` makes the node take exactly
/// the steps of a release that explorers with this wire version know. Otherwise returns nullopt.
std::optional<LegacyNodeFormat> legacyFormatOf(const node::Card&, const describe::Value& parameters,
                                               std::uint32_t wire);

/// The parameters with which this build replays a node's steps.
struct ReplayParameters
{
    describe::Value parameters;
    bool exact = true; ///< false if some replayed steps may differ from the node's
};

/// Derives the replay parameters from a node's announced `shapes` and encoded parameters.
/// hasCompatibleTypes() must hold for `shapes`.
Result<ReplayParameters> replayParametersOf(const node::Protocol&, std::uint64_t shapes,
                                            BytesView parameters);

struct LivePlan
{
    scenario::parser::PlanPtr plan;
    bool exact = true; ///< see ReplayParameters::exact
};

/// Builds the plan for replaying a recording.
Result<LivePlan> livePlan(const std::string& protocolId, std::uint64_t shapes,
                          const std::string& software, BytesView encodedParameters);

} // namespace lightcone::real::cluster
