#include "engine/describe/described.h"
#include "engine/real/systems/watch/state_changes.h"
#include "engine/session/runner/recording.h"
#include "engine/session/watching/flight_recordings.h"
#include "engine/session/watching/poll_recorder.h"
#include "engine/trace/event_text.h"
#include "engine/trace/origins.h"
#include "engine/trace/silence.h"
#include "tests/engine/real/systems/watch/foreign.h"

#include <gmock/gmock.h>

namespace lightcone::real::systems {

namespace polled_sample {

enum class Role : std::uint8_t { Follower, Leader };
BOOST_DESCRIBE_ENUM(Role, Follower, Leader)

struct State
{
    Role role = Role::Follower;
    std::uint64_t term = 0;
    std::uint64_t index = 0;
    std::vector<std::string> alarms{};
};
BOOST_DESCRIBE_STRUCT(State, (), (role, term, index, alarms))

constexpr auto facets(describe::Tag<State>)
{
    using describe::Facet;
    using describe::FieldFacet;
    return std::array{FieldFacet{"role", Facet::Role}, FieldFacet{"term", Facet::Epoch},
                      FieldFacet{"index", Facet::Committed}, FieldFacet{"alarms", Facet::Badge}};
}

} // namespace polled_sample

namespace {

using session::PolledRun;
using session::PollRecorder;
using session::PollSample;

using namespace std::chrono_literals;

class PolledForLong : public testing::Test
{
protected:
    using State = polled_sample::State;
    using Role = polled_sample::Role;

    PolledForLong()
    {
        about.card.id = "sample";
        about.card.state = describe::shapeOf<State>();
        about.card.timers = {"poll"};
        about.members = {{NodeId(1), "n1", ""}, {NodeId(2), "n2", ""}};
    }

    PollRecorder& begin() { return record.emplace(about, began, Instant{}, settings); }

    /// A round each second. Each index is the number of its second.
    void watch(int rounds, bool leaderAnswers = true)
    {
        for (int i = 0; i < rounds; ++i) {
            const Instant at(1s * ++second);
            record->addPoll(leaderAnswers
                                ? PollSample{at, about.members[0],
                                             describe::toValue(State{Role::Leader, 7, second})}
                                : PollSample{at, about.members[0], {}, "gives no answer"});
            record->addPoll({at, about.members[1],
                             describe::toValue(State{Role::Follower, 7, second, alarms})});
            record->dropOldEvents(needed);
            record->flush(at);
            maxBytes = std::max(maxBytes, record->run().bytes());
        }
    }

    /// Each state stands at the time of day at which it was polled.
    void expectTrueTimes(const trace::Trace& trace, const trace::StateSource& states) const
    {
        // The first three events repeat what was known before.
        for (EventId event(4); event.value <= trace.size(); ++event.value) {
            const auto& at = trace[event];
            if (at.kind == trace::Kind::Timer) {
                const auto index = states.at(event).node(at.node)->state.find("index")->asUInt();
                ASSERT_EQ(trace::timeOfDay(trace::startTimeOf(trace), at.at), began + 1s * index);
            }
        }
    }

    [[nodiscard]] std::vector<session::FlightRecordingFile>
    files(session::FlightRecordingFile::Kind kind) const
    {
        auto entries = session::listFlightRecordings(settings.folder);
        std::erase_if(entries, [&](const auto& each) { return each.kind != kind; });
        return entries;
    }

