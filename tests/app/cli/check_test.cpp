#include "tests/app/cli/program.h"

#include <boost/json/parse.hpp>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

namespace lightcone::cli {

namespace {

using testing::HasSubstr;
using testing::StartsWith;

std::string shipped(const std::string& name)
{
    return LIGHTCONE_SOURCE_DIR "/tests/data/histories/" + name;
}

TEST_F(CliTest, CheckJudgesHistories)
{
    const auto fine = cli("check " + shipped("etcd_like.edn"));
    EXPECT_EQ(fine.status, 0) << fine.err;
    EXPECT_EQ(fine.out,
              "linearizable: 160 operations by 28 processes on 3 keys (23 unknown, 34 "
              "failed)\n");
    EXPECT_EQ(cli("check " + shipped("many_unknown.edn")).status, 0);
    EXPECT_EQ(cli("check --model kv " + shipped("one_vector.edn")).status, 0);
    const auto stale = cli("check " + shipped("stale_read.edn"));
    EXPECT_EQ(stale.status, 1) << stale.err;
    EXPECT_THAT(
        stale.out,
        StartsWith("not linearizable: read x gave 1, where x could only have held 2 or 3\n"
                   "  cannot be linearized: read x gave 1 by process 1, lines 10 to 11 (13 ms "
                   "to 14 ms)\n"
                   "  longest linearizable prefix for x: 2 of 5 operations\n"));
    EXPECT_THAT(stale.out, HasSubstr("process 0     write x 2"));
    const auto piped = cli("check - < " + shipped("stale_read.edn"));
    EXPECT_EQ(piped.status, 1) << piped.err;
    EXPECT_EQ(piped.out, stale.out);
}

TEST_F(CliTest, CheckPrintsDocumentedJson)
{
    const auto outcome = cli("check --json " + shipped("stale_read.edn"));
    ASSERT_EQ(outcome.status, 1) << outcome.err;
    const auto parsed = boost::json::parse(outcome.out);
    EXPECT_EQ(parsed.at("verdict"), "impossible");
    EXPECT_EQ(parsed.at("model"), "register");
    EXPECT_EQ(parsed.at("operations"), 6);
    EXPECT_EQ(parsed.at("unknown"), 1);
    EXPECT_EQ(parsed.at("marks"), 2);
    const auto& keys = parsed.at("keys").as_array();
    ASSERT_EQ(keys.size(), 2U);
    EXPECT_EQ(keys[0].at("key"), "x");
    EXPECT_EQ(keys[0].at("cannotBePlaced").at("lineEnded"), 11);
    EXPECT_EQ(keys[0].at("couldHold").as_array(), (boost::json::array{"2", "3"}));
    EXPECT_EQ(keys[0].at("order").as_array().size(), 2U);
    EXPECT_TRUE(keys[1].at("verdict").is_null()) << "nobody reads y";
}

// A leader with a slow clock trusts its lease although another node leads already.
TEST_F(CliTest, CheckFindsTheStaleReadOfARun)
{
    const std::string scenario =
        LIGHTCONE_SOURCE_DIR "/resources/scenarios/raft/a_lease_and_a_bad_clock.scenario";
    const auto outcome = cli("check " + scenario);
    EXPECT_EQ(outcome.status, 1) << outcome.err;
    EXPECT_THAT(outcome.out,
                StartsWith("not linearizable: get x gave 1, where x could only have held 2\n"));
    ASSERT_LE(cli("run --record " + at("a.lightcone") + " " + scenario).status, 1);
    const auto file = cli("check " + at("a.lightcone"));
    EXPECT_EQ(file.status, 1) << file.err;
    EXPECT_EQ(file.out, outcome.out);
    EXPECT_EQ(cli("check - < " + at("a.lightcone")).out, outcome.out);
    const auto parsed = boost::json::parse(cli("check --json " + at("a.lightcone")).out);
    const auto& culprit = parsed.at("keys").at(0).at("cannotBePlaced");
    const auto shown = cli("show --where 'kind == reply' " + at("a.lightcone"));
    EXPECT_THAT(shown.out, HasSubstr("#" + std::to_string(culprit.at("reply").as_int64()) + " "));
    const auto healthy = cli("check " + at("election.scenario"));
    EXPECT_EQ(healthy.status, 3) << healthy.err;
    EXPECT_THAT(healthy.out, StartsWith("not checked: 1 operation by 1 process on 1 key"));
}

TEST_F(CliTest, CheckGivesUpInTime)
{
    // Concurrent swaps in a circle: there are 2^40 sets of them.
    std::string history;
    for (int i = 0; i < 40; ++i) {
        const auto swap = std::to_string(i % 7) + " " + std::to_string((i + 1) % 7);
        history +=
            "{:process " + std::to_string(i) + " :type :invoke :f :cas :value [" + swap + "]}\n";
    }
    history += "{:process 90 :type :invoke :f :write :value 0}\n"
               "{:process 90 :type :ok :f :write :value 0}\n"
               "{:process 90 :type :invoke :f :write :value 1}\n"
               "{:process 90 :type :ok :f :write :value 1}\n"
               "{:process 91 :type :invoke :f :read}\n{:process 91 :type :ok :f :read :value 99}\n";
    for (int i = 0; i < 40; ++i) {
        history += "{:process " + std::to_string(i) + " :type :ok :f :cas}\n";
    }
    put("hard.edn", history);
    const auto outcome = cli("check --timeout 0.2 " + at("hard.edn"));
    EXPECT_EQ(outcome.status, 3) << outcome.out << outcome.err;
    EXPECT_THAT(outcome.out, StartsWith("undecided: 43 operations by 42 processes on 1 key"));
    EXPECT_THAT(outcome.out,
                HasSubstr("not checked within the timeout: the register, 43 operations"));
    EXPECT_EQ(
        boost::json::parse(cli("check --json --timeout 0.1 " + at("hard.edn")).out).at("verdict"),
        "gaveUp");
}

TEST_F(CliTest, CheckStopsAtABoundOfMemory)
{
    // Concurrent writers of a few values, and a read that nothing explains.
    std::string history;
    for (int i = 0; i < 60; ++i) {
        const auto swap = std::to_string(i % 9) + " " + std::to_string((i * 7 + 1) % 9);
        history +=
            "{:process " + std::to_string(i) + " :type :invoke :f :cas :value [" + swap + "]}\n";
    }
    history += "{:process 90 :type :invoke :f :write :value 0}\n"
               "{:process 90 :type :ok :f :write :value 0}\n"
               "{:process 91 :type :invoke :f :read}\n{:process 91 :type :ok :f :read :value 99}\n";
    for (int i = 0; i < 60; ++i) {
        history += "{:process " + std::to_string(i) + " :type :ok :f :cas}\n";
    }
    put("hard.edn", history);
    const auto outcome = cli("check --memory 2MB " + at("hard.edn"));
    EXPECT_EQ(outcome.status, 3) << outcome.out << outcome.err;
    EXPECT_THAT(outcome.out, HasSubstr("not checked within 2MB of memory: the register"));
    const auto json = boost::json::parse(cli("check --json --memory 500kB " + at("hard.edn")).out);
    EXPECT_EQ(json.at("keys").at(0).at("lacked"), "memory");
}

TEST_F(CliTest, CheckWantsEvidence)
{
    put("empty.edn", "");
    put("silent.edn",
        "{:process 0, :type :invoke, :f :write, :value 1}\n"
        "{:process 0, :type :info, :f :write, :value 1, :error :timeout}\n");
    put("quiet.scenario", "# Nobody asks\ncluster raft nodes=3 seed=1\nrun 1s\n");
    expectComplaint("check " + at("empty.edn"), "empty.edn: expected client operations");
    expectComplaint("check " + at("silent.edn"),
                    "silent.edn: expected at least one completed operation");
    expectComplaint("check " + at("quiet.scenario"), "expected client operations, found none");
    put("writes.edn",
        "\xEF\xBB\xBF{:process \"a\", :type :invoke, :f :write, :value 1}\n"
        "{:process \"a\", :type :ok, :f :write, :value 1}\n");
    const auto writes = cli("check " + at("writes.edn"));
    EXPECT_EQ(writes.status, 3) << writes.err;
    EXPECT_THAT(writes.out, HasSubstr("\n  nothing was read: "));
}

TEST_F(CliTest, CheckTakesInitialValues)
{
    const std::string read = "{:process 0, :type :invoke, :f :read, :value nil}\n"
                             "{:process 0, :type :ok, :f :read, :value 0}\n";
    put("zero.edn", read);
    const auto nothing = cli("check " + at("zero.edn"));
    EXPECT_EQ(nothing.status, 1);
    EXPECT_THAT(nothing.out,
                StartsWith("not linearizable: read gave 0, where the register could only have held "
                           "nothing\n  assumed initial state: the register held nothing\n"
                           "  the history is linearizable with --initial 0\n"));
    EXPECT_EQ(cli("check --initial 0 " + at("zero.edn")).status, 0);
    const auto json = boost::json::parse(cli("check --json " + at("zero.edn")).out);
    EXPECT_EQ(json.at("keys").at(0).at("couldStart").at(0).at("value"), "0");
    // Each of several keys may have its own initial value.
    put("keys.edn",
        "{:process 0, :type :invoke, :f :read, :value [\"x\" nil]}\n"
        "{:process 0, :type :ok, :f :read, :value [\"x\" 5]}\n"
        "{:process 0, :type :invoke, :f :read, :value [\"y\" nil]}\n"
        "{:process 0, :type :ok, :f :read, :value [\"y\" \"a b\"]}\n"
        "{:process 0, :type :invoke, :f :read, :value [\"z\" nil]}\n"
        "{:process 0, :type :ok, :f :read, :value [\"z\" nil]}\n");
    const auto keys = cli("check " + at("keys.edn"));
    const std::string advice = "--initial x=5 --initial 'y=a b'";
    EXPECT_THAT(keys.out, HasSubstr("the history is linearizable with " + advice + "\n"));
    EXPECT_EQ(cli("check " + advice + " " + at("keys.edn")).status, 0);
    EXPECT_EQ(cli("check --initial 5 " + at("keys.edn")).status, 1);
    expectComplaint("check --initial w=5 " + at("keys.edn"), "with a key of the history");
}

TEST_F(CliTest, CheckJudgesSeveralFiles)
{
    const auto both = shipped("etcd_like.edn") + " " + shipped("stale_read.edn");
    const auto outcome = cli("check " + both);
    EXPECT_EQ(outcome.status, 1);
    EXPECT_THAT(outcome.out, StartsWith(shipped("etcd_like.edn") + ": linearizable: 160 "));
    EXPECT_THAT(outcome.out, HasSubstr("\n" + shipped("stale_read.edn") + ": not linearizable: "));
    EXPECT_EQ(boost::json::parse(cli("check --json " + both).out).as_array().size(), 2U);
    EXPECT_EQ(cli("check " + both + " " + at("nowhere.edn")).status, 2);
}

TEST_F(CliTest, CheckKnowsMoreThanRegisters)
{
    for (const auto* name : {"append.edn", "mutex.edn", "transactions.edn", "history.txt",
                             "history.json", "utf16.edn"}) {
        const auto outcome = cli("check " + shipped(name));
        EXPECT_EQ(outcome.status, 0) << name << "\n" << outcome.out << outcome.err;
    }
    expectComplaint("check --model mutex " + shipped("append.edn"), "found append");
}

TEST_F(CliTest, CheckComplainsInOneSentence)
{
    put("bad.edn", "{:process 0, :type :invoke, :f :write, :value 1}\n{:process 0, :type :ok, :f");
    put("txn.edn",
        "\n{:process 0, :type :invoke, :f :txn, :value [[:append 1 2]]}\n"
        "{:process 0, :type :ok, :f :txn, :value [[:append 1 2]]}\n");
    expectComplaint("check " + at("bad.edn"), "bad.edn:2:27: expected '}' to close the bracket");
    put("queue.edn",
        "\n{:process 0, :type :invoke, :f :enqueue, :value 1}\n"
        "{:process 0, :type :ok, :f :enqueue, :value 1}\n");
    expectComplaint("check " + at("queue.edn"),
                    "queue.edn:2: expected an operation that the model kv supports");
    expectComplaint("check --model multi-register " + at("txn.edn"),
                    "txn.edn:2: expected a transaction like");
    expectComplaint("check --model register " + shipped("lost_update.edn"), "found cas");
    expectComplaint("check --model queue " + at("bad.edn"),
                    "expected --model register, cas-register, kv, append, mutex or multi-register, "
                    "found 'queue'");
    expectComplaint("check --memory 5 " + at("bad.edn"), "expected --memory with a size like");
    expectComplaint("check --timeout -1 " + at("bad.edn"), "expected a --timeout greater than 0");
    expectComplaint("check " + at("nowhere.edn"), "nowhere.edn: the file cannot be read");
    std::filesystem::create_directory(folder / "empty");
    expectComplaint("check " + at("empty"), "the folder is empty");
    expectComplaint("check", "expected one or more files");
    expectComplaint("check " LIGHTCONE_SOURCE_DIR "/tests/data/trace/version_1.lightcone",
                    "expected a run whose clients put and get keys, found one of Synthetic");
}

/// A line of a history; `what` is like ":read :value 1".
std::string timedLine(int process, const char* type, const char* what, const char* time)
{
    return "{:process " + std::to_string(process) + " :type :" + type + " :f " + what + " :time "
        + time + "}\n";
}

TEST_F(CliTest, CheckIsNotGreenAgainstTheTimes)
{
    const auto ask = timedLine(1, "invoke", ":read", "30.5");
    const auto stale = timedLine(1, "ok", ":read :value nil", "30.75");
    const auto write = timedLine(2, "invoke", ":write :value 4", "30.125")
        + timedLine(2, "ok", ":write :value 4", "30.25");
    put("joined.edn", ask + stale + write);
    expectComplaint(
        "check " + at("joined.edn"),
        "joined.edn:4: timestamps and line order disagree: by :time, write 4 (line 4) ends before "
        "read gave nothing (line 1) begins, but by line order the order is reversed; "
        "the history is linearizable only in line order");
    EXPECT_EQ(cli("check --order lines " + at("joined.edn")).status, 0);
    const auto timed = cli("check --order time " + at("joined.edn"));
    EXPECT_EQ(timed.status, 1);
    EXPECT_THAT(timed.out, HasSubstr("read gave nothing by process 1, lines 1 to 2"));
    put("overlap.edn", ask + write + stale);
    expectComplaint("check " + at("overlap.edn"), "but by line order it does not");
    put("partly.edn", ask + timedLine(1, "ok", ":read", "nil") + write);
    expectComplaint("check " + at("partly.edn"), "timestamps and line order disagree");
    put("fresh.edn", ask + timedLine(1, "ok", ":read :value 4", "31") + write);
    expectComplaint("check " + at("fresh.edn"), "the history is linearizable only in :time order");
    EXPECT_EQ(cli("check --order time " + at("fresh.edn")).status, 0);
    expectComplaint("check --order time " + shipped("history.txt"),
                    "expected operations with a :time");
    expectComplaint("check --order index " + at("fresh.edn"), "expected --order lines or time");
}

TEST_F(CliTest, CheckKeepsItsVerdictWhereTimesOnlyJitter)
{
    const auto begin = timedLine(2, "invoke", ":write :value 4", "10");
    const auto end = timedLine(2, "ok", ":write :value 4", "20");
    put("late.edn",
        begin + timedLine(1, "invoke", ":read", "21") + end
            + timedLine(1, "ok", ":read :value 4", "30"));
    const auto late = cli("check " + at("late.edn"));
    EXPECT_EQ(late.status, 0) << late.err;
    EXPECT_THAT(late.out, HasSubstr("both orders give the same verdict"));
    EXPECT_TRUE(boost::json::parse(cli("check --json " + at("late.edn")).out)
                    .at("disagreement")
                    .is_string());
    const auto early = begin + end + timedLine(1, "invoke", ":read", "19");
    put("fresh.edn", early + timedLine(1, "ok", ":read :value 4", "30"));
    EXPECT_EQ(cli("check " + at("fresh.edn")).out,
              "linearizable: 2 operations by 2 processes on 1 key (0 unknown, 0 failed)\n");
    put("stale.edn", early + timedLine(1, "ok", ":read :value nil", "30"));
    const auto stale = cli("check " + at("stale.edn"));
    EXPECT_EQ(stale.status, 1) << stale.err;
    EXPECT_THAT(stale.out, HasSubstr("the history is linearizable with --order time"));
}

} // namespace

} // namespace lightcone::cli
