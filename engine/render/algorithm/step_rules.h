#pragma once

#include "engine/trace/rule_marks.h"
#include "engine/trace/state.h"
#include "engine/trace/trace.h"

#include <span>
#include <vector>

namespace lightcone::render {

/// The step that an event belongs to: itself or its cause; none if no step caused it.
EventId enclosingStep(const trace::Trace&, EventId);

/// Returns the Send or Duplicate event of the message that the given event sends, delivers or
/// drops. Returns no id for other events.
EventId sendEventOf(const trace::Trace&, EventId);

/// The step that is shown at a state: that of its event, or else the newest one. If nodes are
/// given, only theirs count. None where the event is a fault or a loss of that node.
EventId shownStep(const trace::Trace&, const trace::ClusterState&, std::span<const NodeId> among);

/// A mark with its row of the card.
struct StepRule
{
    const node::RuleCard* row = nullptr;
    std::vector<node::RuleValue> values{};
    bool isCore = false;
};

/// In the order of the code. Marks that the card does not know are left out.
std::vector<StepRule> rulesOfStep(const trace::Trace&, EventId step);

/// The rule that names a step: its last one of the core, or else its last; nullptr if it has none.
const StepRule* mainRuleOf(const std::vector<StepRule>&);

/// A line of the algorithm: a rule, or without one the title of its group.
struct AlgorithmRow
{
    const node::RuleGroupCard* group = nullptr;
    const node::RuleCard* rule = nullptr;
};

/// The rules of the run's mode, below their titles.
std::vector<AlgorithmRow> algorithmRowsOf(const trace::RunInfo&);

/// Whether the run makes a known mistake that breaks this rule.
bool isViolatedByInjectedBug(const trace::RunInfo&, const node::RuleCard&);

} // namespace lightcone::render
