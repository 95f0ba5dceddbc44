#include "engine/trace/formats/lightcone_file.h"
#include "tests/app/cli/program.h"

#include <set>
#include <string>

/// Which existing files an output may replace.
namespace lightcone::cli {

namespace {

using testing::HasSubstr;

class ProtectedFiles : public CliTest
{
protected:
    ProtectedFiles()
    {
        std::filesystem::current_path(folder);
        put("n1.log", logOfNode("1"));
        put("n2.log", logOfNode("2"));
    }
    ~ProtectedFiles() override { std::filesystem::current_path(before); }

    static std::string logOfNode(const std::string& number)
    {
        const auto start = "2026-05-04T09:00:0" + number;
        return start + ".400Z INFO node " + number + " became candidate in term " + number + "\n"
            + start + ".420Z INFO node " + number + " became leader in term " + number + "\n";
    }

    void expectKept(const std::string& words, const std::string& file) const
    {
        const auto content = read(file);
        ASSERT_NE(content, "") << file;
        const auto outcome = cli(words);
        EXPECT_EQ(outcome.status, words.starts_with("test ") ? 254 : 2) << words; // as Maelstrom
        EXPECT_THAT(outcome.err,
                    testing::AllOf(HasSubstr(file + ": "),
                                   testing::EndsWith("or --force to replace it\n")));
        EXPECT_EQ(read(file), content) << words;
    }

    /// The command writes the file, and then writes it once more.
    void expectRepeatable(const std::string& words, const std::string& file) const
    {
        std::filesystem::remove(file);
        for (int turn = 1; turn <= 2; ++turn) {
            const auto outcome = cli(words);
            EXPECT_LT(outcome.status, 2) << words << "\n"
                                         << outcome.err << read(file).substr(0, 200);
            EXPECT_TRUE(std::filesystem::exists(file)) << words;
        }
    }

