#include "engine/render/topology/offers.h"
#include "engine/render/topology/topology_arrange.h"
#include "engine/render/topology/topology_card.h"
#include "engine/render/topology/topology_fold.h"
#include "engine/render/topology/topology_regions.h"
#include "engine/trace/card_evaluator.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace lightcone::render {

namespace {

constexpr CardExtent usualStage{460, 340}; ///< at this size, fonts have their normal size
constexpr double maxScale = 2.5;
constexpr double clientHeight = 40;
constexpr double narrowestClient = 116;
constexpr double widestClient = 190;
constexpr double clientGap = 8;
constexpr double stageCorner = 26; ///< stays free for the window's buttons

/// The members in layout order, and the rows that they form. A ring layout has no rows.
struct MemberRows
{
    std::vector<const node::Member*> members{};
    std::vector<CardRow> rows{};
    /// True if the protocol's card defines no facts. The nodes' cards then need space for badges
    /// and data.
    bool isSilent = false;
    std::vector<std::vector<std::size_t>> regions{}; ///< each region's indexes into `members`
};

/// Returns true if a data path skips this tier, going from an earlier tier to a later tier.
bool isBypassed(const trace::RunInfo& about, std::uint32_t tier)
{
    const ValueFormatter parameters(about, &about.parameters);
    return std::ranges::any_of(about.card.pictures.lines, [&](const node::LineCard& line) {
        const auto has = [&](const std::string& condition, bool later) {
            return std::ranges::any_of(about.members, [&](const node::Member& member) {
                return (later ? member.tier > tier : member.tier < tier)
                    && ValueFormatter(about, nullptr, member.id).holds(condition);
            });
        };
        return parameters.holds(line.when) && has(line.from, false) && has(line.to, true);
    });
}

/// Arranges the members in one row per tier, with two exceptions. Consecutive single-node tiers
/// with the same role share a row as a chain. A single node that the data path skips joins the
/// previous tier's row.
MemberRows castOf(const trace::RunInfo& about)
{
    MemberRows cast{{}, {}, about.card.pictures.facts.empty()};
    for (const auto& member : about.members) {
        cast.members.push_back(&member);
    }
    std::ranges::stable_sort(cast.members, {}, &node::Member::tier);
    for (const auto& region : about.regions) {
        std::vector<std::size_t> places;
        for (std::size_t i = 0; i < cast.members.size(); ++i) {
            if (std::ranges::contains(region.nodes, cast.members[i]->id)) {
                places.push_back(i);
            }
        }
        if (!places.empty()) {
            cast.regions.push_back(std::move(places));
        }
    }
    if (layoutOf(about) != node::Layout::Tiers) {
        return cast;
    }
    const auto isAlone = [&](const node::Member& member) {
        return std::ranges::count(about.members, member.tier, &node::Member::tier) == 1;
    };
    const node::Member* before = nullptr;
    for (const auto* member : cast.members) {
        const bool alone = before != nullptr && isAlone(*member);
        const bool chained = alone && isAlone(*before) && before->role == member->role;
        const bool joins = before != nullptr
            && (before->tier == member->tier || chained
                || (alone && isBypassed(about, member->tier)));
        auto& row = joins ? cast.rows.back() : cast.rows.emplace_back();
        ++row.count;
        row.isChain = row.isChain || chained;
        row.narrowest = std::max(row.narrowest, 16 + 7 * static_cast<double>(member->name.size()));
        before = member;
    }
    return cast;
}

/// Returns the clients to draw: those in the run's configuration, and those that appeared later.
std::vector<NodeId> clientsIn(const trace::RunInfo& about, const trace::ClusterState& state,
                              const TopologyOptions& options)
{
    const auto& staging = stagingOf(options.vocabulary);
    std::set<NodeId> all;
    for (std::uint32_t number = 1; number <= about.clients.size(); ++number) {
        all.insert(all.end(), clientId(number));
    }
    for (const auto& node : state.nodes) {
        if (isClient(node.id)) {
            all.insert(node.id);
        }
    }
    for (const auto& flight : state.flights) {
        for (const auto end : {flight.from, flight.to}) {
            if (isClient(end)) {
                all.insert(end);
            }
        }
    }
    std::vector<NodeId> clients(all.begin(), all.end());
    const auto isUnused = [&](NodeId client) {
        const auto* node = state.node(client);
        return options.hidesUnusedClients && all.size() <= maxClientCards && client != clientId(1)
            && node != nullptr && trace::CardEvaluator(about, *node).holds("begun=0");
    };
    std::erase_if(clients, [&](NodeId client) {
        return !staging.shows("clients") || !staging.shows(client) || isUnused(client);
    });
    std::ranges::sort(clients, [&about](NodeId a, NodeId b) { return about.precedes(a, b); });
    return clients;
}

/// The areas for members and clients. The clients' strip is reserved even if there are no clients
/// yet. It is on the left in a wide picture, and otherwise above tiers or below a ring.
struct StageAreas
{
    Rect members;
    Rect clients;
    bool isWide = false;
};

Rect wholeAreaOf(const TopologyOptions& options)
{
    const double top = options.title.empty() ? 16 : options.subtitle.empty() ? 40 : 56;
    return {16, top, std::max(40.0, options.width - 32), std::max(40.0, options.height - top - 16)};
}

StageAreas stageAreasOf(const MemberRows& cast, const TopologyOptions& options)
{
    const auto all = wholeAreaOf(options);
    const bool isRing = cast.rows.empty();
    if (!stagingOf(options.vocabulary).shows("clients")) {
        return {all.grown(-8), {}, isWideStage(options)};
    }
    if (isWideStage(options)) {
        const double strip = std::min(140.0, all.width / 4);
        const double taken = stageCorner + strip + (isRing ? 30 : 0);
        return {{all.x + taken, all.y, std::max(40.0, all.width - taken), all.height},
                {all.x + stageCorner, all.y, strip, all.height},
                true};
    }
    // If this is the only picture on the stage, leave a gap that can show a response in flight.
    const double apart =
        stagingOf(options.vocabulary).hasSinglePicture() && all.height > 320 ? 40 : 16;
    const double rest = std::max(40.0, all.height - clientHeight - (isRing ? apart : 0));
    return {{all.x, isRing ? all.y : all.y + clientHeight, all.width, rest},
            {all.x + stageCorner, isRing ? all.y + all.height - clientHeight : all.y,
             std::max(40.0, all.width - 2 * stageCorner), clientHeight}};
}

void layOutClients(TopologyLayout& layout, const StageAreas& ground,
                   const std::vector<NodeId>& clients)
{
    const auto& strip = ground.clients;
    const double maximum = ground.isWide
        ? (strip.height + clientGap) / (clientHeight + clientGap)
        : (strip.width + clientGap) / (narrowestClient + clientGap);
    const bool crowded = static_cast<double>(clients.size())
        > std::clamp(maximum, 1.0, static_cast<double>(maxClientCards));
    const double count = crowded ? 1 : static_cast<double>(clients.size());
    const double room = ((ground.isWide ? strip.height : strip.width) + clientGap) / count;
    const double width = ground.isWide ? strip.width : std::min(widestClient, room - clientGap);
    const double pitch = std::min(room, ground.isWide ? 2 * clientHeight : width + 40);
    double away = -pitch * (count - 1) / 2;
    for (const auto client : clients) {
        layout.clients[client] = {
            std::round(strip.centre().x - width / 2 + (ground.isWide ? 0 : away)),
            std::round(strip.centre().y - clientHeight / 2 + (ground.isWide ? away : 0)),
            std::floor(width), clientHeight};
        away += crowded ? 0 : pitch;
    }
    if (crowded) {
        layout.sharedClientCard = layout.clients.begin()->second;
        layout.sharedClientCount = clients.size();
    }
}

struct CardChoice
{
    CardSize size;
    CardExtent extent;
    double narrowest; ///< the min card width in a row
    double between; ///< the min gap between rows
};

/// The card sizes to try, largest first. The first is only for protocols that define no facts.
constexpr std::array cardChoices{
    CardChoice{CardSize::Large, {150, 68}, 120, 30}, CardChoice{CardSize::Large, {132, 54}, 62, 24},
    CardChoice{CardSize::Large, {112, 54}, 62, 20},  CardChoice{CardSize::Large, {100, 54}, 62, 16},
    CardChoice{CardSize::Medium, {100, 40}, 62, 14}, CardChoice{CardSize::Small, {60, 24}, 36, 7}};

struct CardArrangement
{
    CardSize size = CardSize::Small;
    CardRects rects{};
    bool hasClientsInRegions = false;
};

/// Adjusts a card size for a lesson: removes the line for hidden facts, and adds space for gauges.
CardChoice staged(CardChoice choice, const TopologyOptions& options)
{
    constexpr double withoutFacts = 40;
    if (choice.size == CardSize::Large && !stagingOf(options.vocabulary).shows("facts")) {
        choice.extent.height = withoutFacts;
    }
    if (const double room = gaugeSpaceOf(options, choice.size); room > 0) {
        choice.extent.height += room;
        choice.narrowest = std::max(choice.narrowest, 100.0);
    }
    return choice;
}

/// Places each region's members in a column below the region's name. A tier starts at the same
/// height in all columns. Returns nullopt if the cards do not fit.
std::optional<CardRects> layOutInRegions(const MemberRows& cast, const Rect& area,
                                         const CardChoice& choice)
{
    constexpr double margin = 9;
    const double pitch = (area.width + margin) / static_cast<double>(cast.regions.size());
    const double room = pitch - 2 * margin;
    const double width = std::min(choice.extent.width, room);
    const auto abreast = static_cast<std::size_t>(std::max(1.0, (room + 4) / (width + 4)));
    CardRects places(cast.members.size());
    std::size_t first = 0;
    std::size_t lines = 0;
    for (const auto& row : cast.rows.empty() ? std::vector{CardRow{places.size()}} : cast.rows) {
        const auto top = lines;
        for (std::size_t region = 0; region < cast.regions.size(); ++region) {
            auto own = cast.regions[region];
            std::erase_if(own, [&](std::size_t i) { return i < first || i >= first + row.count; });
            const double left = area.x - margin / 2 + pitch * (static_cast<double>(region) + 0.5)
                - (width + 4) * static_cast<double>(std::min(abreast, own.size())) / 2 + 2;
            for (std::size_t i = 0; i < own.size(); ++i) {
                const auto line = top + i / abreast;
                places[own[i]] = {left + (width + 4) * static_cast<double>(i % abreast),
                                  static_cast<double>(line), width, choice.extent.height};
                lines = std::max(lines, line + 1);
            }
        }
        first += row.count;
    }
    const double above =
        // Space for the window's buttons or the clients.
        regionHeading + (cast.rows.empty() ? 26 : 6);
    const double spare = area.height - above - 2 - choice.extent.height;
    const double step = spare / static_cast<double>(std::max<std::size_t>(lines, 2) - 1);
    const bool isWhole = !std::ranges::contains(places, 0.0, &Rect::width);
    if (!isWhole || width < choice.narrowest
        || step < (lines > 1 ? choice.extent.height + choice.between : 0)) {
        return std::nullopt;
    }
    for (auto& place : places) {
        place.y = area.y + above + (lines > 1 ? place.y * step : spare / 2);
    }
    return places;
}

/// Arranges the members in regions, without a strip for the clients. Each region's heading must be
/// wide enough for the clients' tag and the region's name.
std::optional<CardArrangement> seatWithClientsInRegions(const MemberRows& cast,
                                                        const TopologyOptions& options)
{
    constexpr double narrowest = 112;
    auto area = wholeAreaOf(options);
    area.x += stageCorner;
    area.width -= stageCorner;
    for (auto choice : std::span(cardChoices).subspan(1)) {
        choice.extent.width = std::max(choice.extent.width, narrowest);
        choice.narrowest = narrowest;
        if (auto places = layOutInRegions(cast, area, staged(choice, options))) {
            return CardArrangement{choice.size, std::move(*places), true};
        }
    }
    return std::nullopt;
}

CardArrangement seat(const MemberRows& cast, const StageAreas& ground,
                     const TopologyOptions& options)
{
    // On a ring, wide cards would leave no room for the messages between them.
    const std::size_t onRing = cast.members.size() > 5 && ground.members.width < 500 ? 3 : 2;
    const bool isSpacious = !cast.rows.empty() || stagingOf(options.vocabulary).gaugesOnCards > 0;
    const std::size_t first = cast.isSilent ? 0 : isSpacious ? 1 : onRing;
    for (auto i = std::max<std::size_t>(first, 2); i < cardChoices.size() && !cast.regions.empty();
         ++i) {
        if (auto places = layOutInRegions(cast, ground.members, staged(cardChoices[i], options))) {
            return {cardChoices[i].size, std::move(*places)};
        }
    }
    for (auto i = first; i < cardChoices.size(); ++i) {
        const auto choice = staged(cardChoices[i], options);
        auto rows = cast.rows;
        for (auto& row : rows) {
            row.narrowest = std::clamp(row.narrowest, choice.narrowest, choice.extent.width);
        }
        auto places = rows.empty()
            ? layOutOnRing(ground.members, choice.extent, cast.members.size())
            : layOutInRows(ground.members, choice.extent, rows, choice.between, ground.isWide);
        if (places) {
            return {choice.size, std::move(*places)};
        }
    }
    return {CardSize::Small,
            layOutInGrid(ground.members, cardChoices.back().extent, cast.members.size())};
}

TopologyOptions inUnits(TopologyOptions options, double scale)
{
    options.width /= scale;
    options.height /= scale;
    return options;
}

/// The scales to try, largest first.
std::vector<double> scalesFor(const TopologyOptions& options, std::size_t members)
{
    if (options.scale > 0) {
        return {std::clamp(options.scale, 0.25, 8.0)};
    }
    // Cards with gauges are higher, and messages still need room between them.
    const double more = gaugeSpaceOf(options, CardSize::Large) * (members > 3 ? 3 : 1);
    const double room = std::min({options.width / (usualStage.width + more),
                                  options.height / (usualStage.height + more), maxScale});
    const double maximum = std::floor(room * 10) / 10;
    return maximum > 1 ? std::vector{maximum, (maximum + 1) / 2, 1.0} : std::vector{1.0};
}

void movePerson(TopologyLayout& layout, const TopologyOptions& options)
{
    const auto move = [&](Rect& rect, Point share) {
        const double x = share.x * options.width - rect.width / 2;
        const double y = share.y * options.height - rect.height / 2;
        rect.x = std::clamp(x, 4.0, std::max(4.0, options.width - rect.width - 4));
        rect.y = std::clamp(y, 4.0, std::max(4.0, options.height - rect.height - 4));
    };
    for (const auto& [node, share] : options.positions) {
        if (const auto member = layout.nodes.find(node); member != layout.nodes.end()) {
            move(member->second, share);
        }
        const auto client = layout.clients.find(node);
        if (client != layout.clients.end() && layout.sharedClientCount == 0) {
            move(client->second, share);
        }
    }
}

/// Clamps the zoom so that the visible area stays inside the picture.
Zoom within(double factor, Point centre)
{
    const double kept = std::clamp(factor, 1.0, Zoom::maxFactor);
    const double minimum = 0.5 / kept;
    return {
        kept,
        {std::clamp(centre.x, minimum, 1 - minimum), std::clamp(centre.y, minimum, 1 - minimum)}};
}

} // namespace

