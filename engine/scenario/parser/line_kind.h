#pragma once

#include "engine/scenario/parser/scenario.h"

#include <string_view>
#include <type_traits>

namespace lightcone::scenario::parser {

/// Returns true if the text parses as a line with the given statement or act type:
/// isLineOf<Load>("load rate=5/s").
template <class Kind>
bool isLineOf(std::string_view text)
{
    const auto line = parseLine(text);
    if constexpr (std::is_constructible_v<Act, Kind>) {
        return line && std::get_if<Kind>(std::get_if<Act>(&line->statement)) != nullptr;
    } else {
        return line && std::holds_alternative<Kind>(line->statement);
    }
}

} // namespace lightcone::scenario::parser
