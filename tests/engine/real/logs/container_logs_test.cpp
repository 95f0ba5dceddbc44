#include "engine/analysis/checkers/checks.h"
#include "engine/real/logs/input/node_names.h"
#include "engine/real/logs/readers/command_restarts.h"
#include "engine/real/logs/readers/replay_filter.h"
#include "tests/engine/real/logs/foreign_run.h"
#include "tests/engine/real/logs/text_run.h"

#include <filesystem>
#include <fstream>
#include <unistd.h>

namespace lightcone::real::logs {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

std::string goLine(int second, std::string_view text)
{
    return fmt::format("2026/03/01 14:00:{:02}.000 {}", second, text);
}

std::string criLine(std::string_view text, char tag = 'F', std::string_view stream = "stderr")
{
    return fmt::format("2026-03-01T14:00:01.000123456Z {} {} {}\n", stream, tag, text);
}

/// Returns a campaign and its win, with `prefix` in front of both lines.
std::string prefixedWin(std::string_view prefix, int second, int term)
{
    return fmt::format("{0}{1} at term {3}\n{0}{2} at term {3}\n", prefix,
                       goLine(second, "became candidate"), goLine(second + 1, "became leader"),
                       term);
}

std::string podWin(int second, int term)
{
    return prefixedWin("2026-03-01T14:00:01.000123456Z stderr F ", second, term);
}

/// Returns the verdict on one leader per term as "STATUS: TEXT".
std::string oneLeaderVerdict(const ForeignRun& run)
{
    const auto verdict = analysis::checkers::checksOf(*run.run.trace).at(0).verdict;
    return fmt::format("{}: {}", nameOf(verdict.status()), verdict.text);
}

Texts nodesOfPaths(const Texts& paths, const std::string& text)
{
    std::vector<InputFile> inputs;
    for (const auto& path : paths) {
        inputs.push_back({path, text});
    }
    return nodesOfFiles(inputs);
}

TEST(ContainerLogs, EachPodHasALaneThroughRestartsAndRotations)
{
    const ForeignRun pods({{"pods/default_raft-0_3f2a0/raft/0.log", podWin(1, 1)},
                           {"pods/default_raft-0_3f2a0/raft/1.log", podWin(5, 2)},
                           {"pods/default_raft-1_3f2a1/raft/0.log", podWin(7, 2)}});
    EXPECT_THAT(nodesOfRun(pods.run), ElementsAre("raft-0", "raft-1"));
    EXPECT_THAT(oneLeaderVerdict(pods), HasSubstr("raft-1 leads in term 2, and so does raft-0"));

    const auto link = "containers/db-0_prod_my-db-" + std::string(64, 'e') + ".log";
    EXPECT_THAT(
        nodesOfPaths({"prod_db-0_1a/my-db/3.log.20260301-140000.gz", "prod_db-0_2b/my-db/0.log",
                      link, "prod_db-1_3c/my-db/0.log", "prod_db-1_3c/proxy/0.log",
                      "prod_db-2_4d/my-db/0.log", "test_db-2_5e/my-db/0.log"},
                     criLine("up")),
        ElementsAre("db-0", "db-0", "db-0", "my-db@db-1", "proxy@db-1", "prod/db-2", "test/db-2"));
    EXPECT_THAT(nodesOfPaths({"my_run_01/logs/0.log", "my_run_01/logs/1.log"}, "up\n"),
                ElementsAre("0", "1"));
}

TEST(ContainerLogs, MembersWithoutIdsHaveTheLanesOfTheirPods)
{
    const auto line =
        criLine("2026-03-01T14:00:01.000Z [INFO]  raft: election won: term=2 tally=2");
    const ForeignRun pods({{"a_vault-0_1/vault/0.log", line}, {"a_vault-1_2/vault/0.log", line}});
    EXPECT_THAT(nodesOfRun(pods.run), ElementsAre("vault-0", "vault-1"));
}

TEST(ContainerLogs, FoldersTellFilesOfOneNameApart)
{
    EXPECT_THAT(nodesOfPaths({"x/a/logs/raft.log", "x/b/logs/raft.log"}, ""),
                ElementsAre("a", "b"));
    EXPECT_THAT(nodesOfPaths({"a/1/raft.log", "a/2/raft.log", "b/1/raft.log"}, ""),
                ElementsAre("a/1", "a/2", "b/1"));
    EXPECT_THAT(nodesOfPaths({"a/x.log", "a/y.log", "b/x.log", "x.log"}, ""),
                ElementsAre("a/x", "y", "b", "x"));
    EXPECT_THAT(nodesOfPaths({"l/n1.log", "l/old/n1.log.1", "l/raft.n2", "l/n3.txt"}, ""),
                ElementsAre("n1", "n1", "raft.n2", "n3"));
}

TEST(ContainerLogs, ALinkToAFileOfTheFolderIsNotReadAgain)
{
    const auto folder =
        std::filesystem::temp_directory_path() / fmt::format("lightcone_links_{}", getpid());
    std::filesystem::create_directories(folder / "containers");
    std::ofstream(folder / "0.log") << "up\n";
    std::filesystem::create_symlink(folder / "0.log", folder / "containers/a.log");
    EXPECT_THAT(filesBelow(folder.string()), ElementsAre((folder / "0.log").string()));
    EXPECT_THAT(filesBelow((folder / "containers").string()), testing::SizeIs(1));
    std::filesystem::remove_all(folder);
}

TEST(ContainerLogs, EachContainerOfComposeHasALaneEvenIfItComesLate)
{
    std::string routine;
    for (int i = 0; i < 2'000; ++i) {
        routine += "2pc-1  | " + goLine(2, "job done\n");
    }
    for (const auto& between : {std::string(), routine}) {
        const ForeignRun run(prefixedWin("2pc-1  | ", 1, 2) + between
                             + prefixedWin("2pc-2  | ", 3, 2));
        EXPECT_THAT(nodesOfRun(run.run), ElementsAre("2pc-1", "2pc-2"));
        EXPECT_THAT(oneLeaderVerdict(run), HasSubstr("2pc-2 leads in term 2, and so does 2pc-1"));
    }
}

TEST(ContainerLogs, OneLeaderIsNotCheckedIfNodesCannotBeToldApart)
{
    const auto other = std::pair("b.log", prefixedWin("", 20, 9));
    const auto verdictWith = [&](ForeignFiles files) {
        files.emplace_back(other);
        return oneLeaderVerdict(ForeignRun(files));
    };
    EXPECT_THAT(analysis::checkers::checksOf(*ForeignRun(prefixedWin("app  | ", 1, 2)).run.trace),
                testing::IsEmpty());
    EXPECT_THAT(oneLeaderVerdict(ForeignRun(
                    {{"a.out", prefixedWin("", 1, 2)}, {"a.txt", prefixedWin("", 3, 2)}})),
                HasSubstr("not judged: all lines are in lane a"));
    EXPECT_THAT(
        verdictWith({{"a.log", prefixedWin("", 1, 2) + prefixedWin("", 3, 2)}}),
        HasSubstr("not judged: lane a may hold the lines of several nodes: it wins term 2"));
    // Two hosts run a service of the same name.
    EXPECT_THAT(verdictWith({{"x", prefixedWin("app-1  | ", 1, 2) + prefixedWin("app-1  | ", 9, 4)},
                             {"y", prefixedWin("app-1  | ", 5, 3)}}),
                HasSubstr("x and y overlap in time"));
    EXPECT_THAT(verdictWith({{"a.log.1", prefixedWin("", 1, 2)}, {"a.log", prefixedWin("", 2, 3)}}),
                testing::StartsWith("holds"));
}

TEST(ContainerLogs, ATermDoesNotFallBetweenTwoNodesThatShareALane)
{
    const auto line = [](int second, int term) {
        return fmt::format(R"(app-1  | {{"time": "2026-03-01T14:00:{:02}.000Z", )"
                           R"("role": "{}", "term": {}, "msg": "role changed"}})"
                           "\n",
                           second, second % 2 == 0 ? "follower" : "leader", term);
    };
    const auto termVerdict = [](const ForeignFiles& files) {
        const auto verdict =
            analysis::checkers::checksOf(*ForeignRun(files).run.trace).at(2).verdict;
        return fmt::format("{}: {}", nameOf(verdict.status()), verdict.text);
    };
    const auto first = std::pair("x", line(2, 1) + line(7, 3));
    EXPECT_EQ(
        termVerdict({first, {"y", line(4, 1) + line(9, 4)}}),
        "not judged: lane app-1 may hold the lines of several nodes: x and y overlap in time");
    // The second file continues the first.
    EXPECT_THAT(termVerdict({first, {"y", line(10, 1) + line(11, 4)}}),
                HasSubstr("suspect: the term of app-1 fell from 3 to 1"));
    // The term falls within one file.
    EXPECT_THAT(termVerdict({{"x", first.second + line(8, 2)}, {"y", line(5, 4)}}),
                HasSubstr("suspect: the term of app-1 fell from 3 to 2"));
}

TEST(ContainerLogs, SplitLinesAreJoinedForEachStream)
{
    const auto input = makeInput("0.log",
                                 criLine("caf\xc3", 'P') + criLine("other", 'F', "stdout")
                                     + criLine("\xa9 ", 'P') + criLine("open") + criLine("next"))
                           .value();
    EXPECT_EQ(input.text,
              "\n" + criLine("other", 'F', "stdout") + "\n" + criLine("café open")
                  + criLine("next"));
    EXPECT_THAT(input.remarks, testing::IsEmpty());
    EXPECT_EQ(
        makeInput("0.log", "2026-03-01T14:00:01Z stdout P:x a\r\n2026-03-01T14:00:02Z stdout F\r\n")
            .value()
            .text,
        "\n2026-03-01T14:00:02Z stdout F a\n");
}

TEST(ContainerLogs, HalfATermAccusesNobody)
{
    const auto half = criLine(goLine(5, "became candidate at term 13"))
        + criLine(goLine(6, "became leader at term 1"), 'P');
    const ForeignRun whole({{"n0.log", podWin(1, 1)}, {"n1.log", half + criLine("3")}});
    EXPECT_FALSE(whole.accuses());
    EXPECT_THAT(whole.summaries(), testing::Contains(HasSubstr("n1 won term 13")));
    const ForeignRun cut({{"n0.log", podWin(1, 1)}, {"n1.log", half}});
    EXPECT_FALSE(cut.accuses());
    EXPECT_THAT(cut.run.report.remarks, testing::Contains(HasSubstr("lacks its last piece")));
}

TEST(ContainerLogs, ACommandIsRecognisedByItsWords)
{
    const auto follows = [](std::string_view command) {
        auto words = support::process::splitCommand(command).value();
        words.erase(words.begin());
        return followsContainer({{}, words, {}});
    };
    for (const auto* command :
         {"kubectl -n a logs raft-0 --follow", "ssh a docker compose -f x.yml logs -tf",
          "sh -c 'docker logs -f a 2>&1'", "ssh a \"podman logs -f a | grep raft\""}) {
        EXPECT_TRUE(follows(command)) << command;
    }
    for (const auto* command :
         {"kubectl logs raft-0", "docker compose -f x.yml logs", "kubectl logs --follow=false a",
          "tail -f logs", "sh -c 'docker logs a | grep -f words'"}) {
        EXPECT_FALSE(follows(command)) << command;
    }
    EXPECT_TRUE(isRefusedLogin("Host key verification failed."));
    EXPECT_FALSE(isRefusedLogin("tail: cannot open 'a': Permission denied (os error 13)"));
    EXPECT_FALSE(isRefusedLogin("ssh: connect to host a port 22: Connection refused"));
}

/// Returns the lines that pass if a command prints these outputs, with "?" for each gap.
Texts withoutReplays(const std::vector<Texts>& outputs)
{
    Texts passed;
    ReplayFilter filter({[&](std::string_view line) { passed.emplace_back(line); },
                         [&] { passed.emplace_back("?"); }});
    for (const auto& output : outputs) {
        filter.restart();
        for (const auto& line : output) {
            filter.add(line);
        }
        filter.flush();
    }
    return passed;
}

TEST(ReplayedLines, EachContainerRepeatsItsOwn)
{
    EXPECT_THAT(withoutReplays({{"a-1  | x", "b-1  | x"},
                                {"a-1    | x", "a-1    | y", "\x1b[33mb-1    | \x1b[0mx"}}),
                ElementsAre("a-1  | x", "b-1  | x", "a-1    | y"));
    EXPECT_THAT(withoutReplays({{"[pod/a/raft] x", "[pod/a/proxy] y"},
                                {"[pod/a/proxy] y", "[pod/a/raft] x", "[pod/a/raft] y"}}),
                ElementsAre("[pod/a/raft] x", "[pod/a/proxy] y", "[pod/a/raft] y"));
}

TEST(ReplayedLines, ALineThatWasWrittenTwicePassesTwice)
{
    for (const auto& line : {std::string("tick"), goLine(1, "tick")}) {
        EXPECT_THAT(withoutReplays({{line, line}, {line, line, line}, {line, line, line}}),
                    ElementsAre(line, line, line));
    }
    EXPECT_THAT(withoutReplays({{"a", "b", "c"}, {"b", "c", "a"}}),
                ElementsAre("a", "b", "c", "a"));
    EXPECT_THAT(withoutReplays({{"up", "a", "down"}, {"up", "down"}}),
                ElementsAre("up", "a", "down", "?", "up", "down"));
}

TEST(ReplayedLines, TimestampsIdentifyLinesAfterAHeaderOrInAnotherOrder)
{
    const auto a = goLine(1, "a");
    const auto b = goLine(2, "b");
    const auto c = goLine(3, "c");
    EXPECT_THAT(withoutReplays({{"header", a, b, "  at f()"}, {"header", b, "  at f()", c}}),
                ElementsAre("header", a, b, "  at f()", c));
    EXPECT_THAT(withoutReplays({{a, b}, {b, a, c}}), ElementsAre(a, b, c));
    EXPECT_THAT(withoutReplays({{a}, {c}}), ElementsAre(a, "?", c));
}

TEST(Spans, BothGenerationsOfAttributesNameAnUntracedPeer)
{
    for (const auto* key : {"service.peer.name", "peer.service", "db.system.name", "db.system"}) {
        const auto span = [](int id, int kind, std::string_view more) {
            return fmt::format(R"({{"traceId":"5b","spanId":"a{}","name":"work","kind":{},)"
                               R"("startTimeUnixNano":"177237360{}000000000",)"
                               R"("endTimeUnixNano":"177237360{}000000000"{}}})",
                               id, kind, id, 9 - id, more);
        };
        const auto attributes = [](std::string_view name, std::string_view value) {
            return fmt::format(R"("attributes":[{{"key":"{}","value":{{"stringValue":"{}"}}}}])",
                               name, value);
        };
        const ForeignRun run(
            R"({"resourceSpans":[{"resource":{)" + attributes("service.name", "shop")
            + R"(},"scopeSpans":[{"spans":[)" + span(1, 2, "") + ","
            + span(2, 3, R"(,"parentSpanId":"a1",)" + attributes(key, "db")) + "]}]}]}");
        EXPECT_THAT(run.arrows(), ElementsAre("shop ~ db Call", "db ~ shop Return")) << key;
    }
}

TEST(ContainerLogs, AProcessOrThreadNumberIsNoNode)
{
    const auto line = [](int second, int process, std::string_view text) {
        return fmt::format("2026-03-01 10:00:0{}.000 INFO [{}] became {}\n", second, process, text);
    };
    const auto first = line(1, 1, "leader at term 5");
    const auto second = line(2, 1, "leader at term 5");
    const auto third = line(3, 7, "follower at term 6");
    const std::string cri = "2026-03-01T14:00:01.000123456Z stderr F ";
    for (const auto& files : std::vector<ForeignFiles>{
             {{"up.log", "a  | " + first + "b  | " + second + "a  | " + third}},
             {{"all.log", "[pod/a/c] " + first + "[pod/b/c] " + second + "[pod/a/c] " + third}},
             {{"default_a_1/c/0.log", cri + first + cri + third},
              {"default_b_2/c/0.log", cri + second}},
             {{"a.log", first + third}, {"b.log", second}}}) {
        const ForeignRun run(files);
        EXPECT_THAT(nodesOfRun(run.run), ElementsAre("a", "b")) << files.front().second;
        EXPECT_THAT(oneLeaderVerdict(run), HasSubstr("b leads in term 5, and so does a"));
    }
    const ForeignRun days({{"monday.log", first + line(2, 7, "follower at term 5")},
                           {"tuesday.log", third + line(4, 1, "leader at term 6")}});
    EXPECT_THAT(nodesOfRun(days.run), ElementsAre("n1", "n7"));
    const ForeignRun postgres(
        ForeignFiles{{"db.log",
                      "2026-03-01 10:00:01.000 UTC [1] LOG:  listening\n"
                      "2026-03-01 10:00:02.000 UTC [27] LOG:  shutting down\n"}});
    EXPECT_THAT(nodesOfRun(postgres.run), ElementsAre("db"));
}

TEST(ContainerLogs, AnExitThatComposeReportsEndsTheNode)
{
    const auto after = [](const std::string& exit) {
        return ForeignRun(prefixedWin("a-1  | ", 1, 2) + exit + "\nb-1  | " + goLine(9, "idle\n"));
    };
    for (const auto* exit :
         {"a-1 exited with code 137", "shop-a-1 exited with code 1 (restarting)"}) {
        const auto run = after(exit);
        EXPECT_THAT(nodesOfRun(run.run), ElementsAre("a-1", "b-1"));
        EXPECT_THAT(run.summaries().back(),
                    testing::AllOf(testing::StartsWith("a-1 crashed"),
                                   HasSubstr("may have happened later")))
            << exit;
        EXPECT_NE(run.last("a-1", "role"), "leader");
    }
    EXPECT_THAT(after("a-1 exited with code 0").summaries().back(),
                testing::StartsWith("a-1 was shut down"));
}

TEST(ContainerLogs, AnExitExplainsAnElectionOfEtcd)
{
    const auto line = [](int member, int second, std::string_view text) {
        return fmt::format(R"(e{0}-1  | {{"level":"info","ts":"2026-03-01T10:00:0{1}.000Z",)"
                           R"("logger":"raft","msg":"aaaaaaaaaaaaaaa{0} became {2}"}})"
                           "\n",
                           member, second, text);
    };
    const ForeignRun run(line(1, 1, "leader at term 2") + "e1-1 exited with code 137\n"
                         + "init-1 exited with code 0\n" + line(2, 5, "candidate at term 3")
                         + line(2, 6, "leader at term 3"));
    EXPECT_EQ(nodesOfRun(run.run).size(), 2U);
    EXPECT_THAT(run.summaries().back(),
                testing::AllOf(HasSubstr("of term 2, crashed"), HasSubstr("exited with code 137")));
}

} // namespace
} // namespace lightcone::real::logs
