#include "engine/describe/generated_keys.h"
#include "engine/render/boards/key_map.h"
#include "engine/render/boards/per_node.h"
#include "engine/render/drawing/meaning.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>
#include <numbers>

// Draws keys and their owners on a hash ring.
namespace lightcone::render {

namespace {

constexpr double keyRingWidth = 13;
constexpr std::size_t maxNamedTokens = 12;
constexpr std::size_t maxKeysOnRing = 120;
constexpr std::size_t maxNamesOnRing = 40;
constexpr double tokenDisc = 12; ///< the radius of a node on the large ring
constexpr double tokenDot = 4; ///< a node's radius if labelled discs do not fit

bool namesTokens(const KeyMap& map)
{
    return map.parts.size() <= maxNamedTokens + 1;
}

/// The owner after all planned moves.
NodeId finalOwnerOf(const KeyPartition& part)
{
    return part.movesTo ? part.movesTo : part.owner;
}

/// Moves points on a circle of circumference 1 apart, until neighbours are about `gap` apart. The
/// positions must be in ascending order.
std::vector<double> spreadOnCircle(std::vector<double> places, double gap)
{
    constexpr int rounds = 60;
    for (int round = 0; round < rounds && places.size() > 1; ++round) {
        for (std::size_t i = 0; i < places.size(); ++i) {
            const auto next = (i + 1) % places.size();
            const double lack = gap - (places[next] - places[i] + (next == 0 ? 1 : 0));
            places[i] -= std::max(0.0, lack) / 2;
            places[next] += std::max(0.0, lack) / 2;
        }
    }
    return places;
}

/// Draws the hash ring. If the board is the only picture on the stage, the ring is large: nodes are
/// discs outside the ring, and the key names are inside.
class KeyRingBoard
{
public:
    KeyRingBoard(BoardContext& context, const KeyMap& map, const Rect& room)
        : m_context(context)
        , m_map(map)
        , m_area(room)
        , m_centre(room.centre())
        , m_isLarge(context.staging.hasSinglePicture())
        , m_radius(std::max(30.0,
                            m_isLarge ? std::min(room.width, room.height) / 2 - 38
                                      : std::min(room.width / 2 - 42, room.height / 2 - 24)))
        , m_moves(movesOf(context, map))
    {
    }

    void draw()
    {
        if (m_isLarge) {
            drawArcs();
            drawDiscs();
        } else {
            drawMiddle();
            drawArcs();
            drawTokens();
        }
        drawPoints();
    }

private:
    [[nodiscard]] Point at(double place, double radius) const
    {
        return {m_centre.x + radius * std::sin(2 * std::numbers::pi * place),
                m_centre.y - radius * std::cos(2 * std::numbers::pi * place)};
    }

    /// Draws the text unless it would overlap another text or leave the area. Returns true if
    /// drawn.
    bool write(const TextItem& text, const HitTarget& target = {})
    {
        const auto box = textBounds(m_context.measure, text);
        if (box.x < m_area.x - 8 || box.x + box.width > m_area.x + m_area.width
            || std::ranges::any_of(
                m_taken, [&](const Rect& other) { return other.overlaps(box.grown(1)); })) {
            return false;
        }
        m_taken.push_back(box);
        m_context.drawing.add(text, target);
        return true;
    }

    /// Draws a text next to the ring: outside if `distance` is positive, and inside otherwise.
    bool writeBeside(double place, double distance, TextItem text, const HitTarget& target)
    {
        const double half = m_context.measure.width(text.text, text.face, text.size) / 2;
        const double side = distance > 0 ? 1 : -1;
        const double angle = 2 * std::numbers::pi * place;
        const auto point = at(place, m_radius + distance);
        text.at = {point.x + side * half * std::clamp(2 * std::sin(angle), -1.0, 1.0),
                   point.y + 3.5 - side * 5 * std::cos(angle)};
        text.align = Align::Centre;
        return write(text, target);
    }

    void drawMiddle()
    {
        const auto lines = keyMovesText(m_context, m_map);
        double y = m_centre.y + 4 - (lines.size() > 1 ? 8 : 0);
        for (const auto& line : lines) {
            const bool first = &line == &lines.front();
            const TextItem text{{m_centre.x, y},
                                line,
                                first ? ColorRole::Text : ColorRole::Muted,
                                first ? 12.0 : 11.0,
                                first ? Typeface::UiBold : Typeface::Ui,
                                Align::Centre};
            if (m_context.measure.width(line, text.face, text.size) > 2 * m_radius - 24) {
                m_context.drawCaption(line, ColorRole::Text, m_centre.x);
            } else {
                write(text);
            }
            y += 16;
        }
    }

