#include "engine/session/stepping/choice_marks.h"

namespace lightcone::session {

std::vector<render::ChoiceMark> choiceMarksOf(const StepperState& state)
{
    std::vector<render::ChoiceMark> marks;
    const auto& entries = state.list().entries;
    for (std::size_t i = 0; i < entries.size(); ++i) {
        const auto& entry = entries[i];
        const bool isTimer = entry.choice.kind == Choice::Kind::Timer;
        if (entry.isSingleMessage() || (isTimer && state.isListed(i))) {
            marks.push_back({i, entry.number, entry.choice.message, entry.choice.node,
                             entry.choice.name, &entry == state.markedEntry()});
        }
    }
    return marks;
}

} // namespace lightcone::session
