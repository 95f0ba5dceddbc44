#include "engine/render/boards/key_map.h"
#include "engine/render/drawing/meaning.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>

// Draws range partitioning, with a column for each key range and a row for each node.
namespace lightcone::render {

namespace {

constexpr double rangeGutter = 74;
constexpr double rangeHead = 32;
constexpr double oldMapPitch = 21;
constexpr std::size_t maxOldMaps = 2;

class KeyRangesBoard
{
public:
    KeyRangesBoard(BoardContext& context, const KeyMap& map)
        : m_context(context)
        , m_map(map)
        , m_width((context.body.width - rangeGutter) / static_cast<double>(map.parts.size()))
    {
    }

    void draw()
    {
        const auto& body = m_context.body;
        const auto holders = m_context.visibleNodes(m_map.holders);
        const auto rows = static_cast<double>(std::max<std::size_t>(holders.size(), 1));
        // Always reserve space for stale partition maps, so that the rows do not move when one
        // appears.
        const double rest = body.height - rangeHead;
        const double pitch =
            std::floor(std::clamp((rest - oldMapPitch * maxOldMaps) / rows, 36.0, 84.0));
        for (std::size_t column = 0; column < m_map.parts.size(); ++column) {
            drawHead(column);
        }
        double y = body.y + rangeHead;
        for (const auto* node : holders) {
            drawNodeSummary(m_context, m_map, *node, {body.x, y + 2, rangeGutter - 4, pitch - 6});
            for (std::size_t column = 0; column < m_map.parts.size(); ++column) {
                drawCopy(*node, m_map.parts[column], {left(column), y, m_width - 4, pitch - 4});
            }
            y += pitch;
        }
        drawOldMaps(y + 1);
    }

private:
    [[nodiscard]] double left(std::size_t column) const
    {
        return m_context.body.x + rangeGutter + m_width * static_cast<double>(column);
    }

    void drawHead(std::size_t column)
    {
        const auto& parts = m_map.parts;
        const auto& part = parts[column];
        const bool isLast = column + 1 == parts.size();
        const auto range = column == 0 && isLast ? "all keys"
            : column == 0                        ? "before " + parts[1].begin
            : isLast                             ? part.begin + " and up"
                                                 : part.begin + " – " + parts[column + 1].begin;
        const double x = left(column) + m_width / 2 - 2;
        const auto subject = m_context.hitTargetOf(cellOfPartition(m_context, m_map, part));
        m_context.drawText({{x, m_context.body.y + 12},
                            m_context.vocabulary.translate(range),
                            ColorRole::Text,
                            12,
                            Typeface::UiBold,
                            Align::Centre},
                           m_width - 4, subject);
        m_context.drawText(
            {{x, m_context.body.y + 26},
             m_context.staging.shows("shards")
                 ? m_context.vocabulary.translate(fmt::format("shard {}", part.number))
                 : "",
             ColorRole::Muted,
             10.5,
             Typeface::Ui,
             Align::Centre},
            m_width - 4, subject);
    }

    /// Returns a label for the state of a node's copy. The owner's copy gets no label unless the
    /// partition is moving.
    [[nodiscard]] static std::string copyStateText(const PartitionCopy* copy,
                                                   const KeyPartition& part, NodeId node)
    {
        if (copy == nullptr) {
            return part.movesTo == node ? "incoming" : "";
        }
        switch (copy->copyState) {
        case CopyState::Leaving:
            return "transferred";
        case CopyState::Arriving:
            return "being copied";
        case CopyState::Old:
            return "stale copy";
        case CopyState::Owned:
            break;
        }
        return !copy->isCurrent ? "still claims it" : part.movesTo ? "owner" : "";
    }