    /// Draws the partitions as arcs. Adjacent partitions with the same owner share one arc.
    void drawArcs()
    {
        const auto& parts = m_map.parts;
        for (std::size_t i = 0; i < parts.size();) {
            const auto& part = parts[i];
            while (i < parts.size() && parts[i].owner == part.owner
                   && parts[i].movesTo == part.movesTo) {
                ++i;
            }
            const double from = 360 * part.from;
            const double sweep = 360 * parts[i - 1].to - from;
            const Stroke stroke{ownerColor(m_context.about, part.owner), keyRingWidth, Dash::Solid,
                                0.6};
            m_context.drawing.add(
                ArcItem{m_centre, m_radius, from, sweep, stroke},
                sweep > 2 ? m_context.hitTargetOf(cellOfPartition(m_context, m_map, part))
                          : HitTarget{});
            if (part.movesTo) {
                m_context.drawing.add(ArcItem{m_centre,
                                              m_radius - keyRingWidth / 2 - 4,
                                              from,
                                              sweep,
                                              {ownerColor(m_context.about, part.movesTo), 5}});
            }
        }
    }

    /// Returns true if every partition border is a token. The map may also have borders for nodes
    /// that currently own nothing. In that case, only a border where the owner changes is certainly
    /// a token.
    [[nodiscard]] bool areAllBordersTokens() const
    {
        return std::ranges::none_of(m_context.about.members, [&](const node::Member& member) {
            const bool holds = std::ranges::any_of(
                m_map.holders, [&](const auto* node) { return node->id == member.id; });
            return (holds || member.spare) && m_map.shareOf(member.id) == 0;
        });
    }

    /// Draws a disc with the node's name at each token. If there are many tokens, a run of tokens
    /// with the same owner gets only one disc, at its end.
    void drawDiscs()
    {
        const auto& parts = m_map.parts;
        const bool each = namesTokens(m_map) && areAllBordersTokens();
        std::vector<const KeyPartition*> ends;
        std::vector<double> places;
        for (std::size_t i = 0; i < parts.size(); ++i) {
            const bool isLast = i + 1 == parts.size();
            if ((each && !isLast)
                || finalOwnerOf(parts[i]) != finalOwnerOf(parts[isLast ? 0 : i + 1])) {
                ends.push_back(&parts[i]);
                places.push_back(parts[i].to);
            }
        }
        const double radius = m_radius + keyRingWidth / 2 + tokenDisc + 7;
        const auto gapOf = [&](double size) {
            return (2 * size + 2) / (2 * std::numbers::pi * radius);
        };
        const auto fits = [&](double size) {
            return gapOf(size) * static_cast<double>(ends.size()) <= 0.8;
        };
        const double size = fits(tokenDisc) ? tokenDisc : tokenDot;
        if (!fits(size)) {
            return;
        }
        places = spreadOnCircle(std::move(places), gapOf(size));
        for (std::size_t i = 0; i < ends.size(); ++i) {
            const auto node = finalOwnerOf(*ends[i]);
            const auto edge = at(ends[i]->to, m_radius + keyRingWidth / 2);
            const auto centre = at(places[i], radius);
            m_context.drawing.add(
                PathItem{{at(ends[i]->to, m_radius - keyRingWidth / 2), edge, centre},
                         {ownerColor(m_context.about, node), 2.2}});
            const auto first = m_context.drawing.items.size();
            drawDisc(node, centre, size);
            m_context.drawing.assignKeys(first,
                                         fmt::format("token {} {}", node.value, ends[i]->to));
        }
    }

    void drawDisc(NodeId id, Point centre, double size)
    {
        const auto* node = m_context.state.node(id);
        const bool crashed = node != nullptr && node->life == trace::Life::Crashed;
        const HitTarget target{HitTarget::Kind::Node, {}, id};
        m_context.drawing.add(
            EllipseItem{centre,
                        size,
                        size,
                        {crashed ? ColorRole::Panel : ownerColor(m_context.about, id)},
                        true,
                        {ColorRole::Bad, 1.5, Dash::Dashed},
                        crashed},
            target);
        if (size < tokenDisc) {
            return;
        }
        m_context.drawText({{centre.x, centre.y + 4},
                            m_context.about.nameOf(id),
                            crashed ? ColorRole::Bad : ColorRole::Panel,
                            11.5,
                            Typeface::UiBold,
                            Align::Centre},
                           2 * tokenDisc - 3, target);
    }

