#include "engine/web/play/page_stepper.h"

#include <tuple>

namespace lightcone::web {

void PageStepper::update(const PageSession& session, const render::Vocabulary& vocabulary)
{
    const auto keyOf = [](const session::BranchPoint& point) {
        return std::tie(point.trace, point.event, point.now, point.allowed);
    };
    const bool isListed = session.isStepping() && !session.machine().isInTransition();
    const auto point = isListed ? session.branchPoint() : session::BranchPoint{};
    const auto rules = isListed ? session.stopRules() : session::StopRules{};
    if (keyOf(point) != keyOf(m_point) || rules.stepping != m_stepping
        || vocabulary.staging != m_staging) {
        m_point = point;
        m_stepping = rules.stepping;
        m_staging = vocabulary.staging;
        state = session::StepperState(
            std::make_shared<const session::SteppingMoment>(
                isListed ? steppingMomentAt(point, rules, vocabulary) : session::SteppingMoment{}),
            state.options());
    }
    if (state.awaitsPreview()) {
        preview(state.selected(), vocabulary);
    }
}

bool PageStepper::needsTime() const
{
    return !m_point.allowed && !state.missingPreviews().empty();
}

bool PageStepper::previewNextChoice(const render::Vocabulary& vocabulary)
{
    if (!needsTime()) {
        return false;
    }
    const auto index = state.missingPreviews().back();
    preview(index, vocabulary);
    return state.previewOf(index) != nullptr && !state.previewOf(index)->violations.empty();
}

void PageStepper::preview(std::size_t index, const render::Vocabulary& vocabulary)
{
    const auto copy = previewOf(m_point, state.list().entries[index].lines, m_stepping);
    state.setPreview(index, copy ? std::optional(summaryOf(*copy, vocabulary)) : std::nullopt);
}

} // namespace lightcone::web
