#include "engine/analysis/history/trace_history.h"

#include "engine/describe/shape_of.h"
#include "engine/kv/operation.h"
#include "engine/node/effects.h"
#include "engine/trace/capabilities.h"

#include <algorithm>
#include <utility>

namespace lightcone::analysis::history {

namespace {

using trace::Event;
template <class T>
bool is(const describe::ShapePtr& shape)
{
    static const auto expected = describe::fingerprint(*describe::shapeOf<T>());
    return shape && shape->kind == describe::ShapeKind::Record
        && shape->name == describe::shapeOf<T>()->name && describe::fingerprint(*shape) == expected;
}

/// Returns whether the record begins with the fields of T. A protocol may append its own fields,
/// such as a session.
template <class T>
bool extends(const describe::ShapePtr& shape)
{
    const auto& fields = describe::shapeOf<T>()->fields;
    const auto same = [](const describe::FieldShape& a, const describe::FieldShape& b) {
        return a.name == b.name
            && (a.shape == b.shape
                || describe::fingerprint(*a.shape) == describe::fingerprint(*b.shape));
    };
    return shape && shape->kind == describe::ShapeKind::Record
        && std::ranges::mismatch(fields, shape->fields, same).in1 == fields.end();
}

std::string textOf(const describe::Value& record, std::string_view field)
{
    const auto* value = record.find(field);
    return value != nullptr ? toDatum(value->held().asText()) : std::string();
}

Datum optionalOf(const describe::Value& record, std::string_view field)
{
    const auto* value = record.find(field);
    if (value == nullptr || value->isEmptyOptional()) {
        return std::nullopt;
    }
    return toDatum(value->held().asText());
}

bool isOfKeyValue(const describe::Shape& shape)
{
    const auto any = [](const describe::ShapePtr& each) {
        return is<kv::Get>(each) || is<kv::Put>(each) || is<kv::Delete>(each) || is<kv::Cas>(each);
    };
    return std::ranges::any_of(shape.fields, any, &describe::FieldShape::shape);
}

} // namespace

std::optional<Operation> operationOf(const describe::Value& request)
{
    const auto& asked = request.held();
    const auto& shape = asked.shape();
    Operation operation;
    if (extends<kv::Get>(shape) && shape->name.starts_with("Get")) {
        operation.action = Action::Read;
        operation.name = "get";
    } else if (is<kv::Put>(shape) || (extends<kv::Put>(shape) && shape->name == "PutOver")) {
        operation.action = Action::Write;
        operation.name = "put";
        operation.value = textOf(asked, "value");
    } else if (is<kv::Delete>(shape)) {
        operation.action = Action::Delete;
        operation.name = "delete";
    } else if (extends<kv::Delete>(shape) && shape->name == "DeleteOver") {
        operation.action = Action::Delete;
        operation.name = partialDeleteName;
    } else if (is<kv::Cas>(shape)) {
        operation.action = Action::Cas;
        operation.name = "cas";
        operation.expected = optionalOf(asked, "expected");
        operation.value = textOf(asked, "desired");
    } else {
        return std::nullopt;
    }
    operation.key = textOf(asked, "key");
    return operation;
}

void completeFromReply(History& history, std::size_t place, Instant at,
                       const describe::Value& reply)
{
    const auto& result = reply.held();
    // A store with versions lists a key's concurrent values. The meaning of any other list is
    // unknown.
    const auto isList = [](const describe::Value& each) {
        return each.kind() == describe::ShapeKind::List;
    };
    const bool isResult = extends<kv::Result>(result.shape());
    const auto* values = isResult ? result.find("values") : nullptr;
    const bool hasVersions = values != nullptr && isList(*values);
    const auto* outcome =
        isResult && std::ranges::count_if(result.children(), isList) == (hasVersions ? 1 : 0)
        ? result.find("outcome")
        : nullptr;
    const auto word = outcome != nullptr ? outcome->name() : std::string_view();
    auto value = outcome != nullptr ? optionalOf(result, "value") : Datum();
    const auto action = history.operations()[place].action;
    history.operation(place).hasVersions = hasVersions;
    if (action == Action::Read && hasVersions && values->children().size() > 1) {
        history.operation(place).error = siblingsError;
        history.end(place, OperationStatus::Unknown, at);
    } else if (action == Action::Read && (word == "found" || word == "notFound")) {
        history.end(place, OperationStatus::Ok, at, std::move(value));
    } else if (word == "done") {
        // A store with versions writes a tombstone whether or not the key has a value.
        history.operation(place).deleted = action == Action::Delete && !hasVersions;
        history.end(place, OperationStatus::Ok, at);
    } else if (word == "notFound" || word == "mismatch") {
        history.endMismatched(place, at, std::move(value));
    } else {
        // For example, the session is stale or has expired. The outcome is unknown, because an
        // earlier attempt may have been executed.
        history.operation(place).error =
            word.empty() ? std::string(foreignReplyError) : ":" + std::string(word);
        history.end(place, OperationStatus::Unknown, at);
    }
}

bool hasHistory(const trace::RunInfo& about)
{
    return about.card.request && isOfKeyValue(*about.card.request);
}

TraceHistory::TraceHistory(trace::TracePtr trace)
    : m_trace(std::move(trace))
{
    m_history.setUnknownStart(!trace::capabilitiesOf(m_trace->about()).seesStart);
}

bool TraceHistory::readEvents(EventId last)
{
    const auto places = m_history.positionCount();
    trace::forEach(*m_trace, EventId(m_size.value + 1), last, [&](EventId id, const Event& event) {
        if (event.kind == trace::Kind::Request) {
            handleRequest(id, event);
        } else if (event.kind == trace::Kind::Reply) {
            handleReply(id, event);
        } else if (event.kind == trace::Kind::Gap) {
            m_history.setIncomplete();
        } else if (event.kind == trace::Kind::Send && isClient(event.node)) {
            if (const auto open = m_open.find(event.request); open != m_open.end()) {
                ++open->second.sent;
            }
        }
    });
    m_size = std::max(m_size, last);
    return m_history.positionCount() != places;
}

void TraceHistory::handleRequest(EventId id, const Event& event)
{
    if (!event.payload) {
        return;
    }
    auto operation = operationOf(event.payload->describe());
    if (!operation) {
        return;
    }
    operation->process = event.node.value >= firstClient ? event.node.value - firstClient : 0;
    operation->at = event.at;
    operation->request = id;
    m_open[event.request] = {m_history.invoke(std::move(*operation)), 0};
}

void TraceHistory::handleReply(EventId id, const Event& event)
{
    const auto open = m_open.find(event.request);
    if (open == m_open.end()) {
        return;
    }
    const auto known = open->second;
    m_open.erase(open);
    m_history.operation(known.index).reply = id;
    const auto ending = static_cast<node::Answer>(event.detail);
    if (ending == node::Answer::Done && event.payload) {
        completeFromReply(m_history, known.index, event.at, event.payload->describe());
        return;
    }
    // A refusal is a definite failure only if there was a single attempt, because an earlier
    // attempt may have reached another node. A redirect is never definite, because a deposed Raft
    // leader also redirects requests that it has already appended.
    const bool refused = ending == node::Answer::Refused || ending == node::Answer::Redirected;
    m_history.operation(known.index).error = refused ? ":refused" : ":timeout";
    const bool failed = ending == node::Answer::Refused && known.sent <= 1;
    m_history.end(known.index, failed ? OperationStatus::Failed : OperationStatus::Unknown,
                  event.at);
}

History TraceHistory::history() const
{
    std::map<SmallText, std::set<SmallText>> foreign;
    for (const auto& operation : m_history.operations()) {
        if (operation.ending != OperationStatus::Ok) {
            continue;
        }
        const auto saw = [&](const Datum& value) {
            if (value) {
                foreign[operation.key].insert(*value);
            }
        };
        if (operation.action == Action::Read) {
            saw(operation.value);
        } else if (operation.action == Action::Cas) {
            saw(operation.missed ? operation.found : operation.expected);
        }
    }
    for (const auto& operation : m_history.operations()) {
        if (operation.action == Action::Write || operation.action == Action::Cas) {
            if (const auto values = foreign.find(operation.key);
                values != foreign.end() && operation.value) {
                values->second.erase(*operation.value);
            }
        }
    }
    History history = m_history;
    for (const auto& [key, values] : foreign) {
        for (const auto& value : values) {
            Operation was;
            was.process = priorWritesProcess;
            was.action = Action::Write;
            was.name = "was";
            was.key = key;
            was.value = value;
            history.invokeBefore(std::move(was));
        }
    }
    return history;
}

} // namespace lightcone::analysis::history
