#include "tests/app/cli/program.h"

#include <boost/json/parse.hpp>

#include <set>

namespace lightcone::cli {
namespace {

using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;

class MaelstromFlags : public CliTest
{
public:
    ~MaelstromFlags() override { std::filesystem::current_path(m_before); }

protected:
    MaelstromFlags()
    {
        std::filesystem::copy_file(LIGHTCONE_SOURCE_DIR "/tests/app/cli/glomers.py",
                                   folder / "node.py");
        std::filesystem::current_path(folder);
    }

    /// A short run of the node. Its mistake, if any, is one of the words.
    Outcome test(const std::string& words) const
    {
        return cli("test --bin node.py --time-limit 0.5 --settle 0.5 --start-timeout 60 " + words);
    }

    /// The same with the settings of a challenge.
    Outcome challenge(const std::string& words, const std::string& mistake) const
    {
        return cli("challenge " + words + " --set time=1s --set settle=500ms -- ./node.py "
                   + mistake);
    }

    void putScript(const std::string& name, const std::string& text) const
    {
        put(name, text);
        std::filesystem::permissions(folder / name, std::filesystem::perms::owner_all);
    }

private:
    std::filesystem::path m_before = std::filesystem::current_path();
};

TEST_F(MaelstromFlags, TheRunIsRecordedAndTheLastLineSaysHowToOpenIt)
{
    const auto outcome = test("-w broadcast --node-count 2 --rate 100 --seed 1");
    ASSERT_EQ(outcome.status, 0) << outcome.out << outcome.err;
    EXPECT_THAT(outcome.out, StartsWith("passed: broadcast with 2 nodes"));
    for (const auto* figure : {" messages per operation (", "availability 100%", ", median "}) {
        EXPECT_THAT(outcome.out, HasSubstr(figure));
    }
    const auto last = outcome.out.substr(outcome.out.rfind('\n', outcome.out.size() - 2) + 1);
    ASSERT_THAT(last, StartsWith("To open this run: lightcone store/broadcast/"));
    const auto file = last.substr(last.find("store/"), last.size() - last.find("store/") - 1);
    EXPECT_THAT(cli("show " + file + " --where 'node == n0'").out, HasSubstr("n0"));
}

TEST_F(MaelstromFlags, NameTheNodesAsItDoes)
{
    put("names", "n1\nn2\n");
    for (const auto& [flags, names] : {std::pair{"", "n1 n2 n3 n4 n5"},
                                       {"--node-count 2", "n0 n1"},
                                       {"--nodes n1", "n1"},
                                       {"-n n0 --node n1", "n0 n1"},
                                       {"--nodes-file names --nodes n3", "n1 n2 n3"}}) {
        const auto outcome = test(std::string("-w echo --log-stderr ") + flags);
        EXPECT_EQ(outcome.status, 0) << outcome.out;
        EXPECT_THAT(outcome.err, HasSubstr(std::string("n1: I am n1 of ") + names + "\n"));
    }
    const auto hosted = cli("host --workload echo --time 1ms --first-node n0 --crash n0 "
                            "--log-stderr -- ./node.py");
    EXPECT_THAT(hosted.err, HasSubstr("I am n0 of n0 n1 n2\n"));
}

TEST_F(MaelstromFlags, HaveItsDefaults)
{
    const auto help = cli("test --help");
    EXPECT_EQ(help.status, 0);
    for (const auto* usual : {"--workload ] arg (=lin-kv)", "--time-limit arg (=60)",
                              "--rate arg (=5)", "--latency arg (=0)", "--settle arg (=10)"}) {
        EXPECT_THAT(help.out, HasSubstr(usual));
    }
    // The shrunk scenario has all settings of its run.
    test("-w echo --node-count 1 --shrink small.scenario shouts");
    EXPECT_THAT(read("small.scenario"), HasSubstr("timeout=5s asMaelstrom=true"));
}

TEST_F(MaelstromFlags, AShrunkScenarioMovesWithItsProject)
{
    std::filesystem::create_directories("project/tests");
    std::filesystem::rename("node.py", "project/node.py");
    std::filesystem::current_path("project");
    test("-w echo --node-count 1 --shrink tests/small.scenario shouts");
    test("-w echo --node-count 1 --shrink ../outside.scenario shouts");
    std::filesystem::current_path(folder);
    EXPECT_THAT(read("outside.scenario"), testing::ContainsRegex("folder=\"?/"));

    std::filesystem::rename("project", "moved");
    const auto outcome = cli("run moved/tests/small.scenario --allow-program");
    EXPECT_EQ(outcome.status, 1) << outcome.out << outcome.err;
}

TEST_F(MaelstromFlags, HaveItsExitStatuses)
{
    EXPECT_EQ(test("-w echo --node-count 1 shouts").status, 1);
    const auto unasked = test("-w lin-kv --node-count 1 --rate 0");
    EXPECT_EQ(unasked.status, 0);
    EXPECT_THAT(unasked.out, StartsWith("not checked"));
    const auto idle = test("-w broadcast --node-count 1 --rate 0");
    EXPECT_EQ(idle.status, 2);
    EXPECT_THAT(idle.out, StartsWith("UNKNOWN: "));
    const auto ended = test("-w echo --node-count 1 exits");
    EXPECT_EQ(ended.status, 255);
    EXPECT_THAT(ended.out, HasSubstr("no tea"));
    EXPECT_THAT(ended.out, HasSubstr("To open this run"));
    for (const std::string wrong :
         {"--workload ech", "--node-count 0", "--nodes n1,n3", "--rate fast", "--latency soon",
          "--latency-dist odd", "--nemesis clock", "--nemesis-interval 0", "--concurrency 2x",
          "--availability 2", "--consistency-models causal", "--key-count 0", "--topology ring",
          "--max-txn-length 0", "--max-writes-per-key 0", "--test-count 0", "--record node.py",
          "--tea"}) {
        const auto outcome = test(wrong);
        EXPECT_EQ(outcome.status, 254) << wrong;
        EXPECT_THAT(outcome.err, HasSubstr(wrong.substr(0, wrong.find(' '))));
        EXPECT_EQ(std::ranges::count(outcome.err, '\n'), 1) << outcome.err;
    }
    EXPECT_EQ(cli("test -w echo").status, 254);
}

TEST_F(MaelstromFlags, TestRefusesTheAnswerOnWhichHostRemarks)
{
    const std::string finding = "answered topology_ok with the field \"thanks\"";
    const auto tested = test("-w broadcast --node-count 1 --rate 100 says-more");
    EXPECT_EQ(tested.status, 1);
    EXPECT_THAT(tested.out, HasSubstr("form' is violated: n0 " + finding));
    const auto hosted = cli("host --workload broadcast --nodes 1 --time 500ms --settle 1ms "
                            "--timeout 60s -- ./node.py says-more");
    EXPECT_EQ(hosted.status, 0);
    EXPECT_THAT(hosted.out, HasSubstr("note: n1 " + finding));
}

TEST_F(MaelstromFlags, TheClientsOfLinKvWaitForOneSecondOrTenLatencies)
{
    const std::string oneRequest = "-w lin-kv --node-count 1 --concurrency 1 dawdles ";
    const auto hasty = test(oneRequest);
    EXPECT_EQ(hasty.status, 1);
    EXPECT_THAT(hasty.out, HasSubstr("n0 has never answered a request within 1 s"));
    EXPECT_THAT(test(oneRequest + "--latency 6000").out, HasSubstr("1 request: 1 completed"));
}

TEST_F(MaelstromFlags, TheLastOfARepeatedFlagCountsAndTheNemesesAddUp)
{
    const auto outcome =
        test("-w kafka -w echo --node-count 9 --node-count 5 --time-limit 1 --seed 1 "
             "--json --json --nemesis kill --nemesis pause,partition --record r.lightcone");
    ASSERT_EQ(outcome.status, 0) << outcome.out << outcome.err;
    EXPECT_EQ(boost::json::parse(outcome.out).at("nodes"), 5);
    const auto acts = cli("show r.lightcone --where 'kind == act'").out;
    for (const auto* fault : {"crash n", "restart n", "pause n", "heal"}) {
        EXPECT_THAT(acts, HasSubstr(fault));
    }
}

TEST_F(MaelstromFlags, RepeatATestUntilItFails)
{
    const auto good = test("-w echo --node-count 1 --test-count 2 --seed 7");
    EXPECT_EQ(good.status, 0);
    EXPECT_THAT(good.out, HasSubstr("seed 7,"));
    EXPECT_THAT(good.out, HasSubstr("seed 8,"));
    EXPECT_EQ(std::distance(std::filesystem::directory_iterator("store/echo"), {}), 2);
    const auto bad = test("-w echo --node-count 1 --test-count 2 shouts");
    EXPECT_EQ(bad.status, 1);
    EXPECT_THAT(bad.out, Not(HasSubstr("run 2 of 2")));
}

TEST_F(MaelstromFlags, LogMessagesBesideTheJson)
{
    const auto outcome = test("-w broadcast --node-count 3 --rate 100 --topology total --seed 1 "
                              "--log-net-send --log-net-recv --logging-json --json");
    const auto report = boost::json::parse(outcome.out);
    const auto& figures = report.at("figures");
    EXPECT_DOUBLE_EQ(figures.at("messagesPerOperation").to_number<double>(),
                     report.at("messages").at("sent").to_number<double>()
                         / figures.at("operations").to_number<double>());
    EXPECT_EQ(figures.at("availability").to_number<double>(), 1);
    EXPECT_TRUE(figures.at("stableLatenciesMs").at("median").is_int64());
    EXPECT_TRUE(std::filesystem::exists(report.at("record").as_string().c_str()));
    std::set<std::string> sources;
    std::istringstream lines(outcome.err);
    for (std::string line; std::getline(lines, line) && line.starts_with('{');) {
        sources.insert(boost::json::parse(line).at("source").as_string().c_str());
    }
    EXPECT_THAT(sources, testing::ElementsAre("recv", "send"));
    EXPECT_THAT(outcome.err, HasSubstr(R"(\"n0\":[\"n1\",\"n2\"],\"n1\":[\"n0\",\"n2\"])"));
}

TEST_F(MaelstromFlags, ConcurrencyCountsAllClientsOrThoseOfEachNode)
{
    for (const auto& [count, last] : {std::pair{"3", 4}, {"3n", 7}}) {
        const auto log =
            test(std::string("-w echo --node-count 2 --rate 1000 --log-net-send --concurrency ")
                 + count)
                .err;
        EXPECT_THAT(log, HasSubstr("\"c" + std::to_string(last) + "\""));
        EXPECT_THAT(log, Not(HasSubstr("\"c" + std::to_string(last + 1) + "\"")));
    }
}

TEST_F(MaelstromFlags, AFlagWithADashGoesToTheProgramWithAWarning)
{
    std::filesystem::rename(folder / "node.py", folder / "inner.py");
    putScript("node.py", "#!/bin/sh\necho \"$@\" > arguments\nexec python3 inner.py\n");
    const auto outcome = test("-w echo --node-count 1 –-nemesis partition");
    EXPECT_EQ(outcome.status, 0);
    EXPECT_EQ(read("arguments"), "–-nemesis partition\n");
    EXPECT_THAT(outcome.err, HasSubstr("'–-nemesis' begins with a dash"));
}

TEST_F(MaelstromFlags, AScriptThatCannotStartIsToldWhy)
{
    for (const auto& [text, why] :
         {std::pair{"#!/usr/bin/env python3\r\nprint()\r\n", "lines end with CRLF"},
          {"#!/bin/sh\r\ncat\r\n", "lines end with CRLF"},
          {"import sys\n", "does not begin with #!"},
          {"\xef\xbb\xbf#!/bin/sh\n", "byte order mark"},
          {"#!/no/such/python -u\n", "names \"/no/such/python\", which does not exist"}}) {
        putScript("script", text);
        const auto outcome = cli("test -w echo --bin script --node-count 1");
        EXPECT_EQ(outcome.status, 255);
        EXPECT_THAT(outcome.err, HasSubstr(why));
    }
}

TEST_F(MaelstromFlags, AWrongNodeIsCaughtInEachChallengeUpToTheFourth)
{
    struct Case
    {
        const char* challenge;
        const char* mistake;
        const char* finding;
    };
    for (const auto& each : {
             Case{"1", "shouts", "'the answer is the question' is violated: n0 was sent"},
             Case{"2", "counts", "no id comes twice"},
             Case{"2 --set timeout=500ms", "asks-the-first", "missed: answer every request"},
             Case{"3a --set rate=100", "forgets", "no value is lost"},
             Case{"3b --set rate=100", "skips-the-last", "is missing in the last read of n4,"},
             Case{"3c --set rate=100", "tells-once", "it stopped between"},
             Case{"3d --set nodes=3 --set rate=20", "floods", "missed: under 30 messages"},
             Case{"3e --set nodes=3 --set rate=20", "floods", "missed: under 20 messages"},
             Case{"4 --set latency=50ms", "overwrites", "no addition is lost"},
         }) {
        const auto outcome = challenge(each.challenge, each.mistake);
        EXPECT_EQ(outcome.status, 1) << each.challenge << "\n" << outcome.out << outcome.err;
        EXPECT_THAT(outcome.out, HasSubstr(each.finding)) << each.challenge;
    }
    for (const auto* name : {"1", "2", "3b --set rate=100", "4"}) {
        const auto outcome = challenge(name, "");
        EXPECT_EQ(outcome.status, 0) << name << "\n" << outcome.out << outcome.err;
    }
}

// The trap of the fourth challenge: seq-kv may show an old sum to a node that has not written.
TEST_F(MaelstromFlags, AStaleLastReadIsCaught)
{
    std::string text = "cluster program command=./node.py challenge=4 rate=0 time=0s settle=0s\n";
    for (int i = 0; i < 20; ++i) {
        text += "request add 1 to n0\nuntil replied\n";
    }
    put("stale.scenario", text);
    EXPECT_EQ(cli("run --allow-program stale.scenario").status, 0);
    const auto outcome =
        cli("run --allow-program stale.scenario --set 'command=./node.py trusts-old-reads'");
    EXPECT_EQ(outcome.status, 1) << outcome.err;
    EXPECT_THAT(outcome.out, HasSubstr("the acknowledged additions give 20"));
}

} // namespace
} // namespace lightcone::cli
