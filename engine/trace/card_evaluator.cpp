#include "engine/trace/card_evaluator.h"

#include "engine/describe/text.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/origins.h"

#include <algorithm>

namespace lightcone::trace {

using describe::ShapeKind;
using describe::Value;

namespace {

constexpr std::string_view sizeStep = ".size";

std::size_t countOf(const Value& value)
{
    const auto& held = value.held();
    const bool isMap = held.exists() && held.kind() == ShapeKind::Map;
    return elementsOf(&value).size() / (isMap ? 2 : 1);
}

bool isSet(const Value* value)
{
    if (value == nullptr || value->isEmptyOptional() || !value->held().exists()) {
        return false;
    }
    const auto& held = value->held();
    switch (held.kind()) {
    case ShapeKind::Bool:
        return held.asBool();
    case ShapeKind::Int:
    case ShapeKind::UInt:
    case ShapeKind::Real:
        return held.asReal() != 0;
    case ShapeKind::Text:
        return !held.asText().empty();
    case ShapeKind::Duration:
        return held.asDuration() != Duration{};
    case ShapeKind::Instant:
        return held.asInstant() != Instant{};
    case ShapeKind::Node:
        return static_cast<bool>(held.asNode());
    case ShapeKind::Request:
        return held.asRequest() != RequestId{};
    case ShapeKind::List:
    case ShapeKind::Set:
    case ShapeKind::Map:
        return !held.children().empty();
    default:
        return true;
    }
}

} // namespace

std::string_view takeUpTo(std::string_view& text, std::string_view separator)
{
    const auto end = std::min(text.find(separator), text.size());
    const auto first = text.substr(0, end);
    text.remove_prefix(std::min(end + separator.size(), text.size()));
    return first;
}

const Value::List& elementsOf(const Value* value)
{
    static const Value::List none;
    return value != nullptr && value->held().exists() ? value->held().children() : none;
}

CardEvaluator::CardEvaluator(const RunInfo& about, const Value* value, NodeId node)
    : m_about(&about)
    , m_value(value != nullptr && value->exists() ? value : nullptr)
{
    const auto member = std::ranges::find(about.members, node, &node::Member::id);
    if (member != about.members.end()) {
        m_member = member->role;
    }
}

CardEvaluator::CardEvaluator(const RunInfo& about, const NodeState& node)
    : CardEvaluator(about, &node.state, node.id)
{
}

const Value* CardEvaluator::find(std::string_view path) const
{
    const auto* value = m_value;
    if (path.starts_with("parameters.")) {
        takeUpTo(path, ".");
        value = &m_about->parameters;
    }
    while (value != nullptr && !path.empty()) {
        const auto step = takeUpTo(path, ".");
        const auto* found = value->exists() ? value->find(step) : nullptr;
        const auto& elements = elementsOf(value);
        value = found == nullptr && step == "last" && !elements.empty() ? &elements.back() : found;
    }
    return value;
}

std::optional<std::string> CardEvaluator::textAt(std::string_view path) const
{
    if (path == "member") {
        return std::string(m_member);
    }
    if (const auto* value = find(path)) {
        const auto& held = value->held();
        if (!held.exists() || value->isEmptyOptional()) {
            return "none";
        }
        if (held.kind() == ShapeKind::Text) {
            return held.asText();
        }
        return held.name().empty() ? describe::toText(held, m_about->names())
                                   : std::string(held.name());
    }
    const auto* counted =
        path.ends_with(sizeStep) ? find(path.substr(0, path.size() - sizeStep.size())) : nullptr;
    return counted != nullptr ? std::optional(std::to_string(countOf(*counted))) : std::nullopt;
}

bool CardEvaluator::holdsTerm(std::string_view term) const
{
    const auto equals = term.find('=');
    if (equals == std::string_view::npos) {
        const bool negated = term.starts_with('!');
        return isSet(find(term.substr(negated ? 1 : 0))) != negated;
    }
    const bool negated = equals > 0 && term[equals - 1] == '!';
    const auto found = textAt(term.substr(0, equals - (negated ? 1 : 0)));
    for (auto choices = term.substr(equals + 1); !choices.empty();) {
        if (found == takeUpTo(choices, "|")) {
            return !negated;
        }
    }
    return negated;
}

bool CardEvaluator::holds(std::string_view condition) const
{
    bool isMet = condition.empty();
    while (!isMet && !condition.empty()) {
        isMet = true;
        for (auto terms = takeUpTo(condition, " or "); isMet && !terms.empty();) {
            isMet = holdsTerm(takeUpTo(terms, " and "));
        }
    }
    return isMet;
}

bool CardEvaluator::holdsForNode(std::string_view condition, NodeId node) const
{
    constexpr std::string_view membership = ".{node}";
    const auto isNode = [&](const Value& each) {
        return each.exists() && each.kind() == ShapeKind::Node && each.asNode() == node;
    };
    const auto fits = [&](std::string_view term) {
        if (term == "simulated") {
            return capabilitiesOf(about()).seesStart || about().origin.starts_with(continuedOrigin);
        }
        if (!term.ends_with(membership)) {
            return holdsTerm(term);
        }
        const bool negated = term.starts_with('!');
        term.remove_prefix(negated ? 1 : 0);
        term.remove_suffix(membership.size());
        const auto* field = find(term);
        return negated
            != (field != nullptr
                && (isNode(*field) || std::ranges::any_of(elementsOf(field), isNode)));
    };
    while (!condition.empty()) {
        if (!fits(takeUpTo(condition, " and "))) {
            return false;
        }
    }
    return true;
}

const node::WordsCard* CardEvaluator::firstMatching(std::span<const node::WordsCard> cards,
                                                    std::string_view name) const
{
    for (const auto& card : cards) {
        if ((card.name.empty() || card.name == name) && holds(card.when)) {
            return &card;
        }
    }
    return nullptr;
}

} // namespace lightcone::trace
