#include "engine/analysis/query/evaluate.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <span>

/// This file explains a query's result by listing the subexpressions that decide it and the values
/// that they read.
namespace lightcone::analysis::query {
namespace {

constexpr std::size_t maxPartsShown = 4;
constexpr std::size_t maxValuesShown = 12;

using Parts = std::vector<const Expression*>;

std::string_view sourceOf(const Expression& expression, std::string_view query)
{
    const auto text = query.substr(expression.begin, expression.end - expression.begin);
    return text.substr(0, text.find_last_not_of(" \t\n") + 1);
}

/// Joins the first `maximum` texts, and appends "…" if there are more.
std::string listed(std::vector<std::string> texts, std::size_t maximum, std::string_view between)
{
    if (texts.size() > maximum) {
        texts.resize(maximum);
        texts.emplace_back("…");
    }
    return fmt::format("{}", fmt::join(texts, between));
}

/// Adds the subexpressions that decide a condition's value, such as the false operands of a false
/// "and".
void addDecisive(const Expression& condition, const EvaluationTarget& place, Parts& parts)
{
    if (condition.operation == Operator::Not) {
        addDecisive(condition.children.front(), place, parts);
    } else if (condition.operation == Operator::And || condition.operation == Operator::Or) {
        const bool truth = isTrue(condition, place);
        for (const auto& child : condition.children) {
            if (isTrue(child, place) == truth) {
                addDecisive(child, place, parts);
            }
        }
    } else {
        parts.push_back(&condition);
    }
}

/// Returns whether the expression contains one of these operators.
bool uses(const Expression& expression, std::initializer_list<Operator> operations)
{
    return std::ranges::find(operations, expression.operation) != operations.end()
        || std::ranges::any_of(expression.children,
                               [&](const Expression& child) { return uses(child, operations); });
}

bool readsStates(const Expression& expression)
{
    using enum Operator;
    return uses(expression, {NodeField, NodeAttribute, Count, Any, All, Max, Min, Sum});
}

bool readsEvents(const Expression& expression)
{
    using enum Operator;
    return uses(expression, {EventAttribute, Message, MadeFor, HasKey, Applies, PrecededBy});
}

/// Lists the values that a subexpression reads, such as "n1.term is 2".
class ValuesRead
{
public:
    ValuesRead(std::string_view query, const Expression& part, const EvaluationTarget& place)
        : m_query(query)
    {
        read(part, place);
    }

    [[nodiscard]] std::string text() const { return listed(m_values, maxValuesShown, ", "); }

private:
    void read(const Expression& expression, const EvaluationTarget& place)
    {
        if (m_values.size() > maxValuesShown) {
            return;
        }
        switch (expression.operation) {
        case Operator::NodeField:
        case Operator::NodeAttribute:
            add(fmt::format("{}.{}", place.names->name(place.cluster->id(*place.node)),
                            sourceOf(expression, m_query)),
                expression, place);
            return;
        case Operator::Message:
            add(expression.text.empty() ? "msg" : "msg." + expression.text, expression, place);
            return;
        case Operator::EventAttribute:
        case Operator::OfNode:
        case Operator::Now:
            add(sourceOf(expression, m_query), expression, place);
            return;
        case Operator::Size:
            add(withNode(expression, place), expression, place);
            return;
        case Operator::Count:
        case Operator::Any:
        case Operator::All:
        case Operator::Max:
        case Operator::Min:
        case Operator::Sum:
            readAggregate(expression, place);
            return;
        case Operator::PrecededBy:
            read(expression.children.front(), place); // the right operand refers to earlier events
            return;
        default:
            for (const auto& child : expression.children) {
                read(child, place);
            }
        }
    }

    /// Adds the value of an aggregate, and the values at the nodes that determine it.
    void readAggregate(const Expression& aggregate, EvaluationTarget place)
    {
        const bool isInner = place.node.has_value();
        const bool counts = aggregate.operation == Operator::Count;
        const bool decides = aggregate.staticType == StaticType::Boolean;
        if (!decides || isInner) {
            add(sourceOf(aggregate, m_query), aggregate, place);
        }
        if (isInner) {
            return;
        }
        if (decides) {
            readNodes(aggregate.children.front(), isTrue(aggregate, place), place);
        } else if (counts) {
            readNodes(aggregate.children.front(), true, place);
            readNodes(aggregate.children.front(), false, place);
        } else {
            for (place.node = 0; *place.node < place.cluster->size(); ++*place.node) {
                read(aggregate.children.front(), place);
            }
        }
    }

