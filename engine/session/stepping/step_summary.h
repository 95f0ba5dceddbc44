#pragma once

#include "engine/render/algorithm/explanation.h"
#include "engine/session/stepping/choices.h"

#include <string>
#include <vector>

/// The words for the last step of a run, and for what a choice would do. These functions may
/// compute states, so a window calls them on another thread.
namespace lightcone::session {

/// What happens at one event, in a few words.
struct StepHeadline
{
    EventId event{};
    std::string title{}; ///< "n2 votes for n3 in term 2"; two sentences for two decisive facts
    std::string rule{}; ///< the name of the rule that a step followed; empty if there is none
    std::string ruleText{};
    std::string violation{}; ///< a sentence, if the step has violated an invariant
    std::string openRound{}; ///< the newest open round: "Prepare T1: 2 of 3 votes, needs p3"
    std::string alarmingStates{}; ///< only without an open round: "p1, p2: in doubt"
};

/// Returns the title and the rule of a node's step. Any other event gets neither.
StepHeadline headlineOfStep(const render::ExplanationContext&, EventId);

/// Returns the headline of the newest event up to the context's last event that a user would call
/// a step: a node's step, a client's request or its outcome, the loss of a message, or a fault.
/// If `first` is set, the events from there on are one choice, which its most important fact names.
StepHeadline latestHeadline(const render::ExplanationContext&, EventId first = {});

/// Returns a line such as "n1 → n2, n3: Commit" for each sender and label among the events.
std::vector<std::string> sentMessagesOf(const trace::Trace&, EventId first, EventId last,
                                        const render::Vocabulary&);

/// What a choice would do, as lines of text.
struct PreviewSummary
{
    std::string outcome{}; ///< "Then: n2 votes for n3 in term 2"
    std::vector<std::string> violations{}; ///< a sentence for each invariant that would be violated
    std::vector<std::string> details{}; ///< the further sentences, and the sent messages
    friend bool operator==(const PreviewSummary&, const PreviewSummary&) = default;
};

PreviewSummary summaryOf(const Preview&, const render::Vocabulary&);

} // namespace lightcone::session
