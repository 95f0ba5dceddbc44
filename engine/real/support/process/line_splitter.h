#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace lightcone::real::support::process {

/// Splits a program's output into lines.
class LineSplitter
{
public:
    explicit LineSplitter(std::size_t longest)
        : m_longest(longest)
    {
    }

    void add(std::string_view bytes) { m_text += bytes; }

    /// Returns the next complete line without its line ending, or nullopt if no complete line is
    /// available.
    std::optional<std::string> next();

    /// Returns true if the unfinished line exceeds the limit. Call this after next() has returned
    /// nullopt.
    [[nodiscard]] bool tooLong() const { return m_text.size() - m_begin > m_longest; }

    /// Returns the unfinished line and starts a new one.
    std::string takeRest();

private:
    std::string m_text;
    std::size_t m_begin = 0;
    std::size_t m_searched = 0; ///< there is no line ending between m_begin and this index
    std::size_t m_longest;
};

} // namespace lightcone::real::support::process
