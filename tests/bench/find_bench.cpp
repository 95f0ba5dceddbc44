#include "engine/find/search.h"
#include "engine/node/catalog.h"

#include <algorithm>
#include <cstdlib>
#include <fmt/format.h>
#include <iostream>
#include <map>
#include <string>

// How long a search needs for each known mistake. The argument is the most seconds for one.
namespace lightcone::find {
namespace {

/// What a mistake needs to show itself.
struct Setting
{
    std::string cluster{};
    Budget budget{};
    std::vector<std::string> requests{};
};

Budget withDisks()
{
    Budget budget;
    budget.disks = 2;
    return budget;
}

Budget withClocks()
{
    Budget budget;
    budget.clocks = 2;
    return budget;
}

/// Too little money for the last step.
const std::string poor =
    "script=\"service flights seats=5 service hotels rooms=5 service cards balance=100 "
    "saga trip(price=120) step seat on flights: take seats 1 undo add seats 1 "
    "step room on hotels: take rooms 1 undo add rooms 1 "
    "step pay on cards: take balance price undo add balance price\"";

/// The step after the pivot fails more often than it is tried.
const std::string failing =
    "script=\"service flights seats=5 service cards balance=1000 service mail sent=0 "
    "saga trip(price=10) step seat on flights: take seats 1 undo add seats 1 "
    "step pay on cards: take balance price pivot "
    "step ticket on mail: add sent 1 retriable fails 1 2 3 4\"";

/// Each saga reads what others may still undo.
const std::string locked =
    "semanticLock=true script=\"service cards balance=1000 service shop stock=50 "
    "saga trip(price=10) step look on cards: read balance as seen "
    "step pay on cards: take balance price undo add balance price "
    "step ship on shop: take stock 1 pivot fails 1\"";

const std::map<std::string, Setting>& settings()
{
    static const std::map<std::string, Setting> list{
        {"commitOldTermByCounting",
         {"nodes=5 maxBatch=1 window=1 preVote=false checkQuorum=false", {}}},
        {"forgetsVote", {"nodes=3 preVote=false checkQuorum=false", {}}},
        {"unsafeMembershipChange", {"nodes=3 spares=2", {}}},
        {"changesMembersTooEarly",
         {"nodes=4 spares=1 preVote=false checkQuorum=false", {}, {"addServer", "removeServer"}}},
        {"countsUnwritten", {"nodes=3 grouped=true", withDisks()}},
        {"heartbeatsWithoutDisk", {"nodes=3", withDisks()}},
        {"disjointQuorums", {"nodes=5 q1=4 q2=2", {}}},
        {"noFencing", {"acknowledge=async", {}}},
        {"promotesLaggard", {"acknowledge=async", {}}},
        {"weakQuorums", {"strategy=quorum", {}}},
        {"trustsClocks", {"strategy=quorum versions=lastWriterWins", withClocks()}},
        {"trustsOldHeartbeats", {"strategy=chain", {}}},
        {"forwardCompensation", {poor, {}}},
        {"compensatesUnrun", {poor, {}}},
        {"noTombstone", {"retries=0 timeout=20ms", {}}},
        {"compensatesAfterPivot", {failing, {}}},
        {"readsPastLocks", {locked, {}}},
        {"moduloSoldAsCheap", {"strategy=modulo", {}}},
        {"noVersionCheck", {"strategy=range bounds=\"n\"", {}}},
        {"oldOwnerServes", {"strategy=range bounds=\"n\"", {}}},
        {"failuresLookIdle",
         {"algorithm=leastConnections ejectAfter=0 unhealthyAfter=0 attempts=1 clients=50 "
          "serviceTime=80ms",
          {}}},
        {"noSlowStart", {"algorithm=leastConnections warmUp=2s coldTimes=8", {}}},
        {"weightsOneByOne", {"algorithm=smoothWeighted", {}}},
    };
    return list;
}

void measure(const std::string& protocol, const std::string& mistake, Duration most)
{
    const auto found = settings().find(mistake);
    const auto setting = found == settings().end() ? Setting{} : found->second;
    const auto parsed = scenario::parseScenario(
        fmt::format("cluster {} mistake={} {}\n", protocol, mistake, setting.cluster));
    const auto plan = parsed ? prepare(*parsed) : parsed.error();
    if (!plan) {
        std::cout << mistake << ": " << plan.error().text() << '\n';
        return;
    }
    Search wish;
    wish.time = most;
    wish.budget = setting.budget;
    wish.requests = setting.requests;
    const auto findings = search(*plan, wish);
    if (!findings) {
        std::cout << mistake << ": " << findings.error().text() << '\n';
        return;
    }
    std::cout << fmt::format("| {} | {} | ", protocol, mistake);
    if (findings->list.empty()) {
        std::cout << fmt::format("not within {} | {} | |\n", toText(most), findings->steps);
    } else {
        const auto& first = findings->list.front();
        const auto lines = std::count(first.scenario.begin(), first.scenario.end(), '\n');
        std::cout << fmt::format("{:.2f} s | {} | {}, {} lines |\n",
                                 std::chrono::duration<double>(first.after).count(), first.steps,
                                 first.breach.what, lines);
    }
    std::cout.flush();
}

} // namespace
} // namespace lightcone::find

int main(int argc, char** argv)
{
    using namespace lightcone;
    const auto seconds = std::chrono::seconds(argc > 1 ? std::atoi(argv[1]) : 120);
    std::cout
        << "| protocol | mistake | found after | steps | what broke |\n|---|---|---|---|---|\n";
    for (const auto* protocol : node::catalog()) {
        for (const auto& mistake : protocol->card().mistakes) {
            find::measure(protocol->card().id, mistake.name, seconds);
        }
    }
}
