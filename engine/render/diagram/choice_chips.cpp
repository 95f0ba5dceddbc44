#include "engine/render/diagram/choice_chips.h"

#include "engine/render/drawing/fitting.h"

#include <algorithm>
#include <array>

namespace lightcone::render {
namespace {

struct ChipStyle
{
    std::string DiagramChoice::* label;
    double gap;
    double padding;
};

constexpr std::array chipStyles{ChipStyle{&DiagramChoice::label, 12, 8},
                                ChipStyle{&DiagramChoice::shortLabel, 12, 8},
                                ChipStyle{&DiagramChoice::numberLabel, 4, 6}};

/// The room for the number of choices that a lane leaves out.
constexpr double overflowCountWidth = 24;

PlacedStep shapeOfChip(const DiagramChoice& choice, const ChipStyle& style,
                       const DiagramGeometry& geometry, const TextMeasure& measure)
{
    const double size = geometry.fontSize - 1;
    const double height = geometry.lanes.boxHeight;
    PlacedStep chip{{0, geometry.lanes.y(choice.lane) - height / 2, height, height}};
    if (choice.icon) {
        return chip;
    }
    auto text = (choice.*style.label).empty() ? choice.shortLabel : choice.*style.label;
    if (&style == &chipStyles.back()) {
        text = elideText(measure, text, Typeface::UiBold, size,
                         geometry.choicesWidth - overflowCountWidth - 2 * style.padding);
    }
    chip.rect.width = measure.width(text, Typeface::UiBold, size) + 2 * style.padding;
    chip.texts.push_back(
        {{{style.padding, 0.36 * size}, std::move(text), choice.color, size, Typeface::UiBold},
         choice.hitTarget});
    return chip;
}

} // namespace

std::vector<std::optional<PlacedStep>> placeChoiceChips(std::span<const DiagramChoice> choices,
                                                        const DiagramGeometry& geometry,
                                                        double left, const TextMeasure& measure)
{
    std::vector<std::array<double, chipStyles.size()>> needed(geometry.lanes.count);
    for (const auto& choice : choices) {
        for (std::size_t i = 0; i < chipStyles.size(); ++i) {
            needed[choice.lane][i] +=
                shapeOfChip(choice, chipStyles[i], geometry, measure).rect.width
                + chipStyles[i].gap;
        }
    }
    std::vector<std::optional<PlacedStep>> chips;
    std::vector<double> used(geometry.lanes.count);
    for (const auto& choice : choices) {
        const auto fits = [&](std::size_t style) {
            return needed[choice.lane][style] - chipStyles[style].gap <= geometry.choicesWidth;
        };
        std::size_t style = 0;
        while (style + 1 < chipStyles.size() && !fits(style)) {
            ++style;
        }
        auto chip = shapeOfChip(choice, chipStyles[style], geometry, measure);
        chip.rect.x = left + used[choice.lane];
        const bool hasRoom = fits(style)
            || used[choice.lane] + chip.rect.width <= geometry.choicesWidth - overflowCountWidth;
        used[choice.lane] += hasRoom ? chip.rect.width + chipStyles[style].gap : 0;
        chips.push_back(hasRoom ? std::optional(std::move(chip)) : std::nullopt);
    }
    return chips;
}

} // namespace lightcone::render
