#include "engine/render/algorithm/step_rules.h"

#include "engine/trace/card_evaluator.h"
#include "engine/trace/marks.h"

#include <algorithm>

namespace lightcone::render {

EventId enclosingStep(const trace::Trace& trace, EventId id)
{
    using trace::Kind;
    if (!id || id.value > trace.size()) {
        return {};
    }
    const auto& event = trace[id];
    if (trace::isStep(event)) {
        return id;
    }
    const bool isEffect = event.kind == Kind::Send || event.kind == Kind::Write
        || event.kind == Kind::Note || event.kind == Kind::Sync;
    const bool isOfStep = isEffect && event.cause && trace::isStep(trace[event.cause])
        && trace[event.cause].node == event.node;
    return isOfStep ? event.cause : EventId{};
}

EventId sendEventOf(const trace::Trace& trace, EventId id)
{
    using trace::Kind;
    if (id && (trace[id].kind == Kind::Deliver || trace[id].kind == Kind::Drop)) {
        id = trace[id].cause;
    }
    return id && (trace[id].kind == Kind::Send || trace[id].kind == Kind::Duplicate) ? id
                                                                                     : EventId();
}

EventId shownStep(const trace::Trace& trace, const trace::ClusterState& state,
                  std::span<const NodeId> among)
{
    if (!state.event || state.event.value > trace.size()) {
        return {};
    }
    const auto counts = [&](NodeId id) {
        return id && !isClient(id) && (among.empty() || std::ranges::contains(among, id));
    };
    if (const auto& event = trace[state.event]; counts(event.node)) {
        return enclosingStep(trace, event.kind == trace::Kind::Sync ? event.cause : state.event);
    }
    EventId newest;
    for (const auto& each : state.nodes) {
        if (counts(each.id) && each.life == trace::Life::Up && each.lastStep <= state.event) {
            newest = std::max(newest, each.lastStep);
        }
    }
    return newest;
}

std::vector<AlgorithmRow> algorithmRowsOf(const trace::RunInfo& about)
{
    constexpr std::size_t maxRows = 2 * trace::RuleMarks::maxRules;
    const trace::CardEvaluator parameters(about, &about.parameters);
    std::vector<AlgorithmRow> rows;
    for (const auto& group : about.card.pictures.algorithm) {
        if (!parameters.holds(group.when)) {
            continue;
        }
        for (const auto& rule : group.rules) {
            if (rows.size() < maxRows && parameters.holds(rule.when)) {
                if (rows.empty() || rows.back().group != &group) {
                    rows.push_back({&group});
                }
                rows.push_back({&group, &rule});
            }
        }
    }
    return rows;
}

std::vector<StepRule> rulesOfStep(const trace::Trace& trace, EventId step)
{
    const auto rows = algorithmRowsOf(trace.about());
    std::vector<StepRule> rules;
    for (auto& applied : trace.marks().rules().appliedAt(step)) {
        const auto found = std::ranges::find_if(rows, [&](const AlgorithmRow& row) {
            return row.rule != nullptr && row.rule->name == applied.name;
        });
        if (found != rows.end()) {
            rules.push_back({found->rule, std::move(applied.values), !found->group->isFolded});
        }
    }
    return rules;
}

const StepRule* mainRuleOf(const std::vector<StepRule>& rules)
{
    const StepRule* main = nullptr;
    for (const auto& each : rules) {
        if (main == nullptr || (each.row != main->row && (each.isCore || !main->isCore))) {
            main = &each;
        }
    }
    return main;
}

bool isViolatedByInjectedBug(const trace::RunInfo& about, const node::RuleCard& rule)
{
    const auto mistake = trace::CardEvaluator(about, &about.parameters).textAt("mistake");
    return mistake && std::ranges::contains(rule.mistakes, *mistake);
}

} // namespace lightcone::render
