#include "engine/faults/actions/regions.h"
#include "engine/trace/formats/about_block.h"
#include "tests/engine/explain/episodes/explained_run.h"

#include <set>

namespace lightcone::scenario::parser {
namespace {

using explain::episodes::ExplainedRun;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using trace::Kind;

std::vector<trace::Event> eventsOfKind(const ExplainedRun& run, Kind kind)
{
    std::vector<trace::Event> found;
    for (std::uint64_t id = 1; id <= run.trace().size(); ++id) {
        if (run.trace()[EventId(id)].kind == kind) {
            found.push_back(run.trace()[EventId(id)]);
        }
    }
    return found;
}

std::string regionOfNode(const ExplainedRun& run, NodeId node)
{
    for (const auto& region : run.trace().about().regions) {
        if (std::ranges::count(region.nodes, node) > 0) {
            return region.name;
        }
    }
    return {};
}

TEST(Regions, AddTheirLatencyToEachMessageOfEachProtocol)
{
    const std::map<std::set<std::string>, int> far{
        {{"eu", "us"}, 42}, {{"eu", "asia"}, 112}, {{"us", "asia"}, 72}};
    for (const auto* protocol : node::catalog()) {
        const ExplainedRun run("cluster " + protocol->card().id
                               + " latency=2ms clients=3\nregions threeContinents\n"
                                 "load clients=3 rate=20/s\nrun 2s\n");
        std::set<int> seen;
        for (const auto& event : eventsOfKind(run, Kind::Deliver)) {
            const auto pair =
                far.find({regionOfNode(run, event.node), regionOfNode(run, event.peer)});
            const int near = event.node == event.peer ? 0 : 2;
            const int expected = pair != far.end() ? pair->second : near;
            ASSERT_EQ(event.at - run.trace()[event.cause].at, std::chrono::milliseconds(expected));
            seen.insert(expected);
        }
        EXPECT_GE(seen.size(), 3U) << protocol->card().id;
    }
}

TEST(Regions, ShareAnOpenLoad)
{
    const ExplainedRun run("cluster raft clients=9\nregions threeZones\nrun 1s\n"
                           "load clients=9 loop=open arrivals=even rate=10/s\nrun 3050ms\n");
    std::map<std::string, int> requests;
    for (const auto& event : eventsOfKind(run, Kind::Request)) {
        ++requests[regionOfNode(run, event.node)];
    }
    EXPECT_EQ(requests, (std::map<std::string, int>{{"east", 10}, {"north", 10}, {"west", 10}}));
}

TEST(Regions, CrashAndRestartInOneAct)
{
    const ExplainedRun run("cluster raft nodes=5\nregions eu {n1 n2 n3} us {n4 n5} eu-us=5ms\n"
                           "run 1s\ncrash n1\ncrash eu\nrun 1s\nrestart eu\ncrash n3\nrun 1s\n");
    const auto crashes = eventsOfKind(run, Kind::Crash);
    const auto restarts = eventsOfKind(run, Kind::Restart);
    ASSERT_EQ(crashes.size(), 4U);
    ASSERT_EQ(restarts.size(), 3U);
    EXPECT_EQ(crashes[1].cause, crashes[2].cause);
    EXPECT_EQ(restarts[0].cause, restarts[2].cause);
    EXPECT_EQ(run.trace()[restarts[2].cause].kind, Kind::Act);
    EXPECT_EQ(restarts[2].at, Instant(std::chrono::seconds(2)));
}

TEST(Regions, AreCutOffWithTheirClients)
{
    const auto cutsAfter = [](const std::string& lines) {
        const ExplainedRun run("cluster raft nodes=3\nregions threeContinents\nrun 1s\n" + lines);
        std::vector<std::string> cuts;
        const auto& about = run.trace().about();
        for (const auto& link : run.recording.run->simulation().network().links()) {
            cuts.push_back(about.nameOf(link.from) + about.nameOf(link.to));
        }
        return cuts;
    };
    EXPECT_THAT(cutsAfter("isolate us\n"),
                ElementsAre("n1n2", "n2n1", "n2n3", "n2c1", "n3n2", "c1n2"));
    EXPECT_EQ(cutsAfter("partition {us} {eu asia}\n"), cutsAfter("isolate us\n"));
    EXPECT_THAT(cutsAfter("cut eu -> asia\n"), ElementsAre("n1n3", "c1n3"));
    EXPECT_THAT(cutsAfter("isolate us\nheal us\n"), ElementsAre());
}

TEST(Regions, ImpossibleOnesInAFileAreDamage)
{
    const ExplainedRun run("cluster raft nodes=3\nregions twoRegions\nrun 1ms\n");
    std::vector<trace::RunInfo> all(4, run.trace().about());
    all[0].regions.at(0).nodes.emplace_back(99U);
    all[1].regions.at(0).latencies.at(1) = Duration(-1);
    all[2].regions.at(0).latencies.at(1) = Duration::max();
    all[3].regions.assign(17, {"a", {}, std::vector<Duration>(17)});
    for (const auto& about : all) {
        describe::ShapeTable shapes;
        EXPECT_FALSE(trace::formats::decodeAbout(trace::formats::encodeAbout(about, shapes)));
    }
}

TEST(Regions, SurviveAnOverrideAndAFile)
{
    const auto written =
        parseScenario("cluster raft\nregions a {n2} b-c a-b-c=7ms\nrun 1s\n").value();
    const ExplainedRun run(preparePlan(written, {{"nodes", "3"}}).value()->about.scenario);
    describe::ShapeTable shapes;
    const auto read =
        trace::formats::decodeAbout(trace::formats::encodeAbout(run.trace().about(), shapes));
    const auto& region = read.value().about.regions.at(0);
    EXPECT_THAT(region.nodes, ElementsAre(NodeId(1), NodeId(2), clientId(1)));
    EXPECT_THAT(region.latencies, ElementsAre(Duration{}, std::chrono::milliseconds(7)));
    EXPECT_TRUE(preparePlan(written, {{"geography", "oneSite"}}).value()->about.regions.empty());
}

TEST(Regions, WrongInputGetsItsPlace)
{
    const std::vector<std::tuple<std::string, std::size_t, std::string>> cases{
        {"regions eu", 9, "at least two regions"},
        {"regions eu {n9} us", 13, "unknown node 'n9'"},
        {"regions eu {n1} us {n1}", 21, "one region only"},
        {"regions eu n1", 12, "no node, role or other region"},
        {"regions eu us eu-ap=1ms", 15, "two regions that were named"},
        {"regions eu us eu-us=1ms us-eu=2ms", 25, "one latency for each pair"},
        {"regions eu us", 14, "eu-us=40ms"},
        {"run 1s\nregions twoRegions", 1, "right after the cluster line"},
        {"regions twoRegions\ndisk eu full", 6, "is a region"}};
    for (const auto& [lines, column, words] : cases) {
        const auto parsed = parseScenario("cluster raft\n" + lines + "\n");
        const auto plan = parsed ? preparePlan(*parsed) : parsed.error();
        ASSERT_FALSE(plan) << lines;
        EXPECT_THAT(plan.error().message, HasSubstr(words));
        EXPECT_EQ(plan.error().column, column) << lines;
    }
}

TEST(Reseeding, KeepsThePastAndChangesEachSourceOfChance)
{
    const std::string steady = "cluster two_phase_commit latency=1ms";
    const std::string arrivals = "load loop=open arrivals=poisson rate=20/s\n";
    const std::vector<std::pair<std::string, std::string>> sources{
        {"cluster two_phase_commit\nload rate=20/s\n", ""},
        {steady + " sync=1ms..3ms\nload rate=20/s\n", ""},
        {steady + "\n" + arrivals, ""},
        {steady + "\n", arrivals},
        {"cluster raft latency=1ms\n", "run 200ms\ncrash leader\n"}};
    for (const auto& source : sources) {
        const auto timesOf = [&](const std::string& line) {
            const ExplainedRun run(source.first + "run 1s\n" + line + source.second + "run 1s\n");
            std::array<std::vector<Instant>, 2> times;
            for (const auto& event : eventsOfKind(run, Kind::Deliver)) {
                times.at(event.at > Instant(std::chrono::seconds(1)) ? 1 : 0).push_back(event.at);
            }
            return times;
        };
        const auto one = timesOf("reseed 1\n");
        EXPECT_EQ(one, timesOf("reseed 1\n"));
        EXPECT_EQ(one[0], timesOf("")[0]);
        EXPECT_NE(one[1], timesOf("")[1]) << source.first;
        EXPECT_NE(one[1], timesOf("reseed 2\n")[1]) << source.first;
    }
}

} // namespace
} // namespace lightcone::scenario::parser
