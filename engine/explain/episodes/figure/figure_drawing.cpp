#include "engine/explain/episodes/figure/figure.h"
#include "engine/render/drawing/fitting.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

namespace lightcone::explain::episodes {
namespace {

/// A column of text that grows downwards.
struct FigureColumn
{
    const render::TextMeasure& measure;
    render::Drawing drawing; ///< its width is the column's width

    void write(const std::string& text, double size, render::ColorRole color, render::Typeface face,
               double indent = 0)
    {
        // Wrap at 94 % of the width, because the fonts on the reader's machine may be wider.
        for (auto& line :
             render::wrapText(measure, text, face, size, 0.94 * drawing.width - indent)) {
            drawing.height += std::round(1.45 * size);
            drawing.add(
                render::TextItem{{indent, drawing.height}, std::move(line), color, size, face});
        }
    }

    void writeRightAligned(double right, const std::string& text, render::ColorRole color,
                           render::Typeface face)
    {
        drawing.add(render::TextItem{
            {right, drawing.height + 20}, text, color, 12.5, face, render::Align::Right});
    }

    void write(std::span<const Figure::Line> lines)
    {
        using render::ColorRole;
        using render::Typeface;
        for (const auto& line : lines) {
            if (line.time.empty()) {
                write(line.text, 13.5, line.color,
                      line.color == ColorRole::Text ? Typeface::Ui : Typeface::UiBold);
            } else {
                writeRightAligned(60, line.time, line.color, Typeface::UiBold);
                write(line.text, 13.5, ColorRole::Text, Typeface::Ui, 72);
            }
        }
    }

    void writeTable(const std::vector<std::vector<std::string>>& rows)
    {
        using render::ColorRole;
        using render::Typeface;
        std::vector<double> widths(rows.empty() ? 0 : rows.front().size());
        for (const auto& row : rows) {
            for (std::size_t i = 1; i < row.size(); ++i) {
                widths[i] = std::max(widths[i], measure.width(row[i], Typeface::Ui, 12.5) + 14);
            }
        }
        const double width = drawing.width;
        for (const auto& row : rows) {
            const bool isHeading = &row == rows.data();
            const auto color = isHeading ? ColorRole::Muted : ColorRole::Text;
            const double top = drawing.height;
            drawing.width -= std::accumulate(widths.begin(), widths.end(), 0.0);
            write(row.front(), 13.5, color, isHeading ? Typeface::UiBold : Typeface::Ui);
            const double bottom = std::exchange(drawing.height, top);
            for (std::size_t i = 1; i < row.size(); ++i) {
                drawing.width += widths[i];
                writeRightAligned(drawing.width, row[i], color, Typeface::Ui);
            }
            drawing.width = width;
            drawing.height = std::max(bottom, top + 20);
        }
    }

    void append(render::Drawing part, double gap)
    {
        const double top = drawing.height + gap;
        drawing.height = top + part.height;
        drawing.addDrawing(std::move(part), {0, top});
    }
};

/// Draws an incident: its text lines beside its cost table, and then its timeline strip.
void writeIncidentCard(FigureColumn& page, const Figure& figure)
{
    constexpr double gap = 10;
    const auto& card = *figure.card;
    const double half = page.drawing.width / 2;
    FigureColumn left{page.measure, {half, 0, {}}};
    left.write(figure.lines);
    FigureColumn right{page.measure, {half, 0, {}}};
    right.writeTable(card.table);
    right.write(card.conclusion, 13.5, render::ColorRole::Text, render::Typeface::UiBold);
    left.drawing.height = std::max(left.drawing.height, right.drawing.height);
    left.drawing.addDrawing(std::move(right.drawing), {half, 0});
    page.append(std::move(left.drawing), 0);
    page.append(card.drawStrip(page.drawing.width, page.measure), 2 * gap);
    page.drawing.height += gap;
    page.write(card.requestTitle, 13.5, render::ColorRole::Text, render::Typeface::UiBold);
}

} // namespace

std::vector<render::Drawing> drawDiagramOf(const Figure& figure, double width,
                                           const render::TextMeasure& measure)
{
    auto bands = render::drawSequenceRows(figure.diagram, width, measure);
    if (!figure.card || bands.size() < 2) {
        return bands;
    }
    FigureColumn first{measure, std::move(bands.front())};
    first.write(figure.card->omissionNote, 11.5, render::ColorRole::Muted, render::Typeface::Ui);
    first.drawing.height += 4;
    return {std::move(first.drawing)};
}

render::Drawing drawFigures(std::span<const Figure> figures, const DiagramSource& imprint,
                            const render::TextMeasure& measure)
{
    using render::ColorRole;
    using render::Typeface;
    constexpr double margin = 32;
    constexpr double gap = 18;
    constexpr double room = figureWidth - 2 * margin;
    FigureColumn page{measure, {room, 0, {}}};
    for (const auto& figure : figures) {
        page.drawing.height += page.drawing.items.empty() ? margin - 8 : gap;
        page.write(figure.title, 18, ColorRole::Text, Typeface::UiBold);
        page.drawing.height += 4;
        figure.card ? writeIncidentCard(page, figure) : page.write(figure.lines);
        for (auto& band : drawDiagramOf(figure, room, measure)) {
            page.append(std::move(band), gap);
        }
        page.write(figure.legend, 11.5, ColorRole::Muted, Typeface::Ui);
    }
    page.write(imprint.line, 11.5, ColorRole::Muted, Typeface::Ui);
    render::Drawing all{figureWidth, page.drawing.height + margin, {}};
    all.addDrawing(std::move(page.drawing), {margin, 0});
    return all;
}

std::vector<std::string> Figure::plainLines() const
{
    std::vector<std::string> all;
    const auto add = [&](const std::vector<Line>& some) {
        for (const auto& line : some) {
            all.push_back(line.time.empty() || line.time == " " ? line.text
                                                                : line.time + " · " + line.text);
        }
    };
    add(lines);
    if (!card) {
        return all;
    }
    for (std::size_t row = 1; row < card->table.size(); ++row) {
        auto& text = all.emplace_back(card->table[row].front());
        for (std::size_t i = 1; i < card->table[row].size(); ++i) {
            text += " · " + card->table.front()[i] + " " + card->table[row][i];
        }
    }
    all.insert(all.end(), {card->conclusion, card->requestTitle});
    std::erase(all, "");
    return all;
}

bool Figure::hasMessages() const
{
    using Row = render::SequenceDiagram::Row;
    return std::ranges::contains(diagram.rows, Row::Kind::Message, &Row::kind);
}

} // namespace lightcone::explain::episodes
