#pragma once

#include "engine/core/time.h"

#include <cstdint>
#include <deque>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::real::support::hosting {

/// What a program wrote to stderr before it ended. Most languages write the reason of a crash first
/// and then a long stack, so the last lines alone would not tell it.
class StderrTail
{
public:
    void add(std::string_view line, Instant);

    /// The reason, if one was written lately, and the last lines. "…" stands for those between.
    [[nodiscard]] std::vector<std::string> lines(Instant now) const;

private:
    std::deque<std::string> m_last;
    std::uint64_t m_count = 0;
    std::vector<std::string> m_reason; ///< its line, and a few after it
    std::uint64_t m_reasonLineIndex = 0; ///< the number of lines before it
    Instant m_reasonAt{};
    bool m_certain = false; ///< only a crash writes such a line
};

} // namespace lightcone::real::support::hosting
