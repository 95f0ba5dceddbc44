#include "engine/faults/actions/logical_line.h"

#include "engine/faults/actions/word_reader.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <optional>
#include <utility>

namespace lightcone::faults::actions {
namespace {

constexpr std::string_view blanks = " \t";

/// A typographic character that word processors insert, and its ASCII equivalent. Each replacement
/// is one character, so that column numbers stay correct.
struct SmartPunctuation
{
    std::string_view typed;
    char meant;
};
constexpr std::array typographic{
    SmartPunctuation{"\u201C", '"'}, SmartPunctuation{"\u201D", '"'},
    SmartPunctuation{"\u201E", '"'}, SmartPunctuation{"\u00A0", ' '},
    SmartPunctuation{"\u2002", ' '}, SmartPunctuation{"\u2003", ' '},
    SmartPunctuation{"\u2009", ' '}, SmartPunctuation{"\u202F", ' '},
    SmartPunctuation{"\u3000", ' '}, SmartPunctuation{"\u2212", '-'},
};

const SmartPunctuation* typographicAt(std::string_view text, std::size_t at)
{
    if (static_cast<unsigned char>(text[at]) < 0x80U) {
        return nullptr;
    }
    const auto rest = text.substr(at);
    const auto found = std::ranges::find_if(
        typographic, [&](const SmartPunctuation& each) { return rest.starts_with(each.typed); });
    return found == typographic.end() ? nullptr : &*found;
}

bool isBlank(char c)
{
    return c == ' ' || c == '\t';
}

std::size_t codePoints(std::string_view text)
{
    return static_cast<std::size_t>(std::ranges::count_if(
        text, [](char c) { return (static_cast<unsigned char>(c) & 0xC0) != 0x80; }));
}

char closing(char opening)
{
    return opening == '(' ? ')' : opening == '[' ? ']' : '}';
}

/// Joins physical lines to logical ones, byte by byte.
class LineJoiner
{
public:
    std::optional<Error> line(std::string_view line)
    {
        ++m_line;
        m_text = line;
        const auto first = line.find_first_not_of(blanks);
        if (first == std::string_view::npos) {
            return std::nullopt; // blank lines are skipped even inside a multi-line quoted text
        }
        if (line[first] == '#' && !m_quote) {
            comment(line.substr(first + 1));
            return std::nullopt;
        }
        if (auto wrong = attachLine(first)) {
            return wrong;
        }
        return scan(first);
    }

    Result<LogicalLines> finish()
    {
        if (m_quote) {
            return unclosedQuote();
        }
        if (!m_open.empty()) {
            const auto [bracket, where] = m_open.back();
            return fail(fmt::format("this '{}' is never closed", bracket), where.line,
                        where.column);
        }
        close();
        return LogicalLines{std::move(m_sentences), std::move(m_opening),
                            std::move(m_laterComments)};
    }

private:
    struct OpenBracket
    {
        char bracket;
        SourcePosition where;
    };

    void comment(std::string_view text)
    {
        // The header, with the title and the summary, is the first block of consecutive comment
        // lines.
        const bool opens = m_sentences.empty() && !m_current
            && (m_opening.empty() || m_line == m_opening.back().number + 1);
        (opens ? m_opening : m_laterComments).emplace_back(parseCommentLine(text)).number = m_line;
    }

    /// Starts a logical line, or continues the current one, with the physical line whose first
    /// non-blank byte is at `first`.
    std::optional<Error> attachLine(std::size_t first)
    {
        const bool goesOn = first > 0 || !m_open.empty();
        if (m_quote && first == 0) {
            return unclosedQuote();
        }
        if (goesOn && !m_current) {
            return fail("this line is indented, but there is no line above it to continue", m_line,
                        first + 1);
        }
        if (!goesOn) {
            close();
            m_current.emplace();
        } else {
            m_current->source.text += ' ';
        }
        m_current->source.segments.push_back(
            {m_current->source.text.size(),
             SourcePosition{m_line, codePoints(m_text.substr(0, first)) + 1}});
        return std::nullopt;
    }