node::Layout layoutOf(const trace::RunInfo& about)
{
    const bool tiers =
        std::ranges::any_of(about.members, [](const auto& member) { return member.tier != 0; });
    return tiers ? node::Layout::Tiers : about.card.layout;
}

const Rect* TopologyLayout::find(NodeId node) const
{
    const auto& all = isClient(node) ? clients : nodes;
    const auto shared = folded.find(node);
    const auto found = all.find(shared != folded.end() ? shared->second : node);
    return found != all.end() ? &found->second : nullptr;
}

Point Zoom::toViewport(Point whole, double width, double height) const
{
    return {(whole.x - centre.x * width) * factor + width / 2,
            (whole.y - centre.y * height) * factor + height / 2};
}

Point Zoom::toPicture(Point seen, double width, double height) const
{
    return {(seen.x - width / 2) / factor + centre.x * width,
            (seen.y - height / 2) / factor + centre.y * height};
}

Zoom Zoom::zoomedAround(Point seen, double newFactor, double width, double height) const
{
    const double kept = std::clamp(newFactor, 1.0, maxFactor);
    const auto still = toPicture(seen, width, height);
    return within(kept,
                  {(still.x - (seen.x - width / 2) / kept) / std::max(1.0, width),
                   (still.y - (seen.y - height / 2) / kept) / std::max(1.0, height)});
}

