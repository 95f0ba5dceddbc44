#pragma once

#include <algorithm>
#include <array>
#include <string>
#include <string_view>

namespace lightcone::trace {

/// Returns the title of a run of programs from the command's text: the program, and the name of an
/// interpreter's script, such as "python3 node.py". Titles are shared, and any other argument may
/// be a secret.
inline std::string programTitle(std::string_view command)
{
    constexpr std::array<std::string_view, 12> scriptEndings{
        ".py", ".js", ".mjs", ".ts", ".rb", ".sh", ".pl", ".php", ".lua", ".clj", ".exs", ".java"};
    constexpr std::array<std::string_view, 14> interpreters{
        "python", "pypy", "node", "deno", "bun", "ruby",   "sh",
        "bash",   "perl", "php",  "lua",  "bb",  "elixir", "java"};
    const auto program = command.substr(0, command.find(' '));
    const auto arguments = command.substr(std::min(program.size() + 1, command.size()));
    const auto first = arguments.substr(0, arguments.find(' '));
    const auto file = program.substr(program.rfind('/') + 1);
    const auto withoutVersion = file.substr(0, file.find_last_not_of("0123456789.") + 1);
    const bool isScript = std::ranges::contains(interpreters, withoutVersion)
        && first.find_first_of("=:@\"") == std::string_view::npos && !first.starts_with('-')
        && std::ranges::any_of(scriptEndings, [&](auto ending) { return first.ends_with(ending); });
    return isScript ? std::string(program).append(" ").append(first.substr(first.rfind('/') + 1))
                    : std::string(program);
}

} // namespace lightcone::trace
