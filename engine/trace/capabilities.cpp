#include "engine/trace/capabilities.h"

#include "engine/trace/event_text.h"
#include "engine/trace/origins.h"

namespace lightcone::trace {

Capabilities capabilitiesOf(const RunInfo& about)
{
    const std::string_view origin = about.origin;
    if (origin == realNodesOrigin) {
        return {.seesStart = false, .seesLastDeliveries = false};
    }
    if (origin.starts_with(continuedOrigin)) {
        return {.seesStart = false};
    }
    if (origin == programsOrigin) {
        return {.seesCauses = false, .hasWorkload = true};
    }
    if (origin == realSystemOrigin) {
        return {.seesCauses = false,
                .seesEachState = false,
                .proxiesLinks = true,
                .othersMayWrite = true};
    }
    if (origin == watchedOrigin) {
        return {.seesStart = false,
                .seesRequests = false,
                .seesCrashes = false,
                .seesEachState = false,
                .othersMayWrite = true};
    }
    if (origin.starts_with(importedOrigin)) {
        return {
            .seesTimes = origin != importedWithoutTimes, .seesCauses = false, .readsLines = true};
    }
    return {};
}

constexpr std::string_view pollNotePrefix = "polled: ";

std::string pollNoteText(std::string_view found)
{
    return std::string(pollNotePrefix).append(found);
}

bool isPollNote(const RunInfo& about, const Event& event)
{
    return event.kind == Kind::Note && !capabilitiesOf(about).seesEachState
        && textOf(event).starts_with(pollNotePrefix);
}

} // namespace lightcone::trace
