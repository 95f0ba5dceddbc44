#include "engine/node/catalog.h"
#include "engine/search/find/search.h"

#include <algorithm>
#include <cstdlib>
#include <fmt/format.h>
#include <iostream>
#include <string>

// How long a search needs for each known mistake. The argument is the most seconds for one.
namespace lightcone::search::find {
namespace {

void measure(const std::string& protocol, const std::string& mistake, Duration maximum)
{
    const auto parsed =
        scenario::parser::parseScenario(fmt::format("cluster {} mistake={}\n", protocol, mistake));
    const auto plan = parsed ? preparePlan(*parsed) : parsed.error();
    if (!plan) {
        std::cout << mistake << ": " << plan.error().text() << '\n';
        return;
    }
    SearchGoal goal;
    goal.time = maximum;
    const auto findings = search(*plan, goal);
    if (!findings) {
        std::cout << mistake << ": " << findings.error().text() << '\n';
        return;
    }
    std::cout << fmt::format("| {} | {} | ", protocol, mistake);
    if (findings->list.empty()) {
        std::cout << fmt::format("not within {} | {} | |\n", toText(maximum), findings->steps);
    } else {
        const auto& first = findings->list.front();
        const auto lines = std::count(first.scenario.begin(), first.scenario.end(), '\n');
        std::cout << fmt::format("{:.2f} s | {} | {}, {} lines |\n",
                                 std::chrono::duration<double>(first.after).count(), first.steps,
                                 first.violation.what, lines);
    }
    std::cout.flush();
}

} // namespace
} // namespace lightcone::search::find

int main(int argc, char** argv)
{
    using namespace lightcone;
    const auto seconds = std::chrono::seconds(argc > 1 ? std::atoi(argv[1]) : 120);
    std::cout
        << "| protocol | mistake | found after | steps | what broke |\n|---|---|---|---|---|\n";
    for (const auto* protocol : node::catalog()) {
        for (const auto& mistake : protocol->card().mistakes) {
            search::find::measure(protocol->card().id, mistake.name, seconds);
        }
    }
}
