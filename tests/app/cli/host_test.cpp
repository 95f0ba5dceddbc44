#include "tests/app/cli/program.h"

#include <boost/json/parse.hpp>

namespace lightcone::cli {
namespace {

using testing::HasSubstr;
using testing::StartsWith;

class HostTest : public CliTest
{
protected:
    /// Runs a sample for a short time.
    Outcome host(const std::string& options, const std::string& program) const
    {
        return cli("host --time 800ms --settle 3s " + options + " -- python3 -B "
                   + LIGHTCONE_SOURCE_DIR + "/resources/nodes/" + program);
    }
};

TEST_F(HostTest, JudgesTheSamplesGood)
{
    for (const auto* words : {"echo echo.py", "unique-ids ids.py", "g-set set.py",
                              "g-counter counter.py", "pn-counter counter.py", "lin-kv store.py"}) {
        const std::string both = words;
        const auto blank = both.find(' ');
        const auto outcome = host("--workload " + both.substr(0, blank), both.substr(blank + 1));
        EXPECT_EQ(outcome.status, 0) << words << "\n" << outcome.out << outcome.err;
        EXPECT_THAT(outcome.out, StartsWith("passed: "));
    }
}

TEST_F(HostTest, APartitionShowsTheMistake)
{
    const std::string options = "--workload broadcast --nodes 4 --partition '{n1 n2} {n3 n4}' ";
    const auto right = host(options, "broadcast.py");
    EXPECT_EQ(right.status, 0) << right.out << right.err;
    const auto wrong = host(options + "--record " + at("lost.lightcone"), "broadcast_once.py");
    EXPECT_EQ(wrong.status, 1) << wrong.err;
    EXPECT_THAT(wrong.out, StartsWith("FAILED: "));
    EXPECT_THAT(wrong.out, HasSubstr("'no value is lost' is violated: "));
    const auto drops = cli("show " + at("lost.lightcone")
                           + " --where 'msg is tell and msg.value >= 0 and reason == cut'");
    EXPECT_EQ(drops.status, 0) << drops.err;
    EXPECT_THAT(drops.out, HasSubstr("drop cut tell{value "));
    const auto broken = cli("show " + at("lost.lightcone") + " --where 'kind == violation'");
    EXPECT_THAT(broken.out, HasSubstr("no value is lost"));
    EXPECT_EQ(cli("stats " + at("lost.lightcone")).status, 0);
    EXPECT_EQ(cli("export --to svg " + at("lost.lightcone")).status, 0);
}

TEST_F(HostTest, RecordsWhatNodesSayAboutTheirState)
{
    const auto outcome =
        host("--workload broadcast --record " + at("run.lightcone"), "broadcast.py");
    ASSERT_EQ(outcome.status, 0) << outcome.out << outcome.err;
    const auto events = cli("stats --json " + at("run.lightcone"));
    const auto last = boost::json::parse(events.out).at("events").as_int64();
    const auto state = cli("state " + at("run.lightcone") + " --at " + std::to_string(last));
    EXPECT_THAT(state.out, HasSubstr("values "));
    EXPECT_THAT(state.out, HasSubstr("unconfirmed "));
}

TEST_F(HostTest, GoesOnAfterCrashesAndPauses)
{
    const auto outcome = host("--workload echo --crash n1 --pause n2 --json", "echo.py");
    const auto result = boost::json::parse(outcome.out);
    EXPECT_EQ(outcome.status, 0) << outcome.out;
    EXPECT_EQ(result.at("good"), true);
    EXPECT_GT(result.at("requests").at("answered").as_int64(), 0);
}

TEST_F(HostTest, SaysWhyANodeCannotRun)
{
    put("talks.py", "print('hello')\n");
    put("silent.py", "import time\ntime.sleep(100)\n");
    put("breaks.py", "raise SystemExit('no tea')\n");
    const std::string host = "host --workload echo --nodes 1 ";
    expectComplaint(host + "-- python3 " + at("talks.py"),
                    "that is no message: it is "
                    "not JSON (syntax error): \"hello\"");
    expectComplaint(host + "--start-timeout 200ms -- python3 " + at("silent.py"),
                    "n1 did not answer init within 200 ms");
    const auto broken = cli(host + "-- python3 " + at("breaks.py"));
    EXPECT_EQ(broken.status, 2);
    EXPECT_THAT(broken.err,
                HasSubstr("n1 ended with exit status 1; it wrote to stderr:\n    no tea"));
    expectComplaint(host + "-- no-such-program", "there is no program 'no-such-program' in PATH");
    expectComplaint(host + "-- " + at("talks.py"), "is not executable");
}

TEST_F(HostTest, SaysWhenANodeBreaksLater)
{
    put("node.py",
        "import json, sys\n"
        "for line in sys.stdin:\n"
        "    message = json.loads(line)\n"
        "    if message['body']['type'] != 'init':\n"
        "        sys.exit('no tea')\n"
        "    body = {'type': 'init_ok', 'in_reply_to': message['body']['msg_id']}\n"
        "    print(json.dumps({'src': message['dest'], 'dest': message['src'], 'body': body}),\n"
        "          flush=True)\n");
    const auto outcome = cli("host --workload echo --nodes 1 -- python3 " + at("node.py"));
    EXPECT_EQ(outcome.status, 1) << outcome.err;
    EXPECT_THAT(outcome.out, HasSubstr("n1 ended with exit status 1; it wrote to stderr:"));
    EXPECT_THAT(outcome.out, HasSubstr("no tea"));
}

// Maelstrom's Raft samples do this.
TEST_F(HostTest, NodesMayPassOnARequestInTheNameOfItsClient)
{
    put("node.py",
        "import json, sys\n"
        "for line in sys.stdin:\n"
        "    message = json.loads(line)\n"
        "    body = message['body']\n"
        "    if body['type'] == 'echo' and message['dest'] != 'n1':\n"
        "        message['dest'] = 'n1'\n"
        "    else:\n"
        "        message = {'src': message['dest'], 'dest': message['src'], 'body':\n"
        "                   {**body, 'type': body['type'] + '_ok', 'in_reply_to': "
        "body['msg_id']}}\n"
        "    print(json.dumps(message), flush=True)\n");
    const auto outcome = cli("host --workload echo --time 500ms --json --record "
                             + at("r.lightcone") + " -- python3 " + at("node.py"));
    EXPECT_EQ(outcome.status, 0) << outcome.out << outcome.err;
    const auto result = boost::json::parse(outcome.out);
    EXPECT_GT(result.at("messages").at("sent").as_int64(), 0);
    const auto passed = cli("show " + at("r.lightcone")
                            + " --where 'msg is echo and channel == message and client == c3'");
    EXPECT_THAT(passed.out, HasSubstr("n2 -> n1")) << passed.err;
}

TEST_F(HostTest, AScenarioStartsItsProgramOnlyWithTheFlag)
{
    put("mine.scenario", "cluster program command=\"touch started\" workload=echo nodes=1\n");
    for (const std::string verb : {"run", "show", "stats", "lesson", "export --to json"}) {
        expectComplaint(verb + " " + at("mine.scenario"), "run --allow-program");
    }
    EXPECT_FALSE(std::filesystem::exists(at("started")));
    expectComplaint("run --allow-program " + at("mine.scenario"), "n1 ended with exit status 0");
    EXPECT_TRUE(std::filesystem::exists(at("started")));
}

TEST_F(HostTest, TheSampleScenarioShowsTheMistake)
{
    const std::string run = "run --allow-program " LIGHTCONE_SOURCE_DIR
                            "/resources/nodes/partition.scenario --set timeout=30s ";
    const auto wrong = cli(run + "--set 'command=python3 -B broadcast_once.py' --json");
    EXPECT_EQ(wrong.status, 0) << wrong.out << wrong.err;
    EXPECT_THAT(wrong.out, HasSubstr("777 is missing in the last read of n3, n4 and n5"));
    EXPECT_EQ(boost::json::parse(wrong.out).at(0).at("lines").at(4).at("outcome"), "held");
    const auto right = cli(run + "--set 'command=python3 -B broadcast.py' --set settle=30s");
    EXPECT_EQ(right.status, 1);
    EXPECT_THAT(right.out, HasSubstr("'expect broken \"no value is lost\"' does not hold"));
}

TEST_F(HostTest, TheBroadcastOfThePageRuns)
{
    std::ifstream file(LIGHTCONE_SOURCE_DIR "/resources/manual/guides/first-node.md");
    std::string page;
    std::getline(file, page, '\0');
    const auto begin = page.find('\n', page.rfind("```python"));
    put("mine.py", page.substr(begin, page.find("```", begin) - begin));
    const auto outcome = cli("host --workload broadcast --time 800ms -- python3 " + at("mine.py"));
    EXPECT_EQ(outcome.status, 0) << outcome.out << outcome.err;
}

TEST_F(HostTest, TheSameSeedGivesTheSameRequestsAndFaults)
{
    const auto beginning = [&](const std::string& seed) {
        host("--workload echo --nodes 5 --partition random --interval 10ms --record "
                 + at("r.lightcone") + " --seed " + seed,
             "echo.py");
        std::string drawn;
        for (const std::string query : {"kind == act", "kind == request"}) {
            const auto shown =
                cli("show " + at("r.lightcone") + " --limit 1 --where '" + query + "'").out;
            const auto brace = shown.find('{');
            drawn += shown.substr(brace, shown.rfind('}') - brace);
        }
        return drawn;
    };
    const auto first = beginning("3");
    EXPECT_EQ(beginning("3"), first);
    EXPECT_NE(beginning("4"), first);
}

TEST_F(HostTest, ExpectsTheRightWords)
{
    put("node.py", "");
    const auto program = " -- python3 " + at("node.py");
    expectComplaint("host" + program, "expected --workload echo, unique-ids");
    expectComplaint("host --workload ech" + program, "found 'ech'");
    expectComplaint("host --workload echo", "expected a program and its arguments");
    expectComplaint("host --workload echo --nodes 0" + program, "expected --nodes from 1 to 100");
    expectComplaint("host --workload echo --loss 7x" + program,
                    "expected --loss with a percentage");
    expectComplaint("host --workload echo --rate fast" + program, "expected --rate such as 100/s");
    expectComplaint("host --workload echo --partition '{n9}'" + program, "from n1 to n3");
    expectComplaint("host --workload echo --topology ring" + program, "expected --topology");
    expectComplaint("host --workload echo --record " + at("node.py") + program,
                    "is part of the program");
}

} // namespace
} // namespace lightcone::cli
