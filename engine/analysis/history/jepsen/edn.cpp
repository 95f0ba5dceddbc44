#include "engine/analysis/history/jepsen/edn.h"

#include "engine/analysis/history/jepsen/edn_characters.h"
#include "engine/describe/utf8.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::analysis::history::edn {

namespace {

/// The maximum lookahead of the parser.
constexpr std::size_t lookahead = 8;

} // namespace

const Value* Value::find(std::string_view keyword) const
{
    for (std::size_t i = 0; kind == Kind::Map && i + 1 < children.size(); i += 2) {
        const auto& key = children[i];
        if ((key.kind == Kind::Keyword || key.kind == Kind::Text) && key.text == keyword) {
            return &children[i + 1];
        }
    }
    return nullptr;
}

Reader::Reader(std::string_view text)
    : m_text(text)
{
}

Reader::Reader(describe::TextSource source)
    : m_source(std::move(source))
{
}

/// Runs a parsing step. If the step came close to the end of the buffer, reads more input and
/// repeats the step.
template <class Step>
auto Reader::runWithRefill(Step step) -> decltype(step())
{
    while (true) {
        const auto before = m_position;
        auto result = step();
        if (!m_source || m_text.size() - m_position.at >= lookahead) {
            return result;
        }
        m_position = before;
        if (auto filled = refillBuffer(); !filled) {
            return filled.error();
        }
    }
}

/// Discards the parsed text and reads more input. The unparsed text is at least doubled, so that a
/// long value is not parsed again too often.
Result<void> Reader::refillBuffer()
{
    m_buffer.erase(0, m_position.at);
    m_position.at = 0;
    const auto expected = 2 * m_buffer.size() + describe::TextSource::blockSize;
    while (m_source && m_buffer.size() < expected) {
        const auto more = m_source->read(m_buffer);
        if (!more) {
            return more.error();
        }
        if (!*more) {
            m_source.reset();
        }
    }
    m_text = m_buffer;
    return {};
}

char Reader::peek(std::size_t ahead) const
{
    return m_position.at + ahead < m_text.size() ? m_text[m_position.at + ahead] : '\0';
}

char Reader::takeChar()
{
    const char c = m_text[m_position.at++];
    if (c == '\n') {
        ++m_position.line;
        m_position.column = 1;
    } else if ((static_cast<unsigned char>(c) & 0xC0U) != 0x80U) {
        ++m_position.column;
    }
    return c;
}

Value Reader::startValue(Kind kind) const
{
    Value value;
    value.kind = kind;
    value.line = m_position.line;
    value.column = m_position.column;
    return value;
}

Error Reader::errorHere(std::string message) const
{
    return fail(std::move(message), m_position.line, m_position.column);
}

std::string Reader::describeNext() const
{
    if (atEnd()) {
        return "found the end of the text";
    }
    const auto rest = m_text.substr(m_position.at);
    const auto size = describe::utf8Length(rest);
    if (size == 0) {
        return "found a byte that is not UTF-8";
    }
    return peek() == '\n' || peek() == '\r' ? "found the end of the line"
                                            : "found '" + std::string(rest.substr(0, size)) + "'";
}

/// EDN treats commas as whitespace. In JSON, colons are skipped too, because they only separate a
/// key from its value.
bool Reader::isSpace(char c) const
{
    return c == ' ' || c == '\t' || c == '\n' || c == '\r' || c == '\f' || c == ','
        || (m_json && c == ':');
}

/// Returns whether the character ends a number, keyword or symbol.
bool Reader::isDelimiter(char c) const
{
    return isSpace(c) || std::string_view("()[]{}\";\\").find(c) != std::string_view::npos;
}

/// Skips spaces, comments and discarded values. Returns whether anything is left.
Result<bool> Reader::skip(int depth)
{
    while (!atEnd()) {
        if (isSpace(peek())) {
            takeChar();
        } else if (peek() == ';') {
            while (!atEnd() && peek() != '\n') {
                takeChar();
            }
        } else if (peek() == '#' && peek(1) == '_') {
            takeChar();
            takeChar();
            if (auto discarded = read(depth + 1); !discarded) {
                return discarded.error();
            }
        } else {
            return true;
        }
    }
    return false;
}

Result<void> Reader::enterSequence()
{
    if (const auto entered = runWithRefill([&] { return openSequence(); }); !entered) {
        return entered.error();
    }
    if (m_source) {
        if (const auto filled = refillBuffer(); !filled) {
            return filled.error();
        }
    }
    m_json = startsWithJson();
    return {};
}

Result<void> Reader::openSequence()
{
    const auto more = skip(0);
    if (!more) {
        return more.error();
    }
    if (*more && (peek() == '[' || peek() == '(')) {
        m_position.close = takeChar() == '[' ? ']' : ')';
        if (const auto first = skip(0); !first) {
            return first.error();
        }
    }
    return {};
}

