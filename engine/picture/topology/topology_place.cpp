#include "engine/picture/topology/key_space.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace lightcone::picture {

namespace {

constexpr double pi = 3.14159265358979323846;
constexpr double gap = 12; ///< the smallest distance between cards
constexpr std::size_t mostClientCards = 8;
constexpr std::size_t mostLowCards = 9;
constexpr double narrowCard = 150;
constexpr int scaleSteps = 20; ///< steps from the normal font size to twice that size
constexpr double mostScale = 2.5;

using Centres = std::vector<Point>;

/// The room for the cards.
struct CardArea
{
    Rect area{};
    Extent card{};
    std::vector<node::Member> members{};

    /// The area for the centres of the cards.
    [[nodiscard]] Rect inner() const
    {
        return {area.x + card.width / 2, area.y + card.height / 2,
                std::max(0.0, area.width - card.width), std::max(0.0, area.height - card.height)};
    }
};

bool fits(const CardArea& space, const Centres& centres)
{
    const auto rectOf = [&](Point centre) {
        return Rect{centre.x - space.card.width / 2, centre.y - space.card.height / 2,
                    space.card.width, space.card.height};
    };
    for (std::size_t i = 0; i < centres.size(); ++i) {
        const auto rect = rectOf(centres[i]).grown(gap / 2);
        for (std::size_t j = i + 1; j < centres.size(); ++j) {
            if (rect.overlaps(rectOf(centres[j]).grown(gap / 2))) {
                return false;
            }
        }
        const auto& area = space.area;
        const auto card = rectOf(centres[i]);
        if (card.x < area.x - 0.5 || card.y < area.y - 0.5
            || card.x + card.width > area.x + area.width + 0.5
            || card.y + card.height > area.y + area.height + 0.5) {
            return false;
        }
    }
    return true;
}

/// Clockwise from the top, on an ellipse with at most this ratio of width to height.
Centres onEllipse(const CardArea& space, double widest)
{
    const auto inner = space.inner();
    const auto middle = inner.centre();
    const double ry = inner.height / 2;
    const double rx = std::min(inner.width / 2, ry * widest);
    const auto count = space.members.size();
    Centres centres;
    for (std::size_t i = 0; i < count; ++i) {
        const double angle = 2 * pi * static_cast<double>(i) / static_cast<double>(count);
        centres.push_back({middle.x + rx * std::sin(angle), middle.y - ry * std::cos(angle)});
    }
    return centres;
}

/// A closed curve between an ellipse (power 2) and a rectangle, measured in cards, so that cards do
/// not touch.
class Track
{
public:
    Track(const Rect& inner, Extent card, double power)
    {
        const auto middle = inner.centre();
        const auto bent = [&](double value) {
            return std::copysign(std::pow(std::abs(value), 2 / power), value);
        };
        m_points.reserve(steps + 1);
        for (int i = 0; i <= steps; ++i) {
            const double angle = 2 * pi * i / steps;
            m_points.push_back({middle.x + inner.width / 2 * bent(std::sin(angle)),
                                middle.y - inner.height / 2 * bent(std::cos(angle))});
            if (i > 0) {
                const auto& a = m_points[m_points.size() - 2];
                const auto& b = m_points.back();
                m_cards += std::max(std::abs(b.x - a.x) / (card.width + gap + 1),
                                    std::abs(b.y - a.y) / (card.height + gap + 1));
            }
            m_upTo.push_back(m_cards);
        }
    }

    [[nodiscard]] double cards() const { return m_cards; }

