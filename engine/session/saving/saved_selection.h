#pragma once

#include "engine/core/time.h"

#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace lightcone::session {

constexpr std::string_view selectionPrefix = "#: select ";

/// The window's selection in a saved session. It uses times and names, because an edit of the
/// scenario shifts event numbers.
struct SavedSelection
{
    std::optional<std::pair<Instant, Instant>> range{};
    std::optional<Instant> incident{}; ///< when it begins
    std::optional<Instant> episode{}; ///< when it begins
    std::string episodeName{}; ///< "crash n1"
    std::string request{}; ///< "c2#4"
    bool hasStep = false; ///< the event of `#: open` is a step within the above
    friend bool operator==(const SavedSelection&, const SavedSelection&) = default;
};

/// Lines that it cannot read count as plain comments.
SavedSelection readSelection(std::string_view scenario);

/// Appends the selection to a text from Session::toSessionText(), which has none.
std::string withSelection(std::string scenario, const SavedSelection&);

} // namespace lightcone::session
