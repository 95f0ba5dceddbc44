#include "engine/real/systems/proxy/run.h"
#include "engine/real/systems/source/real_systems.h"
#include "engine/scenario/parser/real_systems.h"
#include "engine/session/native/open.h"
#include "engine/session/runner/recording.h"
#include "engine/trace/formats/lightcone_file.h"
#include "engine/trace/guessed_causes.h"

#include <gmock/gmock.h>

#include <thread>
#include <unistd.h>

/// The ground under all systems, tried on real ones.
namespace lightcone::real::systems::ground {
namespace {

using testing::HasSubstr;
using trace::Kind;

const std::string smallRedis = "cluster redis replicas=1 sentinels=0 ";

Result<PlanPtr> planned(const std::string& text)
{
    return planOf(scenario::parser::parseScenario(text, "a.scenario").value());
}

RunReport ran(const std::string& text)
{
    return runToEnd(planned(text).value(), [] { return false; });
}

std::string failuresOf(const RunReport& report)
{
    auto text = report.problem;
    for (const auto& line : report.lines) {
        text += line.status == scenario::interpreter::LineReport::Status::Failed
            ? line.text + ": " + line.verdict.sentence() + "\n"
            : "";
    }
    return text;
}

std::vector<EventId> eventsOfKind(const trace::Trace& trace, Kind kind)
{
    std::vector<EventId> found;
    for (EventId id(1); id.value <= trace.size(); ++id.value) {
        if (trace[id].kind == kind) {
            found.push_back(id);
        }
    }
    return found;
}

TEST(RealPlan, TheLanguageKnowsEachSystemAndOpensNoneWithoutConsent)
{
    std::vector<std::string> folders;
    for (const auto& each :
         std::filesystem::directory_iterator(LIGHTCONE_SOURCE_DIR "/engine/real/systems")) {
        if (each.is_directory() && std::filesystem::exists(each.path() / "system.cpp")) {
            folders.push_back(each.path().filename());
        }
    }
    EXPECT_THAT(folders,
                testing::UnorderedElementsAreArray(scenario::parser::realSystems.begin(),
                                                   scenario::parser::realSystems.end()));
    ASSERT_EQ(allSystems().size(), scenario::parser::realSystems.size());
    for (const auto word : scenario::parser::realSystems) {
        EXPECT_NE(findSystem(word), nullptr) << word;
        const auto opened = session::openScenario("cluster " + std::string(word) + "\n");
        ASSERT_FALSE(opened);
        EXPECT_THAT(opened.error().message, HasSubstr("--allow-program"));
    }
}

TEST(RealPlan, RefusesWhatARealSystemCannotHave)
{
    const std::vector<std::pair<std::string, std::string>> wrong{
        {"etcd nodez=3", "a.scenario:1:14: 'nodez' is not a setting of etcd"},
        {"etcd duplicate=1%", "'duplicate' is not a setting"},
        {"etcd faults=fire", "a.scenario:1:21: faults: expected all, none or some of crash"},
        {"etcd interval=1ms", "at least 100ms"},
        {"redis loss=1%", "single messages cannot be dropped"},
        {"redis faults=loss", "found 'loss'"},
        {"redis\nrule drop Ship", "a.scenario:2:1: Redis"},
        {"redis\nnetwork loss=5%", "single messages cannot be dropped"},
        {"etcd\nrule duplicate Vote", "expected drop, delay or hold"},
        {"etcd\nrule drop Put", "without a proxy"},
        {"etcd\ncut c1 n1", "without a proxy"},
        {"etcd\npartition {c1 n1} {n2}", "without a proxy"},
        {"etcd\ncut n1 n1", "two different nodes"},
        {"etcd\nlink n1 n2 reorder=5%", "expected latency or loss"},
        {"etcd\nclock n1 skew=+1s", "its own timers, clock and disk"},
        {"etcd\ndrop #7", "expected a rule"},
        {"etcd\nat #7 crash n1", "numbered differently in each run"},
        {"etcd\nuntil n1.tern == 2", "a.scenario:2:"},
    };
    for (const auto& [text, why] : wrong) {
        const auto plan = planned("cluster " + text + "\n");
        ASSERT_FALSE(plan) << text;
        EXPECT_THAT(plan.error().text(), HasSubstr(why)) << text;
    }
}

TEST(RealRun, FaultsReachTheProcessesAndARecordingHasEachState)
{
    const auto report = ran(R"(cluster etcd nodes=3
request put x 1
until replied
request cas x 1 2
until replied
pause n2
until n2.age >= 1s
resume n2
until n2.age == 0s
crash n3
request get x to n3
until kind == reply
restart n3
cut n1 -> n2
until kind == drop and from == n1 and to == n2 or kind == deliver and from == n2 and to == n3
heal
until all(store.x == 2 and age == 0s)
expect history linearizable
)");
    ASSERT_EQ(failuresOf(report), "");
    EXPECT_EQ(report.requests.sent, 3U);
    EXPECT_EQ(report.requests.succeeded, 2U);
    const auto& trace = *report.states->trace();
    const auto cut = report.states->at(eventsOfKind(trace, Kind::Cut).at(0)).links;
    EXPECT_EQ(cut.at(0).model, "loses messages");
    const auto sent = eventsOfKind(trace, Kind::Send);
    EXPECT_TRUE(std::ranges::any_of(sent, [&](EventId id) { return isCauseGuessed(trace, id); }));

    const auto path = testing::TempDir() + "real_run_" + std::to_string(::getpid()) + ".lightcone";
    ASSERT_TRUE(
        trace::formats::saveLightcone(path, trace, EventId(trace.size()), {report.states.get()}));
    const auto file = session::openRecording(path).value();
    ASSERT_EQ(file.trace->size(), trace.size());
    for (EventId id(1); id.value <= trace.size(); ++id.value) {
        const auto ours = report.states->at(id);
        const auto theirs = file.states->at(id);
        ASSERT_EQ(theirs.links.size(), ours.links.size()) << id.value;
        for (std::size_t i = 0; i < 3; ++i) {
            ASSERT_EQ(theirs.nodes[i].life, ours.nodes[i].life) << id.value;
            ASSERT_TRUE(theirs.nodes[i].state == ours.nodes[i].state) << id.value;
        }
    }
    std::filesystem::remove(path);
}

TEST(RealRun, LinesFailWithTheirReason)
{
    const auto report = ran(smallRedis + "\nexpect count(up) == 7\nrestart n1\nexpect broken\n");
    EXPECT_FALSE(report.passed());
    EXPECT_THAT(failuresOf(report),
                testing::AllOf(HasSubstr("count(up) is 2"), HasSubstr("n1 is not crashed"),
                               HasSubstr("'expect broken' does not hold")));
}

TEST(RealRun, LoadsRunInClosedAndOpenLoops)
{
    const auto report = ran(smallRedis + R"(clients=3
load rate=max mix="put:1 get:1 cas:1" keys=2
until kind == reply and node == c3
load loop=open rate=500/s clients=1
pause primary
until kind == note and node == c1
resume primary
load stop
until replied
expect history linearizable
)");
    EXPECT_EQ(failuresOf(report), "");
    EXPECT_GE(report.requests.sent, 3U);
    EXPECT_EQ(report.requests.succeeded, report.requests.sent);
}

TEST(RealRun, RandomFaultsFollowTheSeedAndEndHealed)
{
    const auto drawn = [](int seed) {
        IoLoop loop;
        std::vector<std::size_t> kinds;
        using Drawn = RandomFaults::Kind;
        RandomFaultInjector drawer(loop,
                                   {.kinds = {Drawn::Crash, Drawn::Pause, Drawn::Cut, Drawn::Delay},
                                    .interval = Duration(2)},
                                   {NodeId(1), NodeId(2), NodeId(3)},
                                   Dice(static_cast<std::uint64_t>(seed)),
                                   [&](const sim::Action& action) {
                                       kinds.push_back(action.index());
                                       return true;
                                   });
        drawer.begin();
        while (kinds.size() < 41) {
            loop.runOnce(std::chrono::seconds(1));
        }
        drawer.end();
        EXPECT_EQ(kinds.size() % 2, 0U);
        kinds.resize(41);
        return kinds;
    };
    EXPECT_EQ(drawn(1), drawn(1));
    EXPECT_NE(drawn(1), drawn(2));
    const auto report = ran(smallRedis + "faults=pause interval=100ms\nuntil any(paused)\n");
    EXPECT_EQ(failuresOf(report), "");
    const auto& trace = *report.states->trace();
    EXPECT_EQ(eventsOfKind(trace, Kind::Resume).size(), eventsOfKind(trace, Kind::Pause).size());
}

class RealSession : public testing::Test
{
protected:
    void start(const std::string& text)
    {
        run = systems::startSystem(
            systems::planSystem(scenario::parser::parseScenario(text).value()).value());
    }

