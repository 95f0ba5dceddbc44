#pragma once

#include "engine/render/algorithm/explanation.h"
#include "engine/session/stepping/choices.h"

#include <QString>
#include <QStringList>

namespace lightcone::common::run {

/// What happens at one event, in a few words.
struct EventHeadline
{
    EventId event{};
    QString title{}; ///< "n2 votes for n3 in term 2"
    QString rule{}; ///< the name of the rule that a step followed; empty if there is none
    QString ruleText{};
};

/// Returns a step's headline. For any other event, returns a headline without a title, which
/// completeHeadline() supplies. May compute states, so do not call it on the window's thread.
EventHeadline headlineOf(const render::ExplanationContext&, EventId);

/// Adds the title of an event that is not a step. Call it on the window's thread.
void completeHeadline(EventHeadline&, const trace::Trace&, const render::Vocabulary&);

/// Returns the newest event up to `last` that a user would call a step: a node's step, a client's
/// request or its outcome, the loss of a message, or a fault. Returns none if there is none nearby.
EventId latestNotableEvent(const trace::Trace&, EventId last);

/// What a choice would do.
struct PreviewSummary
{
    EventHeadline headline{};
    QString reason{}; ///< the rest of the step's narration
    int furtherSteps = 0;
    QStringList changes{}; ///< "term 1 → 2"
    QStringList sends{}; ///< "n2 → n3: yes"
    QStringList violations{}; ///< the names of the invariants that would be violated
};

/// Summarises the new events of a preview. Like headlineOf(), it leaves some titles empty.
PreviewSummary summaryOf(const session::Preview&, const render::Vocabulary&);

} // namespace lightcone::common::run
