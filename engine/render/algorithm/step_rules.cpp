#include "engine/render/algorithm/step_rules.h"

#include "engine/trace/card_evaluator.h"
#include "engine/trace/marks.h"

#include <algorithm>

namespace lightcone::render {
namespace {

/// Returns the row of the rule with that name in the run's mode. `rule` is nullptr if there is
/// none.
AlgorithmRow algorithmRowNamed(const trace::RunInfo& about, std::string_view name)
{
    const trace::CardEvaluator parameters(about, &about.parameters);
    for (const auto& group : about.card.pictures.algorithm) {
        for (const auto& rule : group.rules) {
            if (rule.name == name && parameters.holds(group.when) && parameters.holds(rule.when)) {
                return {&group, &rule};
            }
        }
    }
    return {};
}

} // namespace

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
    std::vector<StepRule> rules;
    for (auto& applied : trace.marks().rules().appliedAt(step)) {
        if (const auto [group, row] = algorithmRowNamed(trace.about(), applied.name);
            row != nullptr) {
            const auto rank = group->isFolded ? node::Rank::Routine : row->rank;
            rules.push_back({row, std::move(applied.values), rank,
                             rank == node::Rank::Decisive ? row->decision : node::Decision::Usual,
                             !group->isFolded});
        }
    }
    return rules;
}

const StepRule* mainRuleOf(const std::vector<StepRule>& rules)
{
    const auto replaces = [](const StepRule& later, const StepRule& main) {
        if (main.rank == node::Rank::Decisive) {
            return later.decision == node::Decision::Loss && main.decision != node::Decision::Loss;
        }
        return later.row != main.row && !main.outranks(later);
    };
    const StepRule* main = nullptr;
    for (const auto& each : rules) {
        main = main == nullptr || replaces(each, *main) ? &each : main;
    }
    return main;
}

bool isViolatedByInjectedBug(const trace::RunInfo& about, const node::RuleCard& rule)
{
    const auto mistake = trace::CardEvaluator(about, &about.parameters).textAt("mistake");
    return mistake && std::ranges::contains(rule.mistakes, *mistake);
}

} // namespace lightcone::render
