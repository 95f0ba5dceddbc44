// What two overlapping faults cost under the traffic of a new run, as a reader sees it.
#include "engine/scenario/new_run.h"
#include "engine/trace/event_text.h"
#include "tests/engine/analysis/plain_count.h"
#include "tests/engine/episodes/explained_run.h"

#include <cctype>

namespace lightcone::episodes {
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
        proposalFor(scenario::parseScenario("cluster " + protocol).value().cluster);
    return ExplainedRun(fmt::format("cluster {} {} {} clients={}\n{}\nrun 1600ms\n{}\nrun "
                                    "1100ms\n{}\nrun 2100ms\n{}\nrun 1s\n{}\nrun 3s\n",
                                    protocol, toText(proposal.parameters), toText(proposal.world),
                                    proposal.clientsFor(proposal.rate),
                                    proposal.loadLine(proposal.rate), first, second, endOf(first),
                                    endOf(second)));
}

std::vector<test::Asked> plainRequestsOf(const ExplainedRun& run)
{
    test::PlainCount count;
    trace::forEach(run.trace(), EventId(1), run.last(),
                   [&](EventId id, const trace::Event& event) { count.record(id, event); });
    return count.finish(run.story.now);
}

std::int64_t endedAs(const ExplainedRun& run, std::string_view outcome)
{
    return std::ranges::count(plainRequestsOf(run), outcome, &test::Asked::outcome);
}

struct ToldRequests
{
    std::int64_t all = 0;
    std::int64_t joint = 0;
};

/// Reads "57 requests got no answer. 16 of them also count under…", where `words` are "got no
/// answer".
ToldRequests toldIn(std::vector<std::string> lines, std::string_view words)
{
    for (auto& line : lines) {
        std::erase(line, ',');
        const auto numberBefore = [&](std::size_t end, std::int64_t otherwise) -> std::int64_t {
            const auto word = line.substr(line.rfind(' ', end - 1) + 1);
            return std::isdigit(word.front()) != 0 ? std::stoll(word) : otherwise;
        };
        if (const auto end = line.find(" request");
            end != std::string::npos && line.find(words, end) < end + 16) {
            const auto all = numberBefore(end, 1);
            const auto remark =
                std::min(line.find(" of them also count"), line.find(" also count"));
            return {all, remark != std::string::npos ? numberBefore(remark, all) : 0};
        }
    }
    return {};
}

/// The numbers add up, and what met only one fault also happens in a run with only that one.
void checkPair(const std::string& protocol, const std::string& first, const std::string& second)
{
    const auto run = overlapping(protocol, first, second);
    SCOPED_TRACE(textOf(run));
    for (const auto& [outcome, words] :
         {std::pair("unknown", "got no answer"), std::pair("refused", "refused")}) {
        std::int64_t halves = 0;
        for (const auto& each : run.story.episodes) {
            auto wording = wordingOf(each, run.trace().about(), {});
            wording.lines.push_back(wording.title);
            const auto told = toldIn(wording.lines, words);
            halves += 2 * told.all - told.joint;
            if (each.kind != Kind::Fault) {
                continue;
            }
            EXPECT_THAT(
                wording.lines.front(),
                ContainsRegex("^(No |Clients|It |The outage|A req|[0-9,]+ (req|saga|trans))"));
            // Clients ask r2 only once another fault has driven them there, which no request shows.
            const bool isSpare = wording.title.ends_with("r2");
            if (const auto own = told.all - told.joint; own > 3 && !isSpare) {
                const bool isFirst = each.from < Instant(std::chrono::seconds(2));
                EXPECT_GE(2
                              * endedAs(overlapping(protocol, isFirst ? first : "",
                                                    isFirst ? "" : second),
                                        outcome),
                          own)
                    << wording.title;
            }
        }
        EXPECT_EQ(halves, 2 * endedAs(run, outcome));
    }
}

