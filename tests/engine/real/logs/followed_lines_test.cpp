#include "engine/real/logs/live/follower.h"
#include "engine/session/runner/recording.h"
#include "engine/session/watching/flight_recordings.h"
#include "engine/trace/hash.h"
#include "tests/engine/real/logs/etcd_lines.h"
#include "tests/engine/real/logs/text_run.h"
#include "tests/support/waiting.h"

#include <unistd.h>

namespace lightcone::real::logs {
namespace {

/// Lines without facts, a millisecond apart.
std::string routineLines(double second, int count)
{
    Texts lines;
    for (int i = 0; i < count; ++i) {
        lines.push_back(fmt::format("{} compacted {}", second + i / 1000.0, i));
    }
    return etcdLog(lines);
}

std::string winLines(int second, char id, int term)
{
    return etcdLog({fmt::format("{} {} became candidate at term {}", second, id, term),
                    fmt::format("{}.1 {} became leader at term {}", second, id, term)});
}

std::string lineAtEvent(const trace::Trace& trace, EventId event)
{
    const auto logged = trace::logSourceOf(trace[event]).value();
    return fmt::format("{}:{}", logged.file, logged.line);
}

class FollowedLines : public testing::Test
{
protected:
    /// The test writes to the sink by itself.
    struct Source final : LineSource
    {
        std::atomic<LineSink*> sink = nullptr;
        std::atomic<bool> goesOn = true;

        bool read(LineSink& given) override
        {
            sink = &given;
            std::this_thread::sleep_for(std::chrono::milliseconds(5));
            return goesOn;
        }
    };

