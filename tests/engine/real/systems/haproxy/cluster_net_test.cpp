#include "engine/real/systems/haproxy/parts.h"
#include "engine/real/systems/proxy/run.h"
#include "engine/session/runner/recording.h"

#include <gmock/gmock.h>

#include <fmt/format.h>

/// A real HAProxy before our backends.
namespace lightcone::real::systems::haproxy {
namespace {

RunReport runOnHaproxy(const std::string& text)
{
    const auto plan = planOf(scenario::parser::parseScenario(text).value()).value();
    auto report = runToEnd(plan, [] { return false; });
    EXPECT_EQ(report.problem, "");
    for (const auto& line : report.lines) {
        EXPECT_THAT(line.status,
                    testing::AnyOf(scenario::interpreter::LineReport::Status::Done,
                                   scenario::interpreter::LineReport::Status::Passed))
            << line.text << ": " << line.verdict.sentence();
    }
    EXPECT_EQ(report.traffic.unknownBytes, 0U);
    return report;
}

std::string haproxyLesson(const std::string& name)
{
    return session::scenarioTextOf(LIGHTCONE_SOURCE_DIR "/resources/scenarios/haproxy/" + name
                                   + ".scenario")
        .value();
}

std::string logOf(const RunReport& report, NodeId node)
{
    std::string text;
    for (const auto& line : report.output->linesOf(node)) {
        text += line.text + "\n";
    }
    return text;
}

TEST(HaproxyCluster, LeastConnectionsSparesTheSlowBackendOfItsLesson)
{
    runOnHaproxy(haproxyLesson("a_slow_backend"));
}

TEST(HaproxyCluster, ExecutesTheWriteOfItsLessonTwice)
{
    const auto report = runOnHaproxy(haproxyLesson("a_retry_writes_twice"));
    const auto& verdict = report.verdicts.at(0);
    EXPECT_THAT(verdict.text,
                testing::MatchesRegex(
                    "c1 asked once to increment x; b2 executed it at .*, and b1 again at .*"));
    const auto& trace = *report.states->trace();
    for (auto id : {verdict.earlier, verdict.event}) {
        while (trace[id].cause && trace[id].kind != trace::Kind::Request) {
            id = trace[id].cause;
        }
        EXPECT_EQ(trace[id].request, (RequestId{clientId(1), 1})) << "the cause of both writes";
    }
    EXPECT_THAT(logOf(report, balancerId), testing::ContainsRegex("service/b2 .*\"POST /x"));
    EXPECT_THAT(logOf(report, NodeId(2)), testing::HasSubstr("the client has hung up"));
}

TEST(HaproxyCluster, AWriteThatIsNotRepeatedOrIsRecognisedHappensOnce)
{
    for (const auto& [setting, answer] :
         {std::pair("retriesWrites=false", "unknown"), std::pair("deduplicates=true", "done")}) {
        const auto report = runOnHaproxy(fmt::format(
            R"(cluster haproxy backends=2 retries=1 retryOn=anyError timeout=1s probeEvery=0ms {}
request slow 120 to b1
request increment x
until kind == reply and answer == {} and b1.queue == 1 within 20s
until b1.served == 1 within 20s
request slow 1 to b1
request fetch x
until kind == reply and msg.value == 1 within 20s
)",
            setting, answer));
        EXPECT_EQ(report.verdicts.at(0).status(), analysis::checkers::VerdictStatus::Holds)
            << setting;
    }
}

TEST(HaproxyCluster, WeightsAndDrainingAreRequests)
{
    runOnHaproxy(R"(cluster haproxy backends=2 serviceTime=0ms weights="1 0" clientPatience=30s
request fetch x
request fetch x
request weigh [1, 3]
request fetch x
request fetch x
request fetch x
request fetch x
until lb1.backends.b1.chosen == 3 and lb1.backends.b2.chosen == 3 within 20s
expect b1.served + b2.served >= 5 and lb1.backends.b2.weight == 3
request weigh [1, 2, 3]
until kind == reply and answer == refused within 20s
request drain b2
request drain b1
request increment x
until kind == reply and answer == refused within 20s
until lb1.backends.b2.standing == drained within 20s
request undrain b2
request fetch x
until kind == reply and msg.backend == b2 and msg.value == 0 within 20s
)");
}

TEST(HaproxyCluster, ChecksFindBackendsThatCrashOrFail)
{
    runOnHaproxy(R"(cluster haproxy backends=2 probeEvery=200ms clientPatience=30s
request increment x
until kind == reply and msg.backend == b1 within 20s
crash b2
request increment x
until kind == reply and msg.backend == b1 and msg.value == 2 within 20s
request fail 1 to b1
until size(lb1.alarms) == 1 and lb1.backends.b1.check == "L7STS 503" within 20s
restart b2
until lb1.backends.b2.standing == up within 20s
crash lb1
request fetch x
until kind == reply and answer != done within 20s
restart lb1
until lb1.backends.b1.standing == down within 20s
request fetch x
until kind == reply and msg.backend == b2 and msg.value == 2 within 20s
)");
}

TEST(HaproxyCluster, RequestsWaitInTheBalancerAndTellHowLong)
{
    runOnHaproxy(
        R"(cluster haproxy backends=1 maxConnections=1 timeout=60s clients=3 clientPatience=60s
pause b1
request fetch x from c1
request fetch x from c2
request fetch x from c3
until lb1.queue == 2 and lb1.backends.b1.inFlight == 1 within 20s
run 200ms
resume b1
until kind == deliver and msg is Forward and b1.queue == 1 within 20s
until kind == reply and msg.waited >= 200ms within 20s
)");
}

} // namespace
} // namespace lightcone::real::systems::haproxy
