#include "engine/real/support/hosting/real_time_script.h"

namespace lightcone::real::support::hosting {

RealTimeScript::RealTimeScript(std::vector<scenario::parser::PlannedLine> lines, Journal& journal)
    : m_lines(std::move(lines))
    , m_script(m_lines, {.maxWait = std::chrono::minutes(1), .realTime = true})
    , m_journal(&journal)
{
}

void RealTimeScript::runDueLines()
{
    m_nodes.reset(); // drop the cached states, which can change without an event
    if (m_begin && !m_finished) {
        m_script.runDueLines(*this);
    }
}

Instant RealTimeScript::due() const
{
    const auto due = m_begin && !m_finished ? m_script.nextDue(now()) : Instant::max();
    return due == Instant::max()
        ? due
        : *m_begin + std::min(due.time_since_epoch(), Instant::max() - *m_begin);
}

void RealTimeScript::skipRemainingLines()
{
    m_script.skipRemainingLines(last());
    m_script.setStopped(true);
}

void RealTimeScript::finish()
{
    m_nodes.reset();
    m_script.finish(*this);
    m_finished = true;
}

std::vector<scenario::interpreter::RunWarning> RealTimeScript::remarks() const
{
    return m_script.warnings(m_finished, network(), last());
}

const analysis::query::ClusterView& RealTimeScript::nodes()
{
    if (!m_nodes || m_state.event != last()) {
        m_state = states().at(last());
        m_nodes.emplace(m_state);
    }
    return *m_nodes;
}

EventId RealTimeScript::record(trace::Kind kind, std::string text, std::uint8_t detail,
                               EventId cause)
{
    return m_journal->addTextEvent(kind, {}, cause, std::move(text), 0, detail);
}

} // namespace lightcone::real::support::hosting
