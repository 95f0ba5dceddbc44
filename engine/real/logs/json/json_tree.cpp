#include "engine/real/logs/json/json_tree.h"

#include "engine/describe/utf8.h"
#include "engine/real/logs/input/input.h"

#include <boost/json/parse.hpp>

#include <charconv>
#include <fmt/format.h>

namespace lightcone::real::logs {

Json::Kind Json::kind() const
{
    return m_tree != nullptr ? m_tree->m_tokens[m_index].kind : Kind::None;
}

bool Json::isComplete() const
{
    return m_tree != nullptr && m_tree->m_tokens[m_index].whole;
}

Json Json::operator[](std::string_view name) const
{
    for (const auto member : isObject() ? *this : Json()) {
        if (member.name() == name) {
            return member;
        }
    }
    return {};
}

std::string_view Json::name() const
{
    if (m_tree == nullptr) {
        return {};
    }
    const auto& token = m_tree->m_tokens[m_index];
    return {m_tree->m_text.data() + token.nameBegin, token.nameEnd - token.nameBegin};
}

std::string_view Json::raw() const
{
    if (!*this) {
        return {};
    }
    const auto& token = m_tree->m_tokens[m_index];
    return {m_tree->m_text.data() + token.begin, token.end - token.begin};
}

std::string Json::text() const
{
    const auto written = raw();
    if (kind() == Kind::Text && written.contains('\\')) {
        boost::system::error_code error;
        const auto value = boost::json::parse({written.data() - 1, written.size() + 2}, error);
        if (!error) {
            return std::string(value.get_string());
        }
    }
    return std::string(written);
}

std::optional<std::uint64_t> Json::number() const
{
    const auto digits = raw();
    std::uint64_t number = 0;
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), number);
    return error == std::errc() && end == digits.data() + digits.size() ? std::optional(number)
                                                                        : std::nullopt;
}

std::uint32_t Json::line() const
{
    return m_tree != nullptr ? m_tree->m_tokens[m_index].line : 0;
}

std::uint32_t Json::lastLine() const
{
    return m_tree != nullptr ? m_tree->m_tokens[m_index].lastLine : 0;
}

Json Json::begin() const
{
    return m_tree != nullptr ? Json(m_tree, m_index + 1) : Json();
}

Json Json::end() const
{
    return m_tree != nullptr ? Json(m_tree, m_tree->m_tokens[m_index].next) : Json();
}

Json& Json::operator++()
{
    return *this = end();
}

Result<Json> JsonTree::read(std::string_view text, std::uint32_t line)
{
    m_tokens.clear();
    m_text = text.substr(0, limits::bytes);
    m_at = 0;
    m_line = line;
    m_expected = {};
    readValue({}, 0);
    if (!m_expected.empty()) {
        const auto found = describe::utf8Prefix(rest().substr(0, rest().find('\n')), 20);
        return fail(fmt::format("expected {} in JSON, found '{}'", m_expected, found), m_line);
    }
    if (m_tokens.empty()) {
        return fail("expected a value in JSON, found the end", m_line);
    }
    skipBlanks();
    return Json(this, 0);
}

bool JsonTree::expect(std::string_view what)
{
    m_expected = what;
    return false;
}

bool JsonTree::skipBlanks()
{
    for (; m_at < m_text.size(); ++m_at) {
        const char c = m_text[m_at];
        if (c != ' ' && c != '\n' && c != '\t' && c != '\r') {
            return true;
        }
        m_line += c == '\n' ? 1 : 0;
    }
    return false;
}

bool JsonTree::readText(std::uint32_t& begin, std::uint32_t& end)
{
    begin = ++m_at;
    for (bool escaped = false; m_at < m_text.size(); ++m_at) {
        const char c = m_text[m_at];
        if (c == '\n') {
            return m_at + 1 < m_text.size() && expect("the end of a string");
        }
        if (c == '"' && !escaped) {
            end = m_at++;
            return true;
        }
        escaped = c == '\\' && !escaped;
    }
    return false;
}

bool JsonTree::readWord(Token& token)
{
    auto end = std::size_t{m_at};
    while (end < m_text.size() && m_text[end] > ' ' && m_text[end] != ',' && m_text[end] != '}'
           && m_text[end] != ']') {
        ++end;
    }
    const auto word = m_text.substr(m_at, end - m_at);
    if (end == m_text.size()) {
        m_at = static_cast<std::uint32_t>(end);
        return false;
    }
    if (word == "null") {
        token.kind = Json::Kind::Null;
    } else if (word == "true" || word == "false") {
        token.kind = Json::Kind::Boolean;
    } else if (!word.empty() && word.find_first_not_of("0123456789-+.eE") == std::string::npos) {
        token.kind = Json::Kind::Number;
    } else {
        return expect("a value");
    }
    token.end = m_at = static_cast<std::uint32_t>(end);
    return true;
}

bool JsonTree::readValue(Token token, std::size_t depth)
{
    static_assert(limits::nesting == 64 && maxValues == 50'000'000);
    if (!skipBlanks()) {
        return false;
    }
    if (m_tokens.size() >= maxValues) {
        return expect("at most 50 million values");
    }
    const char first = m_text[m_at];
    const auto index = m_tokens.size();
    token.begin = m_at;
    token.line = m_line;
    bool whole = true;
    if (first == '{' || first == '[') {
        if (depth >= limits::nesting) {
            return expect("at most 64 levels");
        }
        token.kind = first == '{' ? Json::Kind::Object : Json::Kind::Array;
        m_tokens.push_back(token);
        whole = readChildren(first == '{' ? '}' : ']', depth + 1);
        m_tokens[index].end = m_at;
    } else {
        token.kind = Json::Kind::Text;
        if (!(first == '"' ? readText(token.begin, token.end) : readWord(token))) {
            return false;
        }
        m_tokens.push_back(token);
    }
    m_tokens[index].next = static_cast<std::uint32_t>(m_tokens.size());
    m_tokens[index].lastLine = m_line;
    m_tokens[index].whole = whole;
    return whole;
}

bool JsonTree::readChildren(char close, std::size_t depth)
{
    ++m_at;
    for (bool first = true; skipBlanks(); first = false) {
        if (m_text[m_at] == close) {
            ++m_at;
            return true;
        }
        if (!first && m_text[m_at] != ',') {
            return expect(close == '}' ? "',' or '}'" : "',' or ']'");
        }
        m_at += first ? 0 : 1;
        Token child;
        if (close == '}') {
            if (!skipBlanks() || (m_text[m_at] != '"' && !expect("a name in quotes"))
                || !readText(child.nameBegin, child.nameEnd) || !skipBlanks()
                || (m_text[m_at] != ':' && !expect("':'"))) {
                return false;
            }
            ++m_at;
        }
        if (!readValue(child, depth)) {
            return false;
        }
    }
    return false;
}

} // namespace lightcone::real::logs
