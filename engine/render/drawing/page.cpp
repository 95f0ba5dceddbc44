#include "engine/render/drawing/page.h"

#include "engine/render/drawing/fitting.h"

#include <algorithm>
#include <cmath>

namespace lightcone::render {

Drawing withTitle(Drawing drawing, const std::string& title, const std::string& subtitle,
                  const TextMeasure& measure)
{
    constexpr double titleSize = 20;
    constexpr double subtitleSize = 13;
    constexpr double minScale = 0.75;
    constexpr double room = pageWidth - 2 * pageMargin;
    if (const double scale = room / drawing.width; scale < 1 && scale >= minScale) {
        drawing.enlarge(scale, {});
        drawing.width = room;
        drawing.height *= scale;
    }
    // A long title wraps, and does not make a narrow figure as wide as the page.
    const double titleRoom = std::max(drawing.width, 0.65 * room);
    Drawing page{drawing.width, pageMargin, {}};
    const auto write = [&](const std::string& text, ColorRole color, double size, Typeface face) {
        for (const auto& line : wrapText(measure, text, face, size, titleRoom)) {
            auto item =
                fitText(measure, {{pageMargin, page.height + 0.9 * size}, line, color, size, face},
                        titleRoom);
            page.width = std::max(page.width, textBounds(measure, item).width);
            page.height += 1.4 * size;
            page.add(std::move(item));
        }
    };
    if (!title.empty()) {
        write(title, ColorRole::Text, titleSize, Typeface::UiBold);
        write(subtitle, ColorRole::Muted, subtitleSize, Typeface::Ui);
        page.height += 14;
    }
    const double top = std::round(page.height);
    // Four pixels are three points, so the page has the same size in a PDF, which counts points.
    const auto roundedUp = [](double length) { return 4 * std::ceil(length / 4); };
    page.width = roundedUp(page.width + 2 * pageMargin);
    page.height = roundedUp(top + drawing.height + pageMargin);
    page.addDrawing(std::move(drawing), {pageMargin, top});
    return page;
}

} // namespace lightcone::render
