#pragma once

#include "engine/describe/value.h"
#include "engine/render/drawing/fitting.h"
#include "engine/render/drawing/gauges.h"
#include "engine/render/topology/topology.h"
#include "engine/render/topology/topology_highlight.h"

#include <string>
#include <string_view>

namespace lightcone::render {

/// A layout in the picture's own units, in which fonts have their normal size, and the transform
/// from units to pixels.
struct UnitLayout
{
    TopologyOptions options{}; ///< with the picture's size in units
    TopologyLayout layout{};
    double factor = 1;
    Point offset{}; ///< in pixels, applied after `factor`
};
UnitLayout layOutInUnits(const trace::RunInfo&, const trace::ClusterState&, const TopologyOptions&);

/// Returns the layout that the protocol's card names, or tiers if the plan assigns any, because the
/// best layout can depend on parameters.
node::Layout layoutOf(const trace::RunInfo&);

/// The height reserved for the name of a region, above its cards.
constexpr double regionHeading = 21;

/// Returns true if the picture is so wide that tiers are columns, with the clients on the left.
constexpr bool isWideStage(const TopologyOptions& options)
{
    return options.width >= 2.1 * options.height;
}

/// Returns the height that a card reserves at its lower edge for a lesson's gauges.
inline double gaugeSpaceOf(const TopologyOptions& options, CardSize size)
{
    const auto rows = size == CardSize::Small ? 0 : stagingOf(options.vocabulary).gaugesOnCards;
    return gaugeRowHeight * static_cast<double>(rows);
}

/// The input for drawing a node's card.
struct CardContext
{
    const trace::RunInfo& about;
    const trace::ClusterState& state;
    const TopologyOptions& options;
    const TextMeasure& measure;
    HighlightSet highlights{};
    const trace::Trace* trace = nullptr;

    /// Returns true if an open question covers a field that is named in `paths`, which is a
    /// condition or a template.
    [[nodiscard]] bool isHiddenByQuestion(std::string_view paths) const;
    /// Returns true if an open question covers the state's field with that facet.
    [[nodiscard]] bool isHiddenByQuestion(const describe::Value& state, describe::Facet) const;
};

/// The index of each node's side of the partition; empty without a partition. Side 0 is the
/// largest. A client that reaches several sides has no entry.
using SideByNode = std::map<NodeId, std::size_t>;
SideByNode sidesOf(const trace::ClusterState&, const TopologyLayout&);

/// Moves each client that reaches only one side of a partition next to that side, if there is room
/// and the user has not placed the client's card.
void moveClientsToTheirSides(TopologyLayout&, const trace::ClusterState&, const TopologyOptions&);

/// Returns the background for the cards of a side other than 0.
Fill tintOfSide(std::size_t side);

/// Draws a muted "?" in place of a value that would answer an open question.
void drawHiddenValue(Drawing&, const Rect&, double size, const HitTarget&);

/// Draws the halo around a highlighted or selected card.
void drawCardHalo(Drawing&, const CardContext&, NodeId, const Rect&, const HitTarget&);

/// Returns how far the icons of disk and clock faults extend below a node's card; 0 without such
/// faults.
double faultIconOverhang(const trace::NodeState&);

/// Draws a node's card. A card that equal members share is drawn as a stack, and shows only what
/// they have in common.
void drawCard(Drawing&, const CardContext&, const trace::NodeState&, const Rect&, CardSize,
              bool isShared);

} // namespace lightcone::render
