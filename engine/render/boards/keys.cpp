#include "engine/render/boards/key_map.h"
#include "engine/render/boards/per_node.h"
#include "engine/render/drawing/meaning.h"
#include "engine/render/topology/topology_light.h"
#include "engine/trace/duration_text.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>
#include <fmt/ranges.h>

// The board of keys: who owns which part of all keys, and the keys of each node.
namespace lightcone::render {

namespace {

constexpr std::size_t maxKeysWithValues = 12;
constexpr std::size_t maxRangeColumns = 5;
constexpr double keyChipGap = 3;
constexpr double holderGutter = 52;

bool hasLeases(const Sheet& sheet)
{
    return !sheet.path("lease").empty()
        && Scope(sheet.about, &sheet.about.parameters).holds(sheet.path("leaseIf"));
}

double loadOfHolder(const Sheet& sheet, const KeyMap& map, NodeId node)
{
    return map.keeper == nullptr
        ? 0
        : std::clamp(amountIn(valueAbout(map.keeper->state, sheet.path("load"), node)), 0.0, 1e12);
}

/// The lines below a node's name, the most important one first.
std::vector<std::pair<std::string, ColorRole>> factsOfHolder(Sheet& sheet, const KeyMap& map,
                                                       const trace::NodeState& node)
{
    const auto& words = sheet.words;
    if (node.life != trace::Life::Up) {
        const auto life = sheet.roleText(node);
        return {{life.text, life.color}};
    }
    std::vector<std::pair<std::string, ColorRole>> facts;
    if (std::ranges::count(map.asked, node.id) > 0
        || (sheet.options.request && sheet.options.request->asks(node.id))) {
        facts.emplace_back(words.translate("queried"), ColorRole::Cursor);
    }
    if (const auto* until = heldAs(sheet.field(node, "lease"), describe::ShapeKind::Instant);
        until != nullptr && hasLeases(sheet)) {
        const auto left = std::chrono::ceil<std::chrono::milliseconds>(
            until->asInstant() - (sheet.options.now + node.clockOffset));
        facts.emplace_back(
            words.translate(left.count() > 0 ? "lease " + trace::millisecondsText(left) : "no lease"),
            left.count() > 0 ? ColorRole::Good : ColorRole::Bad);
        sheet.showsAges = true;
    }
    if (map.isMeasured && sheet.staging.shows("shares")) {
        facts.emplace_back(inPercent(map.shareOf(node.id)), ColorRole::Muted);
    }
    if (const double load = loadOfHolder(sheet, map, node.id); load > 0) {
        facts.emplace_back(words.translate(fmt::format("{:.0f}/s", load)), ColorRole::Text);
    }
    return facts;
}

/// Its own keys, and dashed those that will come to it. Returns how many there are in all.
std::size_t chipsOfHolder(const Sheet& sheet, const KeyMap& map, NodeId node,
                          std::vector<KeyChip>& chips)
{
    const auto comes = [&](const PartCopy& copy) {
        const auto* part = copy.isCurrent && copy.node != node ? map.part(copy.part) : nullptr;
        return part != nullptr && part->movesTo == node;
    };
    for (const bool coming : {false, true}) {
        for (const auto& key : map.keys) {
            if (coming ? !comes(key.in) : !key.in.isCurrent || key.in.node != node) {
                continue;
            }
            auto& chip = chips.emplace_back(chipOf(sheet, map, key));
            if (sheet.path("shape") == "slots") {
                chip.style.number = std::to_string(key.in.part);
            }
            if (coming) {
                chip.style.style = CellStyle::Style::Dashed;
                chip.style.highlighted = false;
                chip.name += " comes";
            }
        }
    }
    std::size_t all = 0;
    for (const auto& copy : map.copies) {
        all += comes(copy) || (copy.isCurrent && copy.node == node) ? copy.keys : 0;
    }
    return all;
}

/// All parts side by side, each with its number and its owner.
void drawKeyStrip(Sheet& sheet, const KeyMap& map, const Rect& room)
{
    const double pitch = room.width / static_cast<double>(map.parts.size());
    const bool numbered = sheet.path("shape") == "slots" || sheet.path("shape") == "ranges";
    for (std::size_t i = 0; i < map.parts.size(); ++i) {
        const auto& part = map.parts[i];
        const Rect box{room.x + pitch * static_cast<double>(i), room.y + 14,
                       pitch > 6 ? pitch - 2 : pitch, 20};
        const auto subject = pitch > 6 ? sheet.subjectOf(cellOfPart(sheet, map, part)) : Subject{};
        const auto write = [&](const std::string& text, double y, ColorRole color, Typeface face) {
            const double size = pitch < 24 ? 9.5 : 11;
            if (!text.empty() && sheet.measure.width(text, face, size) <= box.width - 1) {
                sheet.drawing.add(
                    TextItem{{box.centre().x, y}, text, color, size, face, Align::Centre}, subject);
            }
        };
        const auto first = sheet.drawing.items.size();
        const auto colorRole = ownerColor(sheet.about, part.owner);
        sheet.drawing.add(RectItem{box, 3, {colorRole, 0.3}, true, {colorRole, 1}, pitch > 6}, subject);
        if (pitch > 12) {
            write(sheet.about.nameOf(part.owner), box.y + 14, ColorRole::Text, Typeface::UiBold);
            sheet.drawing.name(first, fmt::format("part {} {}", part.number, part.owner.value));
            write(numbered ? std::to_string(part.number) : part.begin, room.y + 10, ColorRole::Muted,
                  Typeface::Data);
        }
        if (part.movesTo) {
            const auto next = ownerColor(sheet.about, part.movesTo);
            sheet.drawing.add(RectItem{{box.x, box.y + 22, box.width, 16},
                                       3,
                                       {next, 0.1},
                                       true,
                                       {next, 1, Dash::Dashed},
                                       true},
                              subject);
            write(sheet.about.nameOf(part.movesTo), box.y + 34, next, Typeface::UiBold);
        }
    }
}

void concludeKeys(Sheet& sheet, const KeyMap& map, bool withMoves)
{
    const auto& words = sheet.words;
    const double middle = sheet.body.centre().x;
    const auto moves = withMoves ? movesInWords(sheet, map) : std::vector<std::string>();
    if (const auto& request = sheet.options.request; request && !request->key.empty()) {
        sheet.caption(fill(words.translate("this request is for {}"), {request->key}), ColorRole::Cursor,
                      middle);
    } else if (!map.asked.empty()) {
        sheet.caption(words.translate(fmt::format("the last request needed {} of {} nodes",
                                             map.asked.size(), map.holders.size())),
                      ColorRole::Cursor, middle);
    } else if (!map.popular.empty()) {
        sheet.caption(words.translate(fmt::format("{} % of the last requests were for {}",
                                             std::lround(100 * map.popularShare), map.popular)),
                      ColorRole::Bad, middle);
    } else if (!moves.empty()) {
        sheet.caption(fmt::format("{}", fmt::join(moves, " · ")), ColorRole::Text, middle);
    }
}

} // namespace

KeyChip chipOf(const Sheet& sheet, const KeyMap& map, const HeldKey& key)
{
    const bool isNarrow = sheet.path("shape") == "ranges" && map.parts.size() > 3;
    const bool withValue = !isNarrow && map.total <= maxKeysWithValues && key.value.size() <= 6;
    const bool settled = key.in.isCurrent || key.in.copyState == CopyState::Owned;
    CellStyle look{settled ? CellStyle::Style::Solid : CellStyle::Style::Dashed,
                  withValue ? key.name + "=" + key.value : key.name,
                  key.in.copyState == CopyState::Old ? ColorRole::Faint
                                                     : ownerColor(sheet.about, key.in.node)};
    look.highlighted = key.in.isCurrent && map.touched.contains(key.name);
    const bool glides = key.in.isCurrent && key.in.part != 0;
    const bool dimmed = !map.asked.empty() && !look.highlighted;
    return {&key, std::move(look),
            fmt::format("{} at {}", key.name, glides ? 0 : key.in.node.value), dimmed};
}

void drawChip(Sheet& sheet, const Rect& rect, const KeyChip& chip)
{
    const auto first = sheet.drawing.items.size();
    sheet.cell(rect, chip.style, chip.name, cellOfKey(sheet, *chip.key));
    if (chip.dimmed) {
        dimFrom(sheet.drawing, first);
    }
}

void flowKeys(Sheet& sheet, const Rect& room, std::span<const KeyChip> chips, std::size_t all)
{
    const bool isLarge = sheet.staging.isAlone();
    const double height = std::min(room.height, isLarge ? 24.0 : 18.0);
    const double fold =
        sheet.measure.width(fill(sheet.words.more, {grouped(all)}), Typeface::UiBold, 10.5) + 2;
    const double right = room.x + room.width;
    Point at{room.x, room.y};
    std::size_t shown = 0;
    for (; shown < chips.size(); ++shown) {
        const auto& look = chips[shown].style;
        const double number =
            look.number.empty() ? 0 : sheet.measure.width(look.number, Typeface::UiBold, 9.5) + 4;
        const double text = sheet.measure.width(look.text, Typeface::Data, isLarge ? 12 : 11);
        const double width = std::min(std::ceil(number + text + (isLarge ? 12 : 8)), room.width);
        const auto isLastLine = [&] {
            return at.y + 2 * height + keyChipGap > room.y + room.height;
        };
        if (at.x + width > right && !isLastLine()) {
            at = {room.x, at.y + height + keyChipGap};
        }
        if (at.x + width + (isLastLine() && shown + 1 < all ? fold : 0) > right) {
            break;
        }
        drawChip(sheet, {at.x, at.y, width, height}, chips[shown]);
        at.x += width + keyChipGap;
    }
    if (shown < all) {
        at = at.x + fold - keyChipGap > right && shown > 0
                && at.y + 2 * height < room.y + room.height
            ? Point{room.x, at.y + height + keyChipGap}
            : at;
        sheet.text({{at.x, at.y + height / 2 + 4},
                    fill(sheet.words.more, {grouped(all - shown)}),
                    ColorRole::Muted,
                    10.5,
                    Typeface::UiBold},
                   right - at.x + keyChipGap);
    }
}

void drawHolder(Sheet& sheet, const KeyMap& map, const trace::NodeState& node, const Rect& room)
{
    const Subject subject{Subject::Kind::Node, node.lastStep, node.id};
    double y = room.y + 13;
    sheet.text({{room.x, y},
                sheet.about.nameOf(node.id),
                ownerColor(sheet.about, node.id),
                13,
                Typeface::UiBold},
               room.width, subject);
    for (const auto& [text, color] : factsOfHolder(sheet, map, node)) {
        y += 13;
        if (y <= room.y + room.height) {
            sheet.text({{room.x, y}, text, color, 10.5}, room.width, subject);
        }
    }
}

void drawKeyRows(Sheet& sheet, const KeyMap& map, const Rect& room)
{
    const auto all = sheet.shown(map.holders).size();
    const auto maximum = static_cast<std::size_t>(std::max(2.0, room.height / 20));
    const auto holders =
        sheet.chosen(sheet.shown(map.holders), maximum, maximum - 1, [&](const trace::NodeState& node) {
            const bool holds = std::ranges::any_of(
                map.keys, [&](const HeldKey& key) { return key.in.node == node.id; });
            return std::ranges::count(map.parts, node.id, &MapPart::movesTo) > 0 ? "gets keys"
                : holds                                                          ? "has keys"
                                                                                 : "";
        });
    const auto shown = holders.size();
    const double pitch = std::floor(std::min(
        88.0,
        room.height / static_cast<double>(std::max<std::size_t>(std::min(shown + 1, all), 1))));
    double busiest = 0;
    for (const auto* node : map.holders) {
        busiest = std::max(busiest, loadOfHolder(sheet, map, node->id));
    }
    const double gutter = hasLeases(sheet) ? 72 : holderGutter;
    for (std::size_t i = 0; i < shown; ++i) {
        const auto& node = *holders[i];
        const double y = room.y + pitch * static_cast<double>(i);
        const Rect keys{room.x + gutter, y, room.width - gutter, pitch - 2};
        drawHolder(sheet, map, node, {room.x, y, gutter - 2, pitch - 2});
        std::vector<KeyChip> chips;
        const auto count = chipsOfHolder(sheet, map, node.id, chips);
        flowKeys(sheet, keys, chips, count);
        if (!node.state.exists()) {
            sheet.cell({keys.x, y, 30, 18}, {CellStyle::Style::Unknown}, {}, {});
        } else if (map.total == 0 && busiest > 0) {
            const double share = loadOfHolder(sheet, map, node.id) / busiest;
            const auto first = sheet.drawing.items.size();
            sheet.drawing.add(RectItem{
                {keys.x, y + 1, keys.width * share, 16}, 4, {ownerColor(sheet.about, node.id), 0.6}});
            sheet.drawing.name(first, fmt::format("load of {}", node.id.value));
        }
    }
    if (shown < all) {
        sheet.text({{room.x, room.y + pitch * static_cast<double>(shown) + 12},
                    sheet.words.counted(all - shown, "1 more node", "{} more nodes"),
                    ColorRole::Muted,
                    10.5},
                   room.width);
    }
}

void drawKeyMoves(Sheet& sheet, const KeyMap& map, const Rect& room)
{
    constexpr double pitch = 13;
    const auto moves = movesOf(sheet, map);
    if (moves.moved + moves.moving == 0 || sheet.isAsking()
        || !sheet.staging.shows("conclusions")) {
        return;
    }
    sheet.text(
        {{room.x, room.y + 12}, movesInWords(sheet, map).back(), ColorRole::Cursor, 13, Typeface::UiBold},
        room.width);
    const auto perLine = static_cast<std::size_t>(std::max(1.0, room.width / pitch));
    const auto lines = static_cast<std::size_t>(std::max(0.0, (room.height - 20) / pitch));
    for (std::size_t i = 0; i < map.total && map.total <= perLine * lines; ++i) {
        const std::size_t line = i / perLine;
        sheet.drawing.add(EllipseItem{{room.x + 5 + pitch * static_cast<double>(i % perLine),
                                       room.y + 27 + pitch * static_cast<double>(line)},
                                      4.8,
                                      4.8,
                                      {i < moves.moved + moves.moving ? ColorRole::Cursor : ColorRole::Line}});
    }
}

void drawKeys(Sheet& sheet)
{
    const auto map = keyMapOf(sheet);
    const auto& body = sheet.body;
    const auto& words = sheet.words;
    const auto shape = sheet.path("shape");
    if (map.parts.empty()) {
        sheet.explain({words.translate("no node reports the key owners")});
        drawKeyRows(sheet, map, body);
        return;
    }
    const bool isRing = map.isMeasured && (shape == "ring" || shape.empty());
    bool tellsMoves = !isRing;
    if (isRing) {
        drawKeyRing(sheet, map);
    } else if (shape == "table") {
        drawKeyTable(sheet, map);
    } else if (shape == "ranges" && map.parts.size() <= maxRangeColumns
               && 36.0 * static_cast<double>(map.holders.size()) + 30 <= body.height) {
        drawKeyRanges(sheet, map);
    } else {
        constexpr double strip = 60;
        drawKeyStrip(sheet, map, body);
        tellsMoves = !sheet.staging.isAlone();
        const double tally = tellsMoves ? 0 : 36;
        drawKeyRows(sheet, map, {body.x, body.y + strip, body.width, body.height - strip - tally});
        if (!tellsMoves) {
            drawKeyMoves(sheet, map, {body.x, body.y + body.height - tally, body.width, tally});
        }
        sheet.explain({words.translate(shape == "slots" ? "number: slot" : "colour: owner"),
                       words.translate("dashed: incoming")});
    }
    concludeKeys(sheet, map, tellsMoves);
}

} // namespace lightcone::render
