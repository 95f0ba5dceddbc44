#pragma once

#include "engine/render/algorithm/bound_template.h"
#include "engine/render/algorithm/step_states.h"
#include "engine/trace/rule_marks.h"

#include <string>
#include <string_view>

/// The templates of a card: RuleCard::told and Pictures::milestones for a step, and
/// Pictures::meanings for a message. resources/manual/reference/marks.md defines their language.
namespace lightcone::render {

/// Finds the template's first alternative whose values are known and whose guards hold, or else
/// takes the last alternative.
BoundTemplate bindTemplate(std::string_view pattern, const trace::Trace&, EventId,
                           std::span<const node::RuleValue>, StepStates);

/// Returns the fields of a node's state that the template may read.
StateFieldNames fieldsReadBy(std::string_view pattern, const trace::RunInfo&);

struct FilledTemplate
{
    std::string text;
    bool isComplete = true; ///< false if the text has "?" for an unknown value
};

/// Binds a template and formats it as a label.
FilledTemplate fillRuleTemplate(std::string_view pattern, const trace::Trace&, EventId,
                                std::span<const node::RuleValue>, StepStates, const Vocabulary&);

} // namespace lightcone::render
