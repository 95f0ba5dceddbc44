#include "engine/analysis/history/jepsen/jepsen_log.h"

#include "engine/analysis/history/jepsen/action_names.h"
#include "engine/analysis/history/jepsen/edn_characters.h"

#include <algorithm>
#include <array>
#include <utility>

namespace lightcone::analysis::history {

namespace {

using edn::Kind;
using edn::Value;

/// The fields of an operation in a log line.
struct LoggedOperation
{
    std::string_view process;
    std::string_view type; ///< such as "invoke"
    std::string_view rest; ///< the function, the value and any error
};

/// Returns the operation in a log line, if there is one. The logger may have put its own fields
/// before the process, and tabs may have been replaced by spaces.
std::optional<LoggedOperation> operationIn(std::string_view line)
{
    constexpr std::string_view blanks = " \t";
    constexpr std::array<std::string_view, 4> types{":invoke", ":ok", ":fail", ":info"};
    std::string_view before;
    while (true) {
        line.remove_prefix(std::min(line.size(), line.find_first_not_of(blanks)));
        const auto word = line.substr(0, line.find_first_of(blanks));
        if (word.empty()) {
            return std::nullopt;
        }
        line.remove_prefix(word.size());
        const bool isProcess =
            before == ":nemesis" || (!before.empty() && std::ranges::all_of(before, edn::isDigit));
        if (isProcess && std::ranges::find(types, word) != types.end()) {
            return LoggedOperation{before, word.substr(1), line};
        }
        before = word;
    }
}

bool tellsValues(Action action)
{
    return action == Action::Read || action == Action::Transaction;
}

} // namespace

JepsenLog::JepsenLog(describe::TextSource source)
    : m_source(std::move(source))
{
}

bool JepsenLog::mayBeginWith(std::string_view text)
{
    const bool binary = text.contains('\0');
    std::optional<char> first; // the first character outside comments, except '[' and '('
    while (!text.empty()) {
        const auto line = text.substr(0, text.find('\n'));
        if (operationIn(line)) {
            return true;
        }
        const auto at = line.find_first_not_of(" \t\r,[(");
        if (!first && at != std::string_view::npos && line[at] != ';') {
            first = line[at];
        }
        text.remove_prefix(std::min(text.size(), line.size() + 1));
    }
    return !binary && first && *first != '{' && *first != '#';
}

bool JepsenLog::hasLoggerLine(std::string_view text)
{
    constexpr std::array<std::string_view, 5> levels{"DEBUG", "INFO", "WARN", "ERROR", "FATAL"};
    return std::ranges::any_of(levels,
                               [&](std::string_view level) { return text.contains(level); });
}

Result<std::optional<std::string_view>> JepsenLog::nextLine()
{
    auto end = m_text.find('\n', m_at);
    while (end == std::string::npos && !m_ended) {
        m_text.erase(0, m_at);
        const auto searched = m_text.size();
        m_at = 0;
        const auto more = m_source.read(m_text);
        if (!more) {
            return more.error();
        }
        m_ended = !*more;
        end = m_text.find('\n', searched);
    }
    if (m_at >= m_text.size()) {
        return std::optional<std::string_view>();
    }
    const auto size = std::min(end, m_text.size()) - m_at;
    auto line = std::string_view(m_text).substr(m_at, size);
    m_at += size + 1;
    ++m_line;
    if (line.ends_with('\r')) {
        line.remove_suffix(1);
    }
    return std::optional(line);
}

Result<std::optional<Value>> JepsenLog::next()
{
    while (true) {
        const auto line = nextLine();
        if (!line) {
            return line.error();
        }
        if (!*line) {
            return std::optional<Value>();
        }
        const auto logged = operationIn(**line);
        if (!logged) {
            continue;
        }
        Value map;
        map.kind = Kind::Map;
        map.line = m_line;
        map.column = 1;
        const auto add = [&](std::string_view key, Value value) {
            Value name{Kind::Keyword, std::string(key), {}, m_line, 1};
            value.line = m_line;
            map.children.push_back(std::move(name));
            map.children.push_back(std::move(value));
        };
        const bool nemesis = logged->process.starts_with(':');
        add("process",
            {nemesis ? Kind::Keyword : Kind::Integer,
             std::string(logged->process.substr(nemesis ? 1 : 0))});
        add("type", {Kind::Keyword, std::string(logged->type)});
        edn::Reader fields(logged->rest);
        for (const auto* key : {"f", "value"}) {
            // A field that is not valid EDN, such as an exception's text, is dropped. It is an
            // error only if the field is the result of a successful read or transaction.
            auto field = fields.next();
            if (!field && logged->type == "ok" && !nemesis && map.find("f") != nullptr
                && tellsValues(actionOf(map.find("f")->text))) {
                return fail("expected an EDN value as the result of this operation", m_line);
            }
            if (!field || !*field) {
                break;
            }
            add(key, std::move(**field));
        }
        return std::optional(std::move(map));
    }
}

} // namespace lightcone::analysis::history
