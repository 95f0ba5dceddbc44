#include "engine/analysis/query/evaluate.h"

#include "engine/analysis/query/event_datum.h"
#include "engine/core/check.h"
#include "engine/describe/utf8.h"
#include "engine/describe/words.h"
#include "engine/trace/marks.h"
#include "engine/trace/request_index.h"

#include <algorithm>
#include <fmt/format.h>
#include <optional>

namespace lightcone::analysis::query {

namespace {

/// Returns how a numeric operator is written in a query.
std::string_view symbolOf(Operator operation)
{
    switch (operation) {
    case Operator::Less:
        return "<";
    case Operator::LessEqual:
        return "<=";
    case Operator::Greater:
        return ">";
    case Operator::GreaterEqual:
        return ">=";
    case Operator::Plus:
        return "+";
    case Operator::Minus:
        return "-";
    case Operator::Max:
        return "max";
    case Operator::Min:
        return "min";
    default:
        return "sum";
    }
}

/// Describes where a value came from, such as "n1.store.x" or "msg.value of event 12".
std::string whereIs(const Expression& expression, const EvaluationTarget& place)
{
    switch (expression.operation) {
    case Operator::NodeField:
        return place.names->name(place.cluster->id(*place.node)) + "." + expression.sourceText;
    case Operator::Message:
        return fmt::format("msg.{} of event {}", expression.text, place.event.value);
    default:
        return expression.text;
    }
}

void complain(Operator wantedFor, const Expression& expression, const Datum& found,
              const EvaluationTarget& place)
{
    constexpr std::size_t longestShown = 60;
    place.problem->now = true;
    if (place.problem->first) {
        return;
    }
    const auto text = wordOf(found);
    const auto shown = describe::utf8Prefix(text, longestShown);
    place.problem->first =
        fail(fmt::format("expected a number for '{}', found {}{} in {}", symbolOf(wantedFor),
                         describe::quoted(shown), shown.size() < text.size() ? "…" : "",
                         whereIs(expression, place)),
             0, expression.column);
}

/// Returns whether the types include a number or a time, which need no parsing.
bool hasNumbers(TypeMask given)
{
    return (given & (types::number | types::time)) != 0;
}

struct NumericValue
{
    double value = 0;
    Datum::Unit unit = Datum::Unit::Plain;
};

/// Converts a value to a number. A string that holds a decimal number is parsed.
std::optional<NumericValue> numericValueOf(Operator wantedFor, const Expression& expression,
                                           const Datum& datum, const EvaluationTarget& place)
{
    if (datum.kind == Datum::Kind::Number) {
        return NumericValue{datum.number, datum.unit};
    }
    if (datum.kind != Datum::Kind::Word) {
        return std::nullopt;
    }
    if (const auto number = decimalOf(wordOf(datum))) {
        return NumericValue{*number, Datum::Unit::Number};
    }
    // If the field is a number in other message types, the query is taken to refer to those types.
    // A string in this message is then treated as a missing value, not as an error.
    if (!hasNumbers(expression.types)) {
        complain(wantedFor, expression, datum, place);
    }
    return std::nullopt;
}

/// Calls function(left, right, unit) if both operands are numbers with compatible units.
template <class Function>
void withFigures(const Expression& expression, const EvaluationTarget& place,
                 const Function& function)
{
    const auto& left = expression.children[0];
    const auto& right = expression.children[1];
    const auto ofLeft = evaluate(left, place);
    const auto ofRight = evaluate(right, place);
    if (ofLeft.kind == Datum::Kind::Missing || ofRight.kind == Datum::Kind::Missing) {
        return;
    }
    const auto a = numericValueOf(expression.operation, left, ofLeft, place);
    const auto b = numericValueOf(expression.operation, right, ofRight, place);
    if (a && b
        && (a->unit == b->unit || a->unit == Datum::Unit::Plain || b->unit == Datum::Unit::Plain)) {
        function(a->value, b->value, std::max(a->unit, b->unit));
    }
}

bool ordered(const Expression& expression, const EvaluationTarget& place)
{
    bool holds = false;
    withFigures(expression, place, [&](double left, double right, Datum::Unit) {
        switch (expression.operation) {
        case Operator::Less:
            holds = left < right;
            return;
        case Operator::LessEqual:
            holds = left <= right;
            return;
        case Operator::Greater:
            holds = left > right;
            return;
        default:
            holds = left >= right;
            return;
        }
    });
    return holds;
}

Datum arithmetic(const Expression& expression, const EvaluationTarget& place)
{
    Datum total;
    withFigures(expression, place, [&](double left, double right, Datum::Unit unit) {
        total =
            numberDatum(expression.operation == Operator::Plus ? left + right : left - right, unit);
    });
    return total;
}

bool compare(const Expression& expression, const EvaluationTarget& place)
{
    const auto left = evaluate(expression.children[0], place);
    const auto right = evaluate(expression.children[1], place);
    switch (expression.operation) {
    case Operator::Equal:
        return equal(left, right, *place.names);
    case Operator::Unequal:
        return left.kind != Datum::Kind::Missing && right.kind != Datum::Kind::Missing
            && !equal(left, right, *place.names);
    default:
        return contains(left, right, *place.names);
    }
}

Datum nodeAttribute(const Expression& expression, const EvaluationTarget& place)
{
    const auto life = place.cluster->life(*place.node);
    const std::string_view name = expression.text;
    if (name == "id") {
        return nodeDatum(place.cluster->id(*place.node));
    }
    return truthDatum(name == "up"            ? life == trace::Life::Up
                          : name == "crashed" ? life == trace::Life::Crashed
                          : name == "paused"  ? life == trace::Life::Paused
                                              : life != trace::Life::NotStarted);
}

Datum nodeField(const Expression& expression, const EvaluationTarget& place)
{
    const std::string_view path = expression.text;
    const auto dot = path.find('.');
    const auto& field = place.cluster->field(*place.node, path.substr(0, dot));
    if (!field.exists() || dot == std::string_view::npos) {
        return datumOf(field);
    }
    const auto* inner = field.findPath(path.substr(dot + 1));
    return inner != nullptr ? datumOf(*inner) : Datum{};
}

/// Returns the number of nodes for which the condition is true.
std::size_t countNodes(const Expression& condition, EvaluationTarget at)
{
    std::size_t count = 0;
    for (std::size_t i = 0; i < at.cluster->size(); ++i) {
        at.node = i;
        count += isTrue(condition, at) ? 1 : 0;
    }
    return count;
}

/// Computes max, min or sum over the nodes at which the argument is a number.
Datum takenOverNodes(const Expression& expression, EvaluationTarget at)
{
    const auto& argument = expression.children.front();
    std::optional<NumericValue> taken;
    for (std::size_t i = 0; i < at.cluster->size(); ++i) {
        at.node = i;
        const auto figure =
            numericValueOf(expression.operation, argument, evaluate(argument, at), at);
        if (!figure) {
            continue;
        }
        if (!taken) {
            taken = figure;
        } else if (expression.operation == Operator::Sum) {
            taken->value += figure->value;
        } else {
            taken->value = expression.operation == Operator::Max
                ? std::max(taken->value, figure->value)
                : std::min(taken->value, figure->value);
        }
    }
    if (!taken && expression.operation == Operator::Sum) {
        taken = NumericValue{};
    }
    return taken ? numberDatum(taken->value, taken->unit) : Datum{};
}

Datum aggregated(const Expression& expression, const EvaluationTarget& place)
{
    const auto& argument = expression.children.front();
    switch (expression.operation) {
    case Operator::Count:
        return numberDatum(static_cast<double>(countNodes(argument, place)), Datum::Unit::Number);
    case Operator::Any:
        return truthDatum(countNodes(argument, place) > 0);
    case Operator::All:
        return truthDatum(countNodes(argument, place) == place.cluster->size());
    default:
        return takenOverNodes(expression, place);
    }
}

/// Evaluates an aggregate such as count(). Its value is the same at every node, so a nested
/// aggregate is computed once and cached. Nesting therefore does not multiply the cost.
Datum overNodes(const Expression& expression, EvaluationTarget place)
{
    if (place.inner == nullptr) {
        InnerAggregates inner;
        place.inner = &inner;
        return aggregated(expression, place);
    }
    if (const auto known = place.inner->find(&expression); known != place.inner->end()) {
        return known->second;
    }
    auto datum = aggregated(expression, place);
    place.inner->emplace(&expression, datum);
    return datum;
}

Datum ofNode(const Expression& expression, const EvaluationTarget& place)
{
    auto at = place;
    for (std::size_t i = 0; i < place.cluster->size(); ++i) {
        if (place.cluster->id(i) == expression.node) {
            at.node = i;
            return evaluate(expression.children.front(), at);
        }
    }
    return {};
}

Datum literal(const Expression& expression)
{
    Datum datum;
    switch (expression.staticType) {
    case StaticType::Number:
        datum = numberDatum(expression.number, Datum::Unit::Plain);
        break;
    case StaticType::Time:
        datum = numberDatum(expression.number, Datum::Unit::Time);
        break;
    case StaticType::Boolean:
        datum = truthDatum(expression.truth);
        break;
    case StaticType::Node:
        datum = nodeDatum(expression.node);
        break;
    default:
        return wordDatum(expression.text);
    }
    datum.word = expression.text;
    return datum;
}

void collectPasts(const Expression& expression, std::vector<const Expression*>& out)
{
    if (expression.operation == Operator::PrecededBy) {
        out[expression.precededByIndex] = &expression.children[1];
    }
    for (const auto& child : expression.children) {
        collectPasts(child, out);
    }
}

void collectFields(const Expression& expression, std::vector<std::string>& out)
{
    if (expression.operation == Operator::NodeField) {
        auto name = expression.text.substr(0, expression.text.find('.'));
        if (std::ranges::find(out, name) == out.end()) {
            out.push_back(std::move(name));
        }
    }
    for (const auto& child : expression.children) {
        collectFields(child, out);
    }
}

bool takesNumbers(Operator operation)
{
    switch (operation) {
    case Operator::Less:
    case Operator::LessEqual:
    case Operator::Greater:
    case Operator::GreaterEqual:
    case Operator::Plus:
    case Operator::Minus:
    case Operator::Max:
    case Operator::Min:
    case Operator::Sum:
        return true;
    default:
        return false;
    }
}

/// Returns whether the expression applies a numeric operator to a string, which may fail to parse.
bool readsNumbers(const Expression& expression)
{
    const bool takes = takesNumbers(expression.operation);
    return std::ranges::any_of(expression.children, [takes](const Expression& child) {
        const bool isText = child.operation != Operator::Literal && (child.types & types::text) != 0
            && !hasNumbers(child.types);
        return (takes && isText) || readsNumbers(child);
    });
}

Result<bool> answerAt(const Expression& root, EvaluationTarget place)
{
    EvaluationProblem problem;
    place.problem = &problem;
    const bool holds = isTrue(root, place);
    if (problem.first) {
        return std::move(*problem.first);
    }
    return holds;
}

} // namespace

Datum evaluate(const Expression& expression, const EvaluationTarget& place)
{
    const auto& children = expression.children;
    switch (expression.operation) {
    case Operator::Literal:
        return literal(expression);
    case Operator::EventAttribute:
        return place.trace != nullptr
            ? attributeOf(*place.trace, place.event, expression.text, *place.names)
            : Datum{};
    case Operator::MadeFor:
        return truthDatum(place.trace != nullptr
                          && trace::belongsToRequest(
                              *place.trace, place.event,
                              {expression.node, static_cast<std::uint32_t>(expression.number)},
                              place.recent));
    case Operator::Applies:
        return truthDatum(
            place.trace != nullptr
            && std::ranges::contains(place.trace->marks().rules().appliedAt(place.event),
                                     expression.text, &trace::AppliedRule::name));
    case Operator::HasKey:
        return truthDatum(place.trace != nullptr
                          && hasKey((*place.trace)[place.event], expression.text));
    case Operator::Message:
        return place.trace != nullptr ? messageField((*place.trace)[place.event], expression.text)
                                      : Datum{};
    case Operator::NodeField:
        return place.cluster != nullptr && place.node ? nodeField(expression, place) : Datum{};
    case Operator::NodeAttribute:
        return place.cluster != nullptr && place.node ? nodeAttribute(expression, place) : Datum{};
    case Operator::OfNode:
        return place.cluster != nullptr ? ofNode(expression, place) : Datum{};
    case Operator::Now:
        return timeDatum(place.cluster != nullptr ? place.cluster->now()
                                                  : (*place.trace)[place.event].at);
    case Operator::And:
        return truthDatum(
            std::all_of(children.begin(), children.end(),
                        [&](const Expression& child) { return isTrue(child, place); }));
    case Operator::Or:
        return truthDatum(
            std::any_of(children.begin(), children.end(),
                        [&](const Expression& child) { return isTrue(child, place); }));
    case Operator::Not:
        return truthDatum(!isTrue(children[0], place));
    case Operator::Plus:
    case Operator::Minus:
        return arithmetic(expression, place);
    case Operator::Count:
    case Operator::Any:
    case Operator::All:
    case Operator::Max:
    case Operator::Min:
    case Operator::Sum:
        return place.cluster != nullptr ? overNodes(expression, place) : Datum{};
    case Operator::Size:
        return sizeOf(evaluate(children[0], place));
    case Operator::PrecededBy:
        return truthDatum(place.pasts != nullptr && (*place.pasts)[expression.precededByIndex]
                          && isTrue(children[0], place));
    case Operator::Less:
    case Operator::LessEqual:
    case Operator::Greater:
    case Operator::GreaterEqual:
        return truthDatum(ordered(expression, place));
    default:
        return truthDatum(compare(expression, place));
    }
}

bool isTrue(const Expression& expression, const EvaluationTarget& place)
{
    const auto datum = evaluate(expression, place);
    return datum.kind == Datum::Kind::Boolean && datum.truth;
}

const describe::NodeNames& namesOf(const std::shared_ptr<const OwnedNodeNames>& kept)
{
    return kept ? kept->names : describe::plainNames();
}

OwnedNodeNames::OwnedNodeNames(const trace::RunInfo& given)
{
    about.members = given.members;
    about.clients = given.clients;
    about.clientNumbering = given.clientNumbering;
    names = about.names();
}

QueryContext QueryContext::forRun(const trace::RunInfo& about, Scope scope)
{
    auto kept = std::make_shared<const OwnedNodeNames>(about);
    return {scope, &about.card, kept->names, kept};
}

std::vector<std::string> Query::stateFields() const
{
    std::vector<std::string> fields;
    collectFields(*m_root, fields);
    return fields;
}

bool Query::mentions(std::string_view word) const
{
    for (std::vector<const Expression*> open{m_root.get()}; !open.empty();) {
        const auto& part = *open.back();
        open.pop_back();
        if (part.text == word
            && (part.operation == Operator::Literal || part.operation == Operator::NodeAttribute)) {
            return true;
        }
        for (const auto& child : part.children) {
            open.push_back(&child);
        }
    }
    return false;
}

bool Query::mayFail() const
{
    return readsNumbers(*m_root);
}

Result<bool> Query::evaluateOn(const ClusterView& cluster) const
{
    return answerAt(*m_root, EvaluationTarget{.names = &namesOf(m_names), .cluster = &cluster});
}

Result<bool> Query::evaluateOnNode(const ClusterView& cluster, std::size_t index) const
{
    return answerAt(
        *m_root, EvaluationTarget{.names = &namesOf(m_names), .cluster = &cluster, .node = index});
}

bool Query::holds(const ClusterView& cluster) const
{
    const auto given = evaluateOn(cluster);
    return given && *given;
}

bool Query::holdsFor(const ClusterView& cluster, std::size_t index) const
{
    const auto given = evaluateOnNode(cluster, index);
    return given && *given;
}

Query Query::ofPredicate(std::string text, EventPredicate predicate)
{
    Query query;
    query.m_text = std::move(text);
    query.m_predicate = std::move(predicate);
    query.m_usesEvents = true;
    return query;
}

EventFilter::EventFilter(Query query, trace::TracePtr trace)
    : m_query(std::move(query))
    , m_trace(std::move(trace))
    , m_sought(m_query.m_precededByCount)
    , m_before(m_query.m_precededByCount, false)
    , m_after(m_query.m_precededByCount, {false}) // index 0 stands for "no event"
{
    if (m_query.m_precededByCount != 0) {
        collectPasts(*m_query.m_root, m_sought);
    }
}

EvaluationTarget EventFilter::targetAt(EventId id, const ClusterView* cluster)
{
    return {.names = &namesOf(m_query.m_names),
            .problem = &m_problem,
            .cluster = cluster,
            .node = {},
            .trace = m_trace.get(),
            .event = id,
            .pasts = &m_before,
            .recent = &m_recent};
}

/// Updates, for each sought condition, whether it held in the event's causal past. The causal past
/// consists of the event's cause, the previous event on its node, and their causal pasts.
void EventFilter::updateCausalPast(EventId id, const ClusterView* cluster)
{
    const auto& event = (*m_trace)[id];
    const auto place = targetAt(id, cluster);
    auto& last = m_lastOf[event.node];
    for (std::size_t i = 0; i < m_sought.size(); ++i) {
        m_before[i] = m_after[i][event.cause.value] || (event.node && m_after[i][last.value]);
        m_after[i].push_back(m_before[i] || isTrue(*m_sought[i], place));
    }
    last = id;
}

bool EventFilter::matchNext(const ClusterView* cluster)
{
    const EventId id(++m_processed);
    if (m_query.m_predicate) {
        return m_query.m_predicate(*m_trace, id);
    }
    m_problem.now = false;
    if (!m_sought.empty()) {
        updateCausalPast(id, cluster);
    }
    const bool holds = isTrue(*m_query.m_root, targetAt(id, cluster));
    return holds && !m_problem.now;
}

void EventFilter::skipTo(EventId last, const ClusterView* cluster)
{
    if (m_sought.empty()) {
        m_processed = std::max(m_processed, last.value);
    }
    while (m_processed < last.value) {
        updateCausalPast(EventId(++m_processed), cluster);
    }
}

} // namespace lightcone::analysis::query
