#include "engine/scenario/interpreter/line_query.h"

#include "engine/core/check.h"
#include "engine/scenario/interpreter/naming_port.h"
#include "engine/scenario/interpreter/statement.h"
#include "engine/scenario/parser/named_nodes.h"

#include <fmt/format.h>

namespace lightcone::scenario::interpreter {
namespace {

const std::string& queryTextOf(const parser::PlannedLine& line)
{
    if (const auto* until = statementOf<parser::Until>(line)) {
        return until->query.value().text;
    }
    const auto* question = statementOf<parser::Ask>(line);
    return question != nullptr ? question->when.value().text
                               : std::get<parser::Expect>(line.line.statement).query.text;
}

/// Parses the query again with the actual nodes of the `let` names. The plan validated the query
/// with placeholder nodes.
analysis::query::Query withNamedNodes(const analysis::query::Query& planned, const RunPort& port)
{
    const auto* naming = dynamic_cast<const NamingPort*>(&port);
    if (naming == nullptr || naming->namedNodes().empty()) {
        return planned;
    }
    const auto read = parser::queryWithNames(planned.text(), naming->namedNodes(), naming->about(),
                                             analysis::query::Scope::Both);
    return read ? *read : planned;
}

} // namespace

LineQuery::LineQuery(const LineQuery& other)
    : m_line(other.m_line)
    , m_read(m_line->query ? other.m_read : std::nullopt)
    , m_filter(m_line->query && m_line->query->usesPastStates() ? other.m_filter : std::nullopt)
    , m_lastChecked(other.m_lastChecked)
    , m_examined(other.m_examined)
    , m_problem(other.m_problem)
{
}

const analysis::query::Query* LineQuery::boundQuery(RunPort& port)
{
    if (m_line->query) {
        // Resolve the `let` names only once, so that they keep the nodes that they had when this
        // line began.
        if (!m_read) {
            m_read = withNamedNodes(*m_line->query, port);
        }
        return &*m_read;
    }
    if (auto trace = port.trace(); trace != m_readFor) {
        const auto parsed = analysis::query::Query::parse(
            queryTextOf(*m_line),
            analysis::query::QueryContext::forRun(trace->about(), analysis::query::Scope::Both));
        m_readFor = std::move(trace);
        m_read = parsed ? std::optional(*parsed) : std::nullopt;
        m_problem = parsed ? "" : parsed.error().message;
        m_filter.reset();
    }
    return m_read ? &*m_read : nullptr;
}

analysis::query::EventFilter& LineQuery::filter(const analysis::query::Query& query, RunPort& port)
{
    auto trace = port.trace();
    check(trace != nullptr, "a query about events is asked where there is a trace");
    if (!m_filter) {
        return m_filter.emplace(query, std::move(trace));
    }
    m_filter->setTrace(std::move(trace)); // a copy of the run has its own trace
    return *m_filter;
}

void LineQuery::observeStates(RunPort& port)
{
    filter(*m_line->query, port).skipTo(port.last(), &port.nodes());
}

QueryResult LineQuery::evaluate(RunPort& port, std::optional<bool> explained)
{
    const auto* query = boundQuery(port);
    if (query == nullptr) {
        return {.problem = m_problem};
    }
    if (!query->usesEvents()) {
        const auto& nodes = port.nodes();
        const auto holds = query->evaluateOn(nodes);
        if (!holds) {
            m_problem = holds.error().message;
            return {.problem = m_problem};
        }
        ++m_examined;
        return {*holds, *holds, {}, {}, *holds == explained ? query->explain(nodes) : ""};
    }
    const auto last = port.last();
    if (m_lastChecked >= last) {
        return {};
    }
    auto& events = filter(*query, port);
    const auto* nodes = query->usesStates() ? &port.nodes() : nullptr;
    events.skipTo(m_lastChecked, nodes);
    QueryResult truth;
    while (events.processedCount() < last.value) {
        const bool holds = events.matchNext(nodes);
        ++m_examined;
        truth.first = holds && !truth.any ? EventId(events.processedCount()) : truth.first;
        truth.any = truth.any || holds;
        truth.all = truth.all && holds;
        if (holds == explained && truth.values.empty()) {
            truth.values =
                fmt::format("at event #{} {}", events.processedCount(), events.explain(nodes));
        }
    }
    m_lastChecked = last;
    if (events.problem()) {
        truth.problem = m_problem = events.problem()->message;
    }
    return truth;
}

std::string LineQuery::whyNotYet(EventId since, RunPort& port)
{
    const auto* query = boundQuery(port);
    if (query == nullptr) {
        return {};
    }
    return query->usesEvents()
        ? query->explainAbsence(port.trace(), since, port.last(), port.nodes())
        : query->explain(port.nodes());
}

} // namespace lightcone::scenario::interpreter
