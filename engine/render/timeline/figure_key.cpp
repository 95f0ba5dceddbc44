#include "engine/render/diagram/figure_spans.h"
#include "engine/render/timeline/figure_content.h"

#include <algorithm>

namespace lightcone::render {
namespace {

constexpr double keyTextSize = 12;
constexpr double keyLineHeight = 20;
constexpr double keySampleWidth = 24;

/// A symbol, drawn to the right of the origin, and its meaning.
struct KeyEntry
{
    std::optional<Shape> sample;
    std::string text;
};

std::vector<KeyEntry> keyEntriesOf(const FigureContent& content, const RoleBands& bands)
{
    const auto& diagram = content.diagram;
    const auto& vocabulary = content.options.vocabulary;
    const auto hasArrow = [&](auto test) { return std::ranges::any_of(diagram.arrows, test); };
    const auto hasStep = [&](auto test) { return std::ranges::any_of(diagram.steps, test); };
    const auto arrowWith = [](Dash dash, double opacity) {
        return LineItem{{0, 0}, {keySampleWidth, 0}, {ColorRole::Muted, 1.4, dash, opacity}, true};
    };
    const auto boxWith = [](ColorRole color) {
        return RectItem{{0, -6, keySampleWidth, 12}, 3,   {}, false,
                        {color, 1.1, Dash::Dashed},  true};
    };
    constexpr Point iconCentre{keySampleWidth - 6, 0};
    std::vector<KeyEntry> entries;
    if (hasArrow([](const DiagramArrow& arrow) { return isLost(arrow.end); })) {
        entries.push_back({IconItem{IconKind::MessageLost, iconCentre, 12, ColorRole::Bad},
                           vocabulary.translate("message lost")});
    }
    if (hasArrow([](const DiagramArrow& arrow) { return arrow.end == ArrowEnd::InFlight; })) {
        entries.push_back(
            {arrowWith(Dash::Dashed, 0.9), vocabulary.translate("not delivered yet")});
    }
    if (hasArrow([](const DiagramArrow& arrow) { return arrow.prominence == Prominence::Faint; })) {
        entries.push_back(
            {arrowWith(Dash::Solid, 0.35), vocabulary.translate("reply after the decision")});
    }
    if (hasStep([](const DiagramStep& step) {
            return step.isTimer && !step.icon && !step.texts.empty();
        })) {
        entries.push_back({IconItem{IconKind::Clock, iconCentre, 13, ColorRole::Muted},
                           vocabulary.translate("timer")});
    }
    if (hasStep([](const DiagramStep& step) { return step.outline == Dash::Dashed; })) {
        entries.push_back({boxWith(ColorRole::Calm),
                           vocabulary.translate("log entry, not known to be committed")});
    }
    if (hasStep([](const DiagramStep& step) { return step.hasLostWrite && !step.texts.empty(); })) {
        entries.push_back({boxWith(ColorRole::Bad), vocabulary.translate("lost in the crash")});
    }
    for (const auto& [name, color] : bands) {
        entries.push_back(
            {RectItem{{0, -3, keySampleWidth, 6}, 3, {color, roleBandOpacity}}, name});
    }
    if (diagram.steps.empty()) {
        entries.push_back({std::nullopt, vocabulary.translate("Nothing happens in this range.")});
    }
    if (content.omitsRoutineMessages) {
        entries.push_back(
            {std::nullopt,
             vocabulary.translate("Routine messages, such as heartbeats, are left out.")});
    }
    return entries;
}

} // namespace

Drawing drawFigureKey(const FigureContent& content, const RoleBands& bands, double width,
                      const TextMeasure& measure)
{
    Drawing key{0, 0, {}};
    double x = 0;
    for (auto& [sample, text] : keyEntriesOf(content, bands)) {
        const double indent = sample ? keySampleWidth + 6 : 0;
        const double needed = indent + measure.width(text, Typeface::Ui, keyTextSize);
        if (key.items.empty() || x + needed > width) {
            x = 0;
            key.height += keyLineHeight;
        }
        Drawing entry;
        if (sample) {
            entry.add(std::move(*sample));
        }
        entry.add(
            TextItem{{indent, 0.36 * keyTextSize}, std::move(text), ColorRole::Muted, keyTextSize});
        key.addDrawing(std::move(entry), {x, key.height - keyLineHeight / 2});
        key.width = std::max(key.width, x + needed);
        x += needed + 22;
    }
    return key;
}

} // namespace lightcone::render
