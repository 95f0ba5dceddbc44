#include "engine/render/drawing/absence.h"

#include "engine/trace/coverage.h"
#include "engine/trace/silence.h"

namespace lightcone::render {

AbsenceWords absenceWords(const trace::About& about, const trace::Event& begin, const Words& words)
{
    const auto source = trace::capabilitiesOf(about);
    if (trace::contactOf(about, begin)) {
        return {words.translate("no contact"), words.translate("{} is unresponsive"),
                words.translate("no response")};
    }
    if (!source.seesCrashes) {
        return {words.translate("no response"), words.translate("{} is unresponsive"),
                words.translate("no response")};
    }
    if (begin.kind == trace::Kind::Crash
        && begin.detail == static_cast<std::uint8_t>(trace::CrashReason::Stopped)) {
        return {words.translate("stopped"), words.translate("{} stops"), words.translate("stops")};
    }
    // Nobody has seen how the process of a real node ended, unless an act ended it.
    if (!source.seesStart && !begin.cause) {
        return {words.translate("down"), words.translate("{} is down"), words.translate("down")};
    }
    return {words.isCrashed, words.crashed, words.translate("crashes")};
}

AbsenceWords absenceWords(const trace::About& about, const trace::Trace* trace, NodeId node,
                          EventId now, const Words& words)
{
    for (auto count = trace != nullptr ? trace->lanes().after(now) : 0; count > 0; --count) {
        if (const auto& change = trace->lanes()[count - 1]; change.node == node && change.event) {
            return absenceWords(about, (*trace)[change.event], words);
        }
    }
    return absenceWords(about, {}, words);
}

std::string unstartedWords(const trace::About& about, const trace::Trace* trace, NodeId node,
                           EventId now, const Words& words)
{
    if (trace != nullptr && trace::isRemoved(*trace, node, now)) {
        return words.translate("removed");
    }
    return trace::capabilitiesOf(about).seesStart ? words.notStarted : words.translate("not seen");
}

} // namespace lightcone::render
