#include "app/cli/grammar/standard_streams.h"

#include "app/common/wrong_input.h"
#include "engine/session/native/resident_memory.h"
#include "engine/trace/formats/blocks.h"

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <fmt/format.h>
#include <iostream>
#include <sstream>
#include <sys/mman.h>
#include <sys/resource.h>
#include <unistd.h>
#include <utility>

namespace lightcone::cli {

namespace {

std::string_view extensionOfInput;

/// Returns the size limit for the standard input. The limit is half of the available memory,
/// because both the copy of the input and the parsed data must fit.
std::uint64_t maxInputBytes()
{
    rlimit limit{RLIM_INFINITY, RLIM_INFINITY};
    ::getrlimit(RLIMIT_AS, &limit);
    return std::min<std::uint64_t>(session::residentMemoryLeft().value_or(UINT64_MAX),
                                   limit.rlim_cur)
        / 2;
}

[[noreturn]] void refuseUnreadableInput()
{
    refuse(std::string("the standard input cannot be read: ") + std::strerror(errno));
}

} // namespace

std::string_view extensionOfContent(std::string_view head)
{
    if (head.starts_with(trace::formats::fileMagic)) {
        return ".lightcone";
    }
    if (head.starts_with("\x89LCFLT\r\n")) {
        return ".flight";
    }
    // After its comments, a scenario begins with the cluster line.
    head.remove_prefix(head.starts_with("\xEF\xBB\xBF") ? 3 : 0);
    std::istringstream lines{std::string(head)};
    std::string word;
    while (lines >> word && word.starts_with('#')) {
        std::getline(lines, word);
    }
    return lines && word == "cluster" ? ".scenario" : "";
}

std::string claimStandardInput()
{
    if (static bool isClaimed = false; std::exchange(isClaimed, true)) {
        refuse("expected - for only one input");
    }
    const auto maximum = maxInputBytes();
    const int copy = ::memfd_create("standard input", 0);
    if (copy < 0) {
        refuseUnreadableInput();
    }
    std::string piece(1 << 20, '\0');
    std::uint64_t size = 0;
    while (const auto count = std::fread(piece.data(), 1, piece.size(), stdin)) {
        if (size == 0) {
            extensionOfInput = extensionOfContent({piece.data(), count});
        }
        size += count;
        if (size > maximum) {
            refuse(fmt::format("expected at most {} MiB on the standard input, half of the memory "
                               "that this process may use",
                               maximum >> 20));
        }
        if (::write(copy, piece.data(), count) != static_cast<ssize_t>(count)) {
            refuseUnreadableInput();
        }
    }
    if (std::ferror(stdin) != 0 || ::dup2(copy, STDIN_FILENO) < 0) {
        refuseUnreadableInput();
    }
    ::close(copy);
    return std::string(standardInputPath);
}

std::string claimStandardOutput(bool isBinary)
{
    if (std::cout.rdbuf() == std::cerr.rdbuf()) {
        refuse("expected - for only one output");
    }
    if (isBinary && ::isatty(STDOUT_FILENO) != 0) {
        refuse("- is a terminal: expected a pipe or a file for binary output");
    }
    std::cout.rdbuf(std::cerr.rdbuf());
    return std::string(standardOutputPath);
}

bool hasExtension(const std::string& path, std::string_view extension)
{
    return path == standardInputPath ? extension == extensionOfInput : path.ends_with(extension);
}

} // namespace lightcone::cli
