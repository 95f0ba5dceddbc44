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

/// Recognise a number without a unit, and a unit of time. Printed times have a space between the
/// number and the unit, so they are two words.
bool isNumber(std::string_view word);
bool isTimeUnit(std::string_view word);

/// Returns true if the word is a valid name for a node, role, protocol or key.
bool isName(std::string_view word);

/// Splits "n1->n2" into three words in a line that can name a link. The choices of a question stay
/// as they are.
void separateArrows(LogicalLine&);

/// Reads the words of one logical line from left to right. Throws an Error on invalid input, which
/// the parser catches.
class WordReader
{
public:
    explicit WordReader(const LogicalLine& sentence)
        : m_line(&sentence)
        , m_end(sentence.words.size())
    {
    }

    [[nodiscard]] bool atEnd() const { return m_next >= m_end; }
    [[nodiscard]] std::string_view peek(std::size_t ahead = 0) const
    {
        return m_next + ahead < m_end ? m_line->word(m_next + ahead) : std::string_view{};
    }
    [[nodiscard]] std::size_t remaining() const { return m_end - m_next; }
    std::string_view take(std::string_view expected)
    {
        if (atEnd()) {
            throwExpected(expected);
        }
        return m_line->word(m_next++);
    }
    bool takeIf(std::string_view word)
    {
        const bool same = !atEnd() && peek() == word;
        m_next += same ? 1 : 0;
        return same;
    }

    /// Returns the position of the next word, or of the end of the line. `back` goes back by that
    /// many words.
    [[nodiscard]] SourcePosition sourcePosition(std::size_t back = 0) const;

    [[noreturn]] void throwError(std::string message, SourcePosition where) const;

    /// Throws an Error that reports that `what` was expected instead of the next word.
    [[noreturn]] void throwExpected(std::string_view what) const;

    void expectEnd(std::string_view orWhat = {}) const;

    /// Reads the words before the index `last` as one text. Throws unless there is at least one
    /// word.
    SourceText readUpTo(std::size_t last, std::string_view expected);

    [[nodiscard]] std::size_t wordIndex() const { return m_next; }
    [[nodiscard]] std::size_t count() const { return m_end; }

    /// Makes the reader stop before the word at index `end`, so that another reader can read the
    /// rest.
    void endAt(std::size_t end) { m_end = end; }
    void restoreEnd() { m_end = m_line->words.size(); }

    /// Continues reading at the word with this index.
    void seek(std::size_t index) { m_next = index; }
    [[nodiscard]] std::string_view at(std::size_t index) const { return m_line->word(index); }
    [[nodiscard]] const LogicalLine& logicalLine() const { return *m_line; }

    Duration readDuration(std::string_view example);
    Duration readNonNegativeDuration(std::string_view example);
    Duration readPositiveDuration(std::string_view example);
    [[nodiscard]] Duration durationOf(std::string_view word, SourcePosition where) const;

    std::string readQuotedText(std::string_view expected);

    [[nodiscard]] std::string unquoted(std::string_view word, SourcePosition where) const;

    EventId readEventId(std::string_view expected);

    NodeReference readNodeReference();

    Setting readSetting(std::string_view expected);

    std::vector<Setting> readSettings(std::string_view expected);

private:
    [[nodiscard]] std::string continuationHint(std::size_t index) const;

    const LogicalLine* m_line;
    std::size_t m_next = 0;
    std::size_t m_end;
};

} // namespace lightcone::faults::actions