Zoom Zoom::moved(Point by, double width, double height) const
{
    return within(factor,
                  {centre.x - by.x / factor / std::max(1.0, width),
                   centre.y - by.y / factor / std::max(1.0, height)});
}

UnitLayout layOutInUnits(const trace::RunInfo& about, const trace::ClusterState& state,
                         const TopologyOptions& options)
{
    UnitLayout placed;
    const auto cast = castOf(about);
    StageAreas ground;
    CardArrangement arrangement;
    double scale = 1;
    for (const double tried : scalesFor(options, cast.members.size())) {
        scale = tried;
        placed.options = inUnits(options, scale);
        ground = stageAreasOf(cast, placed.options);
        const auto inRegions = hasClientsInRegions(about, options)
            ? seatWithClientsInRegions(cast, placed.options)
            : std::nullopt;
        arrangement = inRegions    ? *inRegions
            : cast.members.empty() ? CardArrangement{CardSize::Large}
                                   : seat(cast, ground, options);
        if (arrangement.size == CardSize::Large) {
            break;
        }
    }
    placed.layout.size = arrangement.size;
    // Whole pixels keep borders sharp.
    const auto whole = [scale](double place) { return std::round(place * scale) / scale; };
    for (std::size_t i = 0; i < cast.members.size(); ++i) {
        const auto& rect = arrangement.rects[i];
        placed.layout.nodes[cast.members[i]->id] = {whole(rect.x), whole(rect.y), whole(rect.width),
                                                    rect.height};
    }
    const auto clients = clientsIn(about, state, options);
    if (!clients.empty() && !arrangement.hasClientsInRegions) {
        layOutClients(placed.layout, ground, clients);
    }
    movePerson(placed.layout, placed.options);
    if (arrangement.hasClientsInRegions) {
        layOutClientsInRegions(placed.layout, about, clients);
    }
    moveClientsToTheirSides(placed.layout, state, placed.options);
    const auto zoom = within(options.zoom.factor, options.zoom.centre);
    placed.factor = scale * zoom.factor;
    placed.offset = zoom.toViewport({}, options.width, options.height);
    return placed;
}

TopologyLayout layOutNodes(const trace::RunInfo& about, const trace::ClusterState& state,
                           const TopologyOptions& options)
{
    const ShownCluster shown(about, state, options);
    auto placed = layOutInUnits(shown.about(), shown.state(), options);
    placed.layout.folded = shown.folded();
    const auto enlarge = [&](Rect& rect) {
        rect = {rect.x * placed.factor + placed.offset.x, rect.y * placed.factor + placed.offset.y,
                rect.width * placed.factor, rect.height * placed.factor};
    };
    auto& layout = placed.layout;
    for (auto* rects : {&layout.nodes, &layout.clients}) {
        for (auto& [node, rect] : *rects) {
            enlarge(rect);
        }
    }
    enlarge(layout.sharedClientCard);
    layout.scale = placed.factor;
    return layout;
}

} // namespace lightcone::render
