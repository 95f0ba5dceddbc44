#include "engine/session/playback/breakpoint.h"

#include "engine/core/check.h"

#include <utility>

namespace lightcone::session {

Breakpoint::Breakpoint(analysis::query::Query query, const trace::TracePtr& trace)
    : m_query(std::move(query))
{
    if (m_query.asksEvents()) {
        m_filter.emplace(m_query, trace);
    }
}

void Breakpoint::pass(EventId last, const analysis::query::Cluster* states)
{
    if (m_filter) {
        m_filter->pass(last, states);
    }
}

Result<bool> Breakpoint::reached(EventId last, const analysis::query::Cluster* states)
{
    bool holds = false;
    std::optional<Error> problem;
    if (m_filter) {
        while (m_filter->processedCount() < last.value) {
            holds = m_filter->next(states) || holds;
        }
        problem = m_filter->problem();
    } else {
        check(states != nullptr, "a question about states is shown them");
        const auto answer = m_query.answer(*states);
        holds = answer && *answer;
        problem = answer ? std::nullopt : std::optional(answer.error());
    }
    if (problem) {
        return fail("'" + m_query.text() + "' cannot be evaluated: " + problem->message);
    }
    return holds;
}

} // namespace lightcone::session
