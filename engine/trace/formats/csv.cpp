#include "engine/describe/csv.h"

#include "engine/describe/printable.h"
#include "engine/trace/formats/text/event_text_formatter.h"
#include "engine/trace/formats/writers.h"
#include "engine/trace/guessed_causes.h"
#include "engine/trace/logged.h"
#include "engine/trace/time_of_day.h"

#include <fmt/format.h>

namespace lightcone::trace::formats {

using describe::csvField;

Result<void> writeCsv(const ExportRange& asked, std::ostream& out)
{
    const auto excerpt = clampedToTrace(asked);
    const EventTextFormatter formatter(excerpt.trace->about());
    const auto beginning = startTimeOf(*excerpt.trace);
    const bool guesses = guessesCauses(excerpt.trace->about());
    const bool isImported = importReportOf(*excerpt.trace).has_value();
    out << "event,nanoseconds,kind,node,peer,cause,detail,request,what,payload"
        << (beginning ? ",timeOfDay" : "") << (guesses ? ",causeIsGuess" : "")
        << (isImported ? ",logLine\r\n" : "\r\n");
    return forEachExported(excerpt, out, [&](EventId id, const Event& event) {
        const auto node = [&](NodeId each) { return each ? formatter.name(each) : std::string{}; };
        const auto tag = formatter.tag(event);
        const auto what = !tag.empty() ? tag
            : event.payload && !EventTextFormatter::isText(event)
            ? std::string(event.payload->name())
            : std::string{};
        out << describe::printable(fmt::format(
            "{},{},{},{},{},{},{},{},{},{}", id.value, event.at.time_since_epoch().count(),
            kindName(event.kind), csvField(node(event.node)), csvField(node(event.peer)),
            event.cause ? std::to_string(event.cause.value) : "", formatter.detail(event),
            csvField(formatter.request(event)), csvField(what),
            csvField(formatter.payloadText(event))));
        const auto time = timeOfDay(beginning, event.at);
        out << (beginning ? "," : "") << (time ? toIso(*time) : "");
        if (guesses) {
            out << (isCauseGuessed(*excerpt.trace, id) ? ",true" : ",false");
        }
        if (isImported) {
            out << ',' << describe::printable(csvField(EventTextFormatter::logLine(event)));
        }
        out << "\r\n";
    });
}

} // namespace lightcone::trace::formats
