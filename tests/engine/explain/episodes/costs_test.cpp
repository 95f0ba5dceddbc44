// What two overlapping faults cost under the traffic of a new run, as a reader sees it.
#include "engine/analysis/requests/request_analysis.h"
#include "engine/scenario/parser/new_run.h"
#include "engine/trace/event_text.h"
#include "tests/engine/analysis/requests/plain_count.h"
#include "tests/engine/explain/episodes/explained_run.h"

namespace lightcone::explain::episodes {
namespace {

using testing::ContainsRegex;
using testing::HasSubstr;

/// The first fault lasts from 1.6 s to 4.8 s, the second from 2.7 s to 5.8 s. Either may be empty.
ExplainedRun overlapping(const std::string& protocol, const std::string& first,
                         const std::string& second)
{
    const auto endOf = [](const std::string& fault) {
        const auto* verb = fault.starts_with("crash") ? "restart"
            : fault.starts_with("pause")              ? "resume"
                                                      : "heal";
        return fault.empty()                    ? ""
            : fault.starts_with("request slow") ? "request slow 1" + fault.substr(fault.find(" to"))
                                                : verb + fault.substr(fault.find(' '));
    };
    const auto proposal =
        newRunDefaultsFor(scenario::parser::parseScenario("cluster " + protocol).value().cluster);
    return ExplainedRun(
        fmt::format("cluster {} {} {} clients={}\n{}\nrun 1600ms\n{}\nrun "
                    "1100ms\n{}\nrun 2100ms\n{}\nrun 1s\n{}\nrun 3s\n",
                    protocol, toText(proposal.parameters), toText(proposal.simulationSettings),
                    proposal.clientsFor(proposal.rate), proposal.loadLine(proposal.rate), first,
                    second, endOf(first), endOf(second)));
}

std::vector<test::Asked> plainRequestsOf(const ExplainedRun& run)
{
    return test::askedIn(run.trace(), run.story.now);
}

std::int64_t endedAs(const ExplainedRun& run, std::string_view outcome)
{
    return std::ranges::count(plainRequestsOf(run), outcome, &test::Asked::outcome);
}

/// The numbers of JSON: `operations` has the faults that each request met.
TEST(Costs, AFaultCountsTheRequestsThatMetItAndThoseThatMetAnotherToo)
{
    std::uint64_t joint = 0;
    for (const auto& [protocol, first, second] :
         std::vector<std::array<std::string, 3>>{{"raft nodes=3", "crash n1", "pause n3"},
                                                 {"partitioning", "crash r1", "crash r2"},
                                                 {"partitioning", "pause s1", "isolate r2"},
                                                 {"load_balancer", "cut lb1 b4", "crash b1"}}) {
        const auto run = overlapping(protocol, first, second);
        analysis::requests::RequestAnalysis facts(run.trace());
        facts.readEvents(run.last());
        for (const auto& fault : run.story.episodes) {
            std::array<std::uint64_t, 2> met{};
            for (const auto& request : facts.requests().all()) {
                const auto faults = facts.impactOf(request, run.story.now).faults();
                if (!request.isOpen() && !request.isDone()
                    && std::ranges::count(faults, fault.act) > 0) {
                    ++met[0];
                    met[1] += faults.size() > 1 ? 1 : 0;
                }
            }
            std::uint64_t shared = 0;
            for (const auto& each : fault.shared) {
                shared += each.impact.refused + each.impact.timedOut;
            }
            if (fault.kind == EpisodeKind::Fault) {
                EXPECT_EQ(met, (std::array{fault.impact.refused + fault.impact.timedOut, shared}))
                    << textOf(run);
            }
            joint += shared;
        }
    }
    EXPECT_GT(joint, 0U);
}

TEST(Costs, AnEjectionBeginsWithTheStepThatEjects)
{
    const auto run = overlapping("load_balancer", "crash b1", "pause b3");
    std::set<EventId> steps;
    trace::forEach(run.trace(), EventId(1), run.last(), [&](EventId, const trace::Event& event) {
        if (event.kind == trace::Kind::Note && trace::textOf(event).starts_with("ejects")) {
            steps.insert(event.cause);
        }
    });
    const auto first = std::ranges::find(run.story.nodeStates, "ejected", &Episode::label);
    ASSERT_NE(first, run.story.nodeStates.end());
    EXPECT_TRUE(steps.contains(first->event));
}

TEST(Costs, OfTwoNodesTheIsolatedOneIsCutOff)
{
    for (const std::string name : {"n1", "n2"}) {
        EXPECT_THAT(
            textOf(ExplainedRun("cluster raft nodes=2\nat 1s isolate " + name + "\nrun 1s\n")),
            HasSubstr("You isolated " + name));
    }
}

TEST(Costs, TheAnswerToAnOperatorEndsNoOutage)
{
    const ExplainedRun run(
        "cluster saga clients=40 clientTimeout=5s clientPatience=9s\nload loop=open rate=5/s "
        "arrivals=even\n"
        "at 1s crash hotels\nat 2s request cancel 0 from c40 to cards\nrun 1s\n");
    EXPECT_EQ(run.story.outages.size(), 1U);
}

TEST(Costs, CampaignsBehindACutAreNotDueToAnOldCrashOfTheNewLeader)
{
    const ExplainedRun run("cluster raft clientTimeout=300ms clientPatience=2s clients=62\n"
                           "load loop=open rate=30/s arrivals=even keys=8 mix=\"put:2 get:1\"\n"
                           "at #3402 +230.516us crash n3\nat #5184 +1.804522ms restart n3\n"
                           "at #6113 +14.886245ms partition {n1 n2} {n3 n4 n5}\nat #8126 stop\n");
    EXPECT_THAT(textOf(run),
                ContainsRegex("cut n1 and n2 off.*n3 took over.*n1 and n2 campaigned"));
}

TEST(Costs, ThePresentTellsFailuresFromSilence)
{
    const std::string load = "cluster two_phase_commit clients=3\nload rate=20/s\nrun 1s\n";
    const auto isAnswered = HasSubstr("in that time got responses, but failed");
    EXPECT_THAT(textOf(ExplainedRun(load + "isolate tm1\nrun 2s\n")), isAnswered);
    EXPECT_THAT(textOf(ExplainedRun(load + "pause tm1\nrun 2s\n")), testing::Not(isAnswered));
}

TEST(Costs, UndoneSagasTellTheirTime)
{
    const auto run = overlapping("saga", "crash hotels", "");
    const auto longest =
        std::ranges::max(plainRequestsOf(run), {}, &test::Asked::latency).latency();
    EXPECT_THAT(textOf(run),
                HasSubstr(fmt::format(
                    "{} sagas were compensated. The requests took up to {:.3g} s.",
                    endedAs(run, "failed"), std::chrono::duration<double>(longest).count())));
}

TEST(Costs, ANodeReturnsToTheViewUnderItsRecovery)
{
    EXPECT_THAT(textOf(overlapping("replication", "pause n2", "")),
                ContainsRegex("paused n2.*new view: n1, n3\\..*n2 resumes.*new view: n1, n3, n2"));
}

} // namespace
} // namespace lightcone::explain::episodes
