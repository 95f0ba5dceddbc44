#pragma once

#include "engine/analysis/rounds/round.h"
#include "engine/render/drawing/drawing.h"
#include "engine/render/drawing/vocabulary.h"

#include <string>

namespace lightcone::render {

/// Returns the round's name, such as "RequestVote, term 1". `request` is the round's first message,
/// and may be none. The name is empty if a lesson hides the labels of that message.
std::string roundTitleOf(const trace::Trace&, const analysis::rounds::Round&, EventId request,
                         const Vocabulary&);

/// Returns the round's result up to and including the event `at`, such as "3 of 5 votes". An open
/// round also says what is missing.
std::string roundResultOf(const trace::Trace&, const analysis::rounds::Round&, EventId at,
                          const Vocabulary&);

/// What an open round waits for, for the card of its node.
struct RoundShortfall
{
    std::string text{}; ///< "waits for p2" or "waits for 1 more"; empty if no reply is missing
    bool namesPeers = false;
};
RoundShortfall shortfallOf(const trace::RunInfo&, const analysis::rounds::Round&, EventId at,
                           const Vocabulary&);

} // namespace lightcone::render
