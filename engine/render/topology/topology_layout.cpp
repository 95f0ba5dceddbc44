#include "engine/render/topology/offers.h"
#include "engine/render/topology/topology_arrange.h"
#include "engine/render/topology/topology_card.h"
#include "engine/render/topology/topology_fold.h"
#include "engine/render/topology/topology_regions.h"
#include "engine/trace/card_evaluator.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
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
constexpr double compactClientStrip = 116;
constexpr double compactClientHeight = 26;
/// With up to `maxRoomyMembers` members, the layout tries to keep this many pixels of each link
/// visible, so that messages can be followed and links can be clicked.
constexpr double minLinkLength = 80;
constexpr std::size_t maxRoomyMembers = 5;

/// The members in layout order, and the rows that they form. A ring layout has no rows.
struct MemberRows
{
    std::vector<const node::Member*> members{};
    std::vector<CardRow> rows{};
    /// True if the protocol's card defines no facts. The nodes' cards then need space for badges
    /// and data.
    bool isSilent = false;
    bool hasTimerRings = false; ///< true if the protocol's card names timers to draw
    bool hasFewClients = true; ///< true if each client can have a box of its own
    bool hasShortNames = true; ///< true if each name fits into a disc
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

/// Estimates the width of a name in a node's font. The layout must not depend on the host's fonts.
double estimatedWidthOf(const std::string& name)
{
    double width = 0;
    for (const char letter : name) {
        const auto byte = static_cast<unsigned char>(letter);
        width += byte >= 0xE0 ? 13 : (byte & 0xC0U) == 0x80 ? 0 : 7;
    }
    return width;
}

/// Arranges the members in one row per tier, with two exceptions. Consecutive single-node tiers
/// with the same role share a row as a chain. A single node that the data path skips joins the
/// previous tier's row.
MemberRows castOf(const trace::RunInfo& about)
{
    MemberRows cast{{}, {}, about.card.pictures.facts.empty()};
    cast.hasTimerRings = std::ranges::any_of(about.card.pictures.fields, [](const auto& field) {
        return field.name.starts_with("timer.") && !field.words.empty();
    });
    cast.hasFewClients = about.clients.size() <= maxClientCards;
    for (const auto& member : about.members) {
        cast.members.push_back(&member);
        cast.hasShortNames = cast.hasShortNames && estimatedWidthOf(member.name) <= 56;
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

/// Returns the clients that get a place: those in the run's configuration, and those that appeared
/// later.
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
    std::erase_if(clients, [&](NodeId client) {
        return !staging.shows("clients") || !staging.shows(client);
    });
    std::ranges::sort(clients, [&about](NodeId a, NodeId b) { return about.precedes(a, b); });
    return clients;
}

/// Removes the clients that have never sent a request. Their places stay free, so that no client
/// moves when another one appears.
void removeUnusedClients(TopologyLayout& layout, const trace::RunInfo& about,
                         const trace::ClusterState& state)
{
    std::erase_if(layout.clients, [&](const auto& each) {
        const auto* node = state.node(each.first);
        return each.first != clientId(1) && node != nullptr
            && trace::CardEvaluator(about, *node).holds("begun=0");
    });
    std::erase_if(layout.captions,
                  [&](const auto& each) { return layout.find(each.first) == nullptr; });
}

/// The areas for members and clients. The clients' strip is reserved even if there are no clients
/// yet. It is on the left in a wide picture, and otherwise above tiers or below a ring.
struct StageAreas
{
    Rect members;
    Rect clients;
    bool isWide = false;
    bool hasCompactClients = false;
};

Rect wholeAreaOf(const TopologyOptions& options)
{
    const double top = options.toolbarHeight > 0 ? options.toolbarHeight + 8
        : options.title.empty()                  ? 16
        : options.subtitle.empty()               ? 40
                                                 : 56;
    return {16, top, std::max(40.0, options.width - 32), std::max(40.0, options.height - top - 16)};
}

StageAreas stageAreasOf(const MemberRows& cast, const TopologyOptions& options)
{
    const auto all = wholeAreaOf(options);
    const bool isRing = cast.rows.empty();
    if (!stagingOf(options.vocabulary).shows("clients")) {
        return {all.grown(-8), {}, hasClientsAtLeft(options)};
    }
    if (hasClientsAtLeft(options)) {
        const bool isCompact = !prefersClientCards(options);
        // A low ring has its captions at the sides, so it takes the space of the clients' texts.
        const bool isBare =
            isRing && cast.hasFewClients && all.height < 220 && !options.vocabulary.staging;
        const double strip = std::min(!isCompact   ? 150
                                          : isBare ? 48
                                                   : compactClientStrip,
                                      all.width / 4);
        const double taken = strip + (isCompact ? 4 : 30);
        return {{all.x + taken, all.y, std::max(40.0, all.width - taken), all.height},
                {all.x + 2, all.y, strip, all.height},
                true,
                isCompact};
    }
    // If this is the only picture on the stage, leave a gap that can show a response in flight.
    const double apart =
        stagingOf(options.vocabulary).hasSinglePicture() && all.height > 320 ? 40 : 16;
    const double rest = std::max(40.0, all.height - clientHeight - (isRing ? apart : 0));
    return {{all.x, isRing ? all.y : all.y + clientHeight, all.width, rest},
            {all.x, isRing ? all.y + all.height - clientHeight : all.y, all.width, clientHeight}};
}

/// Places the clients as small boxes in a column, between the space for a hint and the space for
/// the legend of messages.
void layOutCompactClients(TopologyLayout& layout, const Rect& strip,
                          const std::vector<NodeId>& clients, const trace::RunInfo& about)
{
    constexpr double fullPitch = compactClientHeight + 2 * nodeLineHeight + 10;
    const bool hasTexts = strip.width >= 0.8 * compactClientStrip;
    const double legend = hasTexts ? std::min(kindRowHeight * maxKindRows, strip.height / 3) : 0;
    const double top = strip.y + std::min(24.0, strip.height / 12);
    const double room = strip.y + strip.height - legend - top;
    const double maximum = room / (compactClientHeight + 4);
    const bool isCrowded = static_cast<double>(clients.size())
        > std::clamp(maximum, 1.0, static_cast<double>(maxClientCards));
    const double count = isCrowded ? 1 : static_cast<double>(clients.size());
    const double pitch = std::min(fullPitch, room / count);
    const double lines = std::clamp(std::floor((pitch - compactClientHeight - 2) / nodeLineHeight),
                                    0.0, hasTexts ? 2.0 : 0.0);
    double y =
        std::max(top,
                 std::min(strip.centre().y - compactClientHeight / 2 - pitch * (count - 1) / 2,
                          top + room - pitch * count));
    layout.hasCompactClients = true;
    for (const auto client : clients) {
        const double width =
            isCrowded ? 80 : std::max(40.0, estimatedWidthOf(about.nameOf(client)) + 16);
        const Rect box{strip.x, std::round(y), std::min(width, strip.width), compactClientHeight};
        layout.clients[client] = box;
        if (!isCrowded || layout.clients.begin()->first == client) {
            layout.captions[client] = {
                {box.x, box.y + box.height + 1, strip.width, lines * nodeLineHeight},
                NodeCaption::Side::Right};
        }
        y += isCrowded ? 0 : pitch;
    }
    if (isCrowded) {
        layout.sharedClientCard = layout.clients.begin()->second;
        layout.sharedClientCount = clients.size();
    }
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
    bool hasDiscs = false;
    bool hasColumns = false;
    std::vector<NodeCaption> captions{}; ///< one for each of `rects`, or none
    double shortestLink = std::numeric_limits<double>::max(); ///< between members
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
    const double above = regionHeading + 6;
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
    const auto area = wholeAreaOf(options);
    for (auto choice : std::span(cardChoices).subspan(cast.rows.empty() ? 2 : 1)) {
        choice.extent.width = std::max(choice.extent.width, narrowest);
        choice.narrowest = narrowest;
        if (auto places = layOutInRegions(cast, area, staged(choice, options))) {
            return CardArrangement{choice.size, std::move(*places), true};
        }
    }
    return std::nullopt;
}

/// Arranges the members as discs on a ring, preferably with links of the length `apart`.
std::optional<CardArrangement> seatAsDiscs(const MemberRows& cast, const Rect& area,
                                           const TopologyOptions& options, double apart)
{
    constexpr std::size_t maxCaptioned = 12;
    const auto& staging = stagingOf(options.vocabulary);
    // A card shows best that a node holds a gauge's value, but a disc shows a timer best.
    const std::size_t maxGauges = cast.hasTimerRings && staging.everShowsTimers ? 1 : 0;
    if (!cast.rows.empty() || !cast.hasShortNames || staging.gaugesOnCards > maxGauges
        || cast.members.size() > maxCaptioned) {
        return std::nullopt;
    }
    // A caption has lines for the role and the fact, and a button needs a little more than a line.
    const double gauges = gaugeSpaceOf(options, CardSize::Large);
    const int lines = gauges > 0 && !staging.shows("facts") ? 1 : cast.isSilent ? 3 : 2;
    const double height = lines * nodeLineHeight + 4 + gauges;
    std::optional<CaptionedDiscs> best;
    for (const auto& [diameter, width] : {std::pair(62.0, 104.0), {54.0, 104.0}, {54.0, 88.0}}) {
        const double widened = std::max(width + (cast.isSilent ? 36 : 0), gauges > 0 ? 116.0 : 0);
        auto found = layOutDiscs(area, diameter, {widened, height}, cast.members.size(), apart);
        if (found && (!best || found->rating(apart) > best->rating(apart))) {
            best = std::move(found);
        }
        if (best && best->rating(apart) >= apart) {
            break;
        }
    }
    if (best && gauges > 0 && best->rating(apart) < apart / 2) {
        return std::nullopt; // a card holds a gauge in less space
    }
    return best.transform([](CaptionedDiscs& discs) {
        return CardArrangement{.size = CardSize::Large,
                               .rects = std::move(discs.discs),
                               .hasDiscs = true,
                               .captions = std::move(discs.captions),
                               .shortestLink = discs.shortestLink};
    });
}

/// Returns the smallest gap between members that exchange messages: those of different rows, and
/// those of a chain.
double shortestLinkInRows(const CardRects& cards, const std::vector<CardRow>& rows)
{
    std::vector<std::size_t> rowOf;
    for (std::size_t row = 0; row < rows.size(); ++row) {
        rowOf.insert(rowOf.end(), rows[row].count, row);
    }
    double shortest = std::numeric_limits<double>::max();
    for (std::size_t a = 0; a < cards.size(); ++a) {
        for (auto b = a + 1; b < cards.size(); ++b) {
            if (rowOf[a] != rowOf[b] || rows[rowOf[a]].isChain) {
                shortest = std::min(shortest, shortestGapOf({cards[a], cards[b]}, false));
            }
        }
    }
    return shortest;
}

/// Arranges the tiers. Beside the clients, they become columns or rows, whichever gives longer
/// links.
std::optional<CardArrangement> seatInTiers(const MemberRows& cast, const StageAreas& ground,
                                           const CardChoice& choice, double apart)
{
    auto rows = cast.rows;
    for (auto& row : rows) {
        // Beside the clients, narrow cards are no option, because columns can keep the full width.
        const double narrowest = ground.isWide && choice.size == CardSize::Large
            ? 0.85 * choice.extent.width
            : choice.narrowest;
        row.narrowest = std::clamp(row.narrowest, narrowest, choice.extent.width);
    }
    using enum RowDirection;
    std::optional<CardArrangement> best;
    for (const auto direction : ground.isWide ? std::vector{Rightwards, DownBesideClients}
                                              : std::vector{DownFromClients}) {
        auto area = ground.members;
        if (direction == Rightwards && ground.hasCompactClients) {
            // The clients' links start at their small boxes, so the first gap may overlap the
            // strip.
            area.x -= compactClientStrip / 4;
            area.width += compactClientStrip / 4;
        }
        auto places = layOutInRows(area, choice.extent, rows, choice.between, direction);
        if (!places || std::ranges::min(*places, {}, &Rect::x).x < ground.members.x - 0.5
            || std::ranges::min(*places, {}, &Rect::height).height < choice.extent.height) {
            continue;
        }
        const double link = shortestLinkInRows(*places, rows);
        if (!best || (best->shortestLink < apart && link > best->shortestLink)) {
            best = {.size = choice.size,
                    .rects = std::move(*places),
                    .hasColumns = direction == Rightwards,
                    .shortestLink = link};
        }
    }
    return best;
}

/// Returns the first arrangement that fits, from the largest cards to the smallest. `apart` is the
/// length that links should have.
CardArrangement seat(const MemberRows& cast, const StageAreas& ground,
                     const TopologyOptions& options, double apart)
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
    if (auto discs = seatAsDiscs(cast, ground.members, options, apart)) {
        return std::move(*discs);
    }
    for (auto i = first; i < cardChoices.size(); ++i) {
        const auto choice = staged(cardChoices[i], options);
        if (!cast.rows.empty()) {
            if (auto tiers = seatInTiers(cast, ground, choice, apart)) {
                return std::move(*tiers);
            }
            continue;
        }
        const bool isDisc = choice.size == CardSize::Small
            && std::ranges::all_of(cast.members,
                                   [](const auto* each) { return each->name.size() <= 3; });
        if (auto places = layOutOnRing(ground.members, isDisc ? CardExtent{28, 28} : choice.extent,
                                       cast.members.size())) {
            return {.size = choice.size, .rects = std::move(*places), .hasDiscs = isDisc};
        }
    }
    return {CardSize::Small,
            layOutInGrid(ground.members, cardChoices.back().extent, cast.members.size())};
}

TopologyOptions inUnits(TopologyOptions options, double scale)
{
    options.width /= scale;
    options.height /= scale;
    options.toolbarHeight /= scale;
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
    const double room =
        std::min({options.width / (usualStage.width + more),
                  (options.height - options.toolbarHeight) / (usualStage.height + more), maxScale});
    const double maximum = std::floor(room * 10) / 10;
    if (maximum > 1) {
        return {maximum, (maximum + 1) / 2, 1.0};
    }
    // A low picture of a few nodes shrinks, instead of losing its shape or its texts.
    const bool isLow = options.height - options.toolbarHeight < 240 && members <= 7;
    return isLow ? std::vector{1.0, 0.85, 0.75, 0.65} : std::vector{1.0};
}

void moveDraggedNodes(TopologyLayout& layout, const TopologyOptions& options)
{
    const auto move = [&](NodeId node, Rect& rect, Point share) {
        const auto caption = layout.captions.find(node);
        const auto& other = caption != layout.captions.end() ? caption->second.rect : rect;
        // The caption moves with its node, and both stay inside the picture.
        const auto limited = [](double by, double low, double high) {
            return std::clamp(by, low, std::max(low, high));
        };
        const Point by{
            limited(share.x * options.width - rect.centre().x, 4 - std::min(rect.x, other.x),
                    options.width - 4 - std::max(rect.x + rect.width, other.x + other.width)),
            limited(share.y * options.height - rect.centre().y,
                    options.toolbarHeight + 4 - std::min(rect.y, other.y),
                    options.height - 4 - std::max(rect.y + rect.height, other.y + other.height))};
        rect.x += by.x;
        rect.y += by.y;
        if (caption != layout.captions.end()) {
            caption->second.rect.x += by.x;
            caption->second.rect.y += by.y;
        }
    };
    for (const auto& [node, share] : options.positions) {
        if (const auto member = layout.nodes.find(node); member != layout.nodes.end()) {
            move(node, member->second, share);
        }
        const auto client = layout.clients.find(node);
        if (client != layout.clients.end() && layout.sharedClientCount == 0) {
            move(node, client->second, share);
        }
    }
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

UnitLayout layOutInUnits(const ShownCluster& shown, const TopologyOptions& options)
{
    const auto& about = shown.about();
    UnitLayout placed;
    auto& layout = placed.layout;
    const auto cast = castOf(about);
    StageAreas ground;
    CardArrangement arrangement;
    double scale = 1;
    for (const double tried : scalesFor(options, cast.members.size())) {
        scale = tried;
        placed.options = inUnits(options, scale);
        ground = stageAreasOf(cast, placed.options);
        // One more pixel, because positions are rounded.
        const double apart = (minLinkLength + 1) / std::max(1.0, scale);
        const auto inRegions = hasClientsInRegions(about, options)
            ? seatWithClientsInRegions(cast, placed.options)
            : std::nullopt;
        arrangement = inRegions    ? *inRegions
            : cast.members.empty() ? CardArrangement{CardSize::Large}
                                   : seat(cast, ground, placed.options, apart);
        // Smaller nodes leave more of the picture to the links.
        const bool isRoomy = scale > 1
            ? arrangement.shortestLink >= apart || cast.members.size() > maxRoomyMembers
            : arrangement.shortestLink >= 56 || scale <= 0.75;
        if (arrangement.size == CardSize::Large && isRoomy) {
            break;
        }
    }
    layout.size = arrangement.size;
    layout.hasDiscs = arrangement.hasDiscs;
    layout.hasColumns = arrangement.hasColumns;
    layout.folded = shown.folded();
    // Whole pixels keep borders sharp.
    const auto whole = [scale](double place) { return std::round(place * scale) / scale; };
    for (std::size_t i = 0; i < cast.members.size(); ++i) {
        const auto& rect = arrangement.rects[i];
        const double width = whole(rect.width);
        layout.nodes[cast.members[i]->id] = {whole(rect.x), whole(rect.y), width,
                                             layout.hasDiscs ? width : rect.height};
        if (!arrangement.captions.empty()) {
            layout.captions[cast.members[i]->id] = arrangement.captions[i];
        }
    }
    const auto clients = clientsIn(about, shown.state(), options);
    if (!clients.empty() && !arrangement.hasClientsInRegions) {
        ground.hasCompactClients ? layOutCompactClients(layout, ground.clients, clients, about)
                                 : layOutClients(layout, ground, clients);
    }
    if (options.hidesUnusedClients && layout.sharedClientCount == 0) {
        removeUnusedClients(layout, about, shown.state());
    }
    moveDraggedNodes(layout, placed.options);
    if (arrangement.hasClientsInRegions) {
        layOutClientsInRegions(layout, about, clients);
    }
    if (options.vocabulary.staging && !layout.hasCompactClients) {
        moveClientsToTheirSides(layout, shown.state(), placed.options);
    }
    const auto zoom = options.zoom.moved({}, options.width, options.height); // clamps the zoom
    placed.factor = scale * zoom.factor;
    placed.offset = zoom.toViewport({}, options.width, options.height);
    return placed;
}

TopologyLayout UnitLayout::inPixels() const
{
    const auto enlarge = [&](Rect& rect) {
        rect = {rect.x * factor + offset.x, rect.y * factor + offset.y, rect.width * factor,
                rect.height * factor};
    };
    auto result = layout;
    for (auto* rects : {&result.nodes, &result.clients}) {
        for (auto& [node, rect] : *rects) {
            enlarge(rect);
        }
    }
    for (auto& [node, caption] : result.captions) {
        enlarge(caption.rect);
    }
    enlarge(result.sharedClientCard);
    result.scale = factor;
    return result;
}

TopologyLayout layOutNodes(const trace::RunInfo& about, const trace::ClusterState& state,
                           const TopologyOptions& options)
{
    return layOutInUnits(ShownCluster(about, state, options), options).inPixels();
}

} // namespace lightcone::render
