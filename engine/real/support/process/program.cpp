#include "engine/real/support/process/program.h"

#include "engine/describe/words.h"

#include <cstdlib>
#include <fmt/format.h>
#include <string_view>
#include <system_error>
#include <unistd.h>
#include <utility>

namespace lightcone::real::support::process {

namespace {

bool isFile(const std::filesystem::path& path)
{
    std::error_code ignored;
    return std::filesystem::is_regular_file(path, ignored);
}

bool canRun(const std::filesystem::path& path)
{
    return isFile(path) && ::access(path.c_str(), X_OK) == 0;
}

std::filesystem::path findInPath(const std::string& name, const std::filesystem::path& folder)
{
    const auto* variable = std::getenv("PATH");
    std::string_view rest = variable != nullptr ? variable : "/usr/local/bin:/usr/bin:/bin";
    while (true) {
        const auto end = rest.find(':');
        const auto file = folder / rest.substr(0, end) / name;
        if (canRun(file)) {
            return file;
        }
        if (end == std::string_view::npos) {
            return {};
        }
        rest.remove_prefix(end + 1);
    }
}

} // namespace

std::string Program::text() const
{
    auto text = file.filename().string();
    for (const auto& argument : arguments) {
        const bool plain =
            !argument.empty() && argument.find_first_of(" \t\n\"'") == std::string::npos;
        text += " " + (plain ? argument : describe::quoted(argument));
    }
    return text;
}

Result<Program> findProgram(const std::vector<std::string>& words,
                            const std::filesystem::path& folder)
{
    if (words.empty() || words.front().empty()) {
        return fail("expected a program and its arguments: -- python3 node.py");
    }
    const auto& name = words.front();
    Program program;
    program.folder = folder;
    program.arguments.assign(words.begin() + 1, words.end());
    if (!name.contains('/')) {
        program.file = findInPath(name, folder);
        if (!program.file.empty()) {
            return program;
        }
        return fail(isFile(folder / name) ? "there is no program '" + name
                            + "' in PATH; the file in this folder is ./" + name
                                          : "there is no program '" + name + "' in PATH");
    }
    program.file = folder / name;
    if (!isFile(program.file)) {
        return fail("there is no program '" + name + "'");
    }
    if (!canRun(program.file)) {
        return fail("'" + name + "' is not executable: put its interpreter in front of it (python3 "
                    + name + "), or allow it (chmod +x " + name + ")");
    }
    return program;
}

Result<std::vector<std::string>> splitCommand(std::string_view command)
{
    std::vector<std::string> words;
    bool inWord = false;
    char quote = 0;
    for (const char c : command) {
        if (c == 0) {
            return fail("expected a command without a NUL byte");
        }
        if (quote == 0 && (c == ' ' || c == '\t')) {
            inWord = false;
            continue;
        }
        if (!std::exchange(inWord, true)) {
            words.emplace_back();
        }
        if (c == quote) {
            quote = 0;
        } else if (quote == 0 && (c == '"' || c == '\'')) {
            quote = c;
        } else {
            words.back() += c;
        }
    }
    if (quote != 0) {
        return fail(fmt::format("expected a closing {} in the command", quote));
    }
    if (words.empty() || words.front().empty()) {
        return fail("expected a program and its arguments, such as: python3 node.py");
    }
    return words;
}

} // namespace lightcone::real::support::process
