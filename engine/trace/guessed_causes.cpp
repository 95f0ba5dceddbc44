#include "engine/trace/guessed_causes.h"

#include "engine/describe/value.h"
#include "engine/trace/capabilities.h"

#include <algorithm>

namespace lightcone::trace {
namespace {

/// Returns true if the node runs a user's program. Lightcone implements the services itself, so the
/// causes of their events are known.
bool isHostedProgram(const RunInfo& about, NodeId node)
{
    const auto member = std::ranges::find(about.members, node, &node::Member::id);
    return member != about.members.end() && member->role != "service";
}

bool answersByItsId(const Event& answer, const Event& asked)
{
    // The response to a forwarded request goes to the client, not to the node that forwarded it.
    const bool toAsker = answer.peer == asked.peer || (answer.request && isClient(answer.peer));
    if (!toAsker || !answer.payload || !asked.payload) {
        return false;
    }
    const auto answerBody = answer.payload->describe();
    const auto* answered = answerBody.find("in_reply_to");
    if (answered == nullptr) {
        return false;
    }
    const auto askedBody = asked.payload->describe();
    const auto* id = askedBody.find("msg_id");
    return id != nullptr && *id == *answered;
}

} // namespace

bool guessesCauses(const RunInfo& about)
{
    const auto can = capabilitiesOf(about);
    return !can.seesCauses && !can.readsLines;
}

bool isCauseGuessed(const Trace& trace, EventId id)
{
    const auto& event = trace[id];
    if (!event.cause || !guessesCauses(trace.about())
        || (event.kind != Kind::Send && event.kind != Kind::Note && event.kind != Kind::Crash)) {
        return false;
    }
    const auto& cause = trace[event.cause];
    if (capabilitiesOf(trace.about()).proxiesLinks) {
        return event.kind == Kind::Send && static_cast<Channel>(event.detail) == Channel::Message;
    }
    return cause.kind == Kind::Deliver && cause.node == event.node
        && isHostedProgram(trace.about(), event.node)
        && !(event.kind == Kind::Send && answersByItsId(event, cause));
}

bool restsOnGuess(const Trace& trace, EventId id)
{
    if (!guessesCauses(trace.about())) {
        return false;
    }
    for (; id && !trace[id].request; id = trace[id].cause) {
        if (isCauseGuessed(trace, id)) {
            return true;
        }
    }
    return id && isCauseGuessed(trace, id);
}

} // namespace lightcone::trace
