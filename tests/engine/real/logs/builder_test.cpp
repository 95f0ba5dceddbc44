#include "engine/core/dice.h"
#include "engine/real/logs/run/builder.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/formats/lightcone_file.h"
#include "engine/trace/time_of_day.h"
#include "tests/engine/real/logs/text_run.h"

#include <sstream>

namespace lightcone::real::logs {
namespace {

using namespace std::chrono_literals;
using testing::ElementsAre;
using testing::HasSubstr;

class ImportBuilder : public testing::Test
{
protected:
    EventLine at(std::string_view node, std::optional<Duration> time, std::string_view text = "x",
                 Duration grain = 1ns)
    {
        return {builder.node(node),
                {0, ++lines},
                time ? std::optional(Timestamp{*time, grain}) : std::nullopt,
                text};
    }

    MessageEnd with(std::string_view peer, std::string_view key = {})
    {
        return {peer.empty() ? NodeId() : builder.node(peer),
                builder.content("Ping", {{"term", std::uint64_t{3}}}), key};
    }

    static Texts timesOf(const logs::ImportedRun& run)
    {
        return narrationOf(run,
                           [](EventId, const trace::Event& event, const trace::Logged& logged) {
                               return fmt::format("{} at {} by {}", logged.line, toText(event.at),
                                                  toText(logged.moved));
                           });
    }