    void drawTokens()
    {
        const auto& parts = m_map.parts;
        if (parts.size() > 4 * maxNamedTokens) {
            return;
        }
        const bool allOwn = areAllBordersTokens();
        for (std::size_t i = 0; i < parts.size(); ++i) {
            const auto& part = parts[i];
            const bool isLast = i + 1 == parts.size();
            if (part.owner == parts[isLast ? 0 : i + 1].owner && (isLast || !allOwn)) {
                continue;
            }
            const auto color = ownerColor(m_context.about, part.owner);
            m_context.drawing.add(LineItem{at(part.to, m_radius - keyRingWidth / 2 - 4),
                                           at(part.to, m_radius + keyRingWidth / 2 + 1),
                                           {color, 2.5}});
            if (namesTokens(m_map)) {
                writeBeside(part.to, -keyRingWidth / 2 - 7,
                            {{}, m_context.about.nameOf(part.owner), color, 11, Typeface::UiBold},
                            {HitTarget::Kind::Node, {}, part.owner});
            }
        }
    }

    /// Draws an arrow outside the ring, clockwise from a key's position to the token that owns the
    /// key.
    void drawPathToToken(double place)
    {
        const auto& parts = m_map.parts;
        const auto part = std::ranges::find_if(
            parts, [&](const KeyPartition& each) { return each.from <= place && place < each.to; });
        if (part == parts.end() || !namesTokens(m_map)) {
            return;
        }
        // The last partition wraps around into the first partition if both have the same owner.
        const bool wraps = &*part == &parts.back() && part->owner == parts.front().owner;
        const double token = wraps ? 1 + parts.front().to : part->to;
        const double radius = m_radius + keyRingWidth / 2 + 3;
        const double head = std::max(place, token - 9 / (2 * std::numbers::pi * radius));
        const Stroke stroke{ownerColor(m_context.about, part->owner), 1.6};
        m_context.drawing.add(ArcItem{m_centre, radius, 360 * place, 360 * (head - place), stroke});
        m_context.drawing.add(LineItem{at(head, radius), at(token, radius), stroke, true});
    }

    /// Returns the new owner's colour for a key that is moving or has moved, on the large ring. Any
    /// other key has the normal text colour.
    [[nodiscard]] ColorRole colorOfKey(const StoredKey& key) const
    {
        const auto* part = m_map.part(key.copy.part);
        const bool moves =
            part != nullptr && (part->movesTo || (m_moves.joins && part->owner == m_moves.changed));
        return moves && m_isLarge ? ownerColor(m_context.about, finalOwnerOf(*part))
                                  : ColorRole::Text;
    }

    /// Draws a key's name inside the large ring. If the name does not fit next to its point, it
    /// moves towards the centre and gets a leader line.
    void nameInside(double place, const TextItem& name, const HitTarget& target)
    {
        constexpr double nearest = keyRingWidth / 2 + 6;
        for (const double further : {0.0, 14.0, 28.0, 42.0, 56.0}) {
            if (writeBeside(place, -nearest - further, name, target)) {
                if (further > 0) {
                    m_context.drawing.add(LineItem{at(place, m_radius - keyRingWidth / 2),
                                                   at(place, m_radius - nearest - further + 2),
                                                   {ColorRole::Faint, 0.7, Dash::Solid, 0.6}});
                }
                return;
            }
        }
    }

