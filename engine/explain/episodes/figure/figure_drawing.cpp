#include "engine/explain/episodes/figure/figure.h"
#include "engine/render/drawing/fitting.h"

#include <algorithm>
#include <cmath>

namespace lightcone::explain::episodes {
namespace {

/// The rows from `begin` to before `end`, with the bars that reach into them.
render::SequenceDiagram sliceOfDiagram(const render::SequenceDiagram& whole, std::ptrdiff_t begin,
                                       std::ptrdiff_t end)
{
    render::SequenceDiagram part{whole.lanes,
                                 {whole.rows.begin() + begin, whole.rows.begin() + end}};
    const auto first = std::ranges::min(part.rows, {}, &render::SequenceDiagram::Row::event).event;
    const auto last = std::ranges::max(part.rows, {}, &render::SequenceDiagram::Row::event).event;
    const bool goesOn = end < std::ssize(whole.rows);
    for (auto bar : whole.bars) {
        if ((!goesOn || bar.from <= last) && (begin == 0 || !bar.to || bar.to >= first)) {
            bar.to = goesOn && bar.to > last ? EventId{} : bar.to;
            part.bars.push_back(std::move(bar));
        }
    }
    return part;
}

/// The row near the middle before which the fewest arrows and waits are unfinished.
std::ptrdiff_t bestSplitRow(const render::SequenceDiagram& diagram)
{
    const auto& rows = diagram.rows;
    const auto size = std::ssize(rows);
    const auto costAt = [&](std::ptrdiff_t place) {
        const auto next = std::ranges::min_element(rows.begin() + place, rows.end(), {},
                                                   &render::SequenceDiagram::Row::event)
                              ->event;
        return std::pair(
            std::count_if(rows.begin(), rows.begin() + place,
                          [&](const auto& row) { return std::max(row.event, row.end) > next; }),
            std::abs(2 * place - size));
    };
    auto best = size / 2;
    for (auto place = size / 4 + 1; place < size - size / 4; ++place) {
        best = costAt(place) < costAt(best) ? place : best;
    }
    return best;
}

} // namespace

std::vector<render::Drawing> drawWrappedDiagram(const render::SequenceDiagram& diagram,
                                                double width, const render::TextMeasure& measure)
{
    constexpr double maxShrunk = 0.9;
    if (diagram.rows.empty() || diagram.lanes.empty()) {
        return {};
    }
    auto whole = render::drawSequenceDiagram(diagram, {width}, measure);
    if (const double factor = width / whole.width; factor >= maxShrunk || diagram.rows.size() < 2) {
        whole.enlarge(factor, {});
        whole.width = width;
        whole.height = std::ceil(whole.height * factor);
        return {std::move(whole)};
    }
    const auto middle = bestSplitRow(diagram);
    auto bands = drawWrappedDiagram(sliceOfDiagram(diagram, 0, middle), width, measure);
    std::ranges::move(drawWrappedDiagram(sliceOfDiagram(diagram, middle, std::ssize(diagram.rows)),
                                         width, measure),
                      std::back_inserter(bands));
    return bands;
}

render::Drawing drawFigures(std::span<const Figure> figures, const DiagramSource& imprint,
                            const render::TextMeasure& measure)
{
    using render::ColorRole;
    using render::Typeface;
    constexpr double margin = 18;
    constexpr double room = figureWidth - 2 * margin;
    render::Drawing all{figureWidth, 0, {}};
    const auto write = [&](const std::string& text, double size, ColorRole color, Typeface face,
                           double indent = 0) {
        // Other people's fonts may be wider.
        for (auto& line : render::wrapText(measure, text, face, size, 0.94 * room - indent)) {
            all.height += std::round(1.45 * size);
            all.add(render::TextItem{
                {margin + indent, all.height}, std::move(line), color, size, face});
        }
    };
    for (const auto& figure : figures) {
        all.height += all.items.empty() ? 6 : margin;
        write(figure.title, 18, ColorRole::Text, Typeface::UiBold);
        all.height += 4;
        for (const auto& line : figure.lines) {
            if (line.time.empty()) {
                write(line.text, 13.5, line.color,
                      line.color == ColorRole::Text ? Typeface::Ui : Typeface::UiBold);
                continue;
            }
            all.add(render::TextItem{{margin + 60, all.height + 20},
                                     line.time,
                                     line.color,
                                     12.5,
                                     Typeface::UiBold,
                                     render::Align::Right});
            write(line.text, 13.5, ColorRole::Text, Typeface::Ui, 72);
        }
        for (auto& band : drawWrappedDiagram(figure.diagram, room, measure)) {
            const double top = all.height + margin;
            all.height = top + band.height;
            all.addDrawing(std::move(band), {margin, top});
        }
        write(figure.legend, 11.5, ColorRole::Muted, Typeface::Ui);
    }
    write(imprint.line, 11.5, ColorRole::Muted, Typeface::Ui);
    all.height += margin;
    return all;
}

bool Figure::hasMessages() const
{
    using Row = render::SequenceDiagram::Row;
    return std::ranges::count(diagram.rows, Row::Kind::Message, &Row::kind) > 0;
}

} // namespace lightcone::explain::episodes