    std::optional<Error> scan(std::size_t first)
    {
        for (auto i = first; i < m_text.size(); ++i) {
            char c = m_text[i];
            if (const auto* typed = typographicAt(m_text, i); typed != nullptr && means(*typed)) {
                m_curly = !m_quote && typed->meant == '"';
                c = typed->meant;
                i += typed->typed.size() - 1;
            }
            if (m_quote) {
                if (c == '\\' && i + 1 < m_text.size()) {
                    put(c);
                    put(m_text[++i]);
                    continue;
                }
                if (c == '"') {
                    m_quote.reset();
                }
            } else if (c == '#' && isBlank(m_text[i - 1])
                       && (i + 1 == m_text.size() || !isDigit(m_text[i + 1]))) {
                break;
            } else if (c == '"') {
                m_quote = here(i);
            } else if (auto wrong = bracket(c, i)) {
                return wrong;
            }
            put(c);
        }
        auto& text = m_current->source.text;
        while (!text.empty() && isBlank(text.back())) {
            text.pop_back();
        }
        if (text.size() > maxLineBytes) {
            return fail("this line is too long: at most " + std::to_string(maxLineBytes) + " bytes",
                        m_line, 1);
        }
        return std::nullopt;
    }

    std::optional<Error> bracket(char c, std::size_t at)
    {
        if (c == '(' || c == '[' || c == '{') {
            m_open.push_back({c, here(at)});
            if (m_open.size() > maxBracketDepth) {
                return fail("brackets are nested too deeply: at most "
                                + std::to_string(maxBracketDepth),
                            m_line, here(at).column);
            }
        } else if (c == ')' || c == ']' || c == '}') {
            if (m_open.empty() || closing(m_open.back().bracket) != c) {
                return fail(m_open.empty() ? fmt::format("this '{}' has no opening bracket", c)
                                           : fmt::format("found '{}' where '{}' was expected", c,
                                                         closing(m_open.back().bracket)),
                            m_line, here(at).column);
            }
            m_open.pop_back();
        }
        return std::nullopt;
    }

    /// Returns true if the typographic character should be replaced. Inside a quoted text it is
    /// kept, unless it closes a text that a typographic quote opened.
    [[nodiscard]] bool means(const SmartPunctuation& typed) const
    {
        return !m_quote || (m_curly && typed.meant == '"');
    }

    void put(char c) { m_current->source.text += c == '\t' && !m_quote ? ' ' : c; }

    [[nodiscard]] SourcePosition here(std::size_t at) const
    {
        return {m_line, codePoints(m_text.substr(0, at)) + 1};
    }

    [[nodiscard]] Error unclosedQuote() const
    {
        return fail("this string has no closing quote on this line or on the indented lines below",
                    m_quote->line, m_quote->column);
    }

    void close();

