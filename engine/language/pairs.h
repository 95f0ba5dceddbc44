#pragma once

#include "engine/core/error.h"

#include <cstddef>
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::language {

/// A text and its translation.
struct Pair
{
    std::string text;
    std::string translation;
    std::size_t line = 0; ///< the line of the text, from 1
};

/// Parses pairs of lines: a text, and then a line with "= " and the translation. Blank lines and
/// lines that begin with # are ignored. An error names the invalid line.
Result<std::vector<Pair>> parsePairs(std::string_view text, const std::string& file = {});

/// Returns the first 1 MiB of a file, or an empty string if the file does not exist.
std::string readText(const std::filesystem::path&);

} // namespace lightcone::language
