#pragma once

#include "engine/render/drawing/vocabulary.h"
#include "engine/trace/rule_marks.h"
#include "engine/trace/trace.h"

#include <string>
#include <string_view>

namespace lightcone::render {

/// Returns the node's name, or the name that a lesson has given the node.
std::string displayNameOf(const trace::RunInfo&, NodeId, const Vocabulary&);

/// The state of a node before and after one of its steps. An unknown state is nullptr.
struct StepStates
{
    const describe::Value* before = nullptr;
    const describe::Value* after = nullptr;
    const describe::Value* entry = nullptr; ///< the log entry that the step or its round is about
};

struct FilledTemplate
{
    std::string text;
    bool isComplete = true; ///< false if the text has "?" for an unknown value
};

/// Translates a template and fills in its placeholders. The template is RuleCard::told for a step,
/// or a row of Pictures::meanings for a message.
FilledTemplate fillRuleTemplate(std::string_view reported, const trace::Trace&, EventId,
                                std::span<const node::RuleValue>, StepStates, const Vocabulary&);

} // namespace lightcone::render
