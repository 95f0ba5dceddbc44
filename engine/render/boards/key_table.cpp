#include "engine/analysis/requests/card_texts.h"
#include "engine/render/boards/key_map.h"
#include "engine/render/boards/per_node.h"
#include "engine/render/drawing/meaning.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>
#include <map>

// Draws vertical partitioning: a table whose column groups belong to different nodes.
namespace lightcone::render {

namespace {

constexpr double tableHead = 62;
constexpr double tablePitch = 38;
constexpr double minTableColumn = 46;
constexpr double tableGroupGap = 12;

struct TableColumn
{
    std::string name; ///< empty for keys that name no column
    std::string group; ///< the name of the first column in this column's group
    double x = 0;
    double width = 0;
};

/// Parses the column groups from a parameter such as "name price | text".
std::vector<TableColumn> tableColumnsOf(const BoardContext& context)
{
    const auto path = context.path("groups");
    const auto* text =
        valueOfKind(ValueFormatter(context.about, nullptr).find(path), describe::ShapeKind::Text);
    std::vector<TableColumn> columns;
    for (const auto& group : analysis::requests::groupsIn(text != nullptr ? text->asText() : "")) {
        for (const auto& name : group) {
            columns.push_back({name, group.front()});
        }
    }
    return columns;
}

class KeyTableBoard
{
public:
    KeyTableBoard(BoardContext& context, const KeyMap& map)
        : m_context(context)
        , m_map(map)
        , m_columns(tableColumnsOf(context))
    {
        const auto separator = context.path("separator").size();
        bool hasPlainKeys = false;
        for (const auto& key : map.keys) {
            const auto row = partitionKeyOf(context, key.name);
            const auto column = key.name.substr(std::min(key.name.size(), row.size() + separator));
            if (key.copy.isCurrent) {
                m_rows[std::string(row)][column] = &key;
                hasPlainKeys = hasPlainKeys || column.empty();
            }
        }
        if (hasPlainKeys && !m_columns.empty()) {
            m_columns.insert(m_columns.begin(), {"", m_columns.front().group});
        }
        const auto maximum = std::max(1.0, (context.body.height - tableHead - 6) / tablePitch);
        while (static_cast<double>(m_rows.size()) > maximum) {
            m_rows.erase(std::prev(m_rows.end()));
        }
    }

    void draw()
    {
        layOutColumns();
        for (std::size_t first = 0, end = 0; first < m_columns.size(); first = end) {
            while (end < m_columns.size() && m_columns[end].group == m_columns[first].group) {
                ++end;
            }
            drawGroup(m_columns[first], m_columns[end - 1]);
        }
        const auto& body = m_context.body;
        for (const auto& column : m_columns) {
            m_context.drawText({{column.x + column.width / 2, body.y + tableHead - 8},
                                column.name.empty()
                                    ? m_context.vocabulary.translate("value")
                                    : dataDisplayName(column.name, m_context.vocabulary),
                                ColorRole::Text,
                                12,
                                Typeface::UiBold,
                                Align::Centre},
                               column.width);
        }
        double y = body.y + tableHead;
        std::size_t shown = 0;
        for (const auto& [row, cells] : m_rows) {
            m_context.drawText({{body.x, y + 20},
                                dataDisplayName(row, m_context.vocabulary),
                                ColorRole::Text,
                                12,
                                Typeface::Data},
                               m_gutter - 10);
            for (const auto& column : m_columns) {
                const Rect box{column.x, y, column.width, tablePitch - 6};
                const auto found = cells.find(column.name);
                if (found == cells.end()) {
                    m_context.drawCell(box, {}, {}, {});
                    continue;
                }
                auto chip = chipOf(m_context, m_map, *found->second);
                chip.style.text = dataDisplayName(found->second->value, m_context.vocabulary);
                drawChip(m_context, box, chip);
                ++shown;
            }
            y += tablePitch;
        }
        std::vector parts{m_context.vocabulary.translate("colour: owner")};
        if (shown < m_map.total) {
            parts.push_back(
                m_context.vocabulary.counted(m_map.total - shown, "1 more cell", "{} more cells"));
        }
        m_context.drawLegendText(parts);
    }

private:
    /// Gives each column the same minimum width, and divides the remaining width among the columns
    /// with long values.
    void layOutColumns()
    {
        const auto& body = m_context.body;
        const auto& measure = m_context.measure;
        for (const auto& [row, cells] : m_rows) {
            m_gutter = std::max(
                m_gutter,
                measure.width(dataDisplayName(row, m_context.vocabulary), Typeface::Data, 12) + 12);
        }
        m_gutter = std::min(m_gutter, body.width / 4);
        const double pitch = minTableColumn + tableGroupGap;
        const auto maximum = static_cast<std::size_t>((body.width - m_gutter) / pitch);
        m_columns.resize(std::min(m_columns.size(), maximum));
        double room = body.width - m_gutter + 4;
        double requested = 0;
        for (auto& column : m_columns) {
            double width = measure.width(dataDisplayName(column.name, m_context.vocabulary),
                                         Typeface::UiBold, 12);
            for (const auto& [row, cells] : m_rows) {
                if (const auto found = cells.find(column.name); found != cells.end()) {
                    const auto value =
                        dataDisplayName(found->second->value, m_context.vocabulary).substr(0, 40);
                    width = std::max(width, measure.width(value, Typeface::Data, 12) + 8);
                }
            }
            column.width = std::max(2.0, width - minTableColumn);
            requested += column.width;
            room -= pitch;
        }
        const auto count = static_cast<double>(m_columns.size());
        double x = body.x + m_gutter;
        for (auto& column : m_columns) {
            column.x = x;
            column.width = minTableColumn
                + (requested > room ? column.width * room / requested
                                    : column.width + (room - requested) / count);
            x += column.width + tableGroupGap;
        }
    }

    void drawGroup(const TableColumn& first, const TableColumn& last)
    {
        const auto& body = m_context.body;
        const auto& part =
            partitionContaining(m_map, first.group + std::string(m_context.path("groupEnd")));
        const auto color = ownerColor(m_context.about, part.owner);
        const auto rows = static_cast<double>(std::max<std::size_t>(m_rows.size(), 1));
        const Rect box{first.x - 4, body.y, last.x + last.width - first.x + 8,
                       tableHead + tablePitch * rows};
        m_context.drawing.add(RectItem{box, 7, {color, 0.07}, true, {color, 1.4}, true},
                              m_context.hitTargetOf(cellOfPartition(m_context, m_map, part)));
        if (const auto* node = m_context.state.node(part.owner)) {
            drawNodeSummary(m_context, m_map, *node, {box.x + 6, box.y + 4, box.width - 8, 30});
        }
        if (part.movesTo) {
            m_context.drawText({{box.x + box.width - 5, box.y + 17},
                                "→ " + m_context.about.nameOf(part.movesTo),
                                ownerColor(m_context.about, part.movesTo),
                                11,
                                Typeface::UiBold,
                                Align::Right},
                               box.width - 28);
        }
    }

    BoardContext& m_context;
    const KeyMap& m_map;
    std::vector<TableColumn> m_columns;
    std::map<std::string, std::map<std::string, const StoredKey*>> m_rows{};
    double m_gutter = 50;
};

} // namespace

void drawKeyTable(BoardContext& context, const KeyMap& map)
{
    context.centreBody(tableHead + 4 * tablePitch + 6);
    KeyTableBoard(context, map).draw();
}

} // namespace lightcone::render
