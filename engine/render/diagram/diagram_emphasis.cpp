#include "engine/render/diagram/diagram_emphasis.h"

#include <algorithm>
#include <ranges>

namespace lightcone::render {
namespace {

/// Returns true if the step's box names a change or a reason, and not only a message that it sends.
bool namesChange(const DiagramStep& step)
{
    return std::ranges::any_of(step.texts, [](const StepText& text) {
        return text.kind != StepText::Kind::Stamp && text.hitTarget.kind == HitTarget::Kind::Event;
    });
}

void emphasizeStep(DiagramStep& step)
{
    step.prominence = Prominence::Normal;
    step.color = step.color == ColorRole::Faint ? ColorRole::Muted : step.color;
}

} // namespace

void emphasizeConsequentialMessages(MessageDiagram& diagram)
{
    auto& steps = diagram.steps;
    // A message also matters if it makes its receiver send one that matters. An arrow is listed
    // before the arrows that it causes, so one backward pass follows each chain.
    std::vector<bool> sendsImportantMessage(steps.size());
    for (auto& arrow : diagram.arrows | std::views::reverse) {
        auto* target = arrow.target ? &steps[*arrow.target] : nullptr;
        if (target != nullptr && target->density != StepDensity::Background
            && (namesChange(*target) || sendsImportantMessage[*arrow.target])) {
            arrow.prominence = Prominence::Normal;
            if (arrow.stroke.color == ColorRole::Faint) {
                arrow.stroke = {ColorRole::Muted, 1.4, arrow.stroke.dash, 0.9};
            }
            emphasizeStep(*target);
        }
        if (arrow.source && arrow.prominence == Prominence::Normal && arrow.stroke.width > 1) {
            sendsImportantMessage[*arrow.source] = true;
            emphasizeStep(steps[*arrow.source]);
        }
    }
}

} // namespace lightcone::render
