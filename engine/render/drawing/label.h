#pragma once

#include "engine/render/drawing/drawing.h"
#include "engine/render/drawing/vocabulary.h"
#include "engine/trace/trace.h"

#include <optional>
#include <string>

namespace lightcone::render {

/// What pictures write on a message. shortForm() of its text is the least that still tells it.
struct MessageLabel
{
    std::string text; ///< "append x=5", "refused: its log is longer, up to 4"
    ColorRole color = ColorRole::Calm;
    node::Voice voice = node::Voice::Plain;
};

/// The label of a payload alone: a refusal lacks its reason, and a heartbeat's answer is not known
/// as one.
MessageLabel labelOf(const trace::RunInfo&, const node::Payload&, trace::Channel,
                     const Vocabulary&);

/// The label of a Send, Duplicate, Deliver, Drop, Request or Reply.
MessageLabel labelOf(const trace::Trace&, EventId, const Vocabulary&);

/// Whether the outcome of a Reply is unknown, and the card has no words for what came instead.
bool isUnlabelledTimeout(const trace::Trace&, EventId reply);

/// Its voice, without the cost of the words.
node::Voice voiceOf(const trace::Trace&, EventId);

/// Why a step refused or ignored something, in English. For a message it asks the step that sent
/// it. A run without reasons has the first note of a step that refused instead.
std::optional<node::Reason> reasonOf(const trace::Trace&, EventId);

/// "refused: its log is longer" or "ignored: term 2 is over", translated.
std::string textOf(const node::Reason&, const Vocabulary&);

} // namespace lightcone::render
