#include "views/common/run/event_provenance.h"

#include "engine/trace/capabilities.h"
#include "engine/trace/guessed_causes.h"
#include "engine/trace/logged.h"
#include "views/common/run/event_formatter.h"
#include "views/common/theme/text.h"

#include <QFileInfo>

namespace lightcone::common::run {

QString EventProvenance::guessedCauseText(const trace::Trace& trace, EventId id)
{
    if (!trace::isCauseGuessed(trace, id)) {
        return {};
    }
    const auto& cause = trace[trace[id].cause];
    return tr("The cause is a guess: %1 from %2 is merely the last message that %3 had received.")
        .arg(cause.payload ? q(std::string(cause.payload->name())) : QString(),
             q(trace.about().nameOf(cause.peer)), q(trace.about().nameOf(cause.node)));
}

QString EventProvenance::sourceLocation(const trace::Trace& trace, EventId id)
{
    const auto logged = trace::logSourceOf(trace[id]);
    if (!logged || logged->file.empty()) {
        return {};
    }
    auto text = QFileInfo(q(logged->file)).fileName();
    if (logged->line > 0) {
        text = tr("%1, line %2").arg(text, EventFormatter::countText(logged->line));
    }
    if (logged->inferred) {
        return tr("inferred from %1").arg(text);
    }
    if (logged->moved == Duration{} || !trace::capabilitiesOf(trace.about()).seesTimes) {
        return text;
    }
    const auto by = EventFormatter::durationText(std::chrono::abs(logged->moved));
    return logged->moved > Duration{} ? tr("%1, drawn %2 later than its timestamp").arg(text, by)
                                      : tr("%1, drawn %2 earlier than its timestamp").arg(text, by);
}

QStringList EventProvenance::tooltipLines(const trace::Trace& trace, EventId id, EventId end)
{
    QStringList lines{guessedCauseText(trace, id), sourceLocation(trace, id)};
    if (end) {
        lines << sourceLocation(trace, end);
    }
    if (trace[id].kind == trace::Kind::Send && trace::isInferred(trace, id)) {
        lines << tr(
            "This message is inferred: the log does not record both its send and its delivery.");
    }
    lines.removeAll(QString());
    lines.removeDuplicates();
    return lines;
}

QString EventProvenance::readOnlyReason(const trace::TracePtr& trace)
{
    if (trace && !trace::capabilitiesOf(trace->about()).seesRequests) {
        return tr("Lightcone only reads the status of this cluster. It injects no faults and sends "
                  "no requests.");
    }
    return trace && trace::capabilitiesOf(trace->about()).readsLines
        ? tr("This run was imported from logs, so it cannot be continued or changed.")
        : QString();
}

} // namespace lightcone::common::run
