#pragma once

#include "engine/trace/rule_marks.h"
#include "engine/trace/state.h"
#include "engine/trace/trace.h"

#include <span>
#include <utility>
#include <vector>

namespace lightcone::render {

/// Returns the event if it is a step, or else the step that caused it; none if no step did.
EventId enclosingStep(const trace::Trace&, EventId);

/// Returns the Send or Duplicate of the message that the event sends, delivers or drops; none for
/// other events.
EventId sendEventOf(const trace::Trace&, EventId);

/// Returns the step to show for a state: the step of the state's event, or else the newest step of
/// a running node. If `among` is not empty, only those nodes count. Returns none if the event is a
/// fault or a message loss at such a node.
EventId shownStep(const trace::Trace&, const trace::ClusterState&, std::span<const NodeId> among);

/// A rule that a step has marked, with the rule's row in the protocol's card.
struct StepRule
{
    const node::RuleCard* row = nullptr;
    std::vector<node::RuleValue> values{};
    node::Rank rank = node::Rank::Routine; ///< the row's rank, or Routine in a folded group
    node::Decision decision = node::Decision::Usual; ///< Usual unless the rule is decisive
    bool isCore = false; ///< false in a folded group

    [[nodiscard]] bool outranks(const StepRule& other) const
    {
        return std::pair(rank, isCore) > std::pair(other.rank, other.isCore);
    }
};

/// Returns the rules that a step followed, in the order of the code. Marks that the card does not
/// list are left out.
std::vector<StepRule> rulesOfStep(const trace::Trace&, EventId step);

/// Returns the rule that a step's title begins with: its first loss, or its first decisive rule, or
/// else the last of its highest rules. Returns nullptr if there are no rules.
const StepRule* mainRuleOf(const std::vector<StepRule>&);

/// A row of the Algorithm board: a rule, or the title of a group if `rule` is nullptr.
struct AlgorithmRow
{
    const node::RuleGroupCard* group = nullptr;
    const node::RuleCard* rule = nullptr;
};

/// Returns the rules that apply in the run's mode, each group preceded by its title.
std::vector<AlgorithmRow> algorithmRowsOf(const trace::RunInfo&);

/// Returns true if the run has an injected bug that violates this rule.
bool isViolatedByInjectedBug(const trace::RunInfo&, const node::RuleCard&);

} // namespace lightcone::render
