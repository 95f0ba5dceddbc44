#pragma once

#include "engine/trace/trace.h"

#include <QCoreApplication>
#include <QStringList>

namespace lightcone::common::run {

/// Describes where an event comes from: which log line reports the event, and which of its
/// properties are only guessed.
class EventProvenance
{
    Q_DECLARE_TR_FUNCTIONS(lightcone::common::run::EventProvenance)

public:
    /// Returns an explanation if the event's cause is only guessed; otherwise an empty string.
    static QString guessedCauseText(const trace::Trace& trace, EventId id);

    /// Returns the event's file and line, such as "n1.log, line 17", and the correction of its
    /// time. Empty if the event was not read from a file.
    static QString sourceLocation(const trace::Trace& trace, EventId id);

    /// Returns the event's source location and the guesses about it, for a tooltip. For a Send,
    /// `end` is the event that ended the message, if there is one.
    static QStringList tooltipLines(const trace::Trace& trace, EventId id, EventId end = {});

    /// Returns why the commands that change a run are disabled. Empty unless the run was imported
    /// or is only watched.
    static QString readOnlyReason(const trace::TracePtr& trace);
};

} // namespace lightcone::common::run
