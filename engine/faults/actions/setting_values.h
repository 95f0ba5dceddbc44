#pragma once

#include "engine/faults/actions/word_reader.h"

#include <charconv>
#include <cmath>
#include <string>

/// Parsers for the value of a setting. They throw an Error that says what was `expected`.
namespace lightcone::faults::actions::forms {

template <class T>
T parseNumber(const WordReader& words, const Setting& setting, std::string_view expected)
{
    T value{};
    const auto* begin = setting.value.data();
    const auto* end = begin + setting.value.size();
    const auto [last, error] = std::from_chars(begin, end, value);
    if (error != std::errc{} || last != end) {
        words.throwError("expected " + std::string(expected) + " for '" + setting.key + "', found '"
                             + setting.value.substr(0, 40) + "'",
                         setting.valuePosition);
    }
    return value;
}

inline double parseReal(const WordReader& words, const Setting& setting, double minimum,
                        double maximum, std::string_view expected)
{
    const auto value = parseNumber<double>(words, setting, expected);
    if (!std::isfinite(value) || value < minimum || value > maximum) {
        words.throwError("expected " + std::string(expected) + " for '" + setting.key + "', found '"
                             + setting.value.substr(0, 40) + "'",
                         setting.valuePosition);
    }
    return value;
}

} // namespace lightcone::faults::actions::forms
