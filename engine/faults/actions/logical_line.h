#pragma once

#include "engine/core/error.h"
#include "engine/faults/actions/source_text.h"

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::faults::actions {

/// A line of a scenario with its continuation lines, split into words. A word ends at a blank
/// outside quotes and brackets: `(role == leader)`, `mix="put get"` and `"a text"` are one word
/// each.
struct LogicalLine
{
    struct Word
    {
        std::size_t begin;
        std::size_t end;
    };
    SourceText source;
    std::vector<Word> words{};

    [[nodiscard]] std::string_view word(std::size_t index) const
    {
        return std::string_view(source.text)
            .substr(words[index].begin, words[index].end - words[index].begin);
    }

    /// Returns true if the word is the first of an indented continuation line.
    [[nodiscard]] bool beginsContinuation(std::size_t index) const;

    /// Returns the text between two offsets, together with its source positions.
    [[nodiscard]] SourceText part(std::size_t begin, std::size_t end) const;
};

/// A comment line of a scenario. The comments before the first statement and the first blank line
/// form the scenario's header.
struct CommentLine
{
    std::string text; ///< without surrounding blanks
    std::size_t indent = 0; ///< the number of blanks between # and the text
    std::size_t number = 0; ///< the line number in the scenario's text
};

/// Parses the text that follows the # of a comment line.
CommentLine parseCommentLine(std::string_view comment);

struct LogicalLines
{
    std::vector<LogicalLine> lines;
    /// One block: the title and the comment lines after it.
    std::vector<CommentLine> headerComments;
    std::vector<CommentLine> laterComments; ///< all other comment lines
};

/// Splits a text into logical lines. Indented lines and lines inside brackets continue the line
/// above. A comment begins with `#` after a blank, unless a digit follows. Outside quoted text, the
/// typographic quotes and spaces that word processors insert count as plain ones.
Result<LogicalLines> splitLogicalLines(std::string_view text);

/// Returns the error for a text of more than maxTextBytes bytes.
Error textTooLongError();

constexpr std::size_t maxTextBytes = 1 << 20;
constexpr std::size_t maxLineBytes = 1 << 15;
constexpr std::size_t maxBracketDepth = 64;

} // namespace lightcone::faults::actions
