#pragma once

#include "engine/render/algorithm/step_facts.h"

#include <map>
#include <span>
#include <vector>

namespace lightcone::render {

/// What a step's box shows of its node's states.
struct StepChanges
{
    std::vector<LogChange> log{};
    /// Nullopt if the step's milestones need no state.
    std::optional<std::vector<Milestone>> milestones{};
};

/// Reads from the states around steps what their boxes need. Each step is read only once.
class LogChangeCache
{
public:
    /// Compares the states around these steps, which must be sorted.
    void read(const trace::Trace&, const trace::StateSource&, std::span<const EventId> steps);

    /// Returns nullptr if the step has not been read.
    [[nodiscard]] const StepChanges* find(EventId step) const;

private:
    std::map<EventId, StepChanges> m_changes;
};

} // namespace lightcone::render