    std::vector<InputFile> inputs = logFiles({"a.log", "text"});
    RunBuilder builder{"a test", inputs};
    std::uint32_t lines = 0;
};

TEST_F(ImportBuilder, AClockThatIsAheadIsShiftedAsAWholeAndSaysSo)
{
    builder.send(at("a", 100ms), with("fast"));
    builder.receive(at("fast", 5101ms), with("a"));
    builder.send(at("fast", 5110ms), with("b"));
    builder.receive(at("b", 112ms), with("fast"));
    builder.send(at("fast", 5120ms), with("a"));
    builder.receive(at("a", 122ms), with("fast"));
    const auto run = builder.finish().value();
    EXPECT_THAT(arrowsOfRun(run), ElementsAre("a:1 > fast:2", "fast:3 > b:4", "fast:5 > a:6"));
    ASSERT_EQ(run.report.corrections.size(), 1U);
    EXPECT_EQ(run.report.corrections[0].node, "fast");
    EXPECT_EQ(run.report.corrections[0].shift, -4998ms);
    EXPECT_EQ(timesOf(run)[1], "2 at 3 ms by " + toText(-4998ms));
}

TEST_F(ImportBuilder, WithOneClockOnlyTheEffectMoves)
{
    builder.setOneClock();
    builder.receive(at("b", 10ms), with("a"));
    builder.send(at("a", 12ms), with("b"));
    builder.addNote(at("b", 20ms));
    builder.addNote(at("b", 19ms));
    const auto run = builder.finish().value();
    EXPECT_THAT(timesOf(run),
                ElementsAre(testing::StartsWith("2 at 0"), testing::EndsWith("by 2 ms"),
                            testing::StartsWith("3 at 8 ms"), "4 at 8 ms by 1 ms"));
    EXPECT_EQ(run.report.corrections.at(0).events, 2U);
    EXPECT_EQ(run.report.corrections.at(0).most, 2ms);
}

TEST_F(ImportBuilder, WholeSecondsAreOrderedByCauseAndSpread)
{
    builder.receive(at("b", 1s, "x", 1s), with("a"));
    builder.send(at("a", 1s, "x", 1s), with("b"));
    builder.addNote(at("a", 2s, "x", 1s));
    const auto run = builder.finish().value();
    EXPECT_THAT(timesOf(run),
                ElementsAre(testing::StartsWith("2 at 0"), "1 at 500 ms by 500 ms",
                            testing::StartsWith("3 at 1 s")));
    EXPECT_TRUE(run.report.corrections.empty());
    EXPECT_THAT(run.report.remarks, ElementsAre(HasSubstr("spread")));
}

TEST_F(ImportBuilder, WithoutTimesTheInstantsCountSteps)
{
    builder.receive(at("b", {}), with("a"));
    builder.addNote(at("a", {}));
    builder.send(at("a", {}), with("b"));
    const auto run = builder.finish().value();
    EXPECT_FALSE(trace::capabilitiesOf(run.trace->about()).seesTimes);
    EXPECT_THAT(timesOf(run),
                ElementsAre(testing::StartsWith("2 at 0"), testing::StartsWith("3 at 1 ms"),
                            testing::StartsWith("1 at 2 ms")));
}

TEST_F(ImportBuilder, StampsWithoutADayOrAYearGoOnOverMidnight)
{
    const auto note = [&](std::string_view node, std::string_view time) {
        auto line = at(node, {});
        line.stamp = parseTimestamp(time);
        builder.addNote(line);
    };
    note("a", "2025-12-31 23:59:58.000");
    note("b", "23:59:59.000");
    note("b", "00:00:01.000");
    note("c", "Jan  1 00:00:02.000");
    const auto run = builder.finish().value();
    EXPECT_EQ((*run.trace)[EventId(run.trace->size())].at, Instant(4s));
    EXPECT_EQ(trace::toIso(trace::startTimeOf(*run.trace).value()), "2025-12-31T23:59:58.000000Z");
    EXPECT_TRUE(run.report.corrections.empty());
}

TEST_F(ImportBuilder, AMissingEndIsInferredOnlyWhereThatIsAsked)
{
    builder.receive(at("b", 1ms), with("a", "one"));
    builder.send(at("a", 2ms), with("b", "lost"));
    auto sure = with("c");
    sure.arrives = true;
    builder.send(at("a", 3ms), sure);
    const auto run = builder.finish().value();
    EXPECT_THAT(arrowsOfRun(run), ElementsAre("a:1 ~ b:1", "a:3 ~ c:3"));
    const auto flights = run.states->at(EventId(run.trace->size())).flights;
    ASSERT_EQ(flights.size(), 1U);
    EXPECT_EQ(trace::logSourceOf((*run.trace)[flights[0].message])->line, 2U);
}

TEST_F(ImportBuilder, AKeyFindsPeersThatTheLinesLeaveOut)
{
    builder.send(at("a", 1ms), with("", "all"));
    builder.receive(at("b", 2ms), with("", "all"));
    builder.receive(at("c", 3ms), with("a", "all"));
    builder.send(at("c", 4ms), with("a", "back"));
    builder.receive(at("a", 5ms), with("", "back"));
    builder.receive(at("a", 6ms), with("", "from nobody"));
    EXPECT_THAT(arrowsOfRun(builder.finish().value()),
                ElementsAre("a:1 > b:2", "a:1 > c:3", "c:4 > a:5"));
}

TEST_F(ImportBuilder, ACircleOfCausesIsBrokenAndReported)
{
    builder.receive(at("a", 1ms), with("b"));
    builder.send(at("a", 2ms), with("b"));
    builder.receive(at("b", 3ms), with("a"));
    builder.send(at("b", 4ms), with("a"));
    const auto run = builder.finish().value();
    EXPECT_THAT(arrowsOfRun(run), ElementsAre("b:1 ~ a:1", "a:2 > b:3"));
    EXPECT_THAT(run.report.remarks, ElementsAre(HasSubstr("its own cause")));
}

TEST_F(ImportBuilder, AFieldTakesTheTypeThatHoldsAllItsValues)
{
    builder.addNote(at("b", 0ms));
    const auto first = builder.addNote(at("a", 1ms));
    const auto second = builder.addNote(at("a", 2ms));
    builder.setField(first, "lag", std::uint64_t{1});
    builder.setField(second, "lag", std::int64_t{-2});
    builder.setField(first, "mode", std::string_view("slow"));
    builder.setField(second, "mode", std::uint64_t{7});
    builder.addRaftFacts(first, {.role = RaftRole::Leader, .term = 1, .vote = builder.node("a")});
    builder.addRaftFacts(second, {.term = 2});
    builder.raftOptions().rules = RaftRuleSet::None;
    const auto run = builder.finish().value();
    EXPECT_EQ(lastStateOf(run, "a"), "State{role unknown, term 2, lag -2, mode 7, votedFor none}");
    EXPECT_THAT(lastStateOf(run, "b"), HasSubstr("term none, lag none"));
    EXPECT_TRUE(run.trace->about().card.invariants.empty());
}

TEST_F(ImportBuilder, ALimitIsRefusedWithItsLine)
{
    for (std::size_t i = 0; i <= limits::lanes; ++i) {
        builder.addNote(at(std::to_string(i), 1ms));
    }
    EXPECT_EQ(builder.finish().error().text(),
              "a.log:1000: expected at most 1,000 nodes in one run");
}

std::string stateInWords(const trace::ClusterState& state)
{
    std::string words;
    for (const auto& node : state.nodes) {
        words += fmt::format("{} {} #{} {}; ", node.id.value, static_cast<int>(node.life),
                             node.lastStep.value,
                             node.state.exists() ? describe::toText(node.state) : "");
    }
    for (const auto& flight : state.flights) {
        words += fmt::format("#{} ", flight.message.value);
    }
    for (const auto& link : state.links) {
        words += fmt::format("{}|{} ", link.from.value, link.to.value);
    }
    return words;
}

// Keys repeat and clocks are random, so there are circles, lost messages and missing sends.
TEST_F(ImportBuilder, AnyInputKeepsEachLanesOrderAndSurvivesAFile)
{
    Dice dice(5);
    const auto any = [&] { return "n" + std::to_string(dice.below(4)); };
    for (int i = 0; i < 1500; ++i) {
        const auto line = at(any(), Duration(dice.below(1'000'000)));
        const auto what = dice.below(20);
        const auto mark = what < 8 ? builder.send(line, with(any()))
            : what < 15            ? builder.receive(line, with(any()))
            : what == 15           ? builder.cut(line, line.node, builder.node(any()))
            : what == 16
            ? builder.heal(line, line.node, builder.node(any()))
            : builder.addEvent(line, what == 17 ? trace::Kind::Crash : trace::Kind::Restart);
        builder.setField(mark, "count", dice.below(3));
    }
    const auto run = builder.finish().value();
    std::map<NodeId, std::uint64_t> lastLines;
    const auto own =
        narrationOf(run, [&](EventId, const trace::Event& event, const trace::Logged& logged) {
            if (!logged.text.empty()) {
                EXPECT_LT(std::exchange(lastLines[event.node], logged.line), logged.line);
            }
            return logged.text;
        });
    EXPECT_EQ(own.size(), 1500U);

    std::ostringstream file;
    ASSERT_TRUE(trace::formats::saveLightcone(file, *run.trace, EventId(run.trace->size()),
                                              {run.states.get()}));
    const auto opened = trace::formats::readLightcone(file.str(), "saved").value();
    const logs::ImportedRun again{opened.trace, opened.states};
    EXPECT_EQ(arrowsOfRun(again), arrowsOfRun(run));
    EXPECT_EQ(timesOf(again), timesOf(run));
    EXPECT_EQ(trace::importReportOf(*opened.trace)->remarks, run.report.remarks);
    for (EventId id; id.value <= run.trace->size(); ++id.value) {
        ASSERT_EQ(stateInWords(opened.states->at(id)), stateInWords(run.states->at(id)))
            << id.value;
    }
}

} // namespace
} // namespace lightcone::real::logs