    /// A point on the curve; `share` goes from 0 to 1, clockwise from the top.
    [[nodiscard]] Point at(double share) const
    {
        const auto place = std::ranges::lower_bound(m_upTo, share * m_cards);
        return m_points[std::min(m_points.size() - 1,
                                 static_cast<std::size_t>(place - m_upTo.begin()))];
    }

private:
    static constexpr int steps = 2000;
    Centres m_points;
    std::vector<double> m_upTo;
    double m_cards = 0;
};

std::optional<Centres> onTracks(const CardArea& space, double power)
{
    const auto count = static_cast<double>(space.members.size());
    auto inner = space.inner();
    const Track outer(inner, space.card, power);
    if (outer.cards() < 4) {
        return std::nullopt;
    }
    Centres centres;
    if (outer.cards() >= count) {
        for (int place = 0; place < static_cast<int>(count); ++place) {
            const double i = place;
            centres.push_back(outer.at(i / count));
        }
        return fits(space, centres) ? std::optional(centres) : std::nullopt;
    }
    // One ring within another, with the same distances.
    const double awayX = space.card.width + 2 * gap;
    const double awayY = space.card.height + 2 * gap;
    inner = {inner.x + awayX, inner.y + awayY, inner.width - 2 * awayX, inner.height - 2 * awayY};
    if (inner.width < 0 || inner.height < 0) {
        return std::nullopt;
    }
    const Track within(inner, space.card, power);
    const double outside =
        std::min(count, std::ceil(count * outer.cards() / (outer.cards() + within.cards())));
    for (int place = 0; place < static_cast<int>(outside); ++place) {
        const double i = place;
        centres.push_back(outer.at(i / outside));
    }
    for (int place = static_cast<int>(outside); place < static_cast<int>(count); ++place) {
        const double i = place;
        centres.push_back(within.at((i - outside) / (count - outside)));
    }
    return fits(space, centres) ? std::optional(centres) : std::nullopt;
}

std::optional<Centres> ring(const CardArea& space)
{
    if (space.members.size() == 1) {
        return Centres{space.inner().centre()};
    }
    // Rounder layouts look better; wider ones have more room.
    for (const double widest : {1.8, 2.4, 3.2}) {
        auto centres = onEllipse(space, widest);
        if (fits(space, centres)) {
            return centres;
        }
    }
    for (const double power : {2.0, 3.0, 5.0, 12.0}) {
        if (auto centres = onTracks(space, power)) {
            return centres;
        }
    }
    return std::nullopt;
}

/// One column for each tier, from left to right. A tier with more than `most` nodes gets several
/// adjacent columns.
std::optional<Centres> tiers(const CardArea& space, std::size_t most)
{
    std::map<std::uint32_t, std::vector<std::size_t>> columns;
    for (std::size_t i = 0; i < space.members.size(); ++i) {
        columns[space.members[i].tier].push_back(i);
    }
    const auto partsOf = [&](std::size_t count) { return (count + most - 1) / most; };
    const double beside = space.card.width + gap;
    double extra = 0;
    for (const auto& [tier, nodes] : columns) {
        extra += static_cast<double>(partsOf(nodes.size()) - 1) * beside;
    }
    const auto inner = space.inner();
    const double between =
        columns.size() == 1 ? 0 : (inner.width - extra) / static_cast<double>(columns.size() - 1);
    Centres centres(space.members.size());
    double x = columns.size() == 1 ? inner.x + (inner.width - extra) / 2 : inner.x;
    for (const auto& [tier, nodes] : columns) {
        const auto parts = partsOf(nodes.size());
        const auto inPart = (nodes.size() + parts - 1) / parts;
        for (std::size_t first = 0; first < nodes.size(); first += inPart) {
            const auto count = std::min(inPart, nodes.size() - first);
            const auto steps = static_cast<double>(count) - 1;
            const double step =
                std::min(space.card.height * 2, steps > 0 ? inner.height / steps : 0);
            for (std::size_t i = 0; i < count; ++i) {
                const double away = static_cast<double>(i) - steps / 2;
                centres[nodes[first + i]] = {x, inner.y + inner.height / 2 + away * step};
            }
            x += first + inPart < nodes.size() ? beside : 0;
        }
        x += between;
    }
    return fits(space, centres) ? std::optional(centres) : std::nullopt;
}

/// How many cards fit above each other.
std::size_t inColumn(const CardArea& space)
{
    const double number = (space.area.height + gap) / (space.card.height + gap + 1);
    return static_cast<std::size_t>(std::max(1.0, std::floor(number)));
}

/// Rows in alternating directions, so that neighbours stay neighbours.
std::optional<Centres> turningRow(const CardArea& space)
{
    const auto count = space.members.size();
    const double wide = space.card.width + 2.5 * gap;
    const auto perRow =
        static_cast<std::size_t>(std::max(1.0, std::floor((space.area.width + 2.5 * gap) / wide)));
    const auto rows = (count + perRow - 1) / perRow;
    const auto inRow = (count + rows - 1) / rows;
    const auto inner = space.inner();
    Centres centres;
    for (std::size_t i = 0; i < count; ++i) {
        const auto row = i / inRow;
        auto place = i % inRow;
        if (row % 2 == 1) {
            place = inRow - 1 - place;
        }
        const double x =
            inRow == 1 ? 0.5 : static_cast<double>(place) / static_cast<double>(inRow - 1);
        const double y = rows == 1 ? 0.5 : static_cast<double>(row) / static_cast<double>(rows - 1);
        centres.push_back({inner.x + inner.width * x, inner.y + inner.height * y});
    }
    return fits(space, centres) ? std::optional(centres) : std::nullopt;
}

/// Rows and columns, if no other layout has enough room.
Centres grid(const CardArea& space)
{
    const auto count = static_cast<double>(space.members.size());
    const auto inner = space.inner();
    const double most =
        std::max(1.0, std::floor((space.area.width + gap) / (space.card.width + gap)));
    const double shape = std::sqrt(count * space.area.width * space.card.height
                                   / std::max(1.0, space.area.height * space.card.width));
    double columns = std::clamp(std::round(shape), 1.0, std::min(most, count));
    const auto highEnough = [&] {
        const double rows = std::ceil(count / columns);
        return rows * (space.card.height + gap) - gap <= space.area.height;
    };
    while (columns < std::min(most, count) && !highEnough()) {
        ++columns;
    }
    const double rows = std::ceil(count / columns);
    Centres centres;
    for (int place = 0; place < static_cast<int>(count); ++place) {
        const double i = place;
        const double row = std::floor(i / columns);
        const double x = columns == 1 ? 0.5 : (i - row * columns) / (columns - 1);
        const double y = rows == 1 ? 0.5 : row / (rows - 1);
        centres.push_back({inner.x + inner.width * x, inner.y + inner.height * y});
    }
    return centres;
}

/// Whether each tier has only one node.
bool isRow(const CardArea& space)
{
    std::set<std::uint32_t> known;
    return std::ranges::all_of(
        space.members, [&](const auto& member) { return known.insert(member.tier).second; });
}

std::optional<Centres> arrange(const CardArea& space, node::Layout layout, CardSize size)
{
    if (layout != node::Layout::Tiers) {
        return ring(space);
    }
    auto columns = tiers(space, space.members.size());
    // Order of preference: narrow cards, then several columns or folded rows, then cards without
    // details.
    if (!columns && size == CardSize::Medium && space.card.width <= extentOf(size).width) {
        columns = tiers(space, inColumn(space));
        columns = columns || !isRow(space) ? columns : turningRow(space);
    }
    return columns;
}

/// The order of nodes according to the node with the newest epoch; empty if there is none.
std::vector<NodeId> newestOrder(const trace::ClusterState& state)
{
    const describe::Value* newest = nullptr;
    std::uint64_t newestEpoch = 0;
    for (const auto& node : state.nodes) {
        const auto* order =
            node.state.exists() ? node.state.findFacet(describe::Facet::Order) : nullptr;
        if (order == nullptr || order->kind() != describe::ShapeKind::List) {
            continue;
        }
        const auto* epoch = node.state.findFacet(describe::Facet::Epoch);
        const auto number =
            epoch != nullptr && epoch->kind() == describe::ShapeKind::UInt ? epoch->asUInt() : 0;
        if (newest == nullptr || number > newestEpoch) {
            newest = order;
            newestEpoch = number;
        }
    }
    std::vector<NodeId> nodes;
    if (newest != nullptr) {
        for (const auto& each : newest->children()) {
            if (each.kind() == describe::ShapeKind::Node) {
                nodes.push_back(each.asNode());
            }
        }
    }
    return nodes;
}

/// The card sizes to try, largest first. Columns run out of height first, so the cards lose height
/// before they lose width.
std::vector<std::pair<CardSize, Extent>> candidates(node::Layout layout, std::size_t members)
{
    std::vector<std::pair<CardSize, Extent>> cards;
    for (const auto size : {CardSize::Large, CardSize::Medium, CardSize::Small}) {
        const auto extent = extentOf(size);
        if (layout == node::Layout::Tiers && size == CardSize::Medium) {
            cards.emplace_back(size, Extent{extentOf(CardSize::Large).width, extent.height});
        }
        cards.emplace_back(size, extent);
        // A few nodes keep the contents of their logs readable as long as possible.
        if (size == CardSize::Large && members <= mostLowCards) {
            cards.emplace_back(size, Extent{extent.width, lowCardHeight});
            cards.emplace_back(size, Extent{narrowCard, lowCardHeight});
        }
    }
    return cards;
}

std::vector<NodeId> clientsIn(const trace::About& about, const trace::ClusterState& state)
{
    std::vector<NodeId> clients;
    for (const auto& node : state.nodes) {
        if (isClient(node.id)) {
            clients.push_back(node.id);
        }
    }
    for (const auto& flight : state.flights) {
        for (const auto end : {flight.from, flight.to}) {
            if (isClient(end) && std::ranges::find(clients, end) == clients.end()) {
                clients.push_back(end);
            }
        }
    }
    std::ranges::sort(clients, [&about](NodeId a, NodeId b) { return about.precedes(a, b); });
    return clients;
}

/// Places clients at the left edge. Returns the area for the members.
Rect placeClients(TopologyLayout& layout, Rect area, const std::vector<NodeId>& clients)
{
    if (clients.empty()) {
        return area;
    }
    const auto extent = clientExtent;
    const double rows = static_cast<double>(std::min(clients.size(), mostClientCards));
    if (clients.size() > mostClientCards || rows * (extent.height + 8) > area.height) {
        layout.crowd = {area.x, area.y + area.height / 2 - 20, extent.width + 8, 40};
        layout.crowdCount = clients.size();
        for (const auto client : clients) {
            layout.clients[client] = layout.crowd;
        }
    } else {
        const double step = std::min(extent.height * 2.2, area.height / rows);
        double y = area.y + area.height / 2 - step * (rows - 1) / 2 - extent.height / 2;
        for (const auto client : clients) {
            layout.clients[client] = {area.x, y, extent.width, extent.height};
            y += step;
        }
    }
    const double taken = extent.width + 44;
    return {area.x + taken, area.y, std::max(40.0, area.width - taken), area.height};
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
        if (client != layout.clients.end() && layout.crowdCount == 0) {
            move(client->second, share);
        }
    }
}

} // namespace

