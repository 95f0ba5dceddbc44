#include "engine/analysis/history/jepsen/jepsen_pairing.h"

#include "engine/analysis/history/jepsen/action_names.h"
#include "engine/analysis/history/jepsen/jepsen_keys.h"
#include "engine/describe/utf8.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::analysis::history {

namespace {

using edn::Kind;
using edn::Value;

bool sameDatum(const Value& one, const Value& other)
{
    return datumOf(&one) == datumOf(&other);
}

bool onlyAcknowledges(const Value& answer)
{
    const auto* type = answer.find("type"); // replies in Maelstrom's protocol have a type
    return answer.kind == Kind::Nil || (answer.kind == Kind::Boolean && answer.text == "true")
        || answer.text == "ok" || answer.text == "OK"
        || (type != nullptr && type->text.ends_with("_ok"));
}

bool isStep(const Value& step)
{
    return isSequence(step) && step.children.size() == 3;
}

bool isReadStep(const Value& step)
{
    return isStep(step) && actionOf(step.children[0].text) == Action::Read;
}

bool stepFits(const Value& asked, const Value& answered)
{
    if (!isStep(asked) || !isStep(answered)) {
        return !isStep(asked); // the model rejects a malformed invocation later
    }
    const auto& one = asked.children;
    const auto& other = answered.children;
    return actionOf(one[0].text) == actionOf(other[0].text) && sameDatum(one[1], other[1])
        && (isReadStep(asked) || sameDatum(one[2], other[2]));
}

/// Returns whether a completion's value matches the invocation's value. Both are given without
/// keys.
bool valueFits(Action action, const Value& asked, const Value& answered)
{
    switch (action) {
    case Action::Transaction:
        if (onlyAcknowledges(answered)) {
            return std::ranges::none_of(asked.children, isReadStep);
        }
        return !isSequence(asked)
            || std::ranges::equal(asked.children, answered.children, stepFits);
    case Action::Append: // some stores respond with the key's whole value
        return answered.kind == Kind::Text || isSequence(answered) || onlyAcknowledges(answered)
            || sameDatum(asked, answered);
    case Action::Write:
    case Action::Cas:
        return onlyAcknowledges(answered) || sameDatum(asked, answered);
    default:
        return true;
    }
}

std::string excerptOf(const Value& value)
{
    const auto text = edn::toText(value);
    const auto part = describe::utf8Prefix(text, 200);
    return std::string(part) + (part.size() < text.size() ? " …" : "");
}

/// Returns whether a Kafka send's completion matches its invocation: `[[:send key message]]`
/// completes as `[[:send key [offset message]]]`. A completion of another form is accepted here,
/// and the workload's checker reports it.
bool sendFits(const Value& asked, const Value& answered)
{
    const auto hasStep = [](const Value& value) {
        return !value.children.empty() && isStep(value.children[0]);
    };
    if (!hasStep(asked) || !hasStep(answered)) {
        return true;
    }
    const auto& one = asked.children[0].children;
    const auto& other = answered.children[0].children;
    return one[1].text == other[1].text
        && (other[2].children.size() != 2 || sameDatum(one[2], other[2].children[1]));
}

/// Returns whether a completion's value matches the invocation's value. Either may be a [key value]
/// pair.
bool answerFits(std::string_view f, const Value& asked, const Value& answered, bool keyApart)
{
    const auto action = f == "add" || f == "broadcast" ? Action::Write : actionOf(f);
    if (action == Action::Other || action == Action::Read) {
        // A read is not checked here. Only the whole history shows whether its result is a [key
        // value] pair or a plain value.
        return f != "send" || sendFits(asked, answered);
    }
    const bool askedPair = !keyApart && JepsenKeys::mayHaveKey(action, asked);
    const bool answeredPair = !keyApart && JepsenKeys::mayHaveKey(action, answered)
        && (askedPair || action == Action::Transaction);
    return (!askedPair || !answeredPair || sameDatum(asked.children[0], answered.children[0]))
        && valueFits(action, askedPair ? asked.children[1] : asked,
                     answeredPair ? answered.children[1] : answered);
}

const Value& valueOf(const JepsenEntry& entry)
{
    static const Value nil;
    const auto* value = untagged(entry.map.find("value"));
    return value != nullptr ? *value : nil;
}

Error misfit(const JepsenEntry& invocation, const JepsenEntry& completion,
             std::string_view expected, std::string_view found)
{
    return completion.errorHere(
        fmt::format("expected {}, which process {} began at line {}, found {}", expected,
                    completion.process, invocation.map.line, found));
}

} // namespace

Result<void> JepsenOperation::checkCompletion(const JepsenEntry& completion) const
{
    const auto f = invocation.fieldText("f");
    const auto wrong = [&](std::string_view member, const Value& asked, const Value& answered) {
        return misfit(invocation, completion,
                      fmt::format("the response to :{} {}{}", f, member, excerptOf(asked)),
                      std::string(member) + excerptOf(answered));
    };
    const auto* askedKey = invocation.map.find("key");
    const auto* key = askedKey != nullptr ? completion.map.find("key") : nullptr;
    if (key != nullptr && key->kind != Kind::Nil && !sameDatum(*askedKey, *key)) {
        return wrong(":key ", *askedKey, *key);
    }
    if (!answerFits(f, valueOf(invocation), valueOf(completion), askedKey != nullptr)) {
        return wrong("", valueOf(invocation), valueOf(completion));
    }
    return {};
}

JepsenPairing::Paired JepsenPairing::addEntry(JepsenEntry& entry)
{
    using enum JepsenEntry::Type;
    const auto& process = m_processes[entry.process];
    const auto wrong = [&](std::string_view form, auto detail) {
        return entry.errorHere(fmt::format(fmt::runtime(form), entry.process, detail));
    };
    if (entry.type == Other) {
        return entry.errorHere("expected :type :invoke, :ok, :fail or :info in an operation's map");
    }
    if (entry.type == Invoke && process.retiredAt != 0 && entry.process != "nil") {
        return wrong(
            "process {} was retired by :info at line {} and cannot begin another operation",
            process.retiredAt);
    }
    if (entry.type == Invoke && process.open) {
        return wrong(
            "process {} begins an operation while its operation at line {} is still pending",
            process.open->invocation.map.line);
    }
    if (entry.type == Ok || entry.type == Fail) {
        if (!process.open) {
            return wrong("expected an :invoke of process {} before its :{}",
                         entry.fieldText("type"));
        }
        const auto& invocation = process.open->invocation;
        const auto asked = invocation.fieldText("f");
        if (const auto f = entry.fieldText("f"); f != asked && !f.empty() && !asked.empty()) {
            return misfit(invocation, entry, fmt::format("the completion of :{}", asked),
                          fmt::format(":{}", f));
        }
    }
    return addEntryUnchecked(entry);
}

const JepsenOperation* JepsenPairing::addEntryUnchecked(JepsenEntry& entry)
{
    using enum JepsenEntry::Type;
    auto& process = m_processes[entry.process];
    m_position = std::max<std::uint64_t>(m_position + 1, entry.map.line);
    if (entry.type == Invoke) {
        process.number = process.number ? *process.number : m_processCount++;
        process.open = {
            m_operationCount++, *process.number, {std::move(entry.map), Invoke, entry.process}};
        return &*process.open;
    }
    if (!process.open || entry.type == Other) {
        return nullptr;
    }
    process.retiredAt = entry.type == Info ? entry.map.line : 0;
    m_completed = std::move(*process.open);
    process.open.reset();
    return &m_completed;
}

} // namespace lightcone::analysis::history
