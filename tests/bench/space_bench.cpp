#include "engine/node/catalog.h"
#include "engine/search/find/search.h"
#include "tests/support/abstract_commit.h"

#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <fmt/format.h>
#include <fstream>
#include <unistd.h>

namespace lightcone::search::find {

namespace {

namespace model = testing_support::abstract_commit;

double secondsOf(const std::function<void()>& work)
{
    const auto begin = std::chrono::steady_clock::now();
    work();
    return std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count();
}

void measureSpin()
{
    const auto folder =
        std::filesystem::temp_directory_path() / fmt::format("lightcone-spin-{}", ::getpid());
    check(std::filesystem::create_directory(folder), "a new folder");
    const auto run = [&](const std::string& command) {
        return std::system(("cd '" + folder.string() + "' && " + command).c_str()) == 0;
    };
    if (run("spin -a '" LIGHTCONE_SOURCE_DIR
            "/tests/bench/abstract_commit.pml' && cc -O2 -DSAFETY -o pan pan.c")) {
        const auto seconds = secondsOf([&] { run("./pan | grep 'states, stored' > states"); });
        std::uint64_t states = 0;
        std::ifstream(folder / "states") >> states;
        fmt::print("| SPIN, without compiling | 1 | {} | {:.2f} s |\n", states, seconds);
    }
    std::filesystem::remove_all(folder);
}

void measureModel(bool reduced, unsigned threads)
{
    const SearchGoal goal{.budget = noBudget,
                          .from = model::begin,
                          .threads = threads,
                          .strategy = Strategy::All,
                          .anyNetwork = true,
                          .reduced = reduced};
    Findings found;
    const auto seconds =
        secondsOf([&] { found = search(model::planWith("participants=8"), goal).value(); });
    fmt::print("| {} | {} | {} | {:.2f} s |\n", reduced ? "Lightcone, reduced" : "Lightcone",
               threads, found.states, seconds);
}

void measureProtocol(const std::string& id)
{
    const auto plan = preparePlan(scenario::parser::parseScenario("cluster " + id).value()).value();
    SearchGoal goal{.time = std::chrono::seconds(2),
                    .endsWithFirst = false,
                    .shrinks = false,
                    .threads = 1,
                    .strategy = Strategy::Random};
    Findings random;
    const auto randomSeconds = secondsOf([&] { random = search(plan, goal).value(); });
    goal.strategy = Strategy::All;
    goal.from = std::chrono::milliseconds(500);
    goal.budget = noBudget;
    goal.budget.crashes = goal.budget.restarts = goal.budget.lost = goal.budget.requests = 1;
    Findings all;
    const auto seconds = secondsOf([&] { all = search(plan, goal).value(); });
    fmt::print("| {} | {:.0f} | {:.0f} |\n", id, static_cast<double>(all.states) / seconds,
               static_cast<double>(random.events) / randomSeconds);
}

} // namespace

} // namespace lightcone::search::find

int main()
{
    using namespace lightcone::search::find;
    fmt::print(
        "| two-phase commit with 8 participants | threads | states | time |\n|---|---|---|---|\n");
    measureSpin();
    measureModel(false, 2);
    measureModel(true, 1);
    measureModel(true, 2);
    fmt::print("\n| one thread | all states: new states/s | random: events/s |\n|---|---|---|\n");
    for (const auto* protocol : lightcone::node::catalog()) {
        measureProtocol(protocol->card().id);
    }
}
