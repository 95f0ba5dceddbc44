#include "engine/real/support/process/script_diagnostics.h"

#include "engine/describe/words.h"

#include <algorithm>
#include <fstream>
#include <system_error>

namespace lightcone::real::support::process {

namespace {

constexpr const char* crlfDiagnostic =
    "its lines end with CRLF, as on Windows: expected LF alone (dos2unix converts the file)";

/// Returns the script's first line, limited to the 256 bytes that the kernel reads.
std::string firstLineOfScript(const std::filesystem::path& file)
{
    constexpr std::size_t maximum = 256;
    std::error_code ignored;
    if (!std::filesystem::is_regular_file(file, ignored)) {
        return {};
    }
    std::string text(maximum, '\0');
    std::ifstream stream(file, std::ios::binary);
    text.resize(static_cast<std::size_t>(stream.read(text.data(), maximum).gcount()));
    return text.substr(0, text.find('\n'));
}

} // namespace

std::optional<std::string> diagnoseScript(const std::filesystem::path& file)
{
    const auto line = firstLineOfScript(file);
    if (line.contains('\0')) {
        return std::nullopt; // a binary, perhaps for another machine
    }
    if (line.starts_with("\xef\xbb\xbf#!")) {
        return "a byte order mark stands before its #!: expected UTF-8 without that mark";
    }
    if (!line.starts_with("#!")) {
        return "it does not begin with #!: expected a first line such as #!/usr/bin/env python3";
    }
    if (line.ends_with('\r')) {
        return crlfDiagnostic;
    }
    const auto begin = std::min(line.find_first_not_of(" \t", 2), line.size());
    const auto interpreter = line.substr(begin, line.find_first_of(" \t", begin) - begin);
    std::error_code ignored;
    if (!std::filesystem::exists(interpreter, ignored)) {
        return "its #! names " + describe::quoted(interpreter) + ", which does not exist";
    }
    return std::nullopt;
}

std::optional<std::string> diagnoseScriptExit(const Program& program, int status)
{
    // A shell exits with 2 for a syntax error, and with 126 or 127 for a command that it cannot
    // run.
    if (status != 2 && status != 126 && status != 127) {
        return std::nullopt;
    }
    const auto name = program.file.filename();
    const bool shell =
        (name == "sh" || name == "bash" || name == "dash") && !program.arguments.empty();
    const auto line =
        firstLineOfScript(shell ? program.folder / program.arguments.front() : program.file);
    return (shell || line.starts_with("#!")) && line.ends_with('\r')
        ? std::optional<std::string>(crlfDiagnostic)
        : std::nullopt;
}

} // namespace lightcone::real::support::process
