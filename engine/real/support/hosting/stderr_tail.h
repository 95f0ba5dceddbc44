#pragma once

#include "engine/core/time.h"

#include <cstdint>
#include <deque>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::real::support::hosting {

/// Keeps the relevant part of what a program wrote to stderr before it ended. Most languages print
/// the reason for a crash first and a long stack trace afterwards, so the last lines alone would
/// miss the reason.
class StderrTail
{
public:
    void add(std::string_view line, Instant);

    /// Returns the reason for the crash, if one was written recently, followed by the last lines.
    /// "…" stands for the omitted lines in between.
    [[nodiscard]] std::vector<std::string> lines(Instant now) const;

private:
    std::deque<std::string> m_last;
    std::uint64_t m_count = 0;
    std::vector<std::string> m_reason; ///< the line with the reason, and a few lines after it
    std::uint64_t m_reasonLineIndex = 0; ///< the number of lines before m_reason
    Instant m_reasonAt{};
    bool m_certain = false; ///< true if only a crash prints a line like the one in m_reason
};

} // namespace lightcone::real::support::hosting
