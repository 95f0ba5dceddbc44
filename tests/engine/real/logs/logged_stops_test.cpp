/// Shutdowns, crashes and fatal errors are reported in any log, also from the lines of systemd.

#include "tests/engine/real/logs/foreign_run.h"
#include "tests/engine/real/logs/text_run.h"

namespace lightcone::real::logs {
namespace {

using testing::AllOf;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using testing::StartsWith;

/// Returns the summaries of a.log, in which these lines follow a routine line, beside b.log.
Text stopsIn(const Texts& lines)
{
    const std::string routine = "2026-05-04 09:00:00,000 INFO job done\n";
    std::string log = routine;
    for (std::size_t i = 0; i < lines.size(); ++i) {
        const bool hasStamp = !lines[i].starts_with("panic: ");
        log +=
            (hasStamp ? fmt::format("2026-05-04 09:00:{:02},000 ", i + 1) : "") + lines[i] + "\n";
    }
    const ForeignRun run(ForeignFiles{{"a.log", log}, {"b.log", routine + routine}});
    EXPECT_THAT(run.run.trace->about().card.invariants, IsEmpty());
    return run.summaries();
}

/// Each line begins with its second and its host. The journal's clock is two hours ahead of the
/// program's.
std::string journalOf(const Texts& lines, std::string_view program = "stored",
                      std::string_view form = "2026-05-04 09:00:{},100 INFO: {}")
{
    std::string log;
    for (const auto& line : lines) {
        const auto second = line.substr(0, 2);
        const auto text = line.substr(6);
        log += fmt::format("May 04 11:00:{} {} ", second, line.substr(3, 2));
        log += text.starts_with("systemd[")
            ? text
            : fmt::format("{}[40]: {}", program, fmt::format(fmt::runtime(form), second, text));
        log += "\n";
    }
    return log;
}

TEST(LoggedStops, ALogWithoutLeadersReportsItsFatalLines)
{
    EXPECT_THAT(stopsIn({"FATAL out of memory, exiting"}),
                ElementsAre(AllOf(StartsWith("a crashed\n"), HasSubstr("out of memory"))));
    EXPECT_THAT(stopsIn({"INFO job done", "panic: index out of range"}),
                ElementsAre(AllOf(StartsWith("a crashed\n"), HasSubstr("(a.log:3)"))));
    EXPECT_THAT(stopsIn({"FATAL job lost", "INFO job done", "FATAL job lost", "INFO job done"}),
                ElementsAre(StartsWith("a logged a fatal error\n")));
    EXPECT_THAT(stopsIn({"INFO the level FATAL is enabled"}), IsEmpty());
}

TEST(LoggedStops, AnAbortCountsAlsoWithoutAFatalLevel)
{
    for (const std::string line :
         {"ERROR panic: index out of range", "WARN Unrecoverable error, aborting now.",
          "LOG:  server process (PID 77) was terminated by signal 9: Killed"}) {
        EXPECT_THAT(stopsIn({line}), ElementsAre(StartsWith("a crashed\n"))) << line;
        EXPECT_THAT(stopsIn({line, "INFO job done"}),
                    ElementsAre(StartsWith("a logged a fatal error\n")))
            << line;
    }
    EXPECT_THAT(stopsIn({"WARN Exiting Master process..."}),
                ElementsAre(StartsWith("a was shut down")));
}

TEST(LoggedStops, AFatalLineOfPostgresEndsOnlyASession)
{
    EXPECT_THAT(stopsIn({"UTC [7] FATAL:  role \"x\" does not exist"}), IsEmpty());
    EXPECT_THAT(stopsIn({"UTC [7] LOG: checkpoint starting", "UTC [8] FATAL: too many clients"}),
                IsEmpty());
    EXPECT_THAT(stopsIn({"UTC [7] PANIC:  could not write to file"}),
                ElementsAre(StartsWith("a crashed")));
}

TEST(LoggedStops, ALogWithoutLeadersReportsItsShutdowns)
{
    const std::string routine = "INFO job done";
    for (const std::string line : {"INFO Received SIGTERM", "INFO got signal 15 (Terminated)",
                                   "INFO server is shutting down", "INFO Shutting down..."}) {
        EXPECT_THAT(stopsIn({line, routine, routine, routine}),
                    ElementsAre(StartsWith("a was shut down\n")))
            << line;
    }
    EXPECT_THAT(stopsIn({"INFO compactor shutting down", routine, routine, routine}), IsEmpty());
    EXPECT_THAT(stopsIn({"INFO received signal 1, reloading"}), IsEmpty());
}

TEST(LoggedStops, SystemdStopsPatronisLeader)
{
    for (const std::string unit : {"patroni.service - Shop database...", "Shop database..."}) {
        const ForeignRun run(
            journalOf({"01 p1 no action. I am (p1), the leader with the lock",
                       "02 p2 Lock owner: p1; I am p2", "14 p1 systemd[1]: Stopping " + unit,
                       "15 p1 systemd[1]: Stopped " + unit,
                       "16 p2 promoted self to leader by acquiring session lock"},
                      "patroni"));
        EXPECT_EQ(run.run.report.notUnderstood, 0U);
        EXPECT_THAT(run.summaries(),
                    ElementsAre(StartsWith("p1 leads"),
                                AllOf(HasSubstr("p1, the previous leader, was shut down."),
                                      HasSubstr("09:00:14 p1: “Stopping " + unit))));
    }
}

TEST(LoggedStops, SystemdReportsEachEndOfAnyService)
{
    const std::string exited = " h1 systemd[1]: store.service: Main process exited, ";
    const ForeignRun run(journalOf(
        {"01 h1 ready", "02 h1 systemd[1]: Stopping cron.service - Timed jobs...",
         "03 h1 systemd[1]: backup.service: Main process exited, code=exited, status=2/INVALID",
         "04" + exited + "code=killed, status=9/KILL", "05 h1 systemd[1]: Stopped store.service.",
         "05 h1 systemd[1]: Started store.service.", "06 h1 ready",
         "07" + exited + "code=dumped, status=6/ABRT", "08 h1 systemd[1]: Started store.service.",
         "09 h1 ready", "10" + exited + "code=exited, status=143/n/a"}));
    EXPECT_THAT(run.summaries(),
                ElementsAre(StartsWith("The service backup.service failed on h1\n"),
                            StartsWith("h1 crashed\n"), StartsWith("h1 crashed\n"),
                            StartsWith("h1 was shut down\n")));
}

TEST(LoggedStops, AServiceThatFailsToStartWasNotShutDown)
{
    const ForeignRun run(journalOf(
        {"01 h1 systemd[1]: Starting Store...", "01 h1 checks its settings",
         "02 h1 systemd[1]: Failed to start Store.", "03 h1 systemd[1]: Stopped Store."}));
    EXPECT_THAT(run.summaries(), ElementsAre(StartsWith("The service Store failed on h1\n")));
}

TEST(LoggedStops, AUnitsResultIsReportedUnlessItsExitWas)
{
    const std::string result = "02 h1 systemd[1]: stored.service: Failed with result 'oom-kill'.";
    EXPECT_THAT(ForeignRun(journalOf({"01 h1 ready", result, "03 h1 systemd[1]: Stopped Store."}))
                    .summaries(),
                ElementsAre(StartsWith("The service stored.service failed on h1\n")));
    const std::string exit =
        "02 h1 systemd[1]: stored.service: Main process exited, code=killed, status=9/KILL";
    EXPECT_THAT(ForeignRun(journalOf({"01 h1 ready", exit, result})).summaries(),
                ElementsAre(StartsWith("h1 crashed\n")));
}

TEST(LoggedStops, AnotherUnitsStopIsNotTheNodes)
{
    const ForeignRun run(journalOf({"01 h1 ready", "02 h1 systemd[1]: Stopping Timed jobs...",
                                    "02 h1 systemd[1]: Stopped Timed jobs.", "03 h1 job done"}));
    EXPECT_THAT(run.summaries(), IsEmpty());
}

TEST(LoggedStops, SystemdsLinesCountForTheRaftLibraries)
{
    const auto killed = [](const std::string& unit) {
        return "05 h1 systemd[1]: " + unit + ": Main process exited, code=killed, status=9/KILL";
    };
    const auto consul = [&](const std::string& unit) {
        return ForeignRun(journalOf({"01 h1 entering candidate state: node=\"Node at a:1 "
                                     "[Candidate]\" term=2",
                                     "01 h1 election won: tally=1", killed(unit)},
                                    "consul", "2026-05-04T09:00:{}.100Z [INFO]  raft: {}"))
            .summaries();
    };
    EXPECT_THAT(consul("consul.service"),
                Contains(AllOf(StartsWith("a:1 crashed"), HasSubstr("09:00:05"))));
    EXPECT_THAT(consul("consul-template.service"), Not(Contains(HasSubstr("crashed"))));
    const ForeignRun embedded(
        journalOf({"01 h1 aaaaaaaaaaaa became leader at term 2", killed("placer.service")},
                  "placer", "2026-05-04 09:00:{}.100000 I | raft: {}"));
    EXPECT_THAT(embedded.summaries(), Contains(StartsWith("aaaaaaaaaaaa crashed")));
}

TEST(LoggedStops, AnEndQuotesTheProblemJustBeforeIt)
{
    EXPECT_THAT(stopsIn({"UTC [1] FATAL:  could not create any sockets",
                         "UTC [1] LOG:  database system is shut down"}),
                ElementsAre(AllOf(StartsWith("a was shut down"), HasSubstr("any sockets"))));
    const ForeignRun run(journalOf(
        {"01 h1 mkdir /data: permission denied",
         "01 h1 systemd[1]: stored.service: Main process exited, code=exited, status=1"}));
    EXPECT_THAT(run.summaries(),
                ElementsAre(AllOf(StartsWith("h1 crashed"), HasSubstr("permission denied"))));
}

TEST(LoggedStops, HaveTheWordsOfKafkaAndTheSeverityOfMongoDb)
{
    EXPECT_THAT(stopsIn({"ERROR Shutdown broker because all log dirs have failed"}),
                ElementsAre(StartsWith("a was shut down")));
    const ForeignRun run(
        ForeignFiles{{"db.log",
                      R"({"t":{"$date":"2026-03-01T10:00:01.000+00:00"},"s":"I","msg":"Build"})"
                      "\n"
                      R"({"t":{"$date":"2026-03-01T10:00:02.000+00:00"},"s":"F","msg":"Ending."})"
                      "\n"}});
    EXPECT_THAT(run.summaries(), ElementsAre(StartsWith("db crashed")));
}

} // namespace
} // namespace lightcone::real::logs
