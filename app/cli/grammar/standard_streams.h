#pragma once

#include <string>
#include <string_view>

/// Supports `-` as a file name. `-` is replaced by a path, so that all code that reads or writes
/// files accepts it.
namespace lightcone::cli {

constexpr std::string_view standardInputPath = "/dev/stdin";
constexpr std::string_view standardOutputPath = "/proc/self/fd/1";

/// Reads the standard input to its end. Returns a path to the content that can be opened
/// repeatedly.
std::string claimStandardInput();

/// Reserves the standard output for a file, and returns its path. The subcommand's report goes to
/// stderr from now on.
std::string claimStandardOutput(bool isBinary);

/// Returns ".lightcone", ".flight" or ".scenario" for a file that begins like one of these, and an
/// empty string for any other file.
std::string_view extensionOfContent(std::string_view head);

/// Returns true if the file has this extension, ".scenario" or ".lightcone". The standard input has
/// no extension, so its content decides.
bool hasExtension(const std::string& path, std::string_view extension);

} // namespace lightcone::cli
