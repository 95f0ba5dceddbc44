#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace lightcone::real::support::process {

/// Splits what a program writes into lines.
class LineSplitter
{
public:
    explicit LineSplitter(std::size_t longest)
        : m_longest(longest)
    {
    }

    void add(std::string_view bytes) { m_text += bytes; }

    /// The next complete line without its end; nothing while there is none.
    std::optional<std::string> next();

    /// After next() has returned nothing: whether the unfinished line is longer than allowed.
    [[nodiscard]] bool tooLong() const { return m_text.size() - m_begin > m_longest; }

    /// Returns the unfinished line and starts a new one.
    std::string takeRest();

private:
    std::string m_text;
    std::size_t m_begin = 0;
    std::size_t m_searched = 0; ///< there is no end of a line between m_begin and here
    std::size_t m_longest;
};

} // namespace lightcone::real::support::process