node::Layout layoutOf(const trace::About& about)
{
    const bool tiers =
        std::ranges::any_of(about.members, [](const auto& member) { return member.tier != 0; });
    return tiers ? node::Layout::Tiers : about.card.layout;
}

std::vector<node::Member> membersAsTheyStand(const trace::About& about,
                                             const trace::ClusterState& state)
{
    auto members = about.members;
    const auto order = newestOrder(state);
    const auto placeOf = [&](const node::Member& member) {
        return std::ranges::find(order, member.id) - order.begin();
    };
    const auto first = std::ranges::find_if(
        members, [&](const auto& member) { return std::ranges::count(order, member.id) > 0; });
    if (layoutOf(about) != node::Layout::Tiers || first == members.end()) {
        return members;
    }
    std::vector<node::Member*> row;
    std::vector<std::uint32_t> columns;
    for (auto& member : members) {
        if (member.role == first->role) {
            row.push_back(&member);
            columns.push_back(member.tier);
        }
    }
    std::ranges::sort(columns);
    std::ranges::stable_sort(row, {}, [&](const auto* member) { return placeOf(*member); });
    for (std::size_t i = 0; i < row.size(); ++i) {
        row[i]->tier = columns[i];
    }
    return members;
}

const Rect* TopologyLayout::find(NodeId node) const
{
    const auto& all = isClient(node) ? clients : nodes;
    const auto found = all.find(node);
    return found != all.end() ? &found->second : nullptr;
}

