#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::session {

/// A line of a protocol's source that implements a rule.
struct RuleSourceLocation
{
    std::string file; ///< the file's name
    std::string text; ///< the file's whole content
    std::size_t line = 0; ///< from 1
};

/// Returns the folder with the source of a loaded protocol; empty if there is none. See
/// resourceFolder().
std::filesystem::path codeFolderOf(const std::filesystem::path& resources,
                                   std::string_view protocol);

/// Returns the deciding statement for each call of `applies` that names the rule. If there are no
/// such calls, the name is passed through a variable, and the result is the lines that contain the
/// name, except in the card's files.
std::vector<RuleSourceLocation> codeOfRule(const std::filesystem::path& folder,
                                           std::string_view rule);

} // namespace lightcone::session
