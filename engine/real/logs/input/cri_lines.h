#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>

namespace lightcone::real::logs {

/// A line of a container runtime's log: "2026-03-01T14:05:09.25Z stderr F content".
struct CriRecord
{
    std::string_view content;
    bool isStderr = false;
    bool isPartial = false; ///< true for the tag P: the stream's next record continues the line
};

std::optional<CriRecord> parseCriRecord(std::string_view line);

/// Joins the pieces into which a container runtime has split a line. The joined line takes the
/// place of its last piece, and each earlier piece becomes an empty line. So lines keep their
/// numbers, and no output depends on later input.
class CriLineJoiner
{
public:
    /// Appends the result for one line to `output`. Neither the line nor the result has a "\n".
    void add(std::string_view line, std::string& output);

    /// Returns the size of the pieces that wait for the end of their line.
    [[nodiscard]] std::size_t pendingBytes() const
    {
        return m_pieces[0].size() + m_pieces[1].size();
    }

    /// Discards the waiting pieces, and the pieces that will complete their lines.
    void skipPendingLines();

private:
    std::array<std::string, 2> m_pieces; ///< of stdout and stderr, which are split independently
    std::array<bool, 2> m_skipsLine{};
};

/// Joins the split lines of a whole file. The joiner has the pieces with which the file before this
/// one ended, and keeps those with which this file ends.
void joinCriLines(std::string& text, CriLineJoiner&);

} // namespace lightcone::real::logs
