#pragma once

#include "engine/core/error.h"

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::real::logs {

/// A PCRE2 regular expression with bounded time and memory for each search. A Pattern stores its
/// last match, so each thread needs its own instance.
class Pattern
{
public:
    /// Where `^` and `$` match. A pattern with `^` is searched faster with Anchors::Text.
    enum class Anchors : std::uint8_t { EachLine, Text };

    /// Compiles a pattern. The column of an error is a position in the pattern.
    static Result<Pattern> compile(std::string_view, Anchors = Anchors::EachLine);
    Pattern(Pattern&&) noexcept;
    Pattern& operator=(Pattern&&) noexcept;
    ~Pattern();

    struct Group
    {
        std::string name;
        unsigned number = 0;
    };

    /// Returns the named groups. Several groups may have the same name.
    [[nodiscard]] const std::vector<Group>& groups() const;

    /// Searches the first limits::lineBytes of the text. Returns false if there is no match, or if
    /// the search was aborted.
    bool search(std::string_view text);

    /// Returns a group of the last match; group 0 is the whole match. The result's data() is
    /// nullptr if the group did not take part in the match.
    [[nodiscard]] std::string_view group(unsigned number) const;
    [[nodiscard]] std::string_view group(std::string_view name) const;

    /// Returns how many searches were aborted because they took too many steps.
    [[nodiscard]] std::size_t abortedSearches() const;

    /// Returns a pattern that matches the text literally.
    static std::string escape(std::string_view);

private:
    struct Compiled;
    explicit Pattern(std::unique_ptr<Compiled>);
    std::unique_ptr<Compiled> m_compiled;
};

} // namespace lightcone::real::logs