TEST(Costs, EachFaultHasAnAnswerAndTheNumbersAddUp)
{
    const std::vector<std::array<std::string, 3>> clusters{
        {"raft nodes=3", "n1", "n3"},     {"paxos nodes=3", "n3", "n2"},
        {"replication", "monitor", "n1"}, {"two_phase_commit", "p2", "tm1"},
        {"saga", "cards", "hotels"},      {"partitioning", "s1", "r2"},
        {"partitioning", "s3", "r1"},     {"load_balancer", "b4", "b1"}};
    const std::array<std::string, 3> verbs{"crash ", "pause ", "isolate "};
    for (const auto& [protocol, one, other] : clusters) {
        for (std::size_t i = 0; i < verbs.size(); ++i) {
            checkPair(protocol, verbs[i] + one, verbs[(i + 1) % 3] + other);
        }
    }
}

TEST(Costs, RefusalsThatNeedBothFaultsStandUnderBoth)
{
    EXPECT_EQ(endedAs(overlapping("load_balancer", "cut lb1 b4", ""), "refused"), 0);
    EXPECT_EQ(endedAs(overlapping("load_balancer", "", "crash b1"), "refused"), 0);
    const auto text = textOf(overlapping("load_balancer", "cut lb1 b4", "crash b1"));
    for (const std::string other : {"the crash of b1", "the cut between lb1 and b4"}) {
        EXPECT_THAT(text,
                    ContainsRegex("b.\n +[0-9]{3} requests were refused[^\n]* (All|[0-9]{3}) of "
                                  "them also count under "
                                  + other));
    }
}

TEST(Costs, AnOverloadOutlastsItsFaults)
{
    EXPECT_THAT(textOf(overlapping("load_balancer", "request slow 10 to b2", "crash b3")),
                HasSubstr("after these faults had ended"));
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
    const auto first = std::ranges::find(run.story.spells, "ejected", &Episode::label);
    ASSERT_NE(first, run.story.spells.end());
    EXPECT_TRUE(steps.contains(first->event));
}

TEST(Costs, OfTwoNodesTheIsolatedOneIsCutOff)
{
    for (const std::string name : {"n1", "n2"}) {
        EXPECT_THAT(
            textOf(ExplainedRun("cluster raft nodes=2\nat 1s isolate " + name + "\nrun 1s\n")),
            HasSubstr("You cut off " + name));
    }
}

TEST(Costs, AFaultThatStillStopsTheServiceSharesTheRestOfItsOutage)
{
    const ExplainedRun run("cluster replication clientTimeout=300ms clientPatience=2s clients=62\n"
                           "load loop=open rate=30/s arrivals=even keys=8 mix=\"put:1 get:2\"\n"
                           "at #1083 +1.035954ms pause monitor\nat #1999 +596.988us crash n1\nat "
                           "#3417 +2.439101ms resume monitor\nrun 6s\n");
    EXPECT_THAT(textOf(run),
                ContainsRegex("No answers for 2.0 s[^\n]*shares that with the crash of n1.*"
                              "No answers for 2.0 s[^\n]*shares that with the pause of monitor"));
}

TEST(Costs, AChanceGapAmongFailuresIsNotChargedToOneFault)
{
    const ExplainedRun run(
        "cluster partitioning tokens=6 clientTimeout=200ms clientPatience=500ms clients=42\n"
        "load loop=open rate=80/s arrivals=even keys=64 mix=\"put:1 get:1\"\n"
        "at #1317 +3.256829ms crash s1\nat #5376 +115.999us isolate r2\nrun 3800ms\nrestart "
        "s1\nrun 1s\n");
    EXPECT_FALSE(run.story.outages.empty());
    EXPECT_THAT(textOf(run), testing::Not(ContainsRegex("No answers.*cut off r2")));
}

TEST(Costs, LateAnswersAfterOneRecoveryDoNotHideTheOtherFault)
{
    const auto run = overlapping("saga", "crash mail", "pause hotels");
    EXPECT_GE(run.story.outages.back().to, Instant(std::chrono::milliseconds(5800)));
    EXPECT_THAT(textOf(run), testing::Not(ContainsRegex("mail is back\n +Clients were served")));
}

TEST(Costs, TheAnswerToAnOperatorEndsNoOutage)
{
    const ExplainedRun run(
        "cluster saga clients=40 clientTimeout=5s clientPatience=9s\nload loop=open rate=5/s "
        "arrivals=even\n"
        "at 1s crash hotels\nat 2s request cancel 0 from c40 to cards\nrun 1s\n");
    EXPECT_EQ(run.story.outages.size(), 1U);
}

