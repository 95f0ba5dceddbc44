#include "engine/real/programs/host.h"
#include "engine/real/programs/source/programs.h"
#include "engine/session/native/open.h"
#include "engine/session/runner/recording.h"
#include "engine/trace/hash.h"
#include "tests/support/waiting.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <unistd.h>

namespace lightcone::session {

namespace {

using testing::HasSubstr;
using trace::Kind;

const std::string probes =
    "cluster program command=\"python3 probe.py\" folder=\"" LIGHTCONE_SOURCE_DIR
    "/tests/engine/real/programs\" workload=echo nodes=2 rate=0 time=60m timeout=60m ";

/// The state of a process as the system gives it: "T" if it is stopped; empty if it is gone.
std::string stateOfProcess(std::int64_t id)
{
    std::ifstream file("/proc/" + std::to_string(id) + "/stat");
    std::string word;
    file >> word >> word >> word;
    return word;
}

class OwnNodes : public testing::Test
{
protected:
    void start(const std::string& text = probes)
    {
        session = real::programs::startPrograms(
            real::programs::planPrograms(scenario::parser::parseScenario(text).value()).value());
        session->play({});
        EXPECT_TRUE(test::comesTrue(
            [&] { return now().status.kind == session::Status::Kind::Running || now().finished; }));
    }

    Snapshot now() const { return session->snapshot(); }
    EventId last() const { return EventId(now().branch().events); }
    trace::ClusterState state() const { return now().branch().states->at(last()); }
    std::int64_t pidOf(std::size_t node) const
    {
        return state().nodes[node - 1].state.find("pid")->asInt();
    }
    bool ends() const
    {
        return test::comesTrue([&] { return now().finished; });
    }
    bool flies(std::size_t count) const
    {
        return test::comesTrue([&] { return state().flights.size() == count; });
    }
    std::string flight(std::size_t place) const
    {
        return "#" + std::to_string(state().flights.at(place).message.value);
    }

    std::vector<EventId> all(Kind kind, std::string_view type = {}) const
    {
        const auto branch = now().branch();
        std::vector<EventId> found;
        trace::forEach(*branch.trace, EventId(1), EventId(branch.events),
                       [&](EventId id, const trace::Event& event) {
                           if (event.kind == kind
                               && (type.empty() || event.payload->name() == type)) {
                               found.push_back(id);
                           }
                       });
        return found;
    }

    void act(const std::string& line)
    {
        const auto before = all(Kind::Act).size();
        session->act(line, last()).value();
        EXPECT_TRUE(test::comesTrue([&] { return all(Kind::Act).size() > before; }))
            << now().problem;
    }

    /// Lets n1 tell n2 a word.
    void tell(const std::string& word)
    {
        const auto before = all(Kind::Reply).size();
        act("request echo " + word + " to n1");
        EXPECT_TRUE(test::comesTrue([&] { return all(Kind::Reply).size() > before; }));
    }

    testing::AssertionResult hears(const std::string& words) const
    {
        const auto heard = [&] {
            const auto node = state().nodes[1].state;
            return node.exists() ? node.find("heard")->asText() : "?";
        };
        return testing::AssertionResult(test::comesTrue([&] { return heard() == words; }))
            << heard();
    }

