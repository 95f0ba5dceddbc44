#include "engine/real/logs/input/json_line.h"

#include "engine/real/logs/input/input.h"

#include <boost/json/parse.hpp>

namespace lightcone::real::logs {
namespace {

class JsonLineWalker
{
public:
    JsonLineWalker(std::string_view text, const JsonVisitor& visit)
        : m_text(text)
        , m_visit(visit)
    {
    }

    bool whole() { return take('{') && members('}', 1) && (peek(), m_at == m_text.size()); }

private:
    /// Skips blanks and returns the next character, or 0 at the end of the text.
    char peek()
    {
        while (m_at < m_text.size() && (m_text[m_at] == ' ' || m_text[m_at] == '\t')) {
            ++m_at;
        }
        return m_at < m_text.size() ? m_text[m_at] : '\0';
    }

    bool take(char letter)
    {
        const bool found = peek() == letter;
        m_at += found ? 1 : 0;
        return found;
    }

    bool restOfString()
    {
        for (; m_at < m_text.size() && m_text[m_at] != '"'; ++m_at) {
            m_at += m_text[m_at] == '\\' ? 1 : 0;
        }
        return m_at++ < m_text.size();
    }

    bool key()
    {
        if (!take('"')) {
            return false;
        }
        const auto begin = m_at - 1;
        if (!restOfString()) {
            return false;
        }
        std::string room;
        m_path += unquoteJson(m_text.substr(begin, m_at - begin), room);
        return take(':');
    }

    bool members(char closing, std::size_t depth)
    {
        if (depth > limits::nesting) {
            return false;
        }
        if (take(closing)) {
            return true;
        }
        const auto outer = m_path.size();
        for (std::size_t index = 0;; ++index) {
            m_path += depth > 1 ? "." : "";
            if (closing == ']') {
                m_path += std::to_string(index);
            }
            if ((closing == '}' && !key()) || !value(depth)) {
                return false;
            }
            m_path.resize(outer);
            if (!take(',')) {
                return take(closing);
            }
        }
    }

    bool word()
    {
        const auto begin = m_at;
        const auto isPart = [](char letter) {
            return (letter >= '0' && letter <= '9') || (letter >= 'a' && letter <= 'z')
                || letter == '.' || letter == '-' || letter == '+' || letter == 'E';
        };
        while (m_at < m_text.size() && isPart(m_text[m_at])) {
            ++m_at;
        }
        return m_at > begin;
    }

    bool value(std::size_t depth)
    {
        peek();
        const auto begin = m_at;
        const bool read = take('"') ? restOfString()
            : take('{')             ? members('}', depth + 1)
            : take('[')             ? members(']', depth + 1)
                                    : word();
        if (read) {
            m_visit(m_path, m_text.substr(begin, m_at - begin));
        }
        return read;
    }

    std::string_view m_text;
    const JsonVisitor& m_visit;
    std::size_t m_at = 0;
    std::string m_path;
};

} // namespace

bool visitJsonObject(std::string_view text, const JsonVisitor& visit)
{
    return JsonLineWalker(text, visit).whole();
}

std::string_view unquoteJson(std::string_view written, std::string& room)
{
    if (written.size() < 2 || written.front() != '"') {
        return written;
    }
    if (written.contains('\\')) {
        boost::system::error_code problem;
        const auto value = boost::json::parse(written, problem);
        if (!problem && value.is_string()) {
            room.assign(value.get_string().data(), value.get_string().size());
            return room;
        }
    }
    return written.substr(1, written.size() - 2);
}

std::string_view compactJson(std::string_view text, std::string& room)
{
    room.resize(text.size());
    auto* end = room.data();
    bool isQuoted = false;
    bool isEscaped = false;
    for (const char letter : text) {
        *end = letter;
        end += isQuoted || (letter != ' ' && letter != '\t') ? 1 : 0;
        isQuoted = isQuoted != (letter == '"' && !isEscaped);
        isEscaped = letter == '\\' && !isEscaped;
    }
    return {room.data(), end};
}

std::size_t findJsonObject(std::string_view text, std::string_view key)
{
    for (auto at = text.find('{'); at != text.npos; at = text.find('{', at + 1)) {
        const auto first = text.find_first_not_of(" \t", at + 1);
        if (first != text.npos && text.substr(first).starts_with(key)) {
            return at;
        }
    }
    return text.npos;
}

} // namespace lightcone::real::logs
