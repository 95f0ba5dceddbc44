#include "engine/real/support/hosting/journal.h"

#include "engine/analysis/checkers/checks.h"
#include "engine/describe/described.h"
#include "engine/describe/utf8.h"
#include "engine/node/effects.h"

#include <utility>

namespace lightcone::real::support::hosting {

Journal::Journal(trace::RunInfo about)
    : m_trace(std::make_shared<trace::Trace>(std::move(about)))
    , m_lanes(m_trace->lanes(), nullptr)
{
}

void Journal::setAbout(trace::RunInfo about)
{
    m_trace = m_trace->fork(last(), std::move(about));
    m_lanes = trace::LaneRecorder(m_trace->lanes(), nullptr);
}

EventId Journal::add(trace::Event event)
{
    event.at = now();
    const EventId id(m_trace->size() + 1);
    const auto node = event.node;
    const auto kind = event.kind;
    m_trace->record(id, std::move(event));
    m_lanes.recordLifeChange(id, node, kind);
    return id;
}

EventId Journal::recordVerdict(const analysis::checkers::Verdict& verdict, std::size_t rule)
{
    auto event = analysis::checkers::verdictEvent(verdict, static_cast<std::uint16_t>(rule));
    event.node = verdict.isViolated() && verdict.event ? (*m_trace)[verdict.event].node : NodeId{};
    return add(std::move(event));
}

EventId Journal::addTextEvent(trace::Kind kind, NodeId node, EventId cause, std::string text,
                              std::uint16_t tag, std::uint8_t detail)
{
    trace::Event event{cause, {}, node, {}, kind};
    event.tag = tag;
    event.detail = detail;
    event.payload = node::makePayload(node::Text{describe::asUtf8(text)});
    return add(std::move(event));
}

} // namespace lightcone::real::support::hosting