namespace {

/// Everything that needs a place.
struct Cast
{
    std::vector<node::Member> members{};
    std::vector<NodeId> clients{};
    std::optional<KeySpace> keys{};
    node::Layout layout = node::Layout::Ring;
};

Cast castOf(const trace::About& about, const trace::ClusterState& state)
{
    Cast cast{{}, clientsIn(about, state), keySpaceOf(state), layoutOf(about)};
    for (const auto& member : membersAsTheyStand(about, state)) {
        const auto* node = state.node(member.id);
        if (!member.spare || (node != nullptr && node->life != trace::Life::NotStarted)) {
            cast.members.push_back(member);
        }
    }
    std::ranges::stable_sort(cast.members, {}, &node::Member::tier);
    return cast;
}

/// Places clients and the key space. Returns what is left for the members.
CardArea groundOf(const Cast& cast, const TopologyOptions& options, TopologyLayout& layout)
{
    const double top = options.title.empty() ? 16 : options.subtitle.empty() ? 36 : 52;
    const Rect whole{16, top, std::max(40.0, options.width - 32),
                     std::max(40.0, options.height - top - 18)};
    CardArea space{placeClients(layout, whole, cast.clients), {}, cast.members};
    if (cast.keys) {
        layout.keySpace = takeKeySpace(space.area, *cast.keys);
    }
    return space;
}

TopologyOptions inUnits(TopologyOptions options, double scale)
{
    options.width /= scale;
    options.height /= scale;
    return options;
}

/// Whether large cards of that scale leave room for the messages between them.
bool isRoomy(const Cast& cast, const TopologyOptions& options, double scale)
{
    TopologyLayout layout;
    auto space = groundOf(cast, inUnits(options, scale), layout);
    const auto card = extentOf(CardSize::Large);
    space.card = {card.width * 1.35, card.height * 1.5};
    if (cast.layout == node::Layout::Tiers) {
        return tiers(space, cast.members.size()).has_value();
    }
    return cast.members.size() == 1
        || std::ranges::any_of(std::array{1.8, 2.4, 3.2}, [&](double widest) {
               return fits(space, onEllipse(space, widest));
           });
}

double scaleOf(const Cast& cast, const TopologyOptions& options)
{
    if (options.scale > 0) {
        return std::clamp(options.scale, 0.25, 8.0);
    }
    const auto scaleAt = [](int step) { return 1 + static_cast<double>(step) / scaleSteps; };
    int fitting = 0;
    int tooLarge = static_cast<int>((mostScale - 1) * scaleSteps) + 1;
    while (tooLarge - fitting > 1) {
        const int middle = (fitting + tooLarge) / 2;
        (isRoomy(cast, options, scaleAt(middle)) ? fitting : tooLarge) = middle;
    }
    return scaleAt(fitting);
}

void placeMembers(TopologyLayout& layout, CardArea& space, const Cast& cast, double scale)
{
    std::optional<Centres> centres;
    for (const auto& [size, card] : candidates(cast.layout, cast.members.size())) {
        layout.size = size;
        space.card = card;
        centres = arrange(space, cast.layout, size);
        if (centres) {
            break;
        }
    }
    if (!centres && cast.layout == node::Layout::Tiers) {
        centres = tiers(space, inColumn(space));
    }
    if (!centres) {
        centres = grid(space);
    }
    // Whole pixels keep borders sharp.
    const auto whole = [scale](double place) { return std::round(place * scale) / scale; };
    for (std::size_t i = 0; i < space.members.size(); ++i) {
        const auto& centre = (*centres)[i];
        layout.nodes[space.members[i].id] = {whole(centre.x - space.card.width / 2),
                                             whole(centre.y - space.card.height / 2),
                                             space.card.width, space.card.height};
    }
}

/// Clamps the zoom so that the visible area stays inside the picture.
Zoom within(double factor, Point centre)
{
    const double kept = std::clamp(factor, 1.0, Zoom::most);
    const double least = 0.5 / kept;
    return {kept, {std::clamp(centre.x, least, 1 - least), std::clamp(centre.y, least, 1 - least)}};
}

} // namespace

