#include "engine/describe/generated_keys.h"
#include "engine/render/boards/key_map.h"
#include "engine/render/boards/per_node.h"
#include "engine/render/drawing/meaning.h"
#include "engine/render/topology/topology_highlight.h"
#include "engine/trace/duration_text.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>
#include <fmt/ranges.h>

// The board of keys shows which node owns each partition of the key space, and each node's keys.
namespace lightcone::render {

namespace {

constexpr std::size_t maxKeysWithValues = 12;
constexpr std::size_t maxRangeColumns = 5;
constexpr double keyChipGap = 3;
constexpr double holderGutter = 52;

bool hasLeases(const BoardContext& context)
{
    return !context.path("lease").empty()
        && ValueFormatter(context.about, &context.about.parameters).holds(context.path("leaseIf"));
}

double loadOfHolder(const BoardContext& context, const KeyMap& map, NodeId node)
{
    return map.mapOwner == nullptr
        ? 0
        : std::clamp(numberOrZero(valueForNode(map.mapOwner->state, context.path("load"), node)),
                     0.0, 1e12);
}

/// Returns the lines of text below a node's name, the most important line first.
std::vector<std::pair<std::string, ColorRole>>
factsOfHolder(BoardContext& context, const KeyMap& map, const trace::NodeState& node)
{
    const auto& words = context.vocabulary;
    if (node.life != trace::Life::Up) {
        const auto life = context.roleText(node);
        return {{life.text, life.color}};
    }
    std::vector<std::pair<std::string, ColorRole>> facts;
    if (std::ranges::contains(map.asked, node.id)
        || (context.options.request && context.options.request->involvesNode(node.id))) {
        facts.emplace_back(words.translate("queried"), ColorRole::Cursor);
    }
    if (const auto* until = valueOfKind(context.field(node, "lease"), describe::ShapeKind::Instant);
        until != nullptr && hasLeases(context)) {
        const auto left = std::chrono::ceil<std::chrono::milliseconds>(
            until->asInstant() - (context.options.now + node.clockOffset));
        facts.emplace_back(words.translate(left.count() > 0
                                               ? "lease " + trace::millisecondsText(left)
                                               : "no lease"),
                           left.count() > 0 ? ColorRole::Good : ColorRole::Bad);
        context.showsAges = true;
    }
    if (map.hasSizes && context.staging.shows("shares")) {
        facts.emplace_back(percentText(map.shareOf(node.id)), ColorRole::Muted);
    }
    if (const double load = loadOfHolder(context, map, node.id); load > 0) {
        facts.emplace_back(words.translate(fmt::format("{:.0f}/s", load)), ColorRole::Text);
    }
    return facts;
}

/// Appends chips for the node's keys, and dashed chips for the keys that will move to the node.
/// Returns the total number of these keys, which can exceed the number of chips.
std::size_t chipsOfHolder(const BoardContext& context, const KeyMap& map, NodeId node,
                          std::vector<KeyChip>& chips)
{
    const auto comes = [&](const PartitionCopy& copy) {
        const auto* part = copy.isCurrent && copy.node != node ? map.part(copy.part) : nullptr;
        return part != nullptr && part->movesTo == node;
    };
    for (const bool coming : {false, true}) {
        for (const auto& key : map.keys) {
            if (coming ? !comes(key.copy) : !key.copy.isCurrent || key.copy.node != node) {
                continue;
            }
            auto& chip = chips.emplace_back(chipOf(context, map, key));
            if (context.path("shape") == "slots") {
                chip.style.number = std::to_string(key.copy.part);
            }
            if (coming) {
                chip.style.variant = CellStyle::Variant::Dashed;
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

/// Draws all partitions side by side, each with its number and its owner.
void drawKeyStrip(BoardContext& context, const KeyMap& map, const Rect& room)
{
    const double pitch = room.width / static_cast<double>(map.parts.size());
    const bool numbered = context.path("shape") == "slots" || context.path("shape") == "ranges";
    for (std::size_t i = 0; i < map.parts.size(); ++i) {
        const auto& part = map.parts[i];
        const Rect box{room.x + pitch * static_cast<double>(i), room.y + 14,
                       pitch > 6 ? pitch - 2 : pitch, 20};
        const auto subject =
            pitch > 6 ? context.hitTargetOf(cellOfPartition(context, map, part)) : HitTarget{};
        const auto write = [&](const std::string& text, double y, ColorRole color, Typeface face) {
            const double size = pitch < 24 ? 9.5 : 11;
            if (!text.empty() && context.measure.width(text, face, size) <= box.width - 1) {
                context.drawing.add(
                    TextItem{{box.centre().x, y}, text, color, size, face, Align::Centre}, subject);
            }
        };
        const auto first = context.drawing.items.size();
        const auto colorRole = ownerColor(context.about, part.owner);
        context.drawing.add(RectItem{box, 3, {colorRole, 0.3}, true, {colorRole, 1}, pitch > 6},
                            subject);
        if (pitch > 12) {
            write(context.about.nameOf(part.owner), box.y + 14, ColorRole::Text, Typeface::UiBold);
            context.drawing.assignKeys(first,
                                       fmt::format("part {} {}", part.number, part.owner.value));
            write(numbered ? std::to_string(part.number) : part.begin, room.y + 10,
                  ColorRole::Muted, Typeface::Data);
        }
        if (part.movesTo) {
            const auto next = ownerColor(context.about, part.movesTo);
            context.drawing.add(RectItem{{box.x, box.y + 22, box.width, 16},
                                         3,
                                         {next, 0.1},
                                         true,
                                         {next, 1, Dash::Dashed},
                                         true},
                                subject);
            write(context.about.nameOf(part.movesTo), box.y + 34, next, Typeface::UiBold);
        }
    }
}

void concludeKeys(BoardContext& context, const KeyMap& map, bool withMoves)
{
    const auto& words = context.vocabulary;
    const double middle = context.body.centre().x;
    const auto moves = withMoves ? keyMovesText(context, map) : std::vector<std::string>();
    if (const auto& request = context.options.request; request && !request->key.empty()) {
        context.drawCaption(
            fillPlaceholders(words.translate("this request is for {}"), {request->key}),
            ColorRole::Cursor, middle);
    } else if (!map.asked.empty()) {
        context.drawCaption(words.translate(fmt::format("the last request needed {} of {} nodes",
                                                        map.asked.size(), map.holders.size())),
                            ColorRole::Cursor, middle);
    } else if (!map.hotKey.empty()) {
        context.drawCaption(
            words.translate(fmt::format("{} % of the last requests were for {}",
                                        std::lround(100 * map.hotKeyShare), map.hotKey)),
            ColorRole::Bad, middle);
    } else if (!moves.empty()) {
        context.drawCaption(fmt::format("{}", fmt::join(moves, " · ")), ColorRole::Text, middle);
    }
}

} // namespace

KeyChip chipOf(const BoardContext& context, const KeyMap& map, const StoredKey& key)
{
    const bool isNarrow = context.path("shape") == "ranges" && map.parts.size() > 3;
    const bool withValue = !isNarrow && map.total <= maxKeysWithValues && key.value.size() <= 6;
    const bool settled = key.copy.isCurrent || key.copy.copyState == CopyState::Owned;
    CellStyle look{settled ? CellStyle::Variant::Solid : CellStyle::Variant::Dashed,
                   describe::withShortKeys(withValue ? key.name + "=" + key.value : key.name),
                   key.copy.copyState == CopyState::Old ? ColorRole::Faint
                                                        : ownerColor(context.about, key.copy.node)};
    look.highlighted = key.copy.isCurrent && map.touched.contains(key.name);
    const bool glides = key.copy.isCurrent && key.copy.part != 0;
    const bool dimmed = !map.asked.empty() && !look.highlighted;
    return {&key, std::move(look),
            fmt::format("{} at {}", key.name, glides ? 0 : key.copy.node.value), dimmed};
}

void drawChip(BoardContext& context, const Rect& rect, const KeyChip& chip)
{
    const auto first = context.drawing.items.size();
    context.drawCell(rect, chip.style, chip.name, cellOfKey(context, *chip.key));
    if (chip.dimmed) {
        dimFrom(context.drawing, first);
    }
}

void drawKeyChips(BoardContext& context, const Rect& room, std::span<const KeyChip> chips,
                  std::size_t all)
{
    const bool isLarge = context.staging.hasSinglePicture();
    const double height = std::min(room.height, isLarge ? 24.0 : 18.0);
    const double fold = context.measure.width(fillPlaceholders(context.vocabulary.more,
                                                               {withThousandsSeparators(all)}),
                                              Typeface::UiBold, 10.5)
        + 2;
    const double right = room.x + room.width;
    Point at{room.x, room.y};
    std::size_t shown = 0;
    for (; shown < chips.size(); ++shown) {
        const auto& look = chips[shown].style;
        const double number =
            look.number.empty() ? 0 : context.measure.width(look.number, Typeface::UiBold, 9.5) + 4;
        const double text = context.measure.width(look.text, Typeface::Data, isLarge ? 12 : 11);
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
        drawChip(context, {at.x, at.y, width, height}, chips[shown]);
        at.x += width + keyChipGap;
    }
    if (shown < all) {
        at = at.x + fold - keyChipGap > right && shown > 0
                && at.y + 2 * height < room.y + room.height
            ? Point{room.x, at.y + height + keyChipGap}
            : at;
        context.drawText(
            {{at.x, at.y + height / 2 + 4},
             fillPlaceholders(context.vocabulary.more, {withThousandsSeparators(all - shown)}),
             ColorRole::Muted,
             10.5,
             Typeface::UiBold},
            right - at.x + keyChipGap);
    }
}

void drawNodeSummary(BoardContext& context, const KeyMap& map, const trace::NodeState& node,
                     const Rect& room)
{
    const HitTarget target{HitTarget::Kind::Node, node.lastStep, node.id};
    double y = room.y + 13;
    context.drawText({{room.x, y},
                      context.about.nameOf(node.id),
                      ownerColor(context.about, node.id),
                      13,
                      Typeface::UiBold},
                     room.width, target);
    for (const auto& [text, color] : factsOfHolder(context, map, node)) {
        y += 13;
        if (y <= room.y + room.height) {
            context.drawText({{room.x, y}, text, color, 10.5}, room.width, target);
        }
    }
}

void drawKeyRows(BoardContext& context, const KeyMap& map, const Rect& room)
{
    const auto all = context.visibleNodes(map.holders).size();
    const auto maximum = static_cast<std::size_t>(std::max(2.0, room.height / 20));
    const auto holders = context.selectNodesToFit(
        context.visibleNodes(map.holders), maximum, maximum - 1, [&](const trace::NodeState& node) {
            const bool holds = std::ranges::any_of(
                map.keys, [&](const StoredKey& key) { return key.copy.node == node.id; });
            return std::ranges::contains(map.parts, node.id, &KeyPartition::movesTo) ? "gets keys"
                : holds                                                              ? "has keys"
                                                                                     : "";
        });
    const auto shown = holders.size();
    const double pitch = std::floor(std::min(
        88.0,
        room.height / static_cast<double>(std::max<std::size_t>(std::min(shown + 1, all), 1))));
    double busiest = 0;
    for (const auto* node : map.holders) {
        busiest = std::max(busiest, loadOfHolder(context, map, node->id));
    }
    const double gutter = hasLeases(context) ? 72 : holderGutter;
    for (std::size_t i = 0; i < shown; ++i) {
        const auto& node = *holders[i];
        const double y = room.y + pitch * static_cast<double>(i);
        const Rect keys{room.x + gutter, y, room.width - gutter, pitch - 2};
        drawNodeSummary(context, map, node, {room.x, y, gutter - 2, pitch - 2});
        std::vector<KeyChip> chips;
        const auto count = chipsOfHolder(context, map, node.id, chips);
        drawKeyChips(context, keys, chips, count);
        if (!node.state.exists()) {
            context.drawCell({keys.x, y, 30, 18}, {CellStyle::Variant::Unknown}, {}, {});
        } else if (map.total == 0 && busiest > 0) {
            const double share = loadOfHolder(context, map, node.id) / busiest;
            const auto first = context.drawing.items.size();
            context.drawing.add(RectItem{{keys.x, y + 1, keys.width * share, 16},
                                         4,
                                         {ownerColor(context.about, node.id), 0.6}});
            context.drawing.assignKeys(first, fmt::format("load of {}", node.id.value));
        }
    }
    if (shown < all) {
        context.drawText({{room.x, room.y + pitch * static_cast<double>(shown) + 12},
                          context.vocabulary.counted(all - shown, "1 more node", "{} more nodes"),
                          ColorRole::Muted,
                          10.5},
                         room.width);
    }
}

void drawKeyMoves(BoardContext& context, const KeyMap& map, const Rect& room)
{
    constexpr double pitch = 13;
    const auto moves = movesOf(context, map);
    if (moves.moved + moves.moving == 0 || context.isQuestionOpen()
        || !context.staging.shows("conclusions")) {
        return;
    }
    context.drawText({{room.x, room.y + 12},
                      keyMovesText(context, map).back(),
                      ColorRole::Cursor,
                      13,
                      Typeface::UiBold},
                     room.width);
    const auto perLine = static_cast<std::size_t>(std::max(1.0, room.width / pitch));
    const auto lines = static_cast<std::size_t>(std::max(0.0, (room.height - 20) / pitch));
    for (std::size_t i = 0; i < map.total && map.total <= perLine * lines; ++i) {
        const std::size_t line = i / perLine;
        context.drawing.add(
            EllipseItem{{room.x + 5 + pitch * static_cast<double>(i % perLine),
                         room.y + 27 + pitch * static_cast<double>(line)},
                        4.8,
                        4.8,
                        {i < moves.moved + moves.moving ? ColorRole::Cursor : ColorRole::Line}});
    }
}

void drawKeys(BoardContext& context)
{
    const auto map = keyMapOf(context);
    const auto& body = context.body;
    const auto& words = context.vocabulary;
    const auto shape = context.path("shape");
    if (map.parts.empty()) {
        context.drawLegendText({words.translate("no node reports the key owners")});
        drawKeyRows(context, map, body);
        return;
    }
    const bool isRing = map.hasSizes && (shape == "ring" || shape.empty());
    bool tellsMoves = !isRing;
    if (isRing) {
        drawKeyRing(context, map);
    } else if (shape == "table") {
        drawKeyTable(context, map);
    } else if (shape == "ranges" && map.parts.size() <= maxRangeColumns
               && 36.0 * static_cast<double>(map.holders.size()) + 30 <= body.height) {
        drawKeyRanges(context, map);
    } else {
        constexpr double strip = 60;
        drawKeyStrip(context, map, body);
        tellsMoves = !context.staging.hasSinglePicture();
        const double tally = tellsMoves ? 0 : 36;
        drawKeyRows(context, map,
                    {body.x, body.y + strip, body.width, body.height - strip - tally});
        if (!tellsMoves) {
            drawKeyMoves(context, map, {body.x, body.y + body.height - tally, body.width, tally});
        }
        context.drawLegendText(
            {words.translate(shape == "slots" ? "number: slot" : "colour: owner"),
             words.translate("dashed: incoming")});
    }
    concludeKeys(context, map, tellsMoves);
}

} // namespace lightcone::render
