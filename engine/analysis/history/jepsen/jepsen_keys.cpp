#include "engine/analysis/history/jepsen/jepsen_keys.h"

#include <algorithm>
#include <string>
#include <utility>

namespace lightcone::analysis::history {

namespace {

using edn::Kind;
using edn::Value;

bool isPairOf(const Value* value)
{
    return value != nullptr && isSequence(*value) && value->children.size() == 2;
}

/// Returns whether an invocation of this action has no argument besides its key.
bool onlyNamesKey(Action action)
{
    return action == Action::Read || action == Action::Delete || action == Action::Acquire
        || action == Action::Release;
}

std::string joined(std::string_view first, const Datum& second)
{
    return "[" + std::string(first) + " " + (second ? second->str() : "nil") + "]";
}

/// Converts all lists to vectors, because EDN treats both as equal if their elements are equal.
Value withVectors(Value value)
{
    value.kind = value.kind == Kind::List ? Kind::Vector : value.kind;
    for (auto& child : value.children) {
        child = withVectors(std::move(child));
    }
    return value;
}

bool hasList(const Value& value)
{
    return value.kind == Kind::List || std::ranges::any_of(value.children, hasList);
}

} // namespace

bool isSequence(const Value& value)
{
    return value.kind == Kind::Vector || value.kind == Kind::List;
}

const Value* untagged(const Value* value)
{
    const bool tuple = value != nullptr && value->kind == Kind::Tagged
        && value->text.starts_with("jepsen.independent");
    return tuple ? &value->children.front() : value;
}

Datum datumOf(const Value* value)
{
    if (value == nullptr || value->kind == Kind::Nil) {
        return std::nullopt;
    }
    return edn::toText(hasList(*value) ? withVectors(*value) : *value);
}

JepsenKeys::ValueForm JepsenKeys::formOf(Action action, const Value* value)
{
    if (value == nullptr || value->kind == Kind::Nil) {
        return ValueForm::Nothing;
    }
    if (!isPairOf(value)) {
        return ValueForm::Plain;
    }
    const auto& first = value->children[0];
    const auto& second = value->children[1];
    // [old new] has no key, but [key [old new]] has one. The same holds for [[:r x nil] [:w y 1]]
    // and [key [[:r x nil]]].
    if ((action == Action::Cas && !isPairOf(&second))
        || (action == Action::Transaction && (isSequence(first) || !isSequence(second)))) {
        return ValueForm::Plain;
    }
    return second.kind == Kind::Nil ? ValueForm::Key : ValueForm::Pair;
}

Result<void> JepsenKeys::readArguments(Operation& operation, const Value& map)
{
    const auto* given = map.find("value");
    const auto* key = map.find("key");
    const auto* value = untagged(given);
    auto look = formOf(operation.action, value);
    if (key != nullptr) {
        operation.key = edn::toText(*key);
        look = ValueForm::Apart;
        m_apart = true;
    } else if (isPair(look)) {
        operation.key = edn::toText(value->children[0]);
        value = &value->children[1];
    }
    if (operation.action == Action::Cas) {
        if (!isPairOf(value)) {
            const auto& place = given != nullptr ? *given : map;
            return fail("expected [old new] as the :value of a :cas", place.line, place.column);
        }
        operation.expected = datumOf(&value->children[0]);
        operation.value = datumOf(&value->children[1]);
    } else if (!onlyNamesKey(operation.action)) {
        operation.value = datumOf(value);
    }
    m_forms.push_back({look, ValueForm::Nothing, static_cast<std::uint32_t>(map.column)});
    return {};
}

Datum JepsenKeys::readResult(Operation& operation, std::size_t place, const Value* value)
{
    if (operation.action != Action::Read && operation.action != Action::Transaction) {
        return std::nullopt;
    }
    value = untagged(value);
    auto& looks = m_forms[place];
    if (looks.invocation == ValueForm::Apart) {
        return datumOf(value);
    }
    looks.completion = formOf(operation.action, value);
    if (!isPair(looks.completion)) {
        return datumOf(value);
    }
    operation.found = edn::toText(value->children[0]); // kept here until resolveKeys()
    return datumOf(&value->children[1]);
}

/// Returns whether the operation's key does not matter, because the operation failed or is a read
/// without a result.
bool JepsenKeys::isKeyIrrelevant(const Operation& operation)
{
    return operation.ending == OperationStatus::Failed
        || (operation.ending == OperationStatus::Unknown && operation.action == Action::Read);
}

/// Returns whether the history's values are [key value] pairs. A read of [key nil] shows that they
/// are, and a read without a key shows that they are not. If there are no reads, the majority of
/// the writes decides.
bool JepsenKeys::haveKeys(const History& history) const
{
    std::size_t withKey = 0;
    std::size_t without = 0;
    bool asksWithout = false;
    for (std::size_t place = 0; place < m_forms.size(); ++place) {
        const auto& operation = history.operations()[place];
        const auto asked = m_forms[place].invocation;
        if (operation.action == Action::Other || asked == ValueForm::Apart) {
            continue;
        }
        if (asked == ValueForm::Key && onlyNamesKey(operation.action)) {
            return true;
        }
        if (isPair(asked)) {
            ++withKey;
        } else if (!isKeyIrrelevant(operation)) {
            ++without;
            asksWithout = asksWithout || onlyNamesKey(operation.action);
        }
    }
    return !asksWithout && withKey > without;
}

/// Takes the operation's key from its completion if the invocation named no key. Returns false if
/// neither names a key.
bool JepsenKeys::takeKey(Operation& operation, ValueForms forms)
{
    if (!isPair(forms.completion)) {
        return isPair(forms.invocation);
    }
    const auto named = std::exchange(operation.found, {});
    if (!isPair(forms.invocation)) {
        operation.key = *named;
    }
    return true;
}

/// Restores a pair that was split into key and value, but turned out to be a plain value.
void JepsenKeys::join(Operation& operation, ValueForms forms)
{
    if (isPair(forms.invocation)) {
        const auto key = std::exchange(operation.key, {});
        if (operation.action == Action::Cas) {
            operation.value =
                joined(operation.expected ? operation.expected->view() : "nil", operation.value);
            operation.expected = key;
        } else if (!onlyNamesKey(operation.action) && forms.completion == ValueForm::Nothing) {
            operation.value = joined(key, operation.value);
        }
    }
    if (isPair(forms.completion)) {
        const auto first = std::exchange(operation.found, {});
        operation.value = joined(*first, operation.value);
    }
}

Result<void> JepsenKeys::resolveKeys(History& history) const
{
    const bool keyed = m_apart || haveKeys(history);
    history.setKeyed(keyed);
    for (std::size_t place = 0; place < m_forms.size(); ++place) {
        const auto looks = m_forms[place];
        auto& operation = history.operation(place);
        if (looks.invocation == ValueForm::Apart) {
            continue;
        }
        if (!keyed || operation.action == Action::Other) {
            join(operation, looks);
        } else if (isPair(looks.invocation) && isPair(looks.completion)
                   && operation.key != *operation.found) {
            return fail("expected a response for the key " + operation.key.str() + ", which line "
                            + std::to_string(operation.line) + " requested, found one for "
                            + operation.found->str(),
                        operation.lineEnded);
        } else if (!takeKey(operation, looks) && !isKeyIrrelevant(operation)) {
            return fail("expected [key value] as the :value of this operation, because other "
                        "operations in the history have keys, found "
                            + (operation.value ? operation.value->str() : "nil"),
                        operation.line, looks.column);
        }
    }
    return {};
}

} // namespace lightcone::analysis::history
