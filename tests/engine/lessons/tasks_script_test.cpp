#include "engine/lessons/offer_checks.h"
#include "engine/scenario/parser/line_kind.h"
#include "tests/resources/lessons.h"
#include "tests/support/sample.h"
#include "tests/support/seeds.h"

#include <gmock/gmock.h>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <fnmatch.h>
#include <fstream>
#include <map>

/// Tries to cheat at the shipped tasks. attempts/README.md describes the data.
namespace lightcone::session {
namespace {

using TaskName = std::pair<std::string, std::size_t>; ///< the lesson, and the task's number from 1

struct ListedAttempt
{
    std::string lines;
    bool solves = false;
    std::string says{};
};

struct ListedAttempts
{
    std::vector<ListedAttempt> attempts;
    std::vector<std::string> singles;
};

std::map<TaskName, ListedAttempts> readAttempts()
{
    std::map<TaskName, ListedAttempts> all;
    for (const auto& entry : std::filesystem::directory_iterator(
             LIGHTCONE_SOURCE_DIR "/tests/engine/lessons/attempts")) {
        std::ifstream in(entry.path());
        TaskName task;
        for (std::string word, rest; entry.path().extension() == ".txt" && in >> word;) {
            std::getline(in, rest);
            rest.erase(0, 1);
            if (word == "lesson") {
                task = {rest, 0};
            } else if (word == "task") {
                task.second = std::stoul(rest);
            } else if (word == "solves:" || word == "fails:") {
                all[task].attempts.push_back({rest, word == "solves:"});
            } else if (word == "says:") {
                all.at(task).attempts.back().says = rest;
            } else if (word == "single:") {
                all[task].singles.push_back(rest);
            } else if (word != "#") {
                throw std::runtime_error(fmt::format("{}: '{}'", entry.path().string(), word));
            }
        }
    }
    return all;
}

std::vector<TaskName> shippedTasks()
{
    std::vector<TaskName> tasks;
    for (const auto& name : onlySimulated(lessonNames())) {
        for (std::size_t i = scenarioNamed(name).exercises.tasks.size(); i > 0; --i) {
            tasks.emplace_back(name, i);
        }
    }
    return tasks;
}

class ShippedTask : public testing::TestWithParam<TaskName>
{
protected:
    /// Lets the run go on for two seconds longer than the task's steps must hold.
    [[nodiscard]] Result<lessons::TaskStatus> attempt(const std::string& text) const
    {
        auto lines = scenario::parser::splitOutsideQuotes(text, ';');
        lines.emplace_back("run 2s");
        for (const auto& step : task.steps) {
            if (!step.duration.text.empty()) {
                lines.push_back("run " + step.duration.text);
            }
        }
        return lessons::checkTaskAfterLines(written, task, lines);
    }

    [[nodiscard]] std::vector<std::string> singleFaults() const
    {
        std::vector<std::string> acts{"heal", "unrule", "load stop"};
        std::vector<std::string> cuts;
        const auto plan = preparePlan(written).value();
        const auto& members = plan->about.members;
        for (auto one = members.begin(); one != members.end(); ++one) {
            for (const auto* verb : {"crash", "pause", "isolate", "restart", "resume", "start"}) {
                acts.push_back(fmt::format("{} {}", verb, one->name));
            }
            for (auto other = one + 1; other != members.end(); ++other) {
                cuts.push_back(fmt::format("cut {} {}", one->name, other->name));
            }
        }
        // All links of five nodes. Of more nodes a sample, unless LIGHTCONE_SEEDS asks for more.
        const auto count = std::min<std::size_t>(cuts.size(), test::scaledSeeds(10));
        for (std::size_t i = 0; i < count; ++i) {
            acts.push_back(cuts[i * cuts.size() / count]);
        }
        return acts;
    }

    [[nodiscard]] std::vector<std::string> singleClicks() const
    {
        std::vector<std::string> acts;
        for (const auto& button : task.buttons) {
            acts.push_back(fmt::to_string(fmt::join(button.lines, "; ")));
        }
        for (const auto& control : written.exercises.controls) {
            for (const auto& choice : control.choices) {
                acts.push_back(
                    control.setting.empty()
                        ? fmt::to_string(fmt::join(linesOfChoice(control, choice.value), "; "))
                        : fmt::format("set {}={}", control.setting, choice.value));
            }
        }
        return acts;
    }

    scenario::parser::Scenario written = scenarioNamed(GetParam().first);
    scenario::parser::Task task = written.exercises.tasks.at(GetParam().second - 1);
    ListedAttempts listed = readAttempts()[GetParam()];
};

INSTANTIATE_TEST_SUITE_P(Shipped, ShippedTask, testing::ValuesIn(test::sampleOf(shippedTasks())),
                         [](const auto& each) {
                             return fmt::format("{}_{}", testName(each.param.first),
                                                each.param.second);
                         });

TEST_P(ShippedTask, JudgesItsAttemptsRightly)
{
    EXPECT_GT(std::ranges::count(listed.attempts, true, &ListedAttempt::solves), 0);
    EXPECT_GT(std::ranges::count(listed.attempts, false, &ListedAttempt::solves), 0);
    for (const auto& [lines, solves, says] : listed.attempts) {
        EXPECT_NE(scenario::parser::splitOutsideQuotes(lines, ';'), task.solution);
        const auto status = attempt(lines);
        if (!status) {
            ADD_FAILURE() << lines << ": " << status.error().text();
            continue;
        }
        EXPECT_EQ(status->state == lessons::TaskStatus::State::Solved, solves)
            << lines << ": " << status->part;
        EXPECT_THAT(status->reason, testing::HasSubstr(says)) << lines;
    }
}

TEST_P(ShippedTask, IsNotSolvedByWaitingOrByOneAct)
{
    EXPECT_NE(attempt("run 1s").value().state, lessons::TaskStatus::State::Solved);
    auto acts = singleFaults();
    std::ranges::move(singleClicks(), std::back_inserter(acts));
    for (const auto& act : acts) {
        const auto isListed = [&](const std::string& pattern) {
            return fnmatch(pattern.c_str(), act.c_str(), 0) == 0;
        };
        // An act that cannot be done, such as the restart of a running node, is an error.
        if (std::ranges::none_of(listed.singles, isListed)) {
            const auto status = attempt(act);
            EXPECT_FALSE(status && status->state == lessons::TaskStatus::State::Solved) << act;
        }
    }
}

TEST_P(ShippedTask, SaysWhatIsMissingAndHasAButtonForEachRequest)
{
    auto conditions = task.forbidden;
    for (const auto& step : task.steps) {
        conditions.insert(conditions.end(), step.conditions.begin(), step.conditions.end());
    }
    for (const auto& condition : conditions) {
        EXPECT_NE(condition.failureText, "") << condition.text;
    }
    EXPECT_EQ(task.allowedVerbs.text.empty(), task.allowedVerbs.failureText.empty());
    const auto clicks = singleClicks();
    for (const auto& line : task.solution) {
        const auto request = line.substr(0, line.find(" from "));
        if (scenario::parser::isLineOf<scenario::parser::Request>(line)
            || scenario::parser::isLineOf<scenario::parser::Load>(line)) {
            EXPECT_THAT(clicks, testing::Contains(testing::HasSubstr(request)));
        }
    }
}

TEST(ListedAttempts, BelongToShippedTasks)
{
    const auto shipped = shippedTasks();
    for (const auto& each : readAttempts()) {
        EXPECT_THAT(shipped, testing::Contains(each.first));
    }
}

} // namespace
} // namespace lightcone::session
