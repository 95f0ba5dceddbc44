#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::session {

/// A line of a protocol's source that marks a rule.
struct RuleSourceLocation
{
    std::string file; ///< its name
    std::string text; ///< the whole file
    std::size_t line = 0; ///< from 1
};

/// The folder with the source of a loaded protocol; empty if there is none. See resourceFolder().
std::filesystem::path codeFolderOf(const std::filesystem::path& resources,
                                   std::string_view protocol);

/// The calls of `applies` that name the rule. If there is none, the name reaches one through a
/// variable, and these are the lines that have it, outside the files of the card.
std::vector<RuleSourceLocation> codeOfRule(const std::filesystem::path& folder,
                                           std::string_view rule);

} // namespace lightcone::session
