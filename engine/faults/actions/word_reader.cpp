#include "engine/faults/actions/word_reader.h"

#include "engine/core/ascii.h"
#include "engine/describe/words.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

namespace lightcone::faults::actions {

bool isDigit(char c)
{
    return c >= '0' && c <= '9';
}

bool isNumber(std::string_view word)
{
    return !word.empty() && word.find_first_of("0123456789") != std::string_view::npos
        && word.find_first_not_of("0123456789.", word.front() == '+' || word.front() == '-' ? 1 : 0)
        == std::string_view::npos;
}

bool isTimeUnit(std::string_view word)
{
    constexpr std::array units{"ns", "us", "µs", "ms", "s", "m", "min"};
    return std::ranges::find(units, word) != units.end();
}

bool isName(std::string_view word)
{
    const auto fits = [](char c) {
        const auto byte = static_cast<unsigned char>(c);
        return ascii::isAlnum(byte) || c == '_' || c == '-' || c == '.' || byte >= 0x80;
    };
    return !word.empty() && !isDigit(word.front()) && word.front() != '-' && word.front() != '.'
        && std::ranges::all_of(word, fits);
}

SourcePosition Setting::positionAt(std::size_t offset) const
{
    const std::string_view text = rawValue.text;
    std::size_t at = 0;
    if (text.starts_with('"')) {
        at = 1;
        for (std::size_t i = 0; i < offset && at < text.size(); ++i) {
            const bool escaped = text[at] == '\\' && at + 1 < text.size();
            at += !escaped ? 1 : text[at + 1] == 'x' ? 4 : 2;
        }
    } else {
        at = offset;
    }
    return rawValue.positionAt(at);
}

SourcePosition WordReader::sourcePosition(std::size_t back) const
{
    const auto at = m_next - back;
    return m_line->source.positionAt(at < m_line->words.size() ? m_line->words[at].begin
                                                               : m_line->source.text.size());
}

void WordReader::throwError(std::string message, SourcePosition where) const
{
    throw fail(std::move(message), where.line, where.column);
}

void WordReader::throwExpected(std::string_view what) const
{
    const auto found = atEnd()
        ? std::string("the end of the line")
        : "'" + std::string(peek().substr(0, 40)) + "'" + continuationHint(m_next);
    throwError("expected " + std::string(what) + ", found " + found, sourcePosition());
}

/// Returns a hint if the word begins a continuation line, because users may indent a line only for
/// layout.
std::string WordReader::continuationHint(std::size_t index) const
{
    return m_line->beginsContinuation(index) ? ": an indented line continues the line above it"
                                             : "";
}

void WordReader::expectEnd(std::string_view orWhat) const
{
    if (!atEnd()) {
        throwExpected(orWhat.empty() ? "the end of the line"
                                     : std::string(orWhat) + " or the end of the line");
    }
}

SourceText WordReader::readUpTo(std::size_t last, std::string_view expected)
{
    if (last <= m_next) {
        throwExpected(expected);
    }
    auto piece = m_line->part(m_line->words[m_next].begin, m_line->words[last - 1].end);
    m_next = last;
    return piece;
}

Duration WordReader::readDuration(std::string_view example)
{
    const auto where = sourcePosition();
    const auto word = take(example);
    if (isNumber(word) && isTimeUnit(peek())) {
        return durationOf(std::string(word) + std::string(take(example)), where);
    }
    return durationOf(word, where);
}

Duration WordReader::readNonNegativeDuration(std::string_view example)
{
    const auto where = sourcePosition();
    const auto time = readDuration(example);
    if (time < Duration::zero()) {
        throwError("expected a duration of at least 0s, found '" + toScenarioText(time) + "'",
                   where);
    }
    return time;
}

Duration WordReader::readPositiveDuration(std::string_view example)
{
    const auto where = sourcePosition();
    const auto time = readDuration(example);
    if (time <= Duration::zero()) {
        throwError("expected a duration greater than 0", where);
    }
    return time;
}

Duration WordReader::durationOf(std::string_view word, SourcePosition where) const
{
    auto parsed = parseDuration(word);
    if (!parsed) {
        throwError(parsed.error().message, where);
    }
    return *parsed;
}

std::string WordReader::readQuotedText(std::string_view expected)
{
    const auto where = sourcePosition();
    const auto word = take(expected);
    if (!word.starts_with('"')) {
        throwError("expected " + std::string(expected) + " in quotes, found '"
                       + std::string(word.substr(0, 40)) + "'",
                   where);
    }
    return unquoted(word, where);
}

std::string WordReader::unquoted(std::string_view word, SourcePosition where) const
{
    std::string out;
    std::size_t wrongAt = 0;
    const auto length = describe::readQuoted(word, out, wrongAt);
    if (length == 0) {
        throwError("this string has an unknown escape: expected \\\", \\\\, \\n, \\t or \\xNN",
                   {where.line, where.column + wrongAt});
    }
    if (length != word.size()) {
        throwError("expected a space after the closing quote", {where.line, where.column + length});
    }
    return out;
}

EventId WordReader::readEventId(std::string_view expected)
{
    const auto where = sourcePosition();
    const auto word = take(expected);
    std::uint64_t value = 0;
    const auto* end = word.data() + word.size();
    if (word.size() < 2 || word.front() != '#'
        || std::from_chars(word.data() + 1, end, value) != std::from_chars_result{end, {}}) {
        throwError("expected " + std::string(expected) + ", found '"
                       + std::string(word.substr(0, 40)) + "'",
                   where);
    }
    return EventId(value);
}

NodeReference WordReader::readNodeReference()
{
    const auto where = sourcePosition();
    constexpr std::string_view expected = "a node, a role or a query in parentheses";
    const auto index = m_next;
    const auto word = take(expected);
    const auto& bounds = m_line->words[index];
    if (word.front() == '(' && word.back() == ')') {
        auto piece = m_line->part(bounds.begin + 1, bounds.end - 1);
        if (piece.text.find_first_not_of(' ') == std::string::npos) {
            throwError("expected a query between the parentheses", where);
        }
        return {std::move(piece), true};
    }
    if (!isName(word)) {
        throwError("expected " + std::string(expected) + ", found '"
                       + std::string(word.substr(0, 40)) + "'",
                   where);
    }
    return {m_line->part(bounds.begin, bounds.end), false};
}

Setting WordReader::readSetting(std::string_view expected)
{
    const auto where = sourcePosition();
    const auto& bounds = m_line->words[std::min(m_next, m_line->words.size() - 1)];
    const auto word = take(expected);
    const auto equals = word.find('=');
    if (equals == std::string_view::npos || !isName(word.substr(0, equals))) {
        throwError("expected " + std::string(expected) + ", found '"
                       + std::string(word.substr(0, 40)) + "'" + continuationHint(m_next - 1),
                   where);
    }
    Setting setting{
        std::string(word.substr(0, equals)),
        {},
        where,
        {where.line, where.column + equals + 1},
        m_line->part(bounds.begin + equals + 1, bounds.end),
    };
    const auto value = word.substr(equals + 1);
    if (value.empty()) {
        throwError("expected a value after '='", setting.valuePosition);
    }
    setting.value =
        value.starts_with('"') ? unquoted(value, setting.valuePosition) : std::string(value);
    if (isNumber(value) && isTimeUnit(peek())) {
        const auto unit = m_next;
        setting.value += take(expected); // the unit is a separate word, as in "latency=5 ms"
        setting.rawValue = m_line->part(bounds.begin + equals + 1, m_line->words[unit].end);
    }
    return setting;
}

std::vector<Setting> WordReader::readSettings(std::string_view expected)
{
    std::vector<Setting> all;
    while (!atEnd()) {
        all.push_back(readSetting(expected));
        for (std::size_t i = 0; i + 1 < all.size(); ++i) {
            if (all[i].key == all.back().key) {
                throwError("'" + all.back().key + "' is given twice", all.back().position);
            }
        }
    }
    return all;
}

void separateArrows(LogicalLine& sentence)
{
    const auto verbAt = sentence.word(0) == "at" ? std::size_t{2} : std::size_t{0};
    bool namesLinks = false;
    for (auto i = verbAt; i < std::min(verbAt + 2, sentence.words.size()); ++i) {
        const auto verb = sentence.word(i);
        namesLinks = namesLinks || verb == "cut" || verb == "heal" || verb == "close"
            || verb == "link" || verb == "say" || verb == "ask" || verb == "end";
    }
    if (!namesLinks) {
        return;
    }
    std::vector<LogicalLine::Word> words;
    bool inChoices = false;
    for (const auto& word : sentence.words) {
        const std::string_view text(sentence.source.text);
        const auto arrow = text.substr(word.begin, word.end - word.begin).find("->");
        const char first = text[word.begin];
        inChoices = inChoices || text.substr(word.begin, word.end - word.begin) == "choices";
        if (arrow == std::string_view::npos || first == '(' || first == '"' || inChoices) {
            words.push_back(word);
            continue;
        }
        const auto at = word.begin + arrow;
        for (const auto& part : {LogicalLine::Word{word.begin, at}, LogicalLine::Word{at, at + 2},
                                 LogicalLine::Word{at + 2, word.end}}) {
            if (part.begin < part.end) {
                words.push_back(part);
            }
        }
    }
    sentence.words = std::move(words);
}

} // namespace lightcone::faults::actions
