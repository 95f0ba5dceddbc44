#pragma once

#include "engine/real/logs/input/input.h"

#include <string_view>

namespace lightcone::real::logs {

/// A format that is known, and is no log.
struct UnsupportedFormat
{
    std::string_view title{}; ///< after "this is"; empty if the format is not among them
    std::string_view advice{};
};

/// By the first bytes of a file that is no text.
UnsupportedFormat binaryFormatOf(std::string_view bytes);

/// For an input that no importer has claimed.
UnsupportedFormat unreadableFormatOf(const InputFile&);

/// Whether an unreadable input may also be a damaged history: it is empty, or any JSON or EDN.
bool mayBeHistory(const InputFile&);

} // namespace lightcone::real::logs