    std::unique_ptr<Session> session;
};

TEST_F(OwnNodes, ShowTheirMessagesNotesAndStates)
{
    start();
    tell("a");
    ASSERT_TRUE(hears("a"));
    const auto trace = now().branch().trace;
    const auto reported = all(Kind::Deliver, "tell").at(0);
    EXPECT_EQ((*trace)[reported].payload->describe().find("word")->asText(), "a");
    EXPECT_EQ((*trace)[all(Kind::Note).at(0)].payload->describe().find("text")->asText(), "got a");
    const auto before = now().branch().states->at(EventId(reported.value - 1));
    EXPECT_EQ(before.nodes[1].state.find("heard")->asText(), "");
    EXPECT_TRUE(now().checks.front().pending);
    act("stop");
    ASSERT_TRUE(ends());
    EXPECT_EQ(now().status.kind, session::Status::Kind::Passed);
    EXPECT_FALSE(now().checks.front().pending);
}

TEST_F(OwnNodes, AKeptRunOpensAsItEndedAndGoesOnFromItsPast)
{
    const auto plan = real::programs::planPrograms(
                          scenario::parser::parseScenario(
                              probes + "\nrequest echo a to n1\nuntil replied\nat +1s stop\n")
                              .value())
                          .value();
    const auto kept = real::programs::runReplayable(plan.settings, [] { return false; });
    session = real::programs::openReplayableRun(plan, *kept);
    session->play({});
    ASSERT_TRUE(ends());
    EXPECT_EQ(now().status.kind, session::Status::Kind::Passed);
    EXPECT_EQ(now().branch().trace, kept->result.trace);
    EXPECT_EQ(last().value, kept->result.trace->size());
    session->act("crash n2", all(Kind::Request).at(0)).value();
    EXPECT_TRUE(test::comesTrue([&] { return all(Kind::Crash).size() == 1; })) << now().problem;
}

TEST_F(OwnNodes, LoseMessagesToEachFaultUntilItEnds)
{
    start();
    std::string words = "a";
    act("cut n2 -> n1");
    tell("a");
    for (const auto& [fault, cure] : std::vector<std::pair<std::string, std::string>>{
             {"cut n1 -> n2", "heal n1 n2"},
             {"partition {n1} {n2}", "heal"},
             {"isolate n2", "heal n2"},
             {"link n1 n2 loss=100%", "link n1 n2 reset"},
             {"network loss=100%", "network reset"},
             {"rule drop tell from n1 as mine", "unrule mine"}}) {
        act(fault);
        EXPECT_GT(state().links.size() + state().rules.size(), 0U) << fault;
        tell("lost");
        act(cure);
        EXPECT_EQ(state().links.size() + state().rules.size(), 0U) << cure;
        tell("a");
        ASSERT_TRUE(hears(words += " a")) << fault;
    }
    EXPECT_EQ(all(Kind::Drop, "tell").size(), 6U);
}

TEST_F(OwnNodes, GetMessagesLateTwiceAndInAnotherOrder)
{
    start();
    act("rule hold tell times 1");
    act("rule delay 30m tell times 1");
    act("rule duplicate tell times 1");
    for (const auto* word : {"held", "late", "twice"}) {
        tell(word);
    }
    ASSERT_TRUE(hears("twice twice"));
    EXPECT_TRUE(state().flights.at(0).held);
    act("deliver " + flight(1));
    act("unrule");
    EXPECT_TRUE(hears("twice twice late held"));
}

TEST_F(OwnNodes, AreStoppedKilledAndRestarted)
{
    start();
    const auto first = pidOf(2);
    act("pause n2");
    EXPECT_TRUE(test::comesTrue([&] { return stateOfProcess(first) == "T"; }));
    EXPECT_EQ(session->whyNot("restart n2"), "n2 is not crashed");
    tell("a");
    EXPECT_TRUE(all(Kind::Deliver, "tell").empty());
    act("resume n2");
    EXPECT_TRUE(hears("a"));
    act("crash n2");
    EXPECT_EQ(stateOfProcess(first), "");
    tell("lost");
    act("restart n2");
    tell("b");
    ASSERT_TRUE(hears("b"));
    const auto second = pidOf(2);
    session->pause();
    EXPECT_TRUE(test::comesTrue([&] { return stateOfProcess(second) == "T"; }));
    start(); // the next run begins before this one ends, as in the window
    EXPECT_EQ(stateOfProcess(second), "");
}

TEST_F(OwnNodes, GetOnlyWhatIsPickedByHand)
{
    start(probes.substr(0, probes.find("timeout=")) + "timeout=1ms");
    session->play({Pace::Kind::Manual});
    act("request echo a");
    act("request echo b");
    ASSERT_TRUE(flies(2));
    act("pick " + flight(1));
    ASSERT_TRUE(flies(3));
    act("drop " + flight(0));
    act("duplicate " + flight(0));
    EXPECT_TRUE(all(Kind::Deliver, "tell").empty());
    const auto reported = flight(0);
    act("delay " + reported + " 10m");
    EXPECT_EQ(flight(2), reported);
    act("pick " + reported);
    EXPECT_TRUE(hears("b"));
    EXPECT_TRUE(all(Kind::Reply).empty()) << "no client gives up while the person thinks";
    session->act("pick " + reported, last()).value();
    EXPECT_TRUE(test::comesTrue(
        [&] { return now().problem == "message " + reported + " is not in flight"; }));
    session->step(1);
    EXPECT_TRUE(flies(1));
}

TEST_F(OwnNodes, GoOnFromThePastInNewProcesses)
{
    start();
    for (const auto* word : {"a", "b", "c"}) {
        tell(word);
    }
    ASSERT_TRUE(hears("a b c"));
    const auto old = now().branch();
    old.trace->annotations().put(trace::Annotation{EventId(1), {}, "mine"});
    const auto process = pidOf(2);
    const auto sent = all(Kind::Send, "tell").at(1);
    session->act("drop #" + std::to_string(sent.value), sent).value();
    session->play({});
    ASSERT_TRUE(test::comesTrue(
        [&] { return all(Kind::Drop).size() == 1 && all(Kind::Reply).size() == 2; }));
    EXPECT_EQ(now().problem, "");
    EXPECT_EQ(now().branch().forkedAt, sent);
    EXPECT_EQ(now().branch().trace->annotations().upTo(sent).size(), 1U);
    EXPECT_EQ(trace::traceHash(*now().branch().trace->fork(sent, "")),
              trace::traceHash(*old.trace->fork(sent, "")));
    tell("d");
    EXPECT_TRUE(hears("a d"));
    EXPECT_EQ(stateOfProcess(process), "");
    session->switchTo(old.id);
    session->play({});
    ASSERT_TRUE(hears("a b c"));
    tell("e");
    EXPECT_TRUE(hears("a b c e"));
    session->undo();
    EXPECT_TRUE(hears("a b c"));
    session->redo();
    EXPECT_TRUE(hears("a b c e"));
}

TEST_F(OwnNodes, DoNotShowTheirOldNotesAgain)
{
    start();
    tell("slowly");
    tell("b");
    ASSERT_TRUE(hears("slowly b"));
    ASSERT_TRUE(test::comesTrue([&] { return all(Kind::Note).size() == 3; }));
    act("heal");
    session->undo();
    session->play({});
    ASSERT_TRUE(test::comesTrue(
        [&] { return session->canRedo() && now().status.kind == session::Status::Kind::Running; }));
    tell("c");
    ASSERT_TRUE(hears("slowly b c"));
    act("heal"); // all earlier events are published with it
    EXPECT_EQ(all(Kind::Note).size(), 4U);
}

TEST_F(OwnNodes, SayWhereTheyAnswerDifferently)
{
    start();
    tell("a");
    tell("pid");
    const auto sent = all(Kind::Send, "tell").at(1);
    const auto process = std::to_string(pidOf(1));
    tell("b");
    session->fork(all(Kind::Reply).at(1), "again");
    session->play({});
    ASSERT_TRUE(test::comesTrue([&] { return !now().problem.empty(); }));
    EXPECT_THAT(now().problem,
                HasSubstr("n1 answered differently at #" + std::to_string(sent.value) + ": "));
    EXPECT_THAT(now().problem,
                testing::EndsWith(R"(instead of {"type":"tell","word":")" + process + "\"}"));
    const auto notes = all(Kind::Note);
    const auto trace = now().branch().trace;
    EXPECT_TRUE(std::ranges::any_of(notes, [&](EventId id) { return (*trace)[id].cause == sent; }));
}

TEST_F(OwnNodes, SayWhatAChangedProgramLeavesOut)
{
    const auto path = testing::TempDir() + "changed_" + std::to_string(::getpid()) + ".py";
    std::filesystem::copy_file(LIGHTCONE_SOURCE_DIR "/tests/engine/real/programs/probe.py", path);
    start(std::string(probes).replace(probes.find("probe.py"), 8, path));
    tell("a");
    tell("b");
    std::filesystem::copy_file(LIGHTCONE_SOURCE_DIR "/resources/nodes/echo.py", path,
                               std::filesystem::copy_options::overwrite_existing);
    session->fork(all(Kind::Send, "tell").at(0), "changed");
    session->play({});
    EXPECT_TRUE(test::comesTrue([&] { return !now().problem.empty(); }));
    std::filesystem::remove(path);
    // The changed program also fails at n2, and its complaints may come before or after.
    std::string notes;
    for (const auto note : all(Kind::Note)) {
        notes += (*now().branch().trace)[note].payload->describe().find("text")->asText() + '\n';
    }
    EXPECT_THAT(notes, HasSubstr(R"(it did not send {"type":"tell","word":"a"} to n2)"));
}

TEST_F(OwnNodes, RepeatAWholeWorkloadWithItsFaults)
{
    start(probes
          + "latency=0ms..20ms loss=20% duplicate=20%\nload rate=100/s\nat +100ms crash n2\nat "
            "+50ms restart n2\nat +50ms pause n1\nat +50ms resume n1\nuntil msg is init_ok or kind "
            "== reply\nrun 100ms\nsay \"enough\"");
    ASSERT_TRUE(test::comesTrue([&] { return !all(Kind::Say).empty(); }));
    const auto text = all(Kind::Say).at(0);
    const auto hash = trace::traceHash(*now().branch().trace->fork(text, ""));
    ASSERT_TRUE(test::comesTrue([&] { return last() > text; }));
    session->act("cut n1 n2", text).value();
    ASSERT_TRUE(test::comesTrue([&] { return !all(Kind::Cut).empty(); })) << now().problem;
    EXPECT_EQ(now().problem, "");
    EXPECT_EQ(trace::traceHash(*now().branch().trace->fork(text, "")), hash);
}

TEST_F(OwnNodes, SayHowAProgramFailed)
{
    for (const auto& [word, text] :
         {std::pair("exit", "no tea"), std::pair("talk", "<b>hello</b>")}) {
        start();
        act(std::string("request echo ") + word);
        ASSERT_TRUE(ends());
        EXPECT_THAT(now().problem, HasSubstr(text));
        EXPECT_THAT(now().checks.back().verdict.text, HasSubstr(text));
        EXPECT_TRUE(now().checks.front().recorded);
    }
}

TEST_F(OwnNodes, RunUntilAQueryHolds)
{
    start();
    session->runUntil("n2.heard == \"a\"").value();
    act("request echo a");
    ASSERT_TRUE(test::comesTrue([&] { return !now().running; }));
    EXPECT_EQ(now().status.detail, "n2.heard == \"a\"");
}

TEST_F(OwnNodes, AreSavedAsARecordingAndAsAScenario)
{
    start();
    tell("a");
    act("rule hold tell");
    tell("b");
    act("cut n1 n2");
    ASSERT_TRUE(hears("a"));
    const auto path = testing::TempDir() + "own_nodes_" + std::to_string(::getpid()) + ".lightcone";
    session->save(path, {}).value();
    const auto recording = openRecording(path).value();
    EXPECT_TRUE(openFile(path).value()->whyNot("heal")) << "a recording starts nothing";
    std::filesystem::remove(path);
    const auto saved = recording.states->at(last());
    EXPECT_EQ(saved.nodes[1].state.find("heard")->asText(), "a");
    EXPECT_EQ(saved.links.size(), 2U);
    EXPECT_THAT(saved.rules, testing::ElementsAre("rule hold tell"));
    EXPECT_TRUE(saved.flights.at(0).held);

    const auto text = session->toScenarioText().value();
    act("drop " + flight(0));
    EXPECT_THAT(session->toScenarioText().error().message, HasSubstr("save the trace"));
    EXPECT_THAT(openScenario(text).error().message, HasSubstr("needs your consent"));
    start(text);
    ASSERT_TRUE(test::comesTrue([&] { return !all(Kind::Cut).empty(); }));
    EXPECT_EQ(all(Kind::Request).size(), 2U);
}

TEST_F(OwnNodes, JudgeTheLinesOfAScenario)
{
    start(probes + R"(
expect never msg is error
expect never msg is tell
expect never msg is tel
request echo a
until n2.heard == "a"
until replied
cut c3 n2
crash (heard == "a")
expect n2.up
expect always n1.up
expect broken
stop)");
    ASSERT_TRUE(ends());
    std::string outcomes;
    for (const auto& line : now().lineResults) {
        outcomes += line.state == LineResult::State::Passed ? '+' : '-';
    }
    EXPECT_EQ(outcomes, "+---+-");
    EXPECT_THAT(now().lineResults.at(2).failureReason, HasSubstr("cannot be judged"));
    EXPECT_EQ(now().status.kind, session::Status::Kind::Failed);
}

TEST(ProgramPlans, SayWhatIsWrongBeforeAnythingStarts)
{
    for (const auto& [rest, text] : std::vector<std::pair<std::string, std::string>>{
             {"latenzy=1ms", "did you mean 'latency'"},
             {"clients=0", "from 1 to 20"},
             {"settle=9999m", "at most a day"},
             {"\ncrash n3", "2:7: unknown node 'n3'"},
             {"\ncrash lin-kv", "a service never fails"},
             {"\ndrop #4", "numbered differently in each run"},
             {"\ndisk n1 full", "its own timers, clock and disk"},
             {"\nclose n1 n2", "no connections that could close"},
             {"\nnetwork bandwidth=1MB/s", "only a simulated link has a bandwidth"},
             {"\nrequest put x", "not a request of echo"},
             {"\nrule delay 9999m tell", "at most a day"},
             {"\nexpect broken \"tea\"", "not an invariant of echo"}}) {
        const auto plan = real::programs::planPrograms(
            scenario::parser::parseScenario(probes + rest, "a.scenario").value());
        ASSERT_FALSE(plan) << rest;
        EXPECT_THAT(plan.error().text(), HasSubstr(text));
    }
}

TEST(ProgramPlans, KnowNoShell)
{
    const auto plan = real::programs::planPrograms(
                          scenario::parser::parseScenario(
                              R"(cluster program workload=echo command="cat 'a b' $HOME;x * ''")",
                              "/usr/a.scenario")
                              .value())
                          .value();
    EXPECT_THAT(plan.file, testing::EndsWith("/cat"));
    EXPECT_THAT(plan.arguments, testing::ElementsAre("a b", "$HOME;x", "*", ""));
    EXPECT_EQ(plan.folder, "/usr");
}

} // namespace

} // namespace lightcone::session
