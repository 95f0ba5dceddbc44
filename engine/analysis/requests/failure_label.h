#pragma once

#include <string>
#include <string_view>

namespace lightcone::analysis::requests {

/// Returns the English label for one of a card's failure words. Traces, JSON and CSV keep the word
/// itself: they store "undone" for a compensated saga.
inline std::string failureLabel(std::string_view word)
{
    return std::string(word == "undone" ? "compensated" : word);
}

} // namespace lightcone::analysis::requests
