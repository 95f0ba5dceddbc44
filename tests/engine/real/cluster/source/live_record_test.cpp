#include "engine/core/output_file.h"
#include "engine/real/cluster/recorder/flight_reader.h"
#include "engine/real/cluster/recorder/live_record.h"
#include "engine/session/saving/late_clock.h"
#include "engine/session/watching/flight_recordings.h"
#include "engine/trace/formats/writers.h"
#include "engine/trace/hash.h"
#include "engine/trace/silence.h"
#include "engine/trace/time_of_day.h"
#include "tests/engine/real/cluster/loopback.h"
#include "tests/engine/real/cluster/mirror/watched_raft.h"

#include <gmock/gmock.h>

#include <sstream>

namespace lightcone::session {

namespace {

using namespace std::chrono_literals;

using testing::HasSubstr;
using trace::Kind;

class LongRun : public real::cluster::mirror::WatchedRaft
{
protected:
    LongRun()
    {
        bootAll();
        watch(1s);
        cluster.nodes[0]->disturbed("cut n1 n2");
        watch(3s, true);
        watch(1s);
    }

    void feed(real::cluster::LiveRecord& record, bool needed = false)
    {
        for (const auto& input : watcher->inputs) {
            record.applyInput(input);
            record.dropOldEvents(needed);
            record.flush({});
            longest = std::max(longest, record.mirrored().trace()->size());
        }
    }

    void recordAll()
    {
        real::cluster::LiveRecord record(plan, settings, "demo");
        feed(record);
    }

    void expectTheSameEnd(const Recording& part) const
    {
        const auto state = part.states->at(EventId(part.trace->size()));
        const auto whole = watcher->world.state();
        for (std::size_t i = 0; i < 3; ++i) {
            EXPECT_TRUE(state.nodes[i].state == whole.nodes[i].state) << i;
        }
        EXPECT_EQ(state.links.size(), 2U);
        EXPECT_EQ(trace::timeOfDay(trace::startTimeOf(*part.trace), state.now).value(),
                  trace::timeOfDay(trace::startTimeOf(*watcher->trace), whole.now).value());
        EXPECT_EQ(trace::timeOfDay(trace::startTimeOf(*part.trace), Instant(state.now - whole.now))
                      .value(),
                  trace::startTimeOf(*watcher->trace).value());
        EXPECT_TRUE(eventsOf(*part.trace, Kind::Gap).empty());
        EXPECT_TRUE(eventsOf(*part.trace, Kind::Violation).empty());
    }

    [[nodiscard]] std::vector<FlightRecordingFile>
    files(FlightRecordingFile::Kind kind = FlightRecordingFile::Kind::Part) const
    {
        auto entries = listFlightRecordings(settings.folder);
        std::erase_if(entries, [&](const auto& each) { return each.kind != kind; });
        return entries;
    }

    void trigger(real::cluster::LiveRecord& record, const std::string& text, Duration around)
    {
        record.captures().setTrigger(
            {text, around, around},
            analysis::query::Query::parse(
                text,
                analysis::query::QueryContext::forRun(plan->about, analysis::query::Scope::Both))
                .value());
    }

