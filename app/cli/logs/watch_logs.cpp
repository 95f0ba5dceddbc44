#include "app/cli/logs/watch_logs.h"

#include "app/cli/grammar/standard_streams.h"
#include "app/cli/logs/logs.h"
#include "app/common/passwords.h"
#include "engine/describe/printable.h"
#include "engine/describe/words.h"
#include "engine/real/logs/readers/follow_plan.h"

#include <algorithm>
#include <filesystem>
#include <fmt/ranges.h>
#include <utility>

namespace lightcone::cli {
namespace {

real::logs::FollowPlan allowedFollowPlan(const std::string& file, const Options& given)
{
    auto plan = required(real::logs::readFollowPlan(file));
    Arguments shown;
    for (const auto& command : plan.commands) {
        auto& line = shown.emplace_back(describe::quoted(command.program.file.string()));
        for (const auto& argument : command.program.arguments) {
            line += ' ' + describe::quoted(argument);
        }
    }
    if (!shown.empty() && !given.has("allow-program")) {
        refuse(fmt::format("starts {}: add --allow-program if you trust the file",
                           fmt::join(shown, " and ")),
               file);
    }
    return plan;
}

} // namespace

void addFollowOptions(Options& given)
{
    given.add()("logs", "follow logs: the arguments are files, folders, or - for standard input")(
        "command", options::value<Arguments>(),
        "NODE=COMMAND: follow the command's output as the node's log")(
        "allow-program", "let a .follow file start its commands")(
        "mapping", options::value<std::string>(),
        "a mapping file that defines how to parse the logs")(
        "format", options::value<std::string>(), "the format of the logs, as for import");
}

bool asksToFollow(const Options& given)
{
    const auto isLog = [](const std::string& word) {
        std::error_code ignored;
        return word.ends_with(".log") || word.ends_with(".follow")
            || std::filesystem::is_directory(word, ignored);
    };
    const auto words = given.list("words");
    return given.has("logs") || given.has("command") || hasLogOptions(given)
        || (!given.has("system") && !words.empty() && isLog(words.front()));
}

std::unique_ptr<session::Session> watchLogs(const Options& given)
{
    for (const auto* option :
         {"system", "authority", "certificate", "key", "token-file", "user", "group", "only"}) {
        if (given.has(option)) {
            refuse(fmt::format("expected --{} only with addresses, found logs", option));
        }
    }
    real::logs::FollowPlan plan;
    std::error_code ignored;
    const auto words = given.list("words");
    for (const auto& word : words) {
        if (word.ends_with(".mapping")) {
            plan.mapping = word;
        } else if (!word.ends_with(".follow")) {
            plan.paths.push_back(std::filesystem::exists(word, ignored) ? word
                                                                        : withoutPassword(word));
        } else if (words.size() == 1) {
            plan = allowedFollowPlan(word, given);
        } else {
            refuse("is a list of logs: expected it without other files", word);
        }
    }
    for (const auto& command : given.list("command")) {
        required(real::logs::addLogCommand(plan, command, std::filesystem::current_path(ignored)));
    }
    if (plan.paths.empty() && plan.commands.empty()) {
        refuse("expected files, folders, - or --command NODE=COMMAND");
    }
    if (std::ranges::count(plan.paths, "-") > 1) {
        refuse("expected - for only one input");
    }
    auto inputs = plan.paths;
    for (const auto& path : plan.paths) {
        std::ranges::copy(real::logs::filesBelow(path), std::back_inserter(inputs));
    }
    refuseIfOutputIsInput(std::string(standardOutputPath), "the output", inputs);
    if (const auto record = given.find("record")) {
        inputs.insert(inputs.end(), {plan.mapping, given.find("mapping").value_or("")});
        refuseIfOutputIsInput(*record, "--record", inputs);
    }
    return required(real::logs::followLogs(plan, {.import = importOptionsOf(given)}));
}

void printLogStates(const session::Snapshot& snapshot, const Options& given,
                    std::map<std::string, std::string>& printed)
{
    for (const auto& log : snapshot.nodes) {
        if (std::exchange(printed[log.address], log.why) != log.why) {
            given.warn(describe::printableLine(log.address + ": "
                                               + (log.why.empty() ? "following" : log.why)));
        }
    }
    const auto& problem = snapshot.problem;
    if (std::exchange(printed[""], problem) != problem && !problem.empty() && !snapshot.finished) {
        given.warn(describe::printableLine(problem));
    }
}

} // namespace lightcone::cli
