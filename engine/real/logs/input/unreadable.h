#pragma once

#include "engine/real/logs/input/input.h"

#include <string>
#include <string_view>

namespace lightcone::real::logs {

/// A recognised file format that is not a log.
struct UnsupportedFormat
{
    std::string_view title{}; ///< completes "this is …"; empty if the format is not recognised
    std::string_view advice{};
};

/// Identifies the format of a binary file by its first bytes.
UnsupportedFormat binaryFormatOf(std::string_view bytes);

/// Identifies the format of an input that no importer accepts.
UnsupportedFormat unreadableFormatOf(const InputFile&);

/// Returns a remark for an export of Lightcone that opens only as a text log, without its messages
/// and causes. The remark names the exports that open as runs. It is empty for any other input.
std::string remarkOnExport(const InputFile&);

/// Returns true if an unreadable input could also be a damaged history: the input is empty, or is
/// any JSON or EDN.
bool mayBeHistory(const InputFile&);

} // namespace lightcone::real::logs
