#pragma once

#include "engine/render/drawing/drawing.h"
#include "engine/render/drawing/vocabulary.h"
#include "engine/trace/trace.h"

#include <optional>
#include <string>

namespace lightcone::render {

/// The label that pictures draw on a message. shortForm() of the text is the shortest label that is
/// still meaningful.
struct MessageLabel
{
    std::string text; ///< "AppendEntries x=5", "refused: its log is longer, up to 4"
    ColorRole color = ColorRole::Calm;
    node::Voice voice = node::Voice::Plain;
};

/// Returns the label of a payload without its trace. A refusal then has no reason, and the response
/// to a heartbeat is not recognised as such.
MessageLabel labelOf(const trace::RunInfo&, const node::Payload&, trace::Channel,
                     const Vocabulary&);

/// Returns the label of a Send, Duplicate, Deliver, Drop, Request or Reply.
MessageLabel labelOf(const trace::Trace&, EventId, const Vocabulary&);

/// Returns the colour of the nodes' messages of that type.
ColorRole colorOfMessageType(const trace::RunInfo&, std::string_view type);

/// Returns the colour of a kind of round, if the message asks for that kind or replies to such a
/// request. Takes the same events as labelOf().
std::optional<ColorRole> roundColorOf(const trace::Trace&, EventId);

/// Returns true if the outcome of a Reply is unknown, and the protocol's card has no label for what
/// the client received instead, if anything.
bool isUnlabelledTimeout(const trace::Trace&, EventId reply);

/// Returns the voice of the event's label, without the cost of building the text.
node::Voice voiceOf(const trace::Trace&, EventId);

/// Returns why a step refused or ignored something, in English. For a message, looks at the step
/// that sent it. If that step refused and recorded no reason, its first note is used instead.
std::optional<node::Reason> reasonOf(const trace::Trace&, EventId);

/// Formats and translates a reason: "refused: its log is longer" or "ignored: term 2 is over".
std::string textOf(const node::Reason&, const Vocabulary&);

} // namespace lightcone::render
