#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/faults/actions/logical_line.h"
#include "engine/faults/actions/source_text.h"

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::faults::actions {

bool isDigit(char c);

/// Whether a word is a number without a unit, or a unit of time. Printed times have a blank between
/// the number and the unit.
bool isNumber(std::string_view word);
bool isTimeUnit(std::string_view word);

/// Whether a word is a valid name of a node, role, protocol or key.
bool isName(std::string_view word);

/// Reads the words of one logical line from left to right. Errors are thrown; the parser catches
/// them.
class WordReader
{
public:
    explicit WordReader(const LogicalLine& sentence)
        : m_sentence(&sentence)
        , m_end(sentence.words.size())
    {
    }

    [[nodiscard]] bool atEnd() const { return m_next >= m_end; }
    [[nodiscard]] std::string_view peek(std::size_t ahead = 0) const
    {
        return m_next + ahead < m_end ? m_sentence->word(m_next + ahead) : std::string_view{};
    }
    [[nodiscard]] std::size_t left() const { return m_end - m_next; }
    std::string_view take(std::string_view expected)
    {
        if (atEnd()) {
            expect(expected);
        }
        return m_sentence->word(m_next++);
    }
    bool takeIf(std::string_view word)
    {
        const bool same = !atEnd() && peek() == word;
        m_next += same ? 1 : 0;
        return same;
    }

    /// The position of the next word, or the end of the line.
    [[nodiscard]] SourcePosition sourcePosition(std::size_t back = 0) const;

    [[noreturn]] void wrong(std::string message, SourcePosition where) const;

    /// Throws an error: the next word is not what was expected.
    [[noreturn]] void expect(std::string_view what) const;

    void end(std::string_view orWhat = {}) const;

    /// Everything from the next word up to the word with index `last`; at least one word.
    SourceText upTo(std::size_t last, std::string_view expected);

    [[nodiscard]] std::size_t position() const { return m_next; }
    [[nodiscard]] std::size_t count() const { return m_end; }

    /// Stops before this word; another reader reads the rest.
    void endAt(std::size_t end) { m_end = end; }
    void restoreEnd() { m_end = m_sentence->words.size(); }

    /// Continues at this word.
    void goTo(std::size_t index) { m_next = index; }
    [[nodiscard]] std::string_view at(std::size_t index) const { return m_sentence->word(index); }
    [[nodiscard]] const LogicalLine& sentence() const { return *m_sentence; }

    Duration duration(std::string_view example);
    [[nodiscard]] Duration durationOf(std::string_view word, SourcePosition where) const;

    std::string text(std::string_view expected);

    [[nodiscard]] std::string unquoted(std::string_view word, SourcePosition where) const;

    EventId number(std::string_view expected);

    NodeReference who();

    Setting setting(std::string_view expected);

    std::vector<Setting> settings(std::string_view expected);

private:
    [[nodiscard]] std::string whyHere(std::size_t index) const;

    const LogicalLine* m_sentence;
    std::size_t m_next = 0;
    std::size_t m_end;
};

} // namespace lightcone::faults::actions
