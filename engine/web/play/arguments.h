#pragma once

#include "engine/render/drawing/drawing.h"

#include <algorithm>
#include <charconv>
#include <optional>
#include <string_view>
#include <utility>

namespace lightcone::web {

/// The arguments of an input: the words that follow its first word.
struct Arguments
{
    std::string_view text;

    /// Returns the word at index `place` as an integer, or nullopt if it is missing or not an
    /// integer.
    [[nodiscard]] std::optional<int> number(std::size_t place) const
    {
        auto rest = text;
        for (; place > 0 && !rest.empty(); --place) {
            rest.remove_prefix(std::min(rest.find(' '), rest.size() - 1) + 1);
        }
        int value = 0;
        const auto read = std::from_chars(rest.data(), rest.data() + rest.size(), value);
        return read.ec == std::errc{} ? std::optional(value) : std::nullopt;
    }

    /// Like number(), but returns nullopt unless the number is in [0, count).
    [[nodiscard]] std::optional<std::size_t> index(std::size_t count, std::size_t place = 0) const
    {
        const auto value = number(place).value_or(-1);
        return value >= 0 && std::cmp_less(value, count)
            ? std::optional(static_cast<std::size_t>(value))
            : std::nullopt;
    }

    [[nodiscard]] render::Point point(std::size_t place) const
    {
        return {static_cast<double>(number(place).value_or(0)),
                static_cast<double>(number(place + 1).value_or(0))};
    }
};

} // namespace lightcone::web
