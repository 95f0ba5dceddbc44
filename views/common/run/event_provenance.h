#pragma once

#include "engine/trace/trace.h"

#include <QCoreApplication>
#include <QStringList>

namespace lightcone::common::run {

/// Says how an event is known: which line tells of it, and what about it is only a guess.
class EventProvenance
{
    Q_DECLARE_TR_FUNCTIONS(lightcone::common::run::EventProvenance)

public:
    /// A sentence if the event's cause is a guess; otherwise empty.
    static QString guessedCauseText(const trace::Trace& trace, EventId id);

    /// "n1.log, line 17", with the correction of its time. Empty if no file gave the event.
    static QString sourceLocation(const trace::Trace& trace, EventId id);

    /// All of that, for a tooltip. `end`: of the message, if the event is a Send that has one.
    static QStringList tooltipLines(const trace::Trace& trace, EventId id, EventId end = {});

    /// Why commands that change a run do not work; empty unless the run was imported or
    /// is only watched.
    static QString readOnlyReason(const trace::TracePtr& trace);
};

} // namespace lightcone::common::run