    /// Adds the values at those nodes where the condition evaluates to `truth`.
    void readNodes(const Expression& condition, bool truth, EvaluationTarget place)
    {
        for (place.node = 0; *place.node < place.cluster->size(); ++*place.node) {
            Parts parts;
            if (isTrue(condition, place) == truth) {
                addDecisive(condition, place, parts);
            }
            for (const auto* part : parts) {
                read(*part, place);
            }
        }
    }

    /// Returns the expression's text. Inside an aggregate, the node is appended: "size(log) of n2".
    [[nodiscard]] std::string withNode(const Expression& expression,
                                       const EvaluationTarget& place) const
    {
        return std::string(sourceOf(expression, m_query))
            + (place.node ? " of " + place.names->name(place.cluster->id(*place.node)) : "");
    }

    void add(std::string_view name, const Expression& expression, const EvaluationTarget& place)
    {
        auto text =
            fmt::format("{} is {}", name, displayText(evaluate(expression, place), *place.names));
        if (std::ranges::find(m_values, text) == m_values.end()) {
            m_values.push_back(std::move(text));
        }
    }

    std::string_view m_query;
    std::vector<std::string> m_values;
};

/// Explains a condition of a query. If the deciding subexpression is the whole query, only its
/// values are listed.
std::string explained(const Expression& condition, std::string_view query, EvaluationTarget place)
{
    EvaluationProblem ignored;
    InnerAggregates inner;
    place.problem = &ignored;
    place.inner = &inner;
    Parts parts;
    addDecisive(condition, place, parts);
    std::vector<std::string> texts;
    for (const auto* part : std::span(parts).first(std::min(parts.size(), maxPartsShown + 1))) {
        const auto source = sourceOf(*part, query);
        const auto values = ValuesRead(query, *part, place).text();
        texts.push_back(source == query && !values.empty()
                            ? values
                            : fmt::format("'{}' is {}{}", source, isTrue(*part, place),
                                          values.empty() ? "" : " (" + values + ")"));
    }
    return listed(std::move(texts), maxPartsShown, "; ");
}

/// Returns the operands of a top-level "and" that do not read node states.
Parts eventPartsOf(const Expression& root)
{
    Parts parts{&root};
    if (root.operation == Operator::And) {
        parts.clear();
        for (const auto& child : root.children) {
            parts.push_back(&child);
        }
    }
    std::erase_if(parts, [](const Expression* part) { return readsStates(*part); });
    return parts;
}

/// Explains the operands of a top-level "and" that read only node states and are false.
std::string falseStatesOf(const Expression& root, std::string_view query,
                          const EvaluationTarget& place)
{
    std::vector<std::string> texts;
    for (const auto& part : root.children) {
        if (readsStates(part) && part.staticType == StaticType::Boolean && !readsEvents(part)
            && !isTrue(part, place)) {
            texts.push_back(explained(part, query, place));
        }
    }
    return listed(std::move(texts), maxPartsShown, "; ");
}

} // namespace

std::string Query::explain(const ClusterView& cluster) const
{
    return explained(*m_root, m_text, {.names = &namesOf(m_names), .cluster = &cluster});
}

std::string EventFilter::explain(const ClusterView* cluster)
{
    return explained(*m_query.m_root, m_query.m_text, targetAt(EventId(m_processed), cluster));
}

std::string Query::explainAbsence(const trace::TracePtr& trace, EventId after, EventId last,
                                  const ClusterView& cluster) const
{
    if (after >= last) {
        return "there was no event";
    }
    // Find the closest match: the latest event that satisfies the most operands, counted from the
    // left.
    const auto parts = eventPartsOf(*m_root);
    std::size_t maximum = 0;
    EventId nearest;
    std::vector<bool> itsPast;
    EventFilter filter(*this, trace);
    for (EventId id(after.value + 1); id <= last; ++id.value) {
        filter.skipTo(id);
        const auto place = filter.targetAt(id, nullptr);
        const auto fulfilled = static_cast<std::size_t>(
            std::ranges::find_if(parts, [&](const auto* part) { return !isTrue(*part, place); })
            - parts.begin());
        if (fulfilled > 0 && fulfilled >= maximum) {
            maximum = fulfilled;
            nearest = id;
            itsPast = filter.m_before;
        }
    }
    if (!nearest && !parts.empty()) {
        return fmt::format("no event from #{} to #{} fits '{}'", after.value + 1, last.value,
                           sourceOf(*parts.front(), m_text));
    }
    if (maximum < parts.size()) {
        filter.m_before = itsPast;
        return fmt::format("event #{} comes nearest, where {}", nearest.value,
                           explained(*parts[maximum], m_text, filter.targetAt(nearest, nullptr)));
    }
    const auto states = falseStatesOf(*m_root, m_text, filter.targetAt(last, &cluster));
    return states.empty() ? "no event fits together with the states of its moment"
                          : "at the end " + states;
}

} // namespace lightcone::analysis::query