    void drawPoint(const std::string& key, bool highlighted, const HitTarget& target,
                   ColorRole color = ColorRole::Text)
    {
        const auto place = hashPosition(m_context, key);
        if (!place) {
            return;
        }
        if (highlighted) {
            drawPathToToken(*place);
        }
        const double size = highlighted || m_map.total <= 12 ? 4.5
            : m_map.total <= maxNamesOnRing                  ? 3
                                                             : 2;
        const bool isNamed = highlighted || m_map.total <= maxNamesOnRing;
        const auto first = m_context.drawing.items.size();
        m_context.drawing.add(EllipseItem{at(*place, m_radius),
                                          size,
                                          size,
                                          {highlighted ? ColorRole::Text : ColorRole::Panel},
                                          true,
                                          {ColorRole::Text, size / 3},
                                          true},
                              target);
        m_context.drawing.assignKeys(first, "point " + key);
        const auto name = describe::withShortKeys(key);
        if (isNamed && m_isLarge) {
            nameInside(*place,
                       {{},
                        name,
                        color,
                        m_map.total <= 12 ? 13.0 : 10.5,
                        color == ColorRole::Text ? Typeface::Data : Typeface::UiBold},
                       target);
        } else if (isNamed) {
            writeBeside(
                *place, keyRingWidth / 2 + (highlighted ? 7 : 4),
                {{}, name, ColorRole::Text, m_map.total <= 12 ? 11.0 : 10.0, Typeface::Data},
                target);
        }
    }

    /// Draws the keys. Requested keys come first and moving keys second, so that their labels get
    /// space before the others.
    void drawPoints()
    {
        const auto rank = [&](const StoredKey& key) {
            const auto* part = m_map.part(key.copy.part);
            return m_map.touched.contains(key.name) ? 0 : part != nullptr && part->movesTo ? 1 : 2;
        };
        if (!m_map.hotKey.empty()) {
            drawPoint(m_map.hotKey, true, {});
        }
        const auto every = 1 + m_map.keys.size() / maxKeysOnRing;
        for (const int requested : {0, 1, 2}) {
            for (std::size_t i = 0; i < m_map.keys.size(); i += requested == 0 ? 1 : every) {
                const auto& key = m_map.keys[i];
                if (key.copy.isCurrent && key.name != m_map.hotKey && rank(key) == requested) {
                    drawPoint(key.name, requested == 0,
                              m_context.hitTargetOf(cellOfKey(m_context, key)), colorOfKey(key));
                }
            }
        }
    }

    BoardContext& m_context;
    const KeyMap& m_map;
    Rect m_area;
    Point m_centre;
    bool m_isLarge;
    double m_radius;
    KeyMoves m_moves;
    std::vector<Rect> m_taken{};
};

/// Draws the number of keys per node and the number of moving keys, next to the large ring.
void drawKeyCounts(BoardContext& context, const KeyMap& map, const Rect& room)
{
    constexpr double pitch = 30;
    constexpr std::size_t maximum = 5;
    double y = room.centre().y - 110;
    for (const auto* node :
         context.selectNodesToFit(context.visibleNodes(map.holders), maximum, maximum)) {
        std::size_t keys = 0;
        for (const auto& copy : map.copies) {
            keys += copy.isCurrent && copy.node == node->id ? copy.keys : 0;
        }
        drawNodeSummary(context, map, *node, {room.x, y, room.width / 2, pitch - 2});
        context.drawText(
            {{room.x + room.width / 2, y + 13},
             node->state.exists() ? context.vocabulary.counted(keys, "1 key", "{} keys") : "?",
             ColorRole::Text,
             13},
            room.width / 2);
        y += pitch;
    }
    drawKeyMoves(context, map, {room.x, room.centre().y + 44, room.width, 72});
}

} // namespace

void drawKeyRing(BoardContext& context, const KeyMap& map)
{
    const auto& body = context.body;
    if (context.staging.hasSinglePicture()) {
        const double side = std::min(150.0, body.width / 3);
        KeyRingBoard(context, map, {body.x, body.y - 4, body.width - side - 12, body.height + 10})
            .draw();
        drawKeyCounts(context, map, {body.x + body.width - side, body.y, side, body.height});
        return;
    }
    const double width = std::min(body.width * 0.54, body.height + 40);
    KeyRingBoard(context, map, {body.x, body.y, width, body.height}).draw();
    drawKeyRows(context, map,
                {body.x + width + 6, body.y + 6, body.width - width - 6, body.height - 6});
    const bool moves = std::ranges::any_of(
        map.parts, [](const KeyPartition& part) { return static_cast<bool>(part.movesTo); });
    std::vector parts{context.vocabulary.translate("colour: owner")};
    if (moves) {
        parts.push_back(context.vocabulary.translate("dashed: incoming"));
    } else if (map.total > 0 && hashPosition(context, "")) {
        parts.push_back(context.vocabulary.translate("dot: the hash of a key"));
    }
    context.drawLegendText(parts);
}

} // namespace lightcone::render
