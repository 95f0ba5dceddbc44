#pragma once

#include "engine/render/drawing/vocabulary.h"
#include "engine/trace/rule_marks.h"
#include "engine/trace/trace.h"

#include <string>
#include <string_view>

namespace lightcone::render {

/// A node's name, as a lesson may have changed it.
std::string displayNameOf(const trace::RunInfo&, NodeId, const Vocabulary&);

/// The state of a node around one of its steps; nullptr where it is unknown.
struct StepStates
{
    const describe::Value* before = nullptr;
    const describe::Value* after = nullptr;
};

struct FilledTemplate
{
    std::string text;
    bool isComplete = true; ///< otherwise "?" stands for a value that is unknown
};

/// Translates RuleCard::told for a step, or a row of Pictures::meanings for a message, and fills in
/// its places.
FilledTemplate fillRuleTemplate(std::string_view reported, const trace::Trace&, EventId,
                                std::span<const node::RuleValue>, StepStates, const Vocabulary&);

} // namespace lightcone::render
