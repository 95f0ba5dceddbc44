#include "engine/trace/formats/text/event_line.h"

#include "engine/describe/printable.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/guessed_causes.h"
#include "engine/trace/logged.h"
#include "engine/trace/time_of_day.h"

#include <fmt/format.h>

namespace lightcone::trace::formats {

namespace {

std::string ends(const Event& event, const EventTextFormatter& formatter)
{
    if (!event.node) {
        return {};
    }
    const auto node = formatter.name(event.node);
    if (!event.peer) {
        return node;
    }
    const bool arrives = event.kind == Kind::Deliver || event.kind == Kind::Reply;
    return node + (arrives ? " <- " : " -> ") + formatter.name(event.peer);
}

/// Returns the text, file and line number of the log line behind an imported event, or an empty
/// string for other events.
std::string evidenceOf(const Trace& trace, const Event& event)
{
    const auto logged = logSourceOf(event);
    if (!logged || logged->line == 0) {
        return {};
    }
    const bool says = !EventTextFormatter::isText(event) && !logged->text.empty();
    const bool moved = logged->moved != Duration{} && capabilitiesOf(trace.about()).seesTimes;
    return fmt::format("{}{}  [{}{}:{}{}]", says ? ": " : "", says ? logged->text : "",
                       logged->inferred ? "inferred from " : "",
                       logged->file.substr(logged->file.rfind('/') + 1), logged->line,
                       moved ? ", moved by " + lightcone::toText(logged->moved) : "");
}

} // namespace

std::string eventLine(const Trace& trace, EventId id, const EventTextFormatter& formatter)
{
    const auto& event = trace[id];
    auto what = kindName(event.kind);
    for (const auto& part :
         {formatter.detail(event), formatter.tag(event), formatter.payloadText(event)}) {
        what += part.empty() ? "" : " " + part;
    }
    what += evidenceOf(trace, event);
    const auto time = timeOfDay(startTimeOf(trace), event.at);
    const auto cause = event.cause ? fmt::format("  because #{}{}", event.cause.value,
                                                 isCauseGuessed(trace, id) ? " (a guess)" : "")
                                   : "";
    return describe::printableLine(
        fmt::format("{:>7} {:>12}{}  {:<10}  {}{}", fmt::format("#{}", id.value), toText(event.at),
                    time ? "  " + toIso(*time) : "", ends(event, formatter), what, cause));
}

} // namespace lightcone::trace::formats
