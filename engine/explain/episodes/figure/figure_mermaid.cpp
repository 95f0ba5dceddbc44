#include "engine/describe/printable.h"
#include "engine/explain/episodes/figure/figure.h"
#include "engine/render/drawing/fitting.h"
#include "engine/render/drawing/svg.h"
#include "engine/trace/formats/writers.h"

#include <algorithm>
#include <fmt/format.h>
#include <sstream>

namespace lightcone::explain::episodes {
namespace {

using trace::formats::mermaidText;

/// Mermaid widens its columns for long texts, and a page then shrinks the whole diagram. So this
/// writer sets the width of the columns, and breaks the lines itself.
class MermaidWriter
{
public:
    explicit MermaidWriter(std::span<const Figure> figures)
    {
        for (const auto& figure : figures) {
            for (const auto& lane : figure.diagram.lanes) {
                if (laneIndexOf(lane.node) == std::ssize(m_lanes)) {
                    m_lanes.push_back(lane);
                }
            }
        }
        if (figures.size() > 1) {
            std::ranges::sort(m_lanes, {}, [](const Lane& lane) {
                return std::pair(!isClient(lane.node), lane.node);
            });
        }
        if (m_lanes.empty()) {
            m_lanes.emplace_back(); // Mermaid needs a participant for a note
        }
        m_pitch = std::clamp(1000 / static_cast<int>(m_lanes.size()), 56, 400);
        m_out = R"(%%{init: {"sequence": {"actorMargin": 16, "height": 36, "width": )"
            + std::to_string(m_pitch - 16) + "}}}%%\nsequenceDiagram\n";
        for (const auto& lane : m_lanes) {
            m_out += fmt::format("    participant p{} as {}\n", laneIndexOf(lane.node),
                                 mermaidText(lane.name));
        }
    }

    void add(const Figure& figure)
    {
        auto lines = figure.plainLines();
        lines.insert(lines.begin(), figure.title);
        lines.push_back(figure.legend);
        noteAcross(lines);
        auto rows = figure.diagram.rows;
        for (const auto& bar : figure.diagram.bars) {
            if (!bar.text.empty()
                && (!bar.brief.empty() || std::ranges::none_of(rows, [&](const Row& row) {
                       return row.kind == Row::Kind::Note && row.event == bar.from;
                   }))) {
                const auto next = std::ranges::find_if(rows, [&](const Row& row) {
                    return (row.kind == Row::Kind::Wait ? row.end : row.event) > bar.from;
                });
                rows.insert(next,
                            {.kind = Row::Kind::Note,
                             .node = bar.node,
                             .text = bar.text,
                             .event = bar.from});
            }
        }
        // The row of a wait comes after the rows that it shades, so look ahead to begin the
        // shading.
        bool isShaded = false;
        for (auto row = rows.begin(); row != rows.end(); ++row) {
            const auto wait = std::ranges::find(row, rows.end(), Row::Kind::Wait, &Row::kind);
            if (!isShaded && wait != rows.end() && (wait == row || row->event > wait->event)) {
                m_out += wait->color == render::ColorRole::Bad
                    ? "    rect rgba(220, 60, 60, 0.1)\n"
                    : "    rect rgba(128, 128, 128, 0.1)\n";
                isShaded = true;
            }
            add(*row);
            if (wait == row) {
                m_out += "    end\n";
                isShaded = false;
            }
        }
    }

    std::string finish(const DiagramSource& imprint)
    {
        // Comments count towards Mermaid's size limit, so a long scenario is left out.
        constexpr std::size_t longestScenario = 10'000;
        noteAcross({imprint.line});
        std::istringstream lines(imprint.scenario.size() <= longestScenario ? imprint.scenario
                                                                            : "");
        for (std::string line; std::getline(lines, line);) {
            // Mermaid executes a %% directive even inside a comment, so escape a line that has one.
            const bool isPlain = std::search_n(line.begin(), line.end(), 2, '%') == line.end();
            m_out += line.empty()
                ? ""
                : "%% " + (isPlain ? describe::printableLine(line) : mermaidText(line)) + "\n";
        }
        return std::move(m_out);
    }

private:
    using Lane = render::SequenceDiagram::Lane;
    using Row = render::SequenceDiagram::Row;

    [[nodiscard]] std::ptrdiff_t laneIndexOf(NodeId node) const
    {
        return std::ranges::find(m_lanes, node, &Lane::node) - m_lanes.begin();
    }

    [[nodiscard]] std::string within(std::ptrdiff_t columns,
                                     const std::vector<std::string>& texts) const
    {
        const auto room =
            static_cast<double>(std::max<std::ptrdiff_t>({columns * m_pitch, m_pitch, 130}) - 20);
        std::string all;
        for (const auto& text : texts) {
            for (const auto& line :
                 render::wrapText(m_measure, text, render::Typeface::Ui, 17, room)) {
                all += (all.empty() ? "" : "\n") + line;
            }
        }
        return mermaidText(all);
    }

    void noteAcross(const std::vector<std::string>& texts)
    {
        const auto last = std::ssize(m_lanes) - 1;
        // List the participants from right to left. In the other order, Mermaid would make the last
        // column half as wide as the text.
        m_out += fmt::format("    Note over p{}{}: {}\n", last, last > 0 ? ",p0" : "",
                             within(last, texts));
    }

    void add(const Row& row)
    {
        const auto from = laneIndexOf(row.node);
        const auto text = render::textOf(row);
        if (row.kind == Row::Kind::Message) {
            const auto to = laneIndexOf(row.peer);
            const auto* head = row.outcome == Row::DeliveryOutcome::Lost ? "x"
                : row.outcome == Row::DeliveryOutcome::InFlight          ? ")"
                                                                         : ">>";
            const auto remark = row.lateRemark.empty() ? "" : " (" + row.lateRemark + ")";
            m_out += fmt::format("    p{}{}{}p{}: {}\n", from, row.isGuess ? "--" : "-", head, to,
                                 within(std::abs(to - from), {text + remark}));
        } else if (row.node) {
            m_out += fmt::format("    Note over p{}: {}\n", from, within(1, {text}));
        } else {
            noteAcross({text});
        }
    }

    std::vector<Lane> m_lanes;
    int m_pitch = 0;
    render::SvgMeasure m_measure;
    std::string m_out;
};

} // namespace

std::string mermaidOf(std::span<const Figure> figures, const DiagramSource& imprint)
{
    MermaidWriter writer(figures);
    for (const auto& figure : figures) {
        writer.add(figure);
    }
    return writer.finish(imprint);
}

} // namespace lightcone::explain::episodes
