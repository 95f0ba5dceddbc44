#include "engine/real/logs/readers/command_restarts.h"

#include <algorithm>
#include <array>

namespace lightcone::real::logs {
namespace {

/// Returns true for the flag that follows a log. Short flags may be combined, as in "-tf".
bool isFollowFlag(std::string_view word)
{
    return word == "--follow" || word == "--follow=true" || word == "-f=true"
        || (word.starts_with('-') && word.find_first_not_of("fnpt", 1) == word.npos
            && word.find('f') != word.npos);
}

} // namespace

bool followsContainer(const support::process::Program& program)
{
    bool hasLogs = false;
    for (std::string_view rest : program.arguments) {
        while (!rest.empty()) {
            const auto word = rest.substr(0, rest.find_first_of(" \t'\";|&"));
            if (hasLogs && isFollowFlag(word)) {
                return true;
            }
            // In a script, the flags after a separator belong to another command.
            const auto separator = rest.substr(word.size(), 1);
            hasLogs = (hasLogs || word == "logs") && separator != ";" && separator != "|";
            rest.remove_prefix(word.size() + separator.size());
        }
    }
    return false;
}

bool isRefusedLogin(std::string_view stderrLine)
{
    // Match only the messages of ssh itself. A remote program may print "Permission denied" too,
    // but without an authentication method.
    constexpr std::array<std::string_view, 9> messages{"Permission denied (publickey",
                                                       "Permission denied (password",
                                                       "Permission denied (keyboard-interactive",
                                                       "Permission denied (gssapi",
                                                       "Permission denied (hostbased",
                                                       "Permission denied ()",
                                                       "Too many authentication failures",
                                                       "No supported authentication methods",
                                                       "Host key verification failed"};
    return std::ranges::any_of(
        messages, [&](auto message) { return stderrLine.find(message) != stderrLine.npos; });
}

} // namespace lightcone::real::logs
