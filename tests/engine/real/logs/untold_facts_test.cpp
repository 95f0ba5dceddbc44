// What an import has read also appears in its story.

#include "tests/engine/real/logs/foreign_run.h"

#include <gmock/gmock.h>

namespace lightcone::real::logs {
namespace {

using testing::AllOf;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;

TEST(ImportedFacts, ACandidateNamesThePeersThatItCouldNotReach)
{
    std::string log;
    for (int second = 1; second <= 5; second += 2) {
        for (const auto* text :
             {"raft: aa11aa11aa11 is starting a new election at term 1",
              "raft: aa11aa11aa11 became pre-candidate at term 1",
              "rafthttp: health check for peer bb22 could not connect: connection refused",
              "rafthttp: health check for peer cc33 could not connect: i/o timeout",
              "rafthttp: health check for peer dd44 could not connect: i/o timeout",
              "rafthttp: peer dd44 became active"}) {
            log += fmt::format("2026-02-03 10:00:0{}.000000 I | {}\n", second, text);
        }
    }
    EXPECT_THAT(ForeignRun(log).summaries(),
                ElementsAre(AllOf(HasSubstr("bb22 refused the connections of aa11aa11aa11."),
                                  HasSubstr("failed to reach cc33."), Not(HasSubstr("dd44")),
                                  Not(HasSubstr("no reason")))));
}

TEST(ImportedFacts, TheLinesOfAProgramThatEmbedsRaftStayWithTheirTimes)
{
    const auto runIn = [](const char* form) {
        return ForeignRun(
            fmt::format(fmt::runtime(form), 1, "INFO", "a1b2c3d4e5f6 became leader at term 2")
            + fmt::format(fmt::runtime(form), 9, "FATAL", "the store cannot be opened"));
    };
    const auto bracketed = runIn("[2026/02/03 09:15:0{}.250 +00:00] [{}] [a.go:7] [\"{}\"]\n");
    EXPECT_THAT(bracketed.summaries(),
                Contains(AllOf(StartsWith("a1b2c3d4e5f6 crashed"), HasSubstr("09:15:09.250"))));
    const auto other = runIn("time=\"2026-02-03T09:15:0{}.250Z\" level={} msg=\"{}\"\n");
    const auto& trace = *other.run.trace;
    EXPECT_EQ(trace[EventId(trace.size())].at - Instant(), std::chrono::seconds(8));
}

TEST(ImportedFacts, ASpanThatFailsInASuccessfulOperationIsReportedOnce)
{
    std::string spans;
    for (int trace = 1; trace <= 2; ++trace) {
        spans += fmt::format(
            R"({1}{{"traceId": "{0}", "id": "1", "name": "order", "timestamp": 177000000{0}000000,
                   "duration": 900, "localEndpoint": {{"serviceName": "shop"}}}},
               {{"traceId": "{0}", "id": "2", "parentId": "1", "name": "charge", "duration": 500,
                "timestamp": 177000000{0}000100, "localEndpoint": {{"serviceName": "payments"}},
                "tags": {{"error": "declined"}}}})",
            trace, trace == 1 ? "[" : ",");
    }
    EXPECT_THAT(ForeignRun(spans + "]").summaries(),
                ElementsAre(StartsWith("The span “charge” of payments failed 2 times")));
}

TEST(ImportedFacts, InferredLeadersAreReported)
{
    const auto logOf = [](int term) {
        return fmt::format("Server 700{0} started\nServer 700{0} → Candidate (Term {0})\n"
                           "Server 700{0} → Leader (Term {0})\n",
                           term);
    };
    EXPECT_THAT(
        ForeignRun(ForeignFiles{{"a.log", logOf(1)}, {"b.log", logOf(2)}}).summaries(),
        ElementsAre(StartsWith("n7001 leads in term 1"), StartsWith("n7002 leads in term 2")));
}

TEST(ImportedFacts, TheTermOfAnyNewRoleIsChecked)
{
    const auto endsIn = [](int term) {
        return ForeignRun(
            fmt::format("[2026-02-03 10:00:00.100] [info] Node 0 became candidate at term 4\n"
                        "[2026-02-03 10:00:01.100] [info] Node 0 became leader at term 4\n"
                        "[2026-02-03 10:00:02.100] [info] Node 1 became follower at term 4\n"
                        "[2026-02-03 10:00:05.100] [info] Node 0 became follower at term 5\n"
                        "[2026-02-03 10:00:06.100] [info] Node 0 became candidate at term {}\n",
                        term));
    };
    EXPECT_TRUE(endsIn(2).accuses());
    EXPECT_FALSE(endsIn(6).accuses());
}

} // namespace
} // namespace lightcone::real::logs
