#include "engine/real/logs/readers/follow_plan.h"

#include <algorithm>
#include <fmt/format.h>
#include <fstream>

namespace lightcone::real::logs {
namespace {

constexpr std::size_t maxLogCommands = 100;
constexpr std::size_t maxPlanBytes = 1 << 16;

std::string_view trimPlanText(std::string_view text)
{
    text.remove_prefix(std::min(text.find_first_not_of(" \t\r"), text.size()));
    return text.substr(0, text.find_last_not_of(" \t\r") + 1);
}

/// Returns the NODE of a line of the form NODE=COMMAND, and an empty string for any other line.
std::string_view nodeOfCommand(std::string_view line)
{
    const auto equals = line.find('=');
    const auto node = trimPlanText(line.substr(0, equals));
    return equals != line.npos && node.find_first_of("/ \t") == node.npos ? node : "";
}

} // namespace

Result<void> addLogCommand(FollowPlan& plan, std::string_view line,
                           const std::filesystem::path& folder)
{
    const std::string node(nodeOfCommand(line));
    const auto command = trimPlanText(line.substr(line.find('=') + 1));
    if (node.empty() || command.empty()) {
        return fail("expected NODE=COMMAND, such as n1=ssh a journalctl -f");
    }
    if (std::ranges::contains(plan.commands, node, &LogCommand::node)) {
        return fail(fmt::format("expected one command for {}, found two", node));
    }
    if (plan.commands.size() == maxLogCommands) {
        return fail(fmt::format("expected at most {} commands", maxLogCommands));
    }
    const auto words = support::process::splitCommand(command);
    if (!words) {
        return words.error();
    }
    const auto program = support::process::findProgram(*words, folder);
    if (!program) {
        return program.error();
    }
    plan.commands.push_back({node, *program});
    return {};
}

Result<FollowPlan> parseFollowPlan(std::string_view text, const std::filesystem::path& folder)
{
    if (text.size() > maxPlanBytes || text.find('\0') != text.npos) {
        return fail("expected a list of logs: a text file of at most 64 KiB");
    }
    text.remove_prefix(text.starts_with("\xef\xbb\xbf") ? 3 : 0);
    FollowPlan plan;
    for (std::size_t number = 1; !text.empty(); ++number) {
        const auto whole = text.substr(0, text.find('\n'));
        text.remove_prefix(std::min(whole.size() + 1, text.size()));
        const auto line = trimPlanText(whole);
        if (line.empty() || line.starts_with('#')) {
            continue;
        }
        if (!nodeOfCommand(line).empty()) {
            if (const auto added = addLogCommand(plan, line, folder); !added) {
                return fail(added.error().message, number);
            }
        } else if (!line.ends_with(".mapping")) {
            plan.paths.push_back((folder / line).string());
        } else if (plan.mapping.empty()) {
            plan.mapping = (folder / line).string();
        } else {
            return fail("expected at most one mapping", number);
        }
    }
    if (plan.paths.empty() && plan.commands.empty()) {
        return fail("expected a file, a folder or NODE=COMMAND");
    }
    return plan;
}

Result<FollowPlan> readFollowPlan(const std::string& path)
{
    std::error_code ignored;
    std::ifstream in;
    if (std::filesystem::is_regular_file(path, ignored)) {
        in.open(path, std::ios::binary);
    }
    if (!in.is_open()) {
        return Error{"the file cannot be read", path};
    }
    std::string text(maxPlanBytes + 1, '\0');
    text.resize(static_cast<std::size_t>(in.read(text.data(), std::ssize(text)).gcount()));
    auto plan = parseFollowPlan(text, std::filesystem::absolute(path, ignored).parent_path());
    if (!plan) {
        return Error{plan.error().message, path, plan.error().line};
    }
    return plan;
}

Result<std::unique_ptr<session::Session>> followLogs(const FollowPlan& plan, FollowOptions options)
{
    if (!plan.mapping.empty() && !options.import.mapping && options.import.format.empty()) {
        auto mapping = readMapping(plan.mapping);
        if (!mapping) {
            return mapping.error();
        }
        options.import.mapping = std::move(*mapping);
    }
    return followLines(lineSourceOf(plan), options);
}

} // namespace lightcone::real::logs