Point Zoom::seen(Point whole, double width, double height) const
{
    return {(whole.x - centre.x * width) * factor + width / 2,
            (whole.y - centre.y * height) * factor + height / 2};
}

Point Zoom::whole(Point seen, double width, double height) const
{
    return {(seen.x - width / 2) / factor + centre.x * width,
            (seen.y - height / 2) / factor + centre.y * height};
}

Zoom Zoom::around(Point seen, double newFactor, double width, double height) const
{
    const double kept = std::clamp(newFactor, 1.0, most);
    const auto still = whole(seen, width, height);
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

UnitLayout placeInUnits(const trace::About& about, const trace::ClusterState& state,
                        const TopologyOptions& options)
{
    UnitLayout placed;
    const auto cast = castOf(about, state);
    const double scale = scaleOf(cast, options);
    placed.options = inUnits(options, scale);
    auto space = groundOf(cast, placed.options, placed.layout);
    if (!space.members.empty()) {
        placeMembers(placed.layout, space, cast, scale);
        movePerson(placed.layout, placed.options);
    }
    const auto zoom = within(options.zoom.factor, options.zoom.centre);
    placed.factor = scale * zoom.factor;
    placed.offset = zoom.seen({}, options.width, options.height);
    return placed;
}

TopologyLayout placeNodes(const trace::About& about, const trace::ClusterState& state,
                          const TopologyOptions& options)
{
    auto placed = placeInUnits(about, state, options);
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
    enlarge(layout.crowd);
    enlarge(layout.keySpace);
    layout.scale = placed.factor;
    return layout;
}

} // namespace lightcone::picture
