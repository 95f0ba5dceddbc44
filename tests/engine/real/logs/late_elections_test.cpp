/// The inference finds an election wherever it is in the log, and also under other role names.

#include "tests/engine/real/logs/foreign_run.h"
#include "tests/engine/real/logs/text_run.h"

namespace lightcone::real::logs {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::StartsWith;

std::string atNine(const Texts& lines)
{
    std::string log;
    for (std::size_t i = 0; i < lines.size(); ++i) {
        log += fmt::format("2026-05-04 09:00:{:02}.000 {}\n", i, lines[i]);
    }
    return log;
}

/// Returns 4,000 lines. The form gets the line's number, and a word that differs in each line.
std::string routineLines(std::string_view form = "2026-05-04 08:00:00.000 INFO job {} done")
{
    std::string log;
    for (int i = 0; i < 4'000; ++i) {
        auto word = std::to_string(i);
        for (auto& letter : word) {
            letter = static_cast<char>(letter - '0' + 'a');
        }
        log += fmt::format(fmt::runtime(form), i, word) + "\n";
    }
    return log;
}

TEST(LateElections, AnElectionAfterTheFirstLinesIsFound)
{
    const auto election =
        atNine({"INFO Starting election for term 7", "INFO Became leader for term 7"});
    for (const auto& routine :
         {routineLines(), routineLines("2026-05-04 08:00:00.000 INFO ping {} of the leader"),
          routineLines("2026-05-04 08:00:00.000 INFO duplicate primary key {1}")}) {
        EXPECT_THAT(
            ForeignRun(ForeignFiles{{"a.log", routine + election}, {"b.log", routine}}).summaries(),
            ElementsAre(StartsWith("a won term 7\n")))
            << routine.substr(0, 70);
    }
}

TEST(LateElections, AnElectionInTheLastOfManyFilesIsFound)
{
    ForeignFiles files;
    for (char name = 'a'; name < 'm'; ++name) {
        files.emplace_back(std::string(1, name) + ".log", atNine({"INFO job done"}));
    }
    files.back().second = atNine({"INFO job done", "INFO Became leader for term 7"});
    EXPECT_THAT(ForeignRun(files).summaries(), ElementsAre(StartsWith("l leads in term 7\n")));
}

TEST(LateElections, ColumnsThatOnlyLateLinesHaveAreFound)
{
    Texts lines;
    for (int term = 1; term <= 2; ++term) {
        for (const auto* role : {"Candidate", "Leader", "Leader"}) {
            lines.push_back(fmt::format("INFO id={0} state={1} currentTerm={0} step", term, role));
            lines.push_back(fmt::format("INFO id=3 state=Follower currentTerm={} step", term));
        }
    }
    EXPECT_THAT(ForeignRun(routineLines() + atNine(lines)).summaries(),
                ElementsAre(StartsWith("n1 won term 1\n"), StartsWith("n2 won term 2\n")));
}

TEST(LateElections, JsonKeysThatOnlyLateLinesHaveAreFound)
{
    const auto log =
        routineLines(R"({{"time": "2026-05-04T08:00:00Z", "node": "n1", "msg": "job {} done"}})")
        + R"({"time": "2026-05-04T09:00:00Z", "node": "n2", "state": "leader", "term": 7})" + "\n";
    EXPECT_THAT(ForeignRun(log).summaries(), ElementsAre(StartsWith("n2 leads in term 7\n")));
}

TEST(LateElections, ACompilersLineNumbersAreNoTimes)
{
    for (const int warnings : {20, 2'000}) {
        std::string log = "   Compiling toy v0.1.0\n";
        for (int i = 1; i <= warnings; ++i) {
            log += fmt::format("warning: unused variable\n  --> src/main.rs:{0}0:9\n   |\n"
                               "{0}0 |     let leader = 0;\n{0}1 |     let term = 0;\n"
                               "{0}2 |     let x = 0;\n   |\n\n",
                               i);
        }
        const ForeignRun run(log + "     Running `target/debug/toy`\n"
                             + atNine({"INFO node 1 became follower in term 0",
                                       "INFO node 1 became candidate in term 1",
                                       "INFO node 1 became leader in term 1"}));
        EXPECT_EQ(run.run.report.withTimeAndNode, 3U);
        EXPECT_THAT(run.summaries(),
                    ElementsAre(AllOf(StartsWith("n1 won term 1\n"), HasSubstr("09:00:02.000"))));
    }
}

TEST(PrimaryRoles, APrimaryWinsElections)
{
    const ForeignRun run(ForeignFiles{
        {"db1.log",
         atNine({"I member is up, term: 0", "I Starting an election, term: 0",
                 "I election won, now the primary in term 1", "I idle", "I idle", "I idle",
                 "I stepping down from primary, term: 2"})},
        {"db2.log",
         atNine({"I member is up, term: 0", "I idle", "I voted in an election, term: 1", "I idle",
                 "I Starting an election, term: 1",
                 "I election won, now the primary in term 2"})}});
    EXPECT_THAT(run.summaries(),
                ElementsAre(StartsWith("db1 won term 1\n"), StartsWith("db2 won term 2\n")));
    EXPECT_FALSE(run.accuses());
}

TEST(PrimaryRoles, TheIdOfAMessageIsNoNode)
{
    std::string log;
    int id = 31'400;
    for (const auto* message : {"Starting an election, since we have seen no PRIMARY for a while",
                                "Election succeeded, assuming primary role", "Accepting writes"}) {
        log += fmt::format(
            R"({{"t":"2026-05-04T09:00:00.100Z","id":{},"msg":"{}","attr":{{"term":3}}}})"
            "\n",
            ++id, message);
    }
    EXPECT_THAT(ForeignRun(ForeignFiles{{"db.log", log}}).summaries(),
                ElementsAre(StartsWith("db won term 3\ndb timed out waiting for a leader.")));
}

ForeignRun besideAnIdleNode(const Texts& lines)
{
    return ForeignRun(ForeignFiles{{"db1.log", atNine(lines)}, {"db2.log", atNine({"INFO idle"})}});
}

TEST(PrimaryRoles, ANodeTakesAndLeavesTheRole)
{
    for (const std::string takes :
         {"transition to PRIMARY from SECONDARY", "transition from SECONDARY to PRIMARY",
          "(VI_1) Entering MASTER STATE", "MASTER MODE enabled (user request)",
          "this node is now the primary", "db1 became master", "promoted to primary"}) {
        EXPECT_EQ(besideAnIdleNode({"INFO " + takes}).last("db1", "role"), "leader") << takes;
    }
    for (const std::string leaves :
         {"transition to SECONDARY from PRIMARY", "transition from PRIMARY to RECOVERING",
          "no longer the primary", "Entering BACKUP STATE", "demoted to replica",
          "lost master role", "Leaving MASTER state"}) {
        EXPECT_EQ(besideAnIdleNode({"INFO became primary", "INFO " + leaves}).last("db1", "role"),
                  "follower")
            << leaves;
    }
}

TEST(PrimaryRoles, OtherUsesOfTheWordsAreNoRole)
{
    for (const std::string line :
         {"not becoming primary, too few votes", "Connecting to MASTER 10.0.0.2:6379",
          "Member db2:27017 is now in state PRIMARY", "column id is now the primary key",
          "switched to master", "failed to become primary", "MASTER <-> REPLICA sync started",
          "waiting for the peer to become master", "entering primary loop",
          "lost master connection"}) {
        EXPECT_THAT(besideAnIdleNode({"INFO " + line}).summaries(), IsEmpty()) << line;
    }
    for (const std::string line : {"db2 is now the primary", "node 2 became master"}) {
        const auto run = besideAnIdleNode({"INFO " + line});
        EXPECT_EQ(run.last("db1", "leader"), "db2") << line;
        EXPECT_NE(run.last("db1", "role"), "leader") << line;
    }
}

} // namespace
} // namespace lightcone::real::logs