    std::size_t m_line = 0;
    std::string_view m_text{};
    std::optional<LogicalLine> m_current{};
    std::optional<SourcePosition> m_quote{};
    bool m_curly = false; ///< true if a typographic quote opened the current quoted text
    std::vector<OpenBracket> m_open{};
    std::vector<LogicalLine> m_sentences{};
    std::vector<CommentLine> m_opening{};
    std::vector<CommentLine> m_laterComments{};
};

void cutIntoWords(LogicalLine& sentence)
{
    const std::string_view text = sentence.source.text;
    std::size_t depth = 0;
    bool quoted = false;
    bool inside = false;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const char c = text[i];
        if (!inside && !isBlank(c)) {
            sentence.words.push_back({i, text.size()});
            inside = true;
        }
        if (quoted) {
            i += c == '\\' ? 1 : 0;
            quoted = c != '"';
        } else if (c == '"') {
            quoted = true;
        } else if (c == '(' || c == '[' || c == '{') {
            ++depth;
        } else if (c == ')' || c == ']' || c == '}') {
            --depth;
        } else if (inside && isBlank(c) && depth == 0) {
            sentence.words.back().end = i;
            inside = false;
        }
    }
}

void LineJoiner::close()
{
    if (m_current) {
        cutIntoWords(*m_current);
        m_sentences.push_back(std::move(*m_current));
        m_current.reset();
    }
}

/// Returns the offset of the first control character or invalid UTF-8 sequence, or npos.
std::size_t firstBad(std::string_view line)
{
    for (std::size_t i = 0; i < line.size();) {
        const auto c = static_cast<unsigned char>(line[i]);
        const std::size_t length = c < 0x80 ? 1 : c >= 0xF0 ? 4 : c >= 0xE0 ? 3 : 2;
        const bool lead = (c >= 0x20 && c < 0x7F) || c == '\t' || (c >= 0xC2 && c <= 0xF4);
        if (!lead || i + length > line.size()) {
            return i;
        }
        for (std::size_t k = 1; k < length; ++k) {
            if ((static_cast<unsigned char>(line[i + k]) & 0xC0) != 0x80) {
                return i;
            }
        }
        i += length;
    }
    return std::string_view::npos;
}

} // namespace

SourcePosition SourceText::positionAt(std::size_t offset) const
{
    const Segment* before = nullptr;
    for (const auto& mark : segments) {
        if (mark.offset <= offset || before == nullptr) {
            before = &mark;
        }
    }
    if (before == nullptr) {
        return {};
    }
    const auto end = std::min(offset, text.size());
    const auto begin = std::min(before->offset, end);
    return {before->position.line,
            before->position.column
                + codePoints(std::string_view(text).substr(begin, end - begin))};
}

bool LogicalLine::beginsContinuation(std::size_t index) const
{
    return index < words.size()
        && std::ranges::any_of(
               source.segments,
               [&](const SourceText::Segment& segment) {
                   return segment.offset > 0 && segment.offset == words[index].begin;
               });
}

SourceText LogicalLine::part(std::size_t begin, std::size_t end) const
{
    SourceText result{source.text.substr(begin, end - begin), {{0, source.positionAt(begin)}}};
    for (const auto& mark : source.segments) {
        if (mark.offset > begin && mark.offset < end) {
            result.segments.push_back({mark.offset - begin, mark.position});
        }
    }
    return result;
}

CommentLine parseCommentLine(std::string_view comment)
{
    constexpr std::string_view commentBlanks = " \t\r";
    const auto first = comment.find_first_not_of(commentBlanks);
    if (first == std::string_view::npos) {
        return {};
    }
    const auto last = comment.find_last_not_of(commentBlanks);
    return {std::string(comment.substr(first, last - first + 1)), first};
}

Error textTooLongError()
{
    return fail("the scenario is too long: at most " + std::to_string(maxTextBytes) + " bytes");
}

Result<LogicalLines> splitLogicalLines(std::string_view text)
{
    if (text.size() > maxTextBytes) {
        return textTooLongError();
    }
    if (text.starts_with("\xEF\xBB\xBF")) {
        text.remove_prefix(3);
    }
    LineJoiner joiner;
    std::size_t number = 0;
    while (!text.empty()) {
        ++number;
        const auto end = text.find('\n');
        auto line = text.substr(0, end);
        text = end == std::string_view::npos ? std::string_view{} : text.substr(end + 1);
        if (line.ends_with('\r')) {
            line.remove_suffix(1);
        }
        if (const auto bad = firstBad(line); bad != std::string_view::npos) {
            return fail("invalid byte: a scenario must be UTF-8 without control characters", number,
                        codePoints(line.substr(0, bad)) + 1);
        }
        if (auto wrong = joiner.line(line)) {
            return *wrong;
        }
    }
    return joiner.finish();
}

} // namespace lightcone::faults::actions
