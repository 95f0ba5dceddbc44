#pragma once

#include "engine/describe/value.h"
#include "engine/render/drawing/fitting.h"
#include "engine/render/drawing/gauges.h"
#include "engine/render/topology/topology.h"
#include "engine/render/topology/topology_highlight.h"

#include <string>
#include <string_view>

namespace lightcone::render {

/// Sizes in the picture's own units, and how they become pixels. Type has its normal size in units.
struct UnitLayout
{
    TopologyOptions options{}; ///< with the picture's size in units
    TopologyLayout layout{};
    double factor = 1;
    Point offset{}; ///< in pixels, after the factor
};
UnitLayout layOutInUnits(const trace::RunInfo&, const trace::ClusterState&, const TopologyOptions&);

/// The layout from the protocol's card, or tiers if the plan assigns some, because the best layout
/// can depend on parameters.
node::Layout layoutOf(const trace::RunInfo&);

/// The room for the name of a region, above its cards.
constexpr double regionHeading = 21;

/// In a wide picture tiers are columns, and clients stand at the left.
constexpr bool isWideStage(const TopologyOptions& options)
{
    return options.width >= 2.1 * options.height;
}

/// The height that a card keeps for a lesson's gauges, at its lower edge.
inline double gaugeSpaceOf(const TopologyOptions& options, CardSize size)
{
    const auto rows = size == CardSize::Small ? 0 : stagingOf(options.vocabulary).gaugesOnCards;
    return gaugeRowHeight * static_cast<double>(rows);
}

/// What drawing a card needs.
struct CardContext
{
    const trace::RunInfo& about;
    const trace::ClusterState& state;
    const TopologyOptions& options;
    const TextMeasure& measure;
    HighlightSet highlights{};
    const trace::Trace* trace = nullptr;

    /// Whether a question is open about a field that this condition or these words name.
    [[nodiscard]] bool isHiddenByQuestion(std::string_view paths) const;
    /// Whether a question is open about a node's field with that facet.
    [[nodiscard]] bool isHiddenByQuestion(const describe::Value& state, describe::Facet) const;
};

/// The side of the partition on which each node is; empty if there is none. Side 0 is the largest.
/// A client that reaches several sides has none.
using SideByNode = std::map<NodeId, std::size_t>;
SideByNode sidesOf(const trace::ClusterState&, const TopologyLayout&);

/// What lies behind the cards of a side other than 0.
Fill tintOfSide(std::size_t side);

/// Draws a muted "?" in place of a value that would answer an open question.
void drawHiddenValue(Drawing&, const Rect&, double size, const HitTarget&);

/// Draws what surrounds a card that is lit or selected.
void drawCardHalo(Drawing&, const CardContext&, NodeId, const Rect&, const HitTarget&);

/// How far the marks of disk and clock faults stand out below a node's card; 0 if it has none.
double faultIconOverhang(const trace::NodeState&);

/// A card that equal members share is a stack, and says only what they have in common.
void drawCard(Drawing&, const CardContext&, const trace::NodeState&, const Rect&, CardSize,
              bool isShared);

} // namespace lightcone::render