TEST(Costs, ADetourDuringAnElectionCountsUnderBothFaults)
{
    const ExplainedRun run(
        "cluster raft clientTimeout=300ms clientPatience=2s clients=62\n"
        "load loop=open rate=30/s arrivals=even keys=8 mix=\"put:2 get:1\"\n"
        "at #2850 +10.167002ms crash n1\nat #4072 +11.218511ms isolate n3\nrun 5s\n");
    EXPECT_THAT(
        textOf(run),
        ContainsRegex("crashed n1\n[^\n]*All of them also count under the isolation of n3"));
}

TEST(Costs, LocksInDoubtTellOfAFaultThatKeptThemLonger)
{
    const auto textWith = [](const std::string& pause, const std::string& resume) {
        return textOf(ExplainedRun(
            "cluster two_phase_commit sync=5ms clientTimeout=1s clientPatience=2s clients=62\n"
            "load loop=open rate=30/s arrivals=even keys=300 mix=\"{transact [write a 1, write b "
            "1]}:1\"\n"
            "at #1910 +4.474393ms crash tm1\nrun 2s\n"
            + pause + "\nrun 1s\nrestart tm1\nrun 1s\n" + resume + "\nrun 1s\n"));
    };
    EXPECT_THAT(textWith("pause p3", "resume p3"), ContainsRegex("locked.\n +Part of that time"));
    EXPECT_THAT(textWith("", ""), testing::Not(HasSubstr("Part of that time")));
}

TEST(Costs, ALostQuorumIsJoint)
{
    EXPECT_THAT(
        textOf(overlapping("raft nodes=3", "crash n1", "pause n2")),
        ContainsRegex("crashed n1\n +No answers for 2.. s[^\n]*shares that with the pause of n2.*"
                      "paused n2\n +No answers for 2.. s[^\n]*shares that with the crash of n1"));
}

TEST(Costs, ATimeOutThatBothFaultsUsedUpIsJoint)
{
    EXPECT_THAT(
        textOf(overlapping("partitioning", "crash r1", "crash r2")),
        ContainsRegex("1.. requests got no answer. All of them also count under the crash of r2"));
}

TEST(Costs, AShortFaultTellsItsDelay)
{
    const ExplainedRun run("cluster saga\nrequest start trip\nat 10ms pause orchestrator\n"
                           "at 60ms resume orchestrator\nrun 2s\n");
    EXPECT_THAT(textOf(run),
                ContainsRegex("paused orchestrator\n +It delayed requests by [45]. ms"));
}

TEST(Costs, CampaignsBehindACutAreNotDueToAnOldCrashOfTheNewLeader)
{
    const ExplainedRun run("cluster raft clientTimeout=300ms clientPatience=2s clients=62\n"
                           "load loop=open rate=30/s arrivals=even keys=8 mix=\"put:2 get:1\"\n"
                           "at #3402 +230.516us crash n3\nat #5184 +1.804522ms restart n3\n"
                           "at #6113 +14.886245ms partition {n1 n2} {n3 n4 n5}\nat #8126 stop\n");
    EXPECT_THAT(textOf(run),
                ContainsRegex("cut off n1 and n2.*n3 took over.*n1 and n2 campaigned"));
}

TEST(Costs, AFaultWithinTheOutageOfAnotherIsNoJointCause)
{
    EXPECT_GT(endedAs(overlapping("replication", "pause monitor", ""), "unknown"), 30);
    const auto run = overlapping("replication", "pause monitor", "crash n1");
    EXPECT_THAT(textOf(run),
                ContainsRegex(fmt::format(
                    "paused monitor\n[^\n]*\n +{} requests got no answer.*crashed n1.*also held up",
                    endedAs(run, "unknown"))));
}

TEST(Costs, OneClientThatFailsNowAndThenSeesNoOutage)
{
    const ExplainedRun run("cluster two_phase_commit participants=6 clients=1\nload rate=5/s "
                           "keys=50\nat 2s pause p1\nrun 20s\n");
    EXPECT_THAT(textOf(run),
                ContainsRegex("paused p1\n +[0-9]+ transactions.*Other requests still succeeded"));
}