    real::cluster::testing::TemporaryDirectory directory;
    WatchSettings settings{.folder = directory.path / "flights"};
    std::uint64_t longest = 0;
};

TEST_F(LongRun, KeepsItsNewestEventsInTheWindow)
{
    settings.maxEvents = 1000;
    real::cluster::LiveRecord record(plan, settings, "demo");
    feed(record);
    EXPECT_LT(longest, 1050U);
    const auto& mirrored = record.mirrored();
    EXPECT_THAT(notesOf(*mirrored.trace()), HasSubstr("a later part of a run"));
    expectTheSameEnd({mirrored.trace(),
                      std::make_shared<real::cluster::mirror::MirroredStates>(mirrored.view())});
}

TEST_F(LongRun, SaysInEachPartWhichNodeIsSilent)
{
    const auto before = watcher->trace->size();
    watcher->setConnected(2, false);
    watch(4s, true);
    const auto silences = [](const trace::Trace& trace) {
        return std::ranges::count_if(eventsOf(trace, Kind::Note), [](const auto& note) {
            return trace::textOf(note).starts_with(trace::lostConnectionPrefix);
        });
    };
    settings.maxEvents = settings.eventsPerPart = (watcher->trace->size() - before) / 2;
    {
        real::cluster::LiveRecord record(plan, settings, "demo");
        feed(record);
        EXPECT_LT(record.mirrored().world().now(), Instant(3500ms));
        EXPECT_EQ(silences(*record.mirrored().trace()), 1);
    }
    const auto last = real::cluster::openFlight(files().front().path).value();
    EXPECT_LT((*last.trace)[EventId(last.trace->size())].at, Instant(3500ms));
    EXPECT_EQ(silences(*last.trace), 1);
}

TEST_F(LongRun, KeepsItsEventsAndItsRecordingWhenAMemberIsAdded)
{
    const auto grown =
        preparePlan(scenario::parser::parseScenario("cluster raft nodes=3 spares=1\n").value())
            .value();
    for (const bool shortened : {false, true}) {
        settings.maxEvents = shortened ? 1000 : 1'000'000;
        {
            real::cluster::LiveRecord record(plan, settings, "demo");
            record.mirrored().trace()->annotations().put(trace::Annotation{EventId(5), {}, "look"});
            for (std::size_t i = 0; i < watcher->inputs.size(); ++i) {
                record.applyInput(watcher->inputs[i]);
                record.dropOldEvents(false);
                if (i + 50 == watcher->inputs.size()) {
                    EXPECT_EQ(record.addMembers(grown), shortened);
                }
            }
            const auto& run = record.mirrored();
            EXPECT_EQ(run.trace()->about().members.size(), 4U);
            EXPECT_EQ(run.trace()->size() == watcher->trace->size(), !shortened);
            EXPECT_EQ(run.trace()->annotations().upTo(EventId(5)).size(), shortened ? 0U : 1U);
            expectTheSameEnd(
                {run.trace(), std::make_shared<real::cluster::mirror::MirroredStates>(run.view())});
        }
        const auto last = real::cluster::openFlight(files().front().path).value();
        EXPECT_EQ(last.trace->about().members.size(), 4U);
        expectTheSameEnd(last);
    }
}

TEST_F(LongRun, GrowsFurtherWhileItsPastIsNeededAndSavesNotes)
{
    settings.maxEvents = 1000;
    {
        real::cluster::LiveRecord record(plan, settings, "demo");
        record.mirrored().trace()->annotations().put(trace::Annotation{EventId(5), {}, "look"});
        feed(record, true);
    }
    EXPECT_GT(longest, 3900U);
    EXPECT_LT(longest, 4050U);
    const auto kept = openRecording(files(FlightRecordingFile::Kind::Captured).at(0).path).value();
    EXPECT_EQ(kept.trace->annotations().upTo(EventId(5)).size(), 1U);
}

TEST_F(LongRun, SurvivesACrashAndIsOfferedOnce)
{
    real::cluster::LiveRecord record(plan, settings, "../demo");
    feed(record);
    const auto growing = files(FlightRecordingFile::Kind::Growing).at(0);
    EXPECT_FALSE(removeFlightRecording(growing));
    // A copy is what a crash leaves: the same files, and no lock.
    std::filesystem::copy(growing.path.parent_path(), settings.folder / "crashed");
    const auto left = files(FlightRecordingFile::Kind::Interrupted).at(0);
    const auto opened = openRecording(left.path).value();
    EXPECT_FALSE(trace::firstDifference(*opened.trace, EventId(opened.trace->size()),
                                        *watcher->trace, watcher->world.last()));
    acknowledgeInterrupted(left);
    EXPECT_TRUE(files(FlightRecordingFile::Kind::Interrupted).empty());
    EXPECT_TRUE(removeFlightRecording(left));
    EXPECT_FALSE(std::filesystem::exists(settings.folder / "crashed"));
}

TEST_F(LongRun, OldPartsGoAndTheOthersOpenWithoutThem)
{
    settings.eventsPerPart = 500;
    settings.maxBytes = 100'000;
    recordAll();
    const auto parts = files();
    EXPECT_NE(parts.back().path.filename(), flightPartName(1));
    const auto two = openRecording(parts.front().path).value();
    expectTheSameEnd(two);
    ASSERT_TRUE(removeFlightRecording(parts.at(1)));
    const auto one = openRecording(parts.front().path).value();
    expectTheSameEnd(one);
    EXPECT_LT(one.trace->size(), two.trace->size());
    for (std::size_t i = 2; i < parts.size(); ++i) {
        const auto part = openRecording(parts[i].path).value();
        EXPECT_EQ(eventsOf(*part.trace, Kind::Gap).size()
                      + eventsOf(*part.trace, Kind::Violation).size(),
                  0U);
    }
}

TEST_F(LongRun, ADamagedPartOpensUpToTheDamage)
{
    recordAll();
    const auto part = files().at(0);
    std::filesystem::resize_file(part.path, part.bytes - 3);
    const auto opened = openRecording(part.path).value();
    EXPECT_THAT(opened.damage.value(), HasSubstr("cannot be read after byte"));
    EXPECT_GT(opened.trace->size() + 10, watcher->trace->size());
    for (const auto size : {60U, 8U, 0U}) {
        std::filesystem::resize_file(part.path, size);
        EXPECT_THAT(openRecording(part.path).error().message,
                    HasSubstr("expected a flight recording header"));
    }
}

TEST_F(LongRun, TheRecorderSaysWhenItCannotWriteAndTriesAgain)
{
    ASSERT_TRUE(writeFile(settings.folder, "no folder"));
    real::cluster::LiveRecord record(plan, settings, "demo");
    feed(record);
    EXPECT_THAT(record.status().problem, HasSubstr("cannot write"));
    std::filesystem::remove(settings.folder);
    const auto notable = record.notableEvents();
    watcher->inputs.clear();
    watch(7s);
    feed(record);
    EXPECT_EQ(record.status().problem, "");
    EXPECT_EQ(record.notableEvents(), notable) << "heartbeats are no reason to draw";
    expectTheSameEnd(openRecording(files(FlightRecordingFile::Kind::Growing).at(0).path).value());
}

TEST_F(LongRun, IsKeptAroundATriggerOnce)
{
    settings.maxEvents = 8000;
    {
        real::cluster::LiveRecord record(plan, settings, "demo");
        trigger(record, "n1.commitIndex > 150", 500ms);
        feed(record);
    }
    const auto kept = files(FlightRecordingFile::Kind::Captured);
    ASSERT_EQ(kept.size(), 1U);
    const auto opened = openRecording(kept[0].path).value();
    EXPECT_FALSE(opened.damage);
    EXPECT_THAT(notesOf(*opened.trace), HasSubstr("kept because: n1.commitIndex > 150"));
    const auto end = opened.states->at(EventId(opened.trace->size()));
    EXPECT_LT(std::chrono::abs(end.now - Instant(1s)), 30ms);
    EXPECT_GT(end.nodes[0].state.find("commitIndex")->asUInt(), 190U);
}

TEST_F(LongRun, ExportsHaveTheTimeOfDay)
{
    for (const auto write : {trace::formats::writeCsv, trace::formats::writeJson}) {
        std::ostringstream out;
        trace::formats::ExportRange excerpt;
        excerpt.trace = watcher->trace.get();
        ASSERT_TRUE(write(excerpt, out));
        EXPECT_NE(out.str().find("2023-11-14T22:13:23.010000Z"), std::string::npos);
    }
}

TEST(LateClock, IsPutRightInAnOlderFileOnce)
{
    const auto path =
        std::filesystem::path(LIGHTCONE_SOURCE_DIR) / "tests/engine/session/late_clock.lightcone";
    auto opened = openRecording(path).value();
    const EventId last(opened.trace->size());
    EXPECT_GT((*opened.trace)[last].at, Instant(30min));
    EXPECT_NE(correctLateClocks(opened), "");
    EXPECT_LT((*opened.trace)[last].at, Instant(46s));
    EXPECT_LT(opened.states->at(last).nodes[1].timers.at(0).due, Instant(46s));
    const real::cluster::testing::TemporaryDirectory directory;
    ASSERT_TRUE(saveRecording(opened, directory.path / "again.lightcone"));
    auto again = openRecording(directory.path / "again.lightcone").value();
    EXPECT_EQ(correctLateClocks(again), "");
    EXPECT_FALSE(trace::firstDifference(*opened.trace, last, *again.trace, last));
}

} // namespace

} // namespace lightcone::session
