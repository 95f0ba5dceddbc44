#include "engine/trace/formats/late_messages.h"

#include <algorithm>

namespace lightcone::trace::formats {

bool LateMessageFinder::read(EventId id)
{
    const auto& trace = *m_trace;
    const auto& event = trace[id];
    if (event.kind == Kind::Crash || event.kind == Kind::Restart) {
        (event.kind == Kind::Crash ? m_crashes : m_restarts)[event.node] = id;
    }
    const auto message = event.cause;
    if ((event.kind != Kind::Deliver && event.kind != Kind::Drop) || !message
        || (trace[message].kind != Kind::Send && trace[message].kind != Kind::Duplicate)) {
        return false;
    }
    const auto& sent = trace[message];
    const auto isLater = [&](EventId other) {
        return other > message && (!sent.cause || trace[other].cause != sent.cause);
    };
    auto& received = m_received[sent.peer];
    const bool isOvertaken = isLater(received)
        && (trace[received].node == sent.node || trace[received].tag != sent.tag
            || trace[received].detail != sent.detail);
    const bool isLate = isOvertaken || isLater(m_answered) || m_crashes[sent.node] > message
        || m_restarts[sent.peer] > message;
    if (event.kind == Kind::Deliver) {
        received = std::max(received, message);
        if (sent.cause && trace[sent.cause].kind == Kind::Deliver) {
            m_answered = std::max(m_answered, trace[sent.cause].cause);
        }
    }
    return isLate;
}

} // namespace lightcone::trace::formats