TEST(Costs, ThePresentTellsFailuresFromSilence)
{
    const std::string load = "cluster two_phase_commit clients=3\nload rate=20/s\nrun 1s\n";
    const auto isAnswered = HasSubstr("answered in that time, but with a failure");
    EXPECT_THAT(textOf(ExplainedRun(load + "isolate tm1\nrun 2s\n")), isAnswered);
    EXPECT_THAT(textOf(ExplainedRun(load + "pause tm1\nrun 2s\n")), testing::Not(isAnswered));
}

TEST(Costs, ATryAtACrashedNodeHasMetThatCrash)
{
    const ExplainedRun run(
        "cluster two_phase_commit sync=5ms clientTimeout=1s clientPatience=2s clients=62\n"
        "load loop=open rate=30/s arrivals=even keys=300\nat 1700ms cut tm1 p2\nat 2800ms crash "
        "tm1\nat 3750ms restart tm1\nrun 3s\n");
    const auto told =
        toldIn(wordingOf(run.story.episodes.at(1), run.trace().about(), {}).lines, "got no answer");
    EXPECT_GT(told.all, 0);
    EXPECT_EQ(told.joint, told.all);
}

TEST(Costs, AnOutageThatAnEarlierFaultLengthensIsShared)
{
    const auto both = overlapping("replication", "pause n2", "crash n1");
    const auto alone = overlapping("replication", "", "crash n1");
    EXPECT_GT(both.story.outages.back().to,
              alone.story.outages.back().to + std::chrono::milliseconds(200));
    EXPECT_THAT(textOf(both),
                ContainsRegex("crashed n1.*No answers[^\n]*shares that with the pause of n2"));
}

TEST(Costs, ACrashedRouterHitsNoKeys)
{
    EXPECT_THAT(textOf(overlapping("partitioning", "pause s1", "crash r2")),
                testing::AllOf(ContainsRegex("It hit 2. of 64 keys.*crashed r2"),
                               testing::Not(ContainsRegex("crashed r2.*It hit"))));
}

TEST(Costs, AShortGapDoesNotHeadManyFailures)
{
    const auto alone = endedAs(overlapping("partitioning", "", "pause s3"), "unknown");
    EXPECT_THAT(textOf(overlapping("partitioning", "cut r1 s1", "pause s3")),
                ContainsRegex(fmt::format("paused s3\n +{} requests got no answer", alone)));
}

TEST(Costs, UndoneSagasTellTheirTime)
{
    const auto run = overlapping("saga", "crash hotels", "");
    const auto longest =
        std::ranges::max(plainRequestsOf(run), {}, &test::Asked::latency).latency();
    EXPECT_THAT(textOf(run),
                HasSubstr(fmt::format("{} sagas are undone. They took up to {:.1f} s.",
                                      endedAs(run, "failed"),
                                      std::chrono::duration<double>(longest).count())));
}

TEST(Costs, AFaultTellsTheFailuresThatItOnlyDelayed)
{
    EXPECT_THAT(
        textOf(overlapping("saga", "crash hotels", "pause orchestrator")),
        ContainsRegex("paused orchestrator.*It also held up [0-9]+ requests that are counted "
                      "under the crash of hotels"));
}

TEST(Costs, ANodeReturnsToTheViewUnderItsRecovery)
{
    EXPECT_THAT(
        textOf(overlapping("replication", "pause n2", "")),
        ContainsRegex("paused n2.*new view: n1, n3\\..*n2 runs again.*new view: n1, n3, n2"));
}

TEST(Costs, RequestsInLineAreToldBesideTheKeys)
{
    const ExplainedRun run("cluster partitioning clients=4\nload loop=open rate=50/s keys=50\n"
                           "at 1s pause s1\nat 3s resume s1\nrun 2s\n");
    EXPECT_THAT(textOf(run),
                ContainsRegex("It hit [^\n]*key.*requests for any key waited in line"));
}

} // namespace
} // namespace lightcone::episodes
