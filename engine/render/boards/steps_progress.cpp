#include "engine/render/boards/steps_data.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>

// The board of steps for a protocol that only marks a list with Facet::Progress.
namespace lightcone::render {

namespace {

struct ProgressMark
{
    std::string name{};
    std::string state{};
    describe::Tone tone = describe::Tone::Neutral;
};

/// Reads a step's name and state. The state is the enum field whose enumerators have tones, and the
/// name is the first other field.
ProgressMark progressMarkOf(const BoardContext& context, const describe::Value& step)
{
    using describe::ShapeKind;
    using describe::Tone;
    const auto& held = step.held();
    const bool isRecord = held.exists() && held.kind() == ShapeKind::Record;
    ProgressMark mark;
    for (const auto& field : isRecord ? std::span(held.children()) : std::span(&held, 1)) {
        const auto text = CardValue(context, &field).text();
        if (field.exists() && field.kind() == ShapeKind::Enum && mark.state.empty()) {
            const auto& all = field.shape()->enumerators;
            if (field.asUInt() < all.size() && std::ranges::any_of(all, [](const auto& each) {
                    return each.tone != Tone::Neutral;
                })) {
                mark.state = text;
                mark.tone = all[field.asUInt()].tone;
                continue;
            }
        }
        mark.name = mark.name.empty() ? text : mark.name;
    }
    if (mark.name.empty()) {
        std::swap(mark.name, mark.state);
    }
    return mark;
}

void drawProgressRow(BoardContext& context, const NodeRows& rows, std::size_t row,
                     std::size_t columns)
{
    using describe::Tone;
    using Style = CellStyle::Variant;
    constexpr double gap = 14;
    const auto& node = *rows.nodes[row];
    const auto path = context.path("progress", describe::Facet::Progress);
    const auto* list = context.field(node, "progress", describe::Facet::Progress);
    const auto& steps = elementsOf(list);
    const double pitch =
        std::min(130.0, std::floor((rows.right - rows.left + gap) / static_cast<double>(columns)));
    Rect rect{rows.left, rows.y(row), pitch - gap, rows.height};
    if (steps.empty()) {
        const bool unknown = list == nullptr && node.life != trace::Life::NotStarted;
        context.drawCell(rect, {unknown ? Style::Unknown : Style::Empty}, {}, {});
        return;
    }
    // A long list shows the steps up to the last one that has begun.
    std::size_t end = steps.size();
    while (end > columns && progressMarkOf(context, steps[end - 1]).tone == Tone::Neutral) {
        --end;
    }
    const auto first = end - std::min(end, columns);
    for (auto i = first; i < end; ++i, rect.x += pitch) {
        if (i > first) {
            const double y = rect.centre().y;
            context.drawing.add(
                LineItem{{rect.x - gap + 1, y}, {rect.x - 1, y}, {ColorRole::Muted, 1.4}, true});
        }
        const auto mark = progressMarkOf(context, steps[i]);
        const bool settled =
            mark.tone == Tone::Good || mark.tone == Tone::Bad || mark.tone == Tone::Calm;
        const auto color = mark.tone == Tone::Neutral ? ColorRole::Muted : colorOf(mark.tone);
        context.drawCell(rect,
                         {settled ? Style::Solid : Style::Dashed, mark.name, color,
                          steps.size() > columns ? std::to_string(i + 1) : ""},
                         fmt::format("{} {}", node.id.value, i),
                         cellWrittenBy(node.id, {}, fmt::format("{}.{}", path, i),
                                       mark.name + " " + mark.state));
        if (rows.pitch - rows.height >= 12) {
            context.drawText({{rect.centre().x, rect.y + rect.height + 10.5},
                              mark.state,
                              color,
                              10,
                              Typeface::Ui,
                              Align::Centre},
                             pitch - 4);
        }
    }
}

} // namespace

void drawProgressOfNodes(BoardContext& context)
{
    constexpr double minPitch = 84;
    const auto rows = context.drawNodeRows(context.members("rows"), context.body.y + 6,
                                           context.body.y + context.body.height);
    std::size_t longest = 1;
    for (const auto* node : rows.nodes) {
        longest = std::max(
            longest,
            elementsOf(context.field(*node, "progress", describe::Facet::Progress)).size());
    }
    const auto fitting =
        static_cast<std::size_t>(std::max(1.0, (rows.right - rows.left) / minPitch));
    for (std::size_t row = 0; row < rows.nodes.size(); ++row) {
        drawProgressRow(context, rows, row, std::min(longest, fitting));
    }
    context.drawLegendText({context.vocabulary.translate("dashed: pending")});
}

} // namespace lightcone::render
