#include "engine/render/topology/topology_arrange.h"

#include "engine/render/topology/topology_canvas.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <numbers>

namespace lightcone::render {

namespace {

constexpr double cardGap = 12; ///< the smallest distance between cards on a ring
constexpr double cardGapInRow = 7;
constexpr std::size_t longestChainRow = 3;

using Centres = std::vector<Point>;

/// The room for the cards.
struct CardArea
{
    Rect area{};
    CardExtent card{};
    std::size_t count = 0;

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
        const auto rect = rectOf(centres[i]).grown(cardGap / 2);
        for (std::size_t j = i + 1; j < centres.size(); ++j) {
            if (rect.overlaps(rectOf(centres[j]).grown(cardGap / 2))) {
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

/// Returns the corners of a regular polygon that is stretched to fill the area. `widest` limits the
/// ratio of width to height.
Centres onPolygon(const CardArea& space, double widest)
{
    const double step = 2 * std::numbers::pi / static_cast<double>(space.count);
    const double first = space.count % 2 == 0 ? -step / 2 : 0;
    Centres centres;
    double right = 0.01;
    double top = 1;
    double bottom = -1;
    for (std::size_t i = 0; i < space.count; ++i) {
        const double angle = first + step * static_cast<double>(i);
        const auto& corner = centres.emplace_back(Point{std::sin(angle), -std::cos(angle)});
        right = std::max(right, corner.x);
        top = std::min(top, corner.y);
        bottom = std::max(bottom, corner.y);
    }
    const auto inner = space.inner();
    const double width = std::min(inner.width, inner.height * widest);
    for (auto& centre : centres) {
        const double down = bottom - top > 0.01 ? (centre.y - top) / (bottom - top) : 0.5;
        centre = {inner.centre().x + centre.x / right * width / 2, inner.y + inner.height * down};
    }
    return centres;
}

/// Returns points at equal distances along an ellipse, scaled to fill `inner`. A stretched regular
/// polygon would have short links at its sides.
Centres onEllipse(const Rect& inner, std::size_t count)
{
    constexpr std::size_t steps = 360;
    static const auto circle = [] {
        Centres points;
        for (std::size_t i = 0; i <= steps; ++i) {
            const double angle = 2 * std::numbers::pi * static_cast<double>(i) / steps;
            points.push_back({std::sin(angle), -std::cos(angle)});
        }
        return points;
    }();
    std::vector<double> upTo{0};
    for (std::size_t i = 1; i <= steps; ++i) {
        const double x = (circle[i].x - circle[i - 1].x) * inner.width;
        const double y = (circle[i].y - circle[i - 1].y) * inner.height;
        upTo.push_back(upTo.back() + std::sqrt(x * x + y * y));
    }
    Centres centres;
    Point low{1, 1};
    Point high{-1, -1};
    for (std::size_t i = 0; i < count; ++i) {
        const double place = static_cast<double>(i) + (count % 2 == 0 ? -0.5 : 0);
        const double turn = place / static_cast<double>(count);
        // The left half mirrors the right half, so that opposite nodes are exactly level.
        const double share = std::min(std::abs(turn), 1 - turn);
        auto point = circle[static_cast<std::size_t>(
            std::ranges::lower_bound(upTo, share * upTo.back() - 1e-6) - upTo.begin())];
        point.x *= turn < 0 || turn > 0.5 ? -1 : 1;
        low = {std::min(low.x, point.x), std::min(low.y, point.y)};
        high = {std::max(high.x, point.x), std::max(high.y, point.y)};
        centres.push_back(point);
    }
    const auto shareOf = [](double value, double from, double to) {
        return to - from > 0.1 ? (value - from) / (to - from) : 0.5;
    };
    for (auto& centre : centres) {
        centre = {inner.x + inner.width * shareOf(centre.x, low.x, high.x),
                  inner.y + inner.height * shareOf(centre.y, low.y, high.y)};
    }
    return centres;
}

/// Returns the places that a disc's caption can take, the outer sides first.
std::array<NodeCaption, 4> captionsAround(const Rect& disc, CardExtent size, Point middle)
{
    using Side = NodeCaption::Side;
    const auto centre = disc.centre();
    const auto ring = disc.grown(timerRingGap + 3);
    const bool isHigh = centre.y < middle.y;
    const double x = centre.x - size.width / 2;
    // A caption at the side leans away from the ring's middle, where the links go.
    const double y = isHigh ? disc.y - 4 : disc.y + disc.height + 4 - size.height;
    const NodeCaption above{{x, ring.y - size.height, size.width, size.height}, Side::Above};
    const NodeCaption below{{x, ring.y + ring.height, size.width, size.height}, Side::Below};
    const NodeCaption left{{ring.x - size.width, y, size.width, size.height}, Side::Left};
    const NodeCaption right{{ring.x + ring.width, y, size.width, size.height}, Side::Right};
    const bool isLeft = centre.x < middle.x - 1;
    return {isHigh ? above : below, isLeft ? left : right, isHigh ? below : above,
            isLeft ? right : left};
}

/// Gives each disc a caption. Returns nullopt if some disc has no free side.
std::optional<CaptionedDiscs> withCaptions(CardRects discs, const Rect& area, CardExtent size)
{
    const auto linksAcross = [&](const NodeCaption& caption) {
        std::size_t count = 0;
        for (std::size_t a = 0; a < discs.size(); ++a) {
            for (auto b = a + 1; b < discs.size(); ++b) {
                count += passesThrough(discs[a].centre(), discs[b].centre(), coreOfCaption(caption))
                    ? 1
                    : 0;
            }
        }
        return count;
    };
    const auto room = area.grown(0.5);
    std::vector<NodeCaption> captions;
    std::size_t crossings = 0;
    for (const auto& disc : discs) {
        std::optional<std::pair<std::size_t, NodeCaption>> best;
        for (const auto& caption : captionsAround(disc, size, area.centre())) {
            const auto& rect = caption.rect;
            const bool isFree =
                room.contains({rect.x, rect.y})
                && room.contains({rect.x + rect.width, rect.y + rect.height})
                && std::ranges::none_of(
                    discs, [&](const Rect& other) { return other.grown(2).overlaps(rect); })
                && std::ranges::none_of(
                    captions, [&](const auto& other) { return other.rect.overlaps(rect); });
            if (const auto links = isFree ? linksAcross(caption) : 0;
                isFree && (!best || links < best->first)) {
                best = {links, caption};
            }
        }
        if (!best) {
            return std::nullopt;
        }
        crossings += best->first;
        captions.push_back(best->second);
    }
    const double shortest = shortestGapOf(discs, true);
    return CaptionedDiscs{std::move(discs), std::move(captions), shortest, crossings};
}

/// Returns a superellipse from -1 to 1, clockwise from the top. Power 2 gives a circle, and higher
/// powers approach a square.
Centres unitCurve(double power)
{
    constexpr int steps = 2000;
    const auto bent = [&](double value) {
        return std::copysign(std::pow(std::abs(value), 2 / power), value);
    };
    Centres points;
    for (int i = 0; i <= steps; ++i) {
        const double angle = 2 * std::numbers::pi * i / steps;
        points.push_back({bent(std::sin(angle)), -bent(std::cos(angle))});
    }
    return points;
}

/// A unit curve that is stretched to an area. Its length is measured in card sizes, so that cards
/// at equal distances along the curve do not touch.
class CardCurve
{
public:
    CardCurve(const Rect& inner, CardExtent card, const Centres& curve)
    {
        const auto middle = inner.centre();
        m_points.reserve(curve.size());
        m_upTo.reserve(curve.size());
        for (const auto& point : curve) {
            m_points.push_back(
                {middle.x + inner.width / 2 * point.x, middle.y + inner.height / 2 * point.y});
            if (m_points.size() > 1) {
                const auto& a = m_points[m_points.size() - 2];
                const auto& b = m_points.back();
                m_cards += std::max(std::abs(b.x - a.x) / (card.width + cardGap + 1),
                                    std::abs(b.y - a.y) / (card.height + cardGap + 1));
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
    Centres m_points;
    std::vector<double> m_upTo;
    double m_cards = 0;
};

std::optional<Centres> onTracks(const CardArea& space, const Centres& curve)
{
    const auto count = static_cast<double>(space.count);
    auto inner = space.inner();
    const CardCurve outer(inner, space.card, curve);
    if (outer.cards() < 4) {
        return std::nullopt;
    }
    const auto spread = [](Centres& centres, const CardCurve& track, std::size_t cards,
                           double phase) {
        for (std::size_t i = 0; i < cards; ++i) {
            centres.push_back(
                track.at((static_cast<double>(i) + phase) / static_cast<double>(cards)));
        }
    };
    if (Centres centres; outer.cards() >= count) {
        spread(centres, outer, space.count, 0);
        if (fits(space, centres)) {
            return centres;
        }
    }
    // The cards do not fit on one ring, so spread them over an outer and an inner ring with equal
    // spacing.
    const double awayX = space.card.width + 2 * cardGap;
    const double awayY = space.card.height + 2 * cardGap;
    inner = {inner.x + awayX, inner.y + awayY, inner.width - 2 * awayX, inner.height - 2 * awayY};
    if (inner.width < 0 || inner.height < 0) {
        return std::nullopt;
    }
    const CardCurve within(inner, space.card, curve);
    const double outside =
        std::min(count, std::ceil(count * outer.cards() / (outer.cards() + within.cards())));
    // Whether two cards touch at a corner of a ring depends on their exact places, so try several.
    const auto capacity = std::min(space.count - 1, static_cast<std::size_t>(outer.cards()));
    for (auto cards = static_cast<std::size_t>(outside); cards <= capacity; ++cards) {
        for (const double phase : {0.0, 0.5}) {
            Centres centres;
            spread(centres, outer, cards, phase);
            spread(centres, within, space.count - cards, phase);
            if (fits(space, centres)) {
                return centres;
            }
        }
    }
    return std::nullopt;
}

/// Arranges the cards in a grid. This is the fallback if no other layout fits.
Centres inGrid(const CardArea& space)
{
    const auto count = static_cast<double>(space.count);
    const auto inner = space.inner();
    const double maximum =
        std::max(1.0, std::floor((space.area.width + cardGap) / (space.card.width + cardGap)));
    const double shape = std::sqrt(count * space.area.width * space.card.height
                                   / std::max(1.0, space.area.height * space.card.width));
    double columns = std::clamp(std::round(shape), 1.0, std::min(maximum, count));
    const auto highEnough = [&] {
        const double rows = std::ceil(count / columns);
        return rows * (space.card.height + cardGap) - cardGap <= space.area.height;
    };
    while (columns < std::min(maximum, count) && !highEnough()) {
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

CardRects cardsAround(const Centres& centres, CardExtent card)
{
    CardRects places;
    for (const auto& centre : centres) {
        places.push_back(
            {centre.x - card.width / 2, centre.y - card.height / 2, card.width, card.height});
    }
    return places;
}

Rect transposedRect(const Rect& rect)
{
    return {rect.y, rect.x, rect.height, rect.width};
}

/// A row, or a part of a long one.
struct RowPart
{
    std::size_t count = 0;
    bool isChain = false;
    bool backwards = false; ///< a wrapped chain alternates direction, to keep neighbours adjacent
};

std::vector<RowPart> rowPartsOf(const std::vector<CardRow>& rows, double width)
{
    std::vector<RowPart> parts;
    for (const auto& row : rows) {
        auto maximum = static_cast<std::size_t>(
            std::max(1.0, (width + cardGapInRow) / (row.narrowest + cardGapInRow)));
        maximum = row.isChain ? std::min(maximum, std::max(longestChainRow, maximum / 2)) : maximum;
        const auto number = (row.count + maximum - 1) / maximum;
        for (std::size_t part = 0, left = row.count; part < number; ++part) {
            const auto count = (left + number - part - 1) / (number - part);
            parts.push_back({count, row.isChain, row.isChain && part % 2 == 1});
            left -= count;
        }
    }
    return parts;
}

} // namespace

std::optional<CardRects> layOutOnRing(const Rect& area, CardExtent card, std::size_t count)
{
    const CardArea space{area, card, count};
    // Rounder layouts look better; wider ones have more room.
    for (const double widest : {count == 4 ? 1.3 : 1.75, 2.4, 3.2, 8.0}) {
        if (const auto centres = onPolygon(space, widest); fits(space, centres)) {
            return cardsAround(centres, card);
        }
    }
    static const std::array curves{unitCurve(2), unitCurve(3), unitCurve(5), unitCurve(12)};
    for (const auto& curve : curves) {
        if (const auto centres = onTracks(space, curve)) {
            return cardsAround(*centres, card);
        }
    }
    return std::nullopt;
}

Rect coreOfCaption(const NodeCaption& caption)
{
    using Side = NodeCaption::Side;
    const auto& rect = caption.rect;
    const double spare = rect.width / 4;
    const double before = caption.side == Side::Right ? 0 : caption.side == Side::Left ? 1 : 0.5;
    return {rect.x + before * spare, rect.y, rect.width - spare, rect.height};
}

double shortestGapOf(const CardRects& cards, bool areDiscs)
{
    double shortest = std::numeric_limits<double>::max();
    for (std::size_t a = 0; a < cards.size(); ++a) {
        for (auto b = a + 1; b < cards.size(); ++b) {
            const double x = std::abs(cards[a].centre().x - cards[b].centre().x);
            const double y = std::abs(cards[a].centre().y - cards[b].centre().y);
            shortest = std::min(
                shortest,
                areDiscs ? std::hypot(x, y) - cards[a].width - 2 * (timerRingGap + 1)
                         : std::hypot(std::max(0.0, x - (cards[a].width + cards[b].width) / 2),
                                      std::max(0.0, y - cards[a].height)));
        }
    }
    return shortest;
}

double CaptionedDiscs::rating(double apart) const
{
    constexpr double costOfCrossing = 12; // in pixels of a link's length
    return std::min(shortestLink, apart) - costOfCrossing * static_cast<double>(crossings);
}

std::optional<CaptionedDiscs> layOutDiscs(const Rect& area, double diameter, CardExtent caption,
                                          std::size_t count, double apart)
{
    const double ring = diameter / 2 + timerRingGap + 3;
    const double captioned = ring + caption.height;
    // The margins of the centres: sideways, above and below.
    const std::array<std::array<double, 3>, 5> margins{
        {{caption.width / 2, captioned, captioned},
         {ring + caption.width, captioned, captioned},
         {caption.width / 2, ring, captioned},
         {caption.width / 2, ring, ring},
         {ring + caption.width, ring, ring}}};
    std::optional<CaptionedDiscs> best;
    for (const auto& [side, above, below] : margins) {
        const double height = area.height - above - below;
        // A much wider ring would have links that nearly coincide.
        const double widest =
            count < 5 ? std::max(1.7 * height, 260.0) : std::max(2.2 * height, 400.0);
        const double width = std::min(area.width - 2 * side, widest);
        if (width < 0 || height < 0) {
            continue;
        }
        const Rect inner{area.centre().x - width / 2, area.y + above, width, height};
        auto found =
            withCaptions(cardsAround(onEllipse(inner, count), {diameter, diameter}), area, caption);
        if (found && found->shortestLink > cardGap
            && (!best || found->rating(apart) > best->rating(apart))) {
            best = std::move(found);
        }
        if (best && best->rating(apart) >= apart) {
            break;
        }
    }
    return best;
}

std::optional<CardRects> layOutInRows(const Rect& area, CardExtent card,
                                      const std::vector<CardRow>& rows, double between,
                                      RowDirection direction)
{
    const bool startsAtEdge = direction == RowDirection::DownBesideClients;
    if (direction == RowDirection::Rightwards) {
        auto columns = rows;
        for (auto& column : columns) {
            column.narrowest = card.height;
        }
        auto places = layOutInRows(transposedRect(area), {card.height, card.width}, columns,
                                   between, RowDirection::DownFromClients);
        if (places) {
            std::ranges::transform(*places, places->begin(), transposedRect);
        }
        return places;
    }
    const auto parts = rowPartsOf(rows, area.width);
    const auto number = static_cast<double>(parts.size());
    const double gaps = startsAtEdge ? std::max(1.0, number - 1) : number;
    const double gap = (area.height - number * card.height) / gaps;
    const bool tooNarrow =
        std::ranges::any_of(rows, [&](const auto& row) { return row.narrowest > area.width; });
    if (gap < (startsAtEdge && parts.size() == 1 ? 0 : between) || tooNarrow) {
        return std::nullopt;
    }
    CardRects places;
    double y = area.y + (parts.size() == 1 ? gap / 2 : startsAtEdge ? 0 : gap);
    for (const auto& part : parts) {
        const auto count = static_cast<double>(part.count);
        const auto widthWith = [&](double apart) { return (area.width + apart) / count - apart; };
        const double maximum = std::min(card.width, widthWith(cardGapInRow));
        const double width =
            part.isChain ? std::clamp(widthWith(82), 0.75 * maximum, maximum) : maximum;
        const double pitch = std::min((area.width - width) / std::max(1.0, count - 1),
                                      width + (part.isChain ? 160 : 82));
        for (std::size_t i = 0; i < part.count; ++i) {
            const double away = static_cast<double>(i) - (count - 1) / 2;
            const double x = area.centre().x + (part.backwards ? -away : away) * pitch;
            places.push_back({x - width / 2, y, width, card.height});
        }
        y += card.height + gap;
    }
    return places;
}

CardRects layOutInGrid(const Rect& area, CardExtent card, std::size_t count)
{
    return cardsAround(inGrid({area, card, count}), card);
}

} // namespace lightcone::render
