#pragma once

#include <string>
#include <string_view>

/// `-` as a file. It becomes a path, so every reader and writer of files takes it.
namespace lightcone::cli {

constexpr std::string_view standardInputPath = "/dev/stdin";
constexpr std::string_view standardOutputPath = "/proc/self/fd/1";

/// Reads the standard input to its end. The path that it returns can be opened again and again.
std::string claimStandardInput();

/// Keeps the standard output for a file: the verb's report goes to stderr from now on.
std::string claimStandardOutput(bool isBinary);

/// Whether the file is of this kind: ".scenario" or ".lightcone". The standard input has no
/// extension, so its content decides.
bool hasExtension(const std::string& path, std::string_view extension);

} // namespace lightcone::cli
