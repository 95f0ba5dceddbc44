#pragma once

#include "engine/core/error.h"

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::real::logs {

/// A regular expression of PCRE2 whose time and memory for one search are bounded. It holds its
/// last match, so each thread needs its own.
class Pattern
{
public:
    /// Where `^` and `$` match. A search for a pattern with `^` is quicker with Text.
    enum class Anchors : std::uint8_t { EachLine, Text };

    /// The error's column is in the pattern.
    static Result<Pattern> compile(std::string_view, Anchors = Anchors::EachLine);
    Pattern(Pattern&&) noexcept;
    Pattern& operator=(Pattern&&) noexcept;
    ~Pattern();

    struct Group
    {
        std::string name;
        unsigned number = 0;
    };

    /// The named groups. Several may have one name.
    [[nodiscard]] const std::vector<Group>& groups() const;

    /// Searches the first limits::lineBytes. False also if the search was given up.
    bool search(std::string_view text);

    /// Of the last match; 0 is the whole. Its data() is nullptr if the group took no part.
    [[nodiscard]] std::string_view group(unsigned number) const;
    [[nodiscard]] std::string_view group(std::string_view name) const;

    /// How many searches were given up, because they took too many steps.
    [[nodiscard]] std::size_t abortedSearches() const;

    /// A pattern that matches just this text.
    static std::string escape(std::string_view);

private:
    struct Compiled;
    explicit Pattern(std::unique_ptr<Compiled>);
    std::unique_ptr<Compiled> m_compiled;
};

} // namespace lightcone::real::logs