    const std::filesystem::path before = std::filesystem::current_path();
    const std::string echo = " python3 " LIGHTCONE_SOURCE_DIR "/resources/nodes/echo.py";
};

TEST_F(ProtectedFiles, NoOutputOfAnySubcommandReplacesALogAHistoryAScenarioOrATrace)
{
    // None of the names tells what the file contains.
    put("a-log", logOfNode("1"));
    put("a-history",
        "{:type :invoke, :f :read, :value nil, :process 0}\n"
        "{:type :ok, :f :read, :value 1, :process 0}\n");
    put("a-scenario", read("election.scenario"));
    put("a-flight-recording", "\x89LCFLT\r\nblocks");
    ASSERT_EQ(cli("run election.scenario --record simulated").status, 0);
    ASSERT_EQ(cli("import n1.log -o imported").status, 0);

    std::set<std::string> writers;
    for (const auto& verb : verbNames()) {
        const auto help = cli(verb + " --help").out;
        std::vector<std::string> commands;
        for (const std::string option : {"--output ]", "--record", "--history", "--shrink"}) {
            if (help.find(" " + option + " arg") != std::string::npos) {
                commands.push_back(verb + " " + option.substr(0, option.find(' ')) + " ");
            }
        }
        if (verb == "snapshot") {
            commands.emplace_back("snapshot cluster.toml ");
        }
        EXPECT_EQ(help.find("\n  --force ") != std::string::npos, !commands.empty()) << verb;
        for (const auto& command : commands) {
            writers.insert(verb);
            for (const auto* file : {"a-log", "a-history", "a-scenario", "a-flight-recording",
                                     verb == "run" ? "imported" : "simulated"}) {
                expectKept(command + file, file);
            }
            EXPECT_THAT(cli(command + "a-log --force").err, testing::Not(HasSubstr("--force")))
                << command;
            put("a-log", logOfNode("1"));
        }
    }
    EXPECT_THAT(writers,
                testing::UnorderedElementsAre("run", "find", "experiment", "explain", "show",
                                              "state", "when", "operations", "stats", "compare",
                                              "export", "import", "host", "test", "challenge",
                                              "load", "watch", "snapshot"));
}

TEST_F(ProtectedFiles, AWildcardAfterTheOutputOptionCostsNoLog)
{
    put("a.txt", "started\nlistening\n");
    put("b.txt", "started\n");
    for (const std::string verb : {"import", "export --to csv", "explain"}) {
        expectKept(verb + " -o *.log", "n1.log");
        expectKept(verb + " -o *.txt", "a.txt");
    }
}

TEST_F(ProtectedFiles, ALogIsKnownByItsFormatItsTimestampsOrItsName)
{
    put("counted", "000100 VOTE S0|T1 votes for S0\n000200 LEAD S0|T1 becomes leader\n");
    put("stamped", "welcome\nMay  4 09:00:01 db sshd[7]: session opened\n");
    put("late-stamp", "a line whose rather long message precedes its time=2026-05-04T09:00:01Z\n");
    put("kernel", "[   12.345678] Out of memory: Killed process 12\n");
    put("levels", "[NOTICE]   (19) : New worker (23) forked\n");
    put("records",
        R"({"msg":"started","ts":1777885201.5})"
        "\n");
    put("plain.log", "started\n");
    put("plain.log.2.zst", std::string("\x28\xb5\x2f\xfd\0\0", 6));
    put("unfinished.scenario", "crash n1\n");
    put("damaged", "\x89LCONE\r\n");
    ASSERT_EQ(std::system("gzip <n1.log >packed"), 0);
    std::filesystem::create_symlink("n1.log", "link");
    for (const std::string file :
         {"counted", "stamped", "late-stamp", "kernel", "levels", "records", "plain.log",
          "plain.log.2.zst", "unfinished.scenario", "damaged", "packed", "link"}) {
        expectKept("stats election.scenario -o " + file, file);
        expectKept("run election.scenario --record " + file, file);
    }
}

TEST_F(ProtectedFiles, OtherFilesAreReplaced)
{
    put("empty.log", "");
    put("notes.txt", "buy milk\n");
    for (const std::string file : {"empty.log", "notes.txt"}) {
        EXPECT_EQ(cli("stats election.scenario -o " + file).status, 0) << file;
        EXPECT_THAT(read(file), HasSubstr("raft"));
    }
}

TEST_F(ProtectedFiles, ForceReplacesAnyFileButAnInput)
{
    EXPECT_EQ(cli("import --force -o *.log").status, 0);
    EXPECT_THAT(read("n1.log"), testing::StartsWith("\x89LCONE"));
    expectComplaint("explain n2.log -o n2.log", "is the input itself");
    expectComplaint("explain n2.log -o n2.log --force", "is the input itself");
    EXPECT_EQ(read("n2.log"), logOfNode("2"));
}

// The output is named like a log, so only its content can show that it is none.
TEST_F(ProtectedFiles, ASubcommandReplacesItsOwnReportsAndExports)
{
    put("crash.scenario", "cluster raft nodes=3\nload rate=20/s\nat 1s crash leader\nrun 2s\n");
    put("idle.scenario", "cluster raft nodes=3\nrun 1ms\n");
    put("late.log",
        logOfNode("1") + "2026-05-04T11:00:00.000Z INFO node 2 became leader in term 2\n");
    for (const std::string run : {" crash.scenario", " idle.scenario", " late.log"}) {
        for (const std::string verb :
             {"explain --no-reruns", "show", "state --at 0", "state --at 3",
              "when --query 'any(up)'", "when --query 'count(up) > 9'", "operations", "stats",
              "compare election.scenario"}) {
            expectRepeatable(verb + run + " -o out.log", "out.log");
            expectRepeatable(verb + run + " --json -o out.log", "out.log");
        }
        for (const std::string format :
             {"chrome", "csv", "json", "mermaid", "shiviz", "svg", "html", "report"}) {
            expectRepeatable("export" + run + " --to " + format + " -o out.log", "out.log");
        }
    }
    for (const std::string words :
         {"explain --request slowest", "explain --request slowest --json", "stats --percentiles",
          "compare election.scenario --first", "compare election.scenario --first --json",
          "export --request slowest --to mermaid", "experiment --seeds 1 --to csv"}) {
        expectRepeatable(words + " crash.scenario -o out.log", "out.log");
    }
}

TEST_F(ProtectedFiles, ASubcommandReplacesItsOwnTracesAndScenarios)
{
    for (const auto& words : std::vector<std::string>{
             "run election.scenario --record out.lightcone", "import n1.log -o out.lightcone",
             "watch --logs - --record out.lightcone <n1.log",
             "host --workload echo --nodes 1 --duration 50ms --record out.lightcone --" + echo,
             "challenge 1 --duration 50ms --record out.lightcone --" + echo,
             "test -w echo --node-count 1 --duration 50ms --record out.lightcone --bin" + echo}) {
        expectRepeatable(words, "out.lightcone");
    }
    for (const std::string goal :
         {"--where 'max(term) > 1'", "--shrink --set mistake=acknowledgesBeforeDurable"}) {
        expectRepeatable("find election.scenario --threads 1 -o out.scenario " + goal,
                         "out.scenario");
    }
    expectKept("export election.scenario -o out.scenario", "out.scenario");
}

TEST_F(ProtectedFiles, NoSubcommandReplacesATraceThatTheWindowSaved)
{
    for (const std::string words :
         {"run election.scenario --record out.lightcone", "import n1.log -o out.lightcone",
          "watch --logs - --record out.lightcone <n1.log"}) {
        std::filesystem::remove("out.lightcone");
        ASSERT_EQ(cli(words).status, 0) << words;
        const auto trace = trace::formats::openLightcone("out.lightcone").value().trace;
        trace::formats::setCreator("window");
        ASSERT_TRUE(trace::formats::saveLightcone("out.lightcone", *trace, EventId(trace->size())));
        trace::formats::setCreator("");
        expectKept(words, "out.lightcone");
    }
}

// A recording of a stream is the only copy of its lines.
TEST_F(ProtectedFiles, ImportAndWatchDoNotReplaceEachOthersTraces)
{
    ASSERT_EQ(cli("watch --logs - --record watched.lightcone <n1.log").status, 0);
    expectKept("import n2.log -o watched.lightcone", "watched.lightcone");

    ASSERT_EQ(cli("import n2.log -o imported.lightcone").status, 0);
    expectKept("watch --logs - --record imported.lightcone <n1.log", "imported.lightcone");
}

TEST_F(ProtectedFiles, TheRecordingBesideAShrunkScenarioReplacesNoOtherTrace)
{
    ASSERT_EQ(cli("import n1.log -o small.scenario.lightcone").status, 0);
    expectKept("host --workload echo --duration 50ms --shrink small.scenario --" + echo,
               "small.scenario.lightcone");
}

TEST_F(ProtectedFiles, ASiteKeepsTheFilesOfItsFolder)
{
    const auto scenario = read("election.scenario");
    EXPECT_EQ(cli("export --course . --to html -o .").status, 0);
    EXPECT_THAT(read("index.html"), HasSubstr("election.html"));
    EXPECT_EQ(read("n1.log"), logOfNode("1"));
    EXPECT_EQ(read("election.scenario"), scenario);
}

} // namespace

} // namespace lightcone::cli
