#include "engine/lessons/tasks/task_condition.h"

#include "engine/scenario/parser/scenario.h"
#include "engine/scenario/parser/suggestion.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::lessons {

Result<TaskCondition> TaskCondition::create(const scenario::parser::ConditionSpec& written,
                                            const trace::TracePtr& trace)
{
    TaskCondition bound;
    bound.m_parsed = written;
    bound.m_trace = trace;
    const auto done = bound.bind();
    return done ? Result<TaskCondition>(std::move(bound))
                : fail(done.error().message, written.line);
}

bool TaskCondition::needsStates() const
{
    return m_kind == Kind::Connected || (m_query && (m_query->usesStates() || !needsEvents()));
}

bool TaskCondition::holdsAt(EventId id, EventId since, const trace::ClusterState& state,
                            const analysis::query::ClusterView& cluster)
{
    if (m_kind == Kind::Confirmed) {
        return isConfirmation((*m_trace)[id], cluster);
    }
    if (m_kind == Kind::Arrived) {
        trackMessages(id, cluster);
        return m_inFlight.empty();
    }
    if (m_filter) {
        m_filter->skipTo(EventId(id.value - 1));
        return m_filter->matchNext(&cluster);
    }
    if (const auto& event = (*m_trace)[id]; m_kind == Kind::Violated
        && event.kind == trace::Kind::Violation && m_invariant.value_or(event.tag) == event.tag) {
        m_violation = id;
    }
    return m_violation > since && m_violation <= id ? true : holdsIn(state, cluster);
}

bool TaskCondition::holdsIn(const trace::ClusterState& state,
                            const analysis::query::ClusterView& cluster) const
{
    if (m_kind == Kind::Arrived) {
        return state.flights.empty();
    }
    return m_kind == Kind::Connected ? isConnected(state)
                                     : m_query && !m_filter && m_query->holds(cluster);
}

Result<void> TaskCondition::bind()
{
    const auto& text = m_parsed.text;
    const auto words = scenario::parser::splitOutsideQuotes(text, ' ');
    if (words.empty()) {
        return fail("expected a condition, found nothing");
    }
    if (text == "not linearizable" || text == "other settings") {
        m_kind = words.front() == "not" ? Kind::NotLinearizable : Kind::OtherSettings;
        return {};
    }
    if (words.front() == "broken") {
        m_kind = Kind::Violated;
        return words.size() > 1 ? bindInvariant(text.substr(text.find(words[1], words[0].size())))
                                : Result<void>();
    }
    if (words.front() == "connected") {
        m_kind = Kind::Connected;
        return bindNodes({words.begin() + 1, words.end()});
    }
    constexpr std::string_view confirmation = "confirmation of ";
    constexpr std::string_view arrival = "arrival of ";
    m_kind = text.starts_with(confirmation) ? Kind::Confirmed
        : text.starts_with(arrival)         ? Kind::Arrived
                                            : Kind::Query;
    const auto asked = text.substr(m_kind == Kind::Confirmed     ? confirmation.size()
                                       : m_kind == Kind::Arrived ? arrival.size()
                                                                 : 0);
    auto query = analysis::query::Query::parse(
        asked,
        analysis::query::QueryContext::forRun(m_trace->about(), analysis::query::Scope::Both));
    if (!query) {
        return query.error();
    }
    if (query->usesPastStates()) {
        return fail("expected a goal without state conditions after 'preceded by'");
    }
    if (m_kind == Kind::Confirmed && !query->usesEvents()) {
        return fail("expected a query about a request after 'confirmation of'");
    }
    if (m_kind == Kind::Arrived && !query->usesEvents()) {
        return fail("expected a query about a message after 'arrival of'");
    }
    if (query->usesEvents()) {
        (m_kind == Kind::Arrived ? m_sends : m_filter).emplace(*query, m_trace);
    }
    m_query = std::move(*query);
    return {};
}

Result<void> TaskCondition::bindInvariant(std::string name)
{
    std::erase(name, '"');
    const auto& card = m_trace->about().card;
    const auto found = std::ranges::find(card.invariants, name, &node::InvariantCard::name);
    if (found == card.invariants.end()) {
        return fail(fmt::format("expected an invariant of {} after 'broken', found '{}'",
                                card.title, name));
    }
    m_invariant = static_cast<std::size_t>(found - card.invariants.begin());
    return {};
}

Result<void> TaskCondition::bindNodes(const std::vector<std::string>& names)
{
    std::vector<std::string> known;
    for (const auto& member : m_trace->about().members) {
        known.push_back(member.name);
    }
    for (const auto& name : names.empty() ? known : names) {
        if (!std::ranges::contains(known, name)) {
            return fail(fmt::format("there is no node '{}'; {}", name,
                                    scenario::parser::suggestion(name, known)));
        }
        m_nodes.insert(name);
    }
    return {};
}

bool TaskCondition::isConfirmation(const trace::Event& event,
                                   const analysis::query::ClusterView& cluster) const
{
    if (event.kind != trace::Kind::Reply || !event.cause
        || event.detail != static_cast<std::uint8_t>(node::Answer::Done)) {
        return false;
    }
    // Use a new filter for each reply. A filter can only move forward, and replies can arrive in a
    // different order than their requests.
    analysis::query::EventFilter request(m_query.value(), m_trace);
    request.skipTo(EventId(event.cause.value - 1));
    return request.matchNext(&cluster);
}

bool TaskCondition::isConnected(const trace::ClusterState& state) const
{
    const auto& about = m_trace->about();
    const auto isOurs = [&](const trace::LinkState& link) {
        return m_nodes.contains(about.nameOf(link.from)) && m_nodes.contains(about.nameOf(link.to));
    };
    const auto fits = [&](const std::optional<scenario::parser::NodeReference>& end) {
        return !end || m_nodes.contains(end->source.text);
    };
    const auto touchesOurs = [&](const std::string& text) {
        const auto line = scenario::parser::parseLine(text);
        const auto* rule = line ? std::get_if<scenario::parser::AddRule>(
                                      std::get_if<scenario::parser::Act>(&line->statement))
                                : nullptr;
        return rule == nullptr || (fits(rule->from) && fits(rule->to));
    };
    return std::ranges::none_of(state.links, isOurs)
        && std::ranges::none_of(state.rules, touchesOurs);
}

void TaskCondition::trackMessages(EventId last, const analysis::query::ClusterView& cluster)
{
    using trace::Kind;
    while (m_followed < last) {
        ++m_followed.value;
        const auto& event = (*m_trace)[m_followed];
        const bool fits = m_sends.value().matchNext(&cluster);
        if ((event.kind == Kind::Send && fits)
            || (event.kind == Kind::Duplicate && m_inFlight.contains(event.cause))) {
            m_inFlight.insert(m_followed);
        } else if (event.kind == Kind::Deliver || event.kind == Kind::Drop) {
            m_inFlight.erase(event.cause);
        }
    }
}

} // namespace lightcone::lessons
