#include "engine/render/timeline/log_changes.h"

#include <algorithm>

namespace lightcone::render {

void LogChangeCache::read(const trace::Trace& trace, const trace::StateSource& states,
                          std::span<const EventId> steps)
{
    const auto logFields = logFieldsOf(trace.about());
    std::vector<StepFields> unread;
    std::vector<bool> hasMilestoneFields;
    for (const auto step : steps) {
        if (m_changes.try_emplace(step).second) {
            auto fields = fieldsOfMilestones(trace, step);
            if (!fields.empty() || !logFields.empty()) {
                hasMilestoneFields.push_back(!fields.empty());
                fields.insert(logFields.begin(), logFields.end());
                unread.push_back({step, std::move(fields)});
            }
        }
    }
    visitStepStates(trace, states, unread, [&](std::size_t index, StepStates around) {
        const auto step = unread[index].step;
        auto& changes = m_changes[step];
        changes.log = logChangesOf(trace, step, around);
        if (hasMilestoneFields[index]) {
            changes.milestones = milestonesOf(trace, step, around);
        }
    });
}

const StepChanges* LogChangeCache::find(EventId step) const
{
    const auto found = m_changes.find(step);
    return found != m_changes.end() ? &found->second : nullptr;
}

} // namespace lightcone::render
