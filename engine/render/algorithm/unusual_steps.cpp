#include "engine/render/algorithm/unusual_steps.h"

#include "engine/render/algorithm/step_rules.h"
#include "engine/trace/marks.h"

namespace lightcone::render {
namespace {

/// Returns the first crash, pause, cut or message loss up to `now`, or no event if there is none.
EventId firstTrouble(const trace::Trace& trace, EventId now)
{
    for (EventId id(1); id <= now; ++id.value) {
        const auto kind = trace[id].kind;
        if (kind == trace::Kind::Crash || kind == trace::Kind::Pause || kind == trace::Kind::Cut
            || kind == trace::Kind::Drop) {
            return id;
        }
    }
    return {};
}

} // namespace

RulesByStep unusualStepsOf(const trace::Trace& trace, NodeId id, EventId now,
                           const std::set<EventId>& reported)
{
    constexpr std::size_t maxSteps = 5;
    constexpr std::uint64_t maxUsesRead = 5000;
    const auto& marks = trace.marks().rules();
    const auto trouble = firstTrouble(trace, now);
    std::multimap<std::uint64_t, RulesByStep::value_type> ranked;
    for (const auto& row : algorithmRowsOf(trace.about())) {
        const auto count = row.rule != nullptr ? marks.count(row.rule->name, now) : 0;
        for (auto i = count; i > 0 && count - i < maxUsesRead; --i) {
            const auto step = marks.nthStepOf(row.rule->name, i - 1);
            if (trace[step].node == id) {
                const auto age = now.value - step.value + now.value / 2;
                const auto uses = count + 20 * marks.count(row.rule->name, trouble);
                ranked.emplace(uses * age * (row.group->isFolded ? 3 : 1),
                               RulesByStep::value_type(step, row.rule));
                break;
            }
        }
    }
    RulesByStep steps;
    for (const auto& [rank, use] : ranked) {
        if (steps.size() < maxSteps && !reported.contains(use.first)
            && trace[use.first].kind != trace::Kind::Start) {
            steps.insert(use);
        }
    }
    return steps;
}

} // namespace lightcone::render