    template <class Condition>
    void await(Condition condition)
    {
        for (int i = 0; i < 12'000 && !condition(); ++i) {
            std::this_thread::sleep_for(std::chrono::milliseconds(5));
        }
        EXPECT_TRUE(condition());
    }

    session::Snapshot now() const { return run->snapshot(); }
    EventId last() const { return EventId(now().branch().events); }
    trace::ClusterState state() const { return now().branch().states->at(last()); }

    std::unique_ptr<session::Session> run;
};

TEST_F(RealSession, TakesActsAndKeepsThemAsAScenario)
{
    start(smallRedis + "\n");
    await([&] { return !run->whyNot("heal"); });
    EXPECT_EQ(now().status.kind, session::Status::Kind::Following);
    EXPECT_EQ(run->whyNot("restart n1"), "n1 is not crashed");
    EXPECT_THAT(run->whyNot("rule drop Ship").value_or(""), HasSubstr("expected cut"));
    ASSERT_TRUE(run->act("cut n1 n2", last()));
    await([&] { return state().links.size() == 2; });
    EXPECT_EQ(state().links.at(0).model, "holds bytes back");
    ASSERT_TRUE(run->act("crash n2", last()));
    await([&] { return now().nodes[1].state == session::LiveNode::State::Ended; });
    await([&] { return run->toScenarioText().value().ends_with(" crash n2\n"); });
    EXPECT_TRUE(planned(run->toScenarioText().value()));

    run->fork(EventId(1), "other");
    await([&] { return now().problem.starts_with("a real system cannot go back"); });
    ASSERT_TRUE(run->act("stop", last()));
    await([&] { return now().finished; });
    EXPECT_EQ(run->whyNot("heal"), "the cluster has ended");
}

TEST_F(RealSession, ItsTimePassesWithoutEvents)
{
    start("cluster haproxy backends=1 probeEvery=0ms\n");
    await([&] {
        const auto branch = now().branch();
        return branch.events > 0
            && branch.now - (*branch.trace)[EventId(branch.events)].at > std::chrono::seconds(1);
    });
}

TEST_F(RealSession, StepsAndBreakpointsMoveOnlyWhatIsShown)
{
    using Status = session::Status::Kind;
    start(smallRedis + "\nexpect count(role == primary) == 1\nload rate=20/s\n");
    await([&] { return !run->whyNot("heal"); });
    run->pause();
    await([&] { return now().status.kind == Status::PausedWhileRecording; });
    const auto shown = last();
    await([&] { return now().branch().trace->size() > shown.value + 20; });
    const auto file =
        fmt::format("{}lightcone_paused_{}.lightcone", ::testing::TempDir(), ::getpid());
    await([&] {
        return run->save(file, {})
            && session::openRecording(file).value().trace->size() > shown.value + 20;
    });
    std::filesystem::remove(file);
    EXPECT_EQ(last(), shown);
    ASSERT_TRUE(run->runUntil("kind == reply and n1.role == primary"));
    await([&] { return now().status.kind == Status::Stopped; });
    const auto reply = last();
    EXPECT_EQ((*now().branch().trace)[reply].kind, Kind::Reply);
    EXPECT_EQ(now().lineResults.at(0).state, session::LineResult::State::Passed);
    run->step();
    await([&] { return last() > reply && !now().running; });
    EXPECT_TRUE(isStep((*now().branch().trace)[last()]));
    run->play({});
    await([&] { return now().status.kind == Status::Following; });
}

} // namespace
} // namespace lightcone::real::systems::ground
