#pragma once

#include "engine/real/logs/input/input.h"
#include "engine/real/logs/text/mapping.h"

#include <span>

namespace lightcone::real::logs {

/// A line of the sample, with the values that the mapping reads in it so far.
struct InferenceLine
{
    std::string line;
    std::size_t textAt = 0;
    std::size_t run = 0;
    std::string writer{}; ///< the node, or else its file or source
    bool hasNode = false;
    char role = 0; ///< its first letter, in lower case
    std::string term{};
    bool isHearsay = false; ///< the role is that of another node
    bool isLate = false; ///< true for an election line that was added after the first lines
};

/// Returns the words of a line that contain no digit, so that times, ids and counts do not make a
/// new wording.
std::string phraseOf(std::string_view text);

/// Returns the input's lines about elections, wherever they are: a few of each wording, each with
/// the line before it.
std::string electionLinesOf(const InputFile&);

/// The lines from which a mapping is inferred. Their number does not grow with the inputs, but each
/// wording about elections is among them. The inputs must outlive the sample.
class InferenceSample
{
public:
    enum class Selection : std::uint8_t {
        /// The first lines of the inputs, and then the election lines with other wordings.
        Beginnings,
        /// Only the election lines. Columns that only such lines have are frequent here.
        Elections,
    };

    explicit InferenceSample(std::span<const InputFile>);

    /// Returns true if any election line comes after the first lines.
    [[nodiscard]] bool hasLateLines() const;

    /// Parses the selected lines. `unread` gets the lines that match no format. If `separatesRuns`
    /// is true, a run also begins where no line announces it.
    [[nodiscard]] std::vector<InferenceLine> parse(const Mapping&, Selection,
                                                   std::vector<std::string>* unread = nullptr,
                                                   bool separatesRuns = false) const;

private:
    struct Excerpt
    {
        const InputFile* input = nullptr;
        std::string node{}; ///< as given by the file's name
        std::string_view beginning{};
        std::string elections{};
        std::size_t lateFrom = 0; ///< the offset in `elections` of the lines after `beginning`
    };

    std::vector<Excerpt> m_excerpts;
};

} // namespace lightcone::real::logs