    void SetUp() override
    {
        auto source = std::make_unique<Source>();
        m_source = source.get();
        m_session =
            followLines(std::move(source), {.watch = {.maxEvents = 1'000, .folder = m_folder}})
                .value();
        ASSERT_TRUE(test::comesTrue([&] { return m_source->sink != nullptr; }));
    }

    void TearDown() override
    {
        m_session.reset();
        std::filesystem::remove_all(m_folder);
    }

    [[nodiscard]] trace::TracePtr shown() const { return m_session->snapshot().branch().trace; }
    [[nodiscard]] session::LiveWatch& watch() const { return *m_session->liveWatch(); }

    void send(const std::string& log, const std::string& lines)
    {
        ASSERT_TRUE(test::comesTrue(
            [&] { return m_session->snapshot().commands == m_session->commandsQueued(); }));
        m_source->sink.load()->append(log, lines);
    }

    void show(const std::string& log, const std::string& lines)
    {
        const auto before = shown();
        send(log, lines);
        ASSERT_TRUE(test::comesTrue([&] { return shown() != before; }));
    }

    /// Ends the session.
    std::vector<trace::TracePtr> recorded(session::FlightRecordingFile::Kind kind)
    {
        m_session.reset();
        std::vector<trace::TracePtr> traces;
        for (const auto& entry : session::listFlightRecordings(m_folder)) {
            if (entry.kind == kind) {
                traces.push_back(session::openRecording(entry.path.string()).value().trace);
            }
        }
        return traces;
    }

    std::filesystem::path m_folder =
        std::filesystem::temp_directory_path() / fmt::format("lightcone_followed_{}", getpid());
    Source* m_source = nullptr;
    std::unique_ptr<session::Session> m_session;
    const std::string m_first = etcdLog(etcdStart("1", "A", "n1", 1));
    const std::string m_second = etcdLog(etcdStart("0", "B", "n2", 1));
};

TEST_F(FollowedLines, ALateHostMovesNoNoteAndTheSavedRunIsTheImport)
{
    show("a", m_first + winLines(2, 'A', 2));
    const auto line = lineAtEvent(*shown(), EventId(6));
    shown()->annotations().put(trace::Annotation{EventId(6), {}, "here"});
    show("b", "\x1b[1m" + m_second);
    m_source->goesOn = false;
    ASSERT_TRUE(test::comesTrue([&] { return m_session->snapshot().finished; }));
    EXPECT_EQ(m_session->snapshot().nodes.size(), 2U);

    const auto file = (m_folder / "saved.lightcone").string();
    ASSERT_TRUE(m_session->save(file, {}));
    const auto saved = session::openRecording(file).value().trace;
    const auto whole = runsOfText(logFiles({"a", m_first + winLines(2, 'A', 2), "b", m_second}));
    EXPECT_EQ(trace::traceHash(*saved), trace::traceHash(*whole.front().trace));
    const auto note = saved->annotations().upTo(EventId(saved->size())).at(0);
    EXPECT_GT(note.event, EventId(6));
    EXPECT_EQ(lineAtEvent(*saved, note.event), line);
}

TEST_F(FollowedLines, OldLinesGoToTheRecorderButLeadersAndNotesStay)
{
    show("a", m_first + routineLines(2, 300) + winLines(3, 'A', 2) + routineLines(4, 300));
    const auto line = lineAtEvent(*shown(), EventId(150));
    shown()->annotations().put(trace::Annotation{EventId(150), {}, "here"});
    for (int second = 5; second < 10; ++second) {
        show("a", routineLines(second, 500));
        EXPECT_LT(shown()->size(), 1'500U);
    }
    const logs::ImportedRun run{shown(), m_session->snapshot().branch().states};
    EXPECT_THAT(lastStateOf(run, "n1"), testing::HasSubstr("leader"));
    EXPECT_THAT(accusationsOf(run), testing::IsEmpty());
    EXPECT_THAT(trace::importReportOf(*run.trace)->remarks,
                testing::Contains(testing::StartsWith("Older lines were dropped")));
    const auto notes = run.trace->annotations().upTo(EventId(run.trace->size()));
    EXPECT_EQ(lineAtEvent(*run.trace, notes.at(0).event), line);

    std::set<std::uint64_t> numbers{0};
    for (const auto& part : recorded(session::FlightRecordingFile::Kind::Part)) {
        for (EventId event(3); event.value <= part->size(); ++event.value) {
            numbers.insert(trace::logSourceOf((*part)[event])->line);
        }
    }
    EXPECT_EQ(*numbers.rbegin(), 3'107U);
    EXPECT_EQ(numbers.size(), 3'108U);
}

TEST_F(FollowedLines, TriggersAndChecksFireOnceWhileTheUserReadsThePast)
{
    show("a", m_first);
    const auto past = shown();
    watch().setUserActivity(session::UserActivity::InThePast);
    ASSERT_TRUE(watch().setTrigger({"count(role == leader) > 0", Duration{}, Duration{}}));
    send("a", routineLines(2, 300) + winLines(5, 'A', 2) + routineLines(6, 1));
    ASSERT_TRUE(
        test::comesTrue([&] { return watch().recorderStatus().capturedFiles.size() == 1; }));
    EXPECT_EQ(shown(), past);
    watch().setUserActivity(session::UserActivity::Present);
    ASSERT_TRUE(test::comesTrue([&] { return shown() != past; }));

    show("b", m_second + winLines(4, 'B', 2));
    EXPECT_EQ(analysis::checkers::worstStatusOf(m_session->snapshot().checks),
              analysis::checkers::VerdictStatus::Violated);
    ASSERT_TRUE(
        test::comesTrue([&] { return watch().recorderStatus().capturedFiles.size() == 2; }));
    show("b", routineLines(7, 1));
    Texts reasons;
    for (const auto& kept : recorded(session::FlightRecordingFile::Kind::Captured)) {
        const auto note = kept->annotations().upTo(EventId(kept->size())).at(0);
        reasons.push_back(lineAtEvent(*kept, note.event) + " " + note.text.substr(0, 24));
        EXPECT_LT(kept->size(), 100U);
    }
    EXPECT_THAT(reasons,
                testing::UnorderedElementsAre("a:307 kept because: count(role",
                                              "a:307 kept because: One leader"));
}

TEST_F(FollowedLines, ABreakpointStopsAtItsLineAndAStepGoesOn)
{
    show("a", m_first);
    ASSERT_TRUE(m_session->runUntil("n1.role == candidate"));
    show("a", winLines(2, 'A', 2));
    const auto stopped = m_session->snapshot();
    EXPECT_EQ(stopped.status.kind, session::Status::Kind::Stopped);
    EXPECT_EQ(lineAtEvent(*shown(), EventId(stopped.branch().events)), "a:6");
    m_session->step();
    EXPECT_TRUE(test::comesTrue(
        [&] { return m_session->snapshot().branch().events == stopped.branch().events + 1; }));
}

TEST(LogRevisions, AnOnsetIsNewOnceThoughALateLineMovesIt)
{
    auto revision = LogRevision::empty();
    QueryOnsetFinder ofStates("count(role == leader) > 0", *revision.run, EventId(1));
    QueryOnsetFinder ofEvents("kind == say", *revision.run, EventId(1));
    const auto onsets = [&](const std::string& log, const std::string& lines) {
        revision = revision.next({}, {{log, {lines}}}, {});
        return fmt::format("{} {}", ofStates.findNew(*revision.run).value().size(),
                           ofEvents.findNew(*revision.run).value().size());
    };
    EXPECT_EQ(onsets("a", winLines(5, 'A', 3)), "1 1");
    EXPECT_EQ(onsets("a", routineLines(6, 1)), "0 0");
    EXPECT_EQ(onsets("b", winLines(2, 'B', 2)), "0 1");
    EXPECT_THAT(onsets("b", etcdLog({"5.2 B became follower at term 3"})),
                testing::StartsWith("0"));
    EXPECT_THAT(onsets("a", etcdLog({"7 A became follower at term 3"}) + winLines(8, 'A', 4)),
                testing::StartsWith("1"));
}

TEST(LogRevisions, TheLastValueOfAFieldOutlastsTheLinesAroundIt)
{
    const ImportOptions options{parseMapping("line ^(?<node>n\\d) (?<text>.*)\n"
                                             "match commit (?<commit>\\d+)\nrun ^Test")
                                    .value()};
    std::string idle;
    for (int i = 0; i < 400; ++i) {
        idle += "n1 idle\n";
    }
    auto revision = LogRevision::empty().next({}, {{"a", {"a banner\n"}}}, options);
    EXPECT_THAT(revision.problem, testing::HasSubstr("no line"));
    const auto lines = "Test\nn2 old\nTest\nn1 commit 1\n" + idle + "n1 commit 77\n" + idle;
    revision = revision.next({}, {{"a", {lines}}}, options)
                   .next(RetainedLines::Selection{150}, {}, options);
    EXPECT_EQ(revision.problem, "");
    EXPECT_LT(revision.lines.weight(), 300U);
    EXPECT_THAT(lastStateOf({revision.run->trace, revision.run->states}, "n1"),
                testing::HasSubstr("77"));
}

TEST(LogRevisions, AHistoryLosesNoLines)
{
    const auto revision =
        LogRevision::empty().next({},
                                  {{"history.edn",
                                    {"{:type :invoke, :f :write, :value 1, :process 0, :time 1}\n"
                                     "{:type :ok, :f :write, :value 1, :process 0, :time 2}\n"}}},
                                  {});
    const auto full = revision.next(RetainedLines::Selection{1}, {}, {});
    EXPECT_TRUE(full.isFull);
    EXPECT_EQ(full.run, revision.run);
}

TEST_F(FollowedLines, ThatArriveDuringAPauseAreSavedWithTheNotes)
{
    show("a", m_first);
    m_session->pause();
    const auto paused = shown();
    paused->annotations().put(trace::Annotation{EventId(2), {}, "mine"});
    send("a", winLines(2, 'A', 2));
    std::filesystem::create_directories(m_folder);
    const auto file = (m_folder / "paused.lightcone").string();
    trace::TracePtr saved;
    ASSERT_TRUE(test::comesTrue([&] {
        m_session->save(file, {}).value();
        saved = session::openRecording(file).value().trace;
        return saved->size() > paused->size();
    }));
    EXPECT_EQ(saved->annotations().upTo(EventId(saved->size())).size(), 1U);
    EXPECT_EQ(shown(), paused);
}

} // namespace
} // namespace lightcone::real::logs
