#pragma once

#include <algorithm>
#include <array>
#include <string>
#include <string_view>

namespace lightcone::trace {

/// Returns the title of a run of programs from the command's text: the program, and the name of its
/// script, such as "python3 node.py". Titles are shared, and any other argument may be a secret.
inline std::string programTitle(std::string_view command)
{
    constexpr std::array<std::string_view, 12> scriptEndings{
        ".py", ".js", ".mjs", ".ts", ".rb", ".sh", ".pl", ".php", ".lua", ".clj", ".exs", ".java"};
    const auto program = command.substr(0, command.find(' '));
    const auto arguments = command.substr(std::min(program.size() + 1, command.size()));
    const auto first = arguments.substr(0, arguments.find(' '));
    const bool isScript = first.find_first_of("=:@\"") == std::string_view::npos
        && !first.starts_with('-')
        && std::ranges::any_of(scriptEndings, [&](auto ending) { return first.ends_with(ending); });
    return isScript ? std::string(program).append(" ").append(first.substr(first.rfind('/') + 1))
                    : std::string(program);
}

} // namespace lightcone::trace
