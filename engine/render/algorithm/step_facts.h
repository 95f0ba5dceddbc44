#pragma once

#include "engine/render/algorithm/rule_template.h"
#include "engine/render/algorithm/step_rules.h"

#include <optional>

/// The one selection of what names a step, or a choice of several steps. Titles, previews, boxes,
/// the overview and `explain` all take their facts from here.
namespace lightcone::render {

struct ChosenFact;

/// The texts of a fact, with their values.
struct FactTexts
{
    BoundTemplate sentence{};
    BoundTemplate label{}; ///< the milestone; has no pattern if there is none
};

/// A rule that a step followed, or a fact that no node knows, such as that a value is chosen.
struct StepFact
{
    EventId event{}; ///< the step, or the event that made the fact true
    StepRule rule{}; ///< for a fact that no node knows, `rule.row` is nullptr
    FactTexts texts{}; ///< only for a fact that no node knows
    std::uint64_t similar = 0; ///< the number of further facts that this one stands for
};

StepFact factOfChosenValue(const trace::RunInfo&, const ChosenFact&);

/// Returns a fact for each loss of acknowledged writes that becomes final among the events.
std::vector<StepFact> lostWritesBetween(const trace::Trace&, EventId first, EventId last);

/// Returns the facts that name the events: the decisive facts, a loss first, or else the one rule
/// with the highest rank. Returns none if no step among the events has marked a rule.
std::vector<StepFact> mainFactsBetween(const trace::Trace&, EventId first, EventId last,
                                       const Vocabulary&);

/// Returns each use of a decisive rule whose decision is `min` or higher, in order. The cost
/// depends on the number of those uses, and not on the number of events.
std::vector<StepFact> decisiveRulesBetween(const trace::Trace&, EventId first, EventId last,
                                           node::Decision min);

/// Returns all decisive facts among the events, in order.
std::vector<StepFact> decisiveFactsBetween(const trace::Trace&, EventId first, EventId last);

/// A rule's short text; see Pictures::milestones.
struct Milestone
{
    BoundTemplate text{};
    node::Voice voice = node::Voice::Plain;
    StepRule rule{};
    bool isMain = true; ///< false if the rule does not name its step
};

/// Returns the milestones of the rules that name the step. If these rules have none, returns the
/// milestone of the highest rule that has one.
std::vector<Milestone> milestonesOf(const trace::Trace&, EventId step, StepStates);

/// Returns the fields of the node's state that the step's milestones may read.
StateFieldNames fieldsOfMilestones(const trace::Trace&, EventId step);

/// Binds the texts of each fact. Reads the states in one pass, and only for the facts that need
/// them. Without states, which may be nullptr, such a fact gets a plainer sentence.
std::vector<FactTexts> textsOfFacts(const trace::Trace&, const trace::StateSource*,
                                    std::span<const StepFact>);

/// Joins the facts' titles. The result ends without a full stop. `rest` has the further sentences
/// of the first fact.
Narration narrationOfFacts(const trace::Trace&, const trace::StateSource*,
                           std::span<const StepFact>, const Vocabulary&);

inline std::string titleOfFacts(const trace::Trace& trace, const trace::StateSource* states,
                                std::span<const StepFact> facts, const Vocabulary& vocabulary)
{
    return narrationOfFacts(trace, states, facts, vocabulary).title;
}

} // namespace lightcone::render
