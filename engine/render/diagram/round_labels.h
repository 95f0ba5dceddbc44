#pragma once

#include "engine/analysis/rounds/round.h"
#include "engine/render/drawing/drawing.h"
#include "engine/render/drawing/label.h"
#include "engine/render/drawing/vocabulary.h"

#include <string>

namespace lightcone::render {

/// Returns the round's name, such as "RequestVote, term 1". `request` is the round's first message,
/// and may be none. A round with a rival names its owner: "n5's RequestVote, term 1". The name is
/// empty if a lesson hides the labels of that message.
std::string roundTitleOf(const trace::Trace&, const analysis::rounds::Round&, EventId request,
                         const Vocabulary&);

/// Explains the round up to and including the event `at`: "n1 has 1 of the 3 votes it needs", "n1
/// and n2 promise", or "chosen, but no node knows".
std::string roundResultOf(const trace::Trace&, const analysis::rounds::Round&, EventId at,
                          const Vocabulary&);

/// Returns the count alone, for a place in which the result does not fit: "n1 has 1, needs 3". The
/// text is empty unless the round is open or won.
std::string shortRoundResultOf(const trace::RunInfo&, const analysis::rounds::Round&, EventId at,
                               const Vocabulary&);

/// Returns the colour of a message's arrow, which is that of its round unless it is a refusal or a
/// heartbeat. `label` is the label of the Send or Duplicate `message`.
ColorRole messageColorOf(const trace::Event& message, const MessageLabel& label);
ColorRole messageColorOf(const trace::Trace&, EventId message, const Vocabulary&);

/// What an open round waits for, for the card of its node.
struct RoundShortfall
{
    std::string text{}; ///< "waits for p2" or "waits for 1 more"; empty if no reply is missing
    bool namesPeers = false;
};
RoundShortfall shortfallOf(const trace::RunInfo&, const analysis::rounds::Round&, EventId at,
                           const Vocabulary&);

} // namespace lightcone::render