    void drawCopy(const trace::NodeState& node, const KeyPartition& part, const Rect& box)
    {
        const PartitionCopy* copy = nullptr;
        for (const auto& each : m_map.copies) {
            const bool isIt = each.node == node.id && each.part == part.number;
            copy = isIt && (copy == nullptr || each.copyState < copy->copyState) ? &each : copy;
        }
        const bool owns =
            copy != nullptr ? copy->copyState == CopyState::Owned : part.owner == node.id;
        const auto state = copyStateText(copy, part, node.id);
        const auto color = ownerColor(m_context.about, node.id);
        m_context.drawing.add(RectItem{box,
                                       6,
                                       owns ? Fill{color, 0.1} : Fill{ColorRole::Raised, 0.6},
                                       true,
                                       {color, 1.4, owns ? Dash::Solid : Dash::Dashed},
                                       owns || part.movesTo == node.id || part.owner == node.id});
        auto room = box.grown(-4);
        if (!state.empty() && room.height >= 30) {
            const bool clashes = owns && copy != nullptr && !copy->isCurrent;
            m_context.drawText({{room.x + room.width, room.y + room.height - 1},
                                m_context.vocabulary.translate(state),
                                clashes ? ColorRole::Bad : ColorRole::Muted,
                                10.5,
                                Typeface::UiBold,
                                Align::Right},
                               room.width);
            room.height -= 12;
        }
        if (!node.state.exists() && owns) {
            m_context.drawCell({room.x, room.y, 30, 18}, {CellStyle::Variant::Unknown}, {}, {});
        }
        std::vector<KeyChip> chips;
        for (const auto& key : m_map.keys) {
            if (copy != nullptr && key.copy.node == node.id && key.copy.copyState == copy->copyState
                && &partitionContaining(m_map, partitionKeyOf(m_context, key.name)) == &part) {
                chips.push_back(chipOf(m_context, m_map, key));
            }
        }
        drawKeyChips(m_context, room, chips,
                     std::max(chips.size(), copy != nullptr ? copy->keys : 0));
    }

    /// Draws a row for each node whose cached partition map names a wrong owner.
    void drawOldMaps(double y)
    {
        const auto& body = m_context.body;
        for (const auto& node : m_context.state.nodes) {
            KeyMap old;
            if (!m_context.path("copy").empty() && y + oldMapPitch <= body.y + body.height + 4) {
                old.parts = partitionsAt(m_context, node, "copy");
            }
            const auto isWrong = [&](const KeyPartition& part) {
                return partitionContaining(old, part.begin).owner != part.owner;
            };
            if (old.parts.empty() || !m_context.staging.shows(node.id)
                || std::ranges::none_of(m_map.parts, isWrong)) {
                continue;
            }
            const HitTarget target{HitTarget::Kind::Node, node.lastStep, node.id};
            m_context.drawText(
                {{body.x, y + 13},
                 m_context.vocabulary.translate(m_context.about.nameOf(node.id) + " believes"),
                 ColorRole::Muted,
                 10.5},
                rangeGutter - 4, target);
            for (std::size_t column = 0; column < m_map.parts.size(); ++column) {
                const auto& part = m_map.parts[column];
                m_context.drawText(
                    {{left(column) + m_width / 2 - 2, y + 13},
                     m_context.about.nameOf(partitionContaining(old, part.begin).owner),
                     isWrong(part) ? ColorRole::Bad : ColorRole::Muted,
                     11.5,
                     isWrong(part) ? Typeface::UiBold : Typeface::Ui,
                     Align::Centre},
                    m_width - 4, target);
            }
            y += oldMapPitch;
        }
    }

    BoardContext& m_context;
    const KeyMap& m_map;
    double m_width;
};

} // namespace

void drawKeyRanges(BoardContext& context, const KeyMap& map)
{
    const auto rows = static_cast<double>(map.holders.size());
    context.centreBody(rangeHead + 84 * rows + oldMapPitch * maxOldMaps);
    KeyRangesBoard(context, map).draw();
    context.drawLegendText({context.vocabulary.translate("solid frame: the owner of the range")});
}

} // namespace lightcone::render
