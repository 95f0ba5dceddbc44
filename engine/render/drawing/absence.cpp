#include "engine/render/drawing/absence.h"

#include "engine/trace/coverage.h"
#include "engine/trace/silence.h"

namespace lightcone::render {

namespace {

/// Returns the event of the node's newest lane change, or an empty event if there is none.
trace::Event lastLaneEvent(const trace::Trace* trace, NodeId node, EventId now)
{
    for (auto count = trace != nullptr ? trace->lanes().firstIndexAfter(now) : 0; count > 0;
         --count) {
        if (const auto& change = trace->lanes()[count - 1]; change.node == node && change.event) {
            return (*trace)[change.event];
        }
    }
    return {};
}

} // namespace

DownNodeLabels downNodeLabels(const trace::RunInfo& about, const trace::Event& begin,
                              const Vocabulary& vocabulary)
{
    const auto source = trace::capabilitiesOf(about);
    if (trace::contactOf(about, begin)) {
        return {vocabulary.translate("no contact"), vocabulary.translate("{} is unresponsive"),
                vocabulary.translate("no response")};
    }
    if (!source.seesCrashes) {
        return {vocabulary.translate("no response"), vocabulary.translate("{} is unresponsive"),
                vocabulary.translate("no response")};
    }
    if (begin.kind == trace::Kind::Crash
        && begin.detail == static_cast<std::uint8_t>(trace::CrashReason::Stopped)) {
        return {vocabulary.translate("stopped"), vocabulary.translate("{} stops"),
                vocabulary.translate("stops")};
    }
    // For a real node, the trace does not show how the process ended unless an injected fault ended
    // it. So say "down" instead of "crashed".
    if (!source.seesStart && !begin.cause) {
        return {vocabulary.translate("down"), vocabulary.translate("{} is down"),
                vocabulary.translate("down")};
    }
    return {vocabulary.isCrashed, vocabulary.crashed, vocabulary.translate("crashes")};
}

DownNodeLabels downNodeLabels(const trace::RunInfo& about, const trace::Trace* trace, NodeId node,
                              EventId now, const Vocabulary& vocabulary)
{
    return downNodeLabels(about, lastLaneEvent(trace, node, now), vocabulary);
}

std::string unstartedLabel(const trace::RunInfo& about, const trace::Trace* trace, NodeId node,
                           EventId now, const Vocabulary& vocabulary)
{
    if (trace != nullptr && trace::isRemoved(*trace, node, now)) {
        return vocabulary.translate("removed");
    }
    if (trace::isUnpolledGap(lastLaneEvent(trace, node, now))) {
        return vocabulary.translate("not polled");
    }
    return trace::capabilitiesOf(about).seesStart ? vocabulary.notStarted
                                                  : vocabulary.translate("not observed");
}

} // namespace lightcone::render
