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

    [[nodiscard]] TopologyLayout inPixels() const;
};
class ShownCluster;
UnitLayout layOutInUnits(const ShownCluster&, const TopologyOptions&);

/// Returns the layout that the protocol's card names, or tiers if the plan assigns any, because the
/// best layout can depend on parameters.
node::Layout layoutOf(const trace::RunInfo&);

/// The height reserved for the name of a region, above its cards.
constexpr double regionHeading = 26;

/// Returns true if the clients get full cards. A lesson's texts speak of single requests, but a low
/// picture has no room for such cards.
inline bool prefersClientCards(const TopologyOptions& options)
{
    return options.vocabulary.staging && options.height - options.toolbarHeight >= 280;
}

/// Returns true if the picture is so wide that the clients are on the left.
inline bool hasClientsAtLeft(const TopologyOptions& options)
{
    const double ratio = prefersClientCards(options) ? 2.1 : 1.6;
    return options.width >= ratio * (options.height - options.toolbarHeight);
}

/// Returns the part of a caption that texts of the usual length cover.
Rect coreOfCaption(const NodeCaption&);

/// The distance between the lines of a node's texts.
constexpr double nodeLineHeight = 14;

/// The distance from a node's border to the middle of its timer's ring.
constexpr double timerRingGap = 4;

/// The height that a row of the messages' legend takes, and the number of rows for which the
/// layout leaves room.
constexpr double kindRowHeight = 15;
constexpr std::size_t maxKindRows = 5;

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
/// and the user has not placed the client's card. Only lessons use this, whose texts announce it.
void moveClientsToTheirSides(TopologyLayout&, const trace::ClusterState&, const TopologyOptions&);

/// Returns the background for the cards of a side other than 0.
Fill tintOfSide(std::size_t side);

/// Draws a muted "?" in place of a value that would answer an open question.
void drawHiddenValue(Drawing&, const Rect&, double size, const HitTarget&);

/// Returns the radius of the corners of a node, which must be in the layout.
double cornerRadiusOf(const TopologyLayout&, NodeId);

/// Draws the halo around the target's node, if that node is highlighted, selected or hovered.
void drawCardHalo(Drawing&, const CardContext&, const TopologyLayout&, const HitTarget&);

} // namespace lightcone::render
