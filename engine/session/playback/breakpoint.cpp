#include "engine/session/playback/breakpoint.h"

#include "engine/core/check.h"

#include <utility>

namespace lightcone::session {

Breakpoint::Breakpoint(analysis::query::Query query, const trace::TracePtr& trace)
    : m_query(std::move(query))
{
    if (m_query.usesEvents()) {
        m_filter.emplace(m_query, trace);
    }
}

void Breakpoint::skipTo(EventId last, const analysis::query::ClusterView* states)
{
    if (m_filter) {
        m_filter->skipTo(last, states);
    }
}

Result<bool> Breakpoint::reached(EventId last, const analysis::query::ClusterView* states)
{
    bool holds = false;
    std::optional<Error> problem;
    if (m_filter) {
        while (m_filter->processedCount() < last.value) {
            holds = m_filter->matchNext(states) || holds;
        }
        problem = m_filter->problem();
    } else {
        check(states != nullptr, "a question about states is shown them");
        const auto answer = m_query.evaluateOn(*states);
        holds = answer && *answer;
        problem = answer ? std::nullopt : std::optional(answer.error());
    }
    if (problem) {
        return fail("'" + m_query.text() + "' cannot be evaluated: " + problem->message);
    }
    return holds;
}

} // namespace lightcone::session
