#include "engine/analysis/history/history.h"

#include "engine/analysis/history/jepsen/edn.h"
#include "engine/core/check.h"
#include "engine/describe/utf8.h"

#include <algorithm>
#include <utility>

namespace lightcone::analysis::history {

namespace {

/// Returns whether a string without its quotes would look like another value, such as 7, nil, :a or
/// [1], or like no value at all.
bool needsQuotes(const std::string& text)
{
    if (text.empty() || text == "nothing" || text.front() == ' ' || text.back() == ' '
        || text.find_first_of("\t\r\n") != std::string::npos) {
        return true;
    }
    edn::Reader reader(text);
    const auto value = reader.next();
    if (!value || !*value || (*value)->kind == edn::Kind::Symbol) {
        return false;
    }
    const auto more = reader.next();
    return more && !*more;
}

} // namespace

std::size_t History::invoke(Operation operation)
{
    operation.invoked = m_positionCount++;
    operation.closed = Operation::never;
    operation.ending = OperationStatus::Unknown;
    operation.until = operation.at;
    m_operations.push_back(std::move(operation));
    return m_operations.size() - 1;
}

std::size_t History::invokeBefore(Operation operation)
{
    operation.invoked = 0;
    operation.closed = Operation::never;
    operation.ending = OperationStatus::Unknown;
    m_operations.push_back(std::move(operation));
    return m_operations.size() - 1;
}

void History::end(std::size_t place, OperationStatus ending, Instant at, Datum value)
{
    check(place < m_operations.size(), "an operation of this history");
    auto& operation = m_operations[place];
    check(operation.closed == Operation::never, "an operation ends once");
    operation.ending = ending;
    operation.until = at;
    const bool reads =
        operation.action == Action::Read || (operation.action == Action::Transaction && value);
    if (ending == OperationStatus::Ok && reads) {
        operation.value = std::move(value);
    }
    operation.closed = m_positionCount++;
}

void History::endMismatched(std::size_t place, Instant at, Datum found)
{
    end(place, OperationStatus::Ok, at);
    m_operations[place].missed = true;
    m_operations[place].found = std::move(found);
}

void History::addNemesisEvent(Instant at, std::string text)
{
    m_nemesisEvents.push_back({m_positionCount++, at, std::move(text)});
}

const Datum& History::initialOf(std::string_view key) const
{
    const auto found = m_initialByKey.find(key);
    return found != m_initialByKey.end() ? found->second : m_initial;
}

void History::setInitial(std::string_view key, Datum value)
{
    m_initialByKey.insert_or_assign(std::string(key), std::move(value));
}

void History::nameProcess(std::uint64_t process, std::string name)
{
    m_processNames[process] = std::move(name);
}

std::string History::nameOf(std::uint64_t process) const
{
    const auto found = m_processNames.find(process);
    return found != m_processNames.end() ? found->second : std::to_string(process);
}

std::string toDatum(std::string_view text)
{
    const bool negative = text.starts_with('-');
    const auto digits = text.substr(negative ? 1 : 0);
    const bool number = !digits.empty() && digits.size() <= 18
        && std::ranges::all_of(digits, [](char c) { return c >= '0' && c <= '9'; })
        && (digits[0] != '0' || (digits.size() == 1 && !negative));
    return number ? std::string(text) : edn::quoted(text);
}

std::string plainTextOf(std::string_view datum)
{
    if (!datum.starts_with('"')) {
        return std::string(datum);
    }
    const auto value = edn::Reader(datum).next();
    return value && *value ? (*value)->text : std::string(datum);
}

std::string displayText(const Datum& datum)
{
    constexpr std::size_t maximum = 100;
    constexpr std::size_t part = 40;
    if (!datum) {
        return "nothing";
    }
    auto text = plainTextOf(*datum);
    if (datum->view().starts_with('"') && needsQuotes(text)) {
        text = datum->str();
    }
    if (text.size() <= maximum) {
        return text;
    }
    auto end = std::string_view(text).substr(text.size() - part);
    while (!end.empty() && describe::utf8Length(end) == 0) {
        end.remove_prefix(1);
    }
    return std::string(describe::utf8Prefix(text, part)) + " … " + std::string(end);
}

std::string describe(const Operation& operation)
{
    auto text = operation.name.str();
    if (!operation.key.empty()) {
        text += " " + displayText(operation.key);
    }
    switch (operation.action) {
    case Action::Read:
        if (operation.ending == OperationStatus::Ok) {
            text += " gave " + displayText(operation.value);
        }
        break;
    case Action::Write:
    case Action::Append:
    case Action::Transaction:
        text += " " + displayText(operation.value);
        break;
    case Action::Cas:
        text += " " + displayText(operation.expected) + " " + displayText(operation.value);
        break;
    case Action::Delete:
    case Action::Acquire:
    case Action::Release:
    case Action::Other:
        break;
    }
    if (operation.missed) {
        text += " found " + displayText(operation.found);
    }
    return text;
}

} // namespace lightcone::analysis::history
