#pragma once

#include "engine/real/logs/input/input.h"

#include <string_view>

namespace lightcone::real::logs {

/// A format that is known, and is no log.
struct Unreadable
{
    std::string_view title{}; ///< after "this is"; empty if the format is not among them
    std::string_view advice{};
};

/// By the first bytes of a file that is no text.
Unreadable binaryFormatOf(std::string_view bytes);

/// For an input that no importer has claimed.
Unreadable unreadableFormatOf(const Input&);

/// Whether an unreadable input may also be a damaged history: it is empty, or any JSON or EDN.
bool mayBeHistory(const Input&);

} // namespace lightcone::real::logs