/// Returns whether a JSON object follows, which is recognised by a string key and a colon. A colon
/// that begins an EDN keyword, as in {"a" :b}, does not count.
bool Reader::startsWithJson() const
{
    constexpr std::string_view blanks = " \t\r\n";
    const auto rest = m_text.substr(std::min(m_position.at, m_text.size()));
    const auto key = rest.find_first_not_of(blanks, 1);
    if (!rest.starts_with('{') || key == std::string_view::npos || rest[key] != '"') {
        return false;
    }
    const auto end = rest.find('"', key + 1);
    const auto colon =
        end == std::string_view::npos ? end : rest.find_first_not_of(blanks, end + 1);
    if (colon == std::string_view::npos || rest[colon] != ':') {
        return false;
    }
    const char next = colon + 1 < rest.size() ? rest[colon + 1] : ' ';
    return colon == end + 1 || isDelimiter(next) || isDigit(next) || next == '-';
}

Result<std::optional<Value>> Reader::next()
{
    return runWithRefill([&] { return readNext(); });
}

Result<std::optional<Value>> Reader::readNext()
{
    const auto more = skip(0);
    if (!more) {
        return more.error();
    }
    if (m_position.close != 0 && !m_position.ended) {
        if (!*more) {
            return errorHere(
                fmt::format("expected '{}' at the end of the history, found the end of the text",
                            m_position.close));
        }
        if (peek() == m_position.close) {
            takeChar();
            m_position.ended = true;
            return readNext();
        }
    }
    if (!*more) {
        return std::optional<Value>();
    }
    if (m_position.ended) {
        return errorHere(
            fmt::format("expected nothing after the end of the history, {}", describeNext()));
    }
    auto value = read(0);
    if (!value) {
        return value.error();
    }
    return std::optional(std::move(*value));
}

Result<Value> Reader::read(int depth)
{
    if (depth > maxDepth) {
        return errorHere(fmt::format("expected values nested at most {} levels deep", maxDepth));
    }
    const auto more = skip(depth);
    if (!more) {
        return more.error();
    }
    if (!*more) {
        return errorHere("expected a value, found the end of the text");
    }
    switch (peek()) {
    case '(':
        return readSequence(Kind::List, ')', depth);
    case '[':
        return readSequence(Kind::Vector, ']', depth);
    case '{':
        return readSequence(Kind::Map, '}', depth);
    case '"':
        return readText();
    case '\\':
        return readCharacter();
    case '#':
        return readDispatch(depth);
    default:
        return readWord();
    }
}

/// Reads a value that begins with #: a set, a symbolic number such as ##NaN, a namespaced map, or a
/// tagged value.
Result<Value> Reader::readDispatch(int depth)
{
    if (peek(1) == '{') {
        takeChar();
        return readSequence(Kind::Set, '}', depth);
    }
    if (peek(1) == '#') {
        auto value = startValue(Kind::Real);
        value.text = word();
        if (value.text != "##NaN" && value.text != "##Inf" && value.text != "##-Inf") {
            return fail(fmt::format("expected ##NaN, ##Inf or ##-Inf, found '{}'",
                                    describe::asUtf8(value.text)),
                        value.line, value.column);
        }
        return value;
    }
    return peek(1) == ':' ? readNamespaced(depth) : readTagged(depth);
}

Result<Value> Reader::readTagged(int depth)
{
    auto value = startValue(Kind::Tagged);
    takeChar();
    value.text = word();
    const char first = value.text.empty() ? '\0' : value.text.front();
    if (!isName(value.text) || first == '\0' || isDigit(first)) {
        return fail(
            fmt::format("expected a tag after '#', found '{}'", describe::asUtf8(value.text)),
            value.line, value.column);
    }
    auto tagged = read(depth + 1);
    if (!tagged) {
        return tagged.error();
    }
    value.children.push_back(std::move(*tagged));
    return value;
}

/// Reads a namespaced map, as Clojure prints it: #:name{:a 1} means {:name/a 1}.
Result<Value> Reader::readNamespaced(int depth)
{
    takeChar();
    takeChar();
    const std::string space(word());
    if (space.empty() || space[0] == ':' || !isName(space) || peek() != '{') {
        return errorHere(fmt::format("expected a map after the namespace '#:{}', {}",
                                     describe::asUtf8(space), describeNext()));
    }
    auto map = readSequence(Kind::Map, '}', depth);
    for (std::size_t i = 0; map && i < map->children.size(); i += 2) {
        auto& key = map->children[i];
        if (key.kind == Kind::Keyword && !key.text.contains('/')) {
            key.text = space + "/" + key.text;
        }
    }
    return map;
}

Result<Value> Reader::readSequence(Kind kind, char close, int depth)
{
    auto value = startValue(kind);
    takeChar();
    while (true) {
        const auto more = skip(depth + 1);
        if (!more) {
            return more.error();
        }
        if (!*more) {
            return errorHere(
                fmt::format("expected '{}' to close the bracket at line {}, column {}, "
                            "found the end of the text",
                            close, value.line, value.column));
        }
        if (peek() == close) {
            break;
        }
        if (peek() == ')' || peek() == ']' || peek() == '}') {
            return errorHere(fmt::format("expected '{}' or a value, {}", close, describeNext()));
        }
        auto child = read(depth + 1);
        if (!child) {
            return child.error();
        }
        value.children.push_back(std::move(*child));
    }
    if (kind == Kind::Map && value.children.size() % 2 != 0) {
        return errorHere("expected a value for the map's last key, found '}'");
    }
    takeChar();
    return value;
}

} // namespace lightcone::analysis::history::edn