    Foreign place;
    trace::RunInfo about;
    trace::TimeOfDay began{std::chrono::years(55)};
    session::WatchSettings settings{.folder = place.folder / "flights"};
    std::optional<PollRecorder> record;
    std::uint64_t second = 0;
    std::vector<std::string> alarms;
    bool needed = false;
    std::uint64_t maxBytes = 0;
};

TEST_F(PolledForLong, AMemberThatIsNotPolledIsNotDown)
{
    PolledRun run(about, began, Instant{});
    const auto& member = about.members[1];
    const auto lives = [&] {
        const auto& lanes = run.trace()->lanes();
        return std::pair(lanes[lanes.size() - 1].life,
                         run.states()->at(run.last()).node(member.id)->life);
    };
    run.addPoll({Instant(1s), member, {}, trace::pollGapText(trace::noAddressReason)});
    EXPECT_EQ(lives(), std::pair(trace::Life::NotStarted, trace::Life::NotStarted));
    run.addPoll({Instant(2s), member, describe::toValue(State{})});
    EXPECT_EQ(lives(), std::pair(trace::Life::Up, trace::Life::Up));
    run.addPoll({Instant(3s), member, {}, trace::pollGapText("refused")});
    EXPECT_EQ(lives(), std::pair(trace::Life::Crashed, trace::Life::Crashed));
}

TEST_F(PolledForLong, TheMemoryIsBoundedAndTheTimeOfDayGoesOn)
{
    settings = {.maxEvents = 400};
    begin();
    watch(5000);
    const auto& run = record->run();
    EXPECT_GT(record->status().truncations, 20U);
    EXPECT_THAT(run.last().value, testing::AllOf(testing::Ge(100U), testing::Le(400U)));
    expectTrueTimes(*run.trace(), *run.states());

    alarms = {std::string(3000, 'x')};
    watch(1000);
    EXPECT_LT(maxBytes, 410 * PolledRun::usualEventBytes) << "large states count more";

    alarms.clear();
    watch(400);
    needed = true;
    const auto before = record->status().truncations;
    watch(500);
    EXPECT_EQ(record->status().truncations, before);
    watch(400);
    EXPECT_EQ(record->status().truncations, before + 1);
}

TEST_F(PolledForLong, APartThatWasNeverFinishedHasAllStatesAndRoles)
{
    begin();
    watch(10);
    watch(2, false);
    const auto growing = files(session::FlightRecordingFile::Kind::Growing);
    ASSERT_EQ(growing.size(), 1U);
    const auto opened = session::openRecording(growing[0].path).value();
    ASSERT_EQ(opened.trace->size(), record->run().last().value);
    expectTrueTimes(*opened.trace, *opened.states);
    const auto end = opened.states->at(record->run().last());
    EXPECT_EQ(end.nodes[0].life, trace::Life::Crashed);
    EXPECT_FALSE(end.nodes[0].state.exists());
    ASSERT_EQ(opened.trace->lanes().size(), 3U);
    EXPECT_EQ(opened.trace->lanes()[0].epoch, 7U);
    EXPECT_EQ(std::filesystem::status(growing[0].path.parent_path()).permissions(),
              std::filesystem::perms::owner_all);
}

TEST_F(PolledForLong, PartsAreWholeAndTheOldestAreRemoved)
{
    about.origin = trace::watchedOrigin;
    settings.eventsPerPart = 50;
    settings.maxBytes = 40'000;
    begin();
    watch(1000);
    record->addPoll({Instant(1s * second), {NodeId(3), "new", ""}, {}, "gives no answer"});
    record.reset();
    const auto parts = files(session::FlightRecordingFile::Kind::Part);
    ASSERT_THAT(parts.size(), testing::AllOf(testing::Gt(2U), testing::Lt(20U)));
    for (const auto& part : parts) {
        const auto opened = session::openRecording(part.path).value();
        EXPECT_EQ(opened.damage, std::nullopt);
        EXPECT_EQ(std::filesystem::status(part.path).permissions(), std::filesystem::perms(0600));
        EXPECT_EQ(opened.trace->about().members.size(), part.path == parts[0].path ? 3U : 2U);
        expectTrueTimes(*opened.trace, *opened.states);
    }
}

TEST_F(PolledForLong, ATriggerKeepsTheStretchAroundALostLeader)
{
    const std::string text = "count(role == leader) == 0";
    begin().captures().setTrigger(
        {text, 5s, 3s},
        analysis::query::Query::parse(
            text, analysis::query::QueryContext::forRun(about, analysis::query::Scope::Both))
            .value());
    watch(20);
    watch(10, false);
    record.reset();
    const auto kept = files(session::FlightRecordingFile::Kind::Captured);
    ASSERT_EQ(kept.size(), 1U);
    const auto opened = session::openRecording(kept[0].path).value();
    expectTrueTimes(*opened.trace, *opened.states);
    EXPECT_EQ(trace::startTimeOf(*opened.trace), began + 15s);
    EXPECT_EQ((*opened.trace)[EventId(opened.trace->size())].at, Instant(9s));
    const auto& note =
        (*opened.trace)[EventId(trace::eventAt(*opened.trace, Instant(6s)).value - 1)];
    EXPECT_EQ(trace::textOf(note), "kept because: " + text);
}

TEST_F(PolledForLong, ARecorderThatCannotWriteSaysSoAndTriesAgain)
{
    ASSERT_TRUE(writeFile(settings.folder, "in the way"));
    begin();
    watch(2);
    EXPECT_THAT(record->status().problem, testing::HasSubstr("cannot write"));
    std::filesystem::remove(settings.folder);
    watch(10);
    EXPECT_EQ(record->status().problem, "");
    EXPECT_EQ(files(session::FlightRecordingFile::Kind::Growing).size(), 1U);
}

TEST_F(PolledForLong, OnlyRolesEpochsAndAlarmsAreNews)
{
    const auto news = [&](const State& before, const State& after) {
        return describeStateChanges(about, describe::toValue(before), describe::toValue(after));
    };
    EXPECT_THAT(news({Role::Follower, 1, 1}, {Role::Follower, 1, 9}), testing::IsEmpty());
    EXPECT_THAT(
        news({Role::Follower, 1, 1, {"full"}}, {Role::Leader, 2, 1}),
        testing::ElementsAre("reports role: leader", "reports term: 2", "reports alarms: none"));
    EXPECT_THAT(
        describeStateChanges(about, {}, describe::toValue(State{Role::Leader, 2, 1, {"a", "b"}})),
        testing::ElementsAre("reports alarms: a, b"));
}

} // namespace
} // namespace lightcone::real::systems
