#include "engine/trace/formats/lightcone_file.h"
#include "tests/app/cli/program.h"
#include "tests/engine/analysis/checkers/store_run.h"
#include "tests/support/waiting.h"

#include <boost/json/parse.hpp>

#include <csignal>
#include <unistd.h>

namespace lightcone::cli {
namespace {

class RealSystemCli : public CliTest
{
protected:
    RealSystemCli()
    {
        std::filesystem::create_directory(at("tmp"));
        std::filesystem::create_directory(at("bin"));
        put("redis.scenario",
            "# A write\ncluster redis replicas=1 sentinels=0\nrequest put x 1\nuntil replied\n"
            "until kind == deliver and msg is Ack\nexpect count(role == primary) == 1\n");
        put("etcd.scenario", "cluster etcd nodes=1\nrun 60m\n");
    }

    /// With our own folder for temporary files, and these variables.
    std::string command(const std::string& variables, const std::string& words) const
    {
        return "exec /usr/bin/env TMPDIR=" + at("tmp") + " " + variables
            + " " LIGHTCONE_CLI_PATH " " + words + " >" + at("out") + " 2>" + at("err");
    }

    Outcome with(const std::string& variables, const std::string& words) const
    {
        const int status = std::system(command(variables, words).c_str());
        return {WIFEXITED(status) ? WEXITSTATUS(status) : -1, read("out"), read("err")};
    }

    void fakeEtcd(const std::string& lines) const
    {
        put("bin/etcd", "#!/bin/sh\n" + lines);
        std::filesystem::permissions(at("bin/etcd"), std::filesystem::perms::owner_all);
    }

    std::string ownPath() const { return "PATH=" + at("bin"); }
};

TEST_F(RealSystemCli, RecordsARunThatOpensWithoutTheSystem)
{
    const auto run = with({},
                          "run --allow-program --json --set replicas=2 --record "
                              + at("a.lightcone") + " " + at("redis.scenario"));
    ASSERT_EQ(run.status, 0) << run.out << run.err;
    const auto report = boost::json::parse(run.out).at(0);
    EXPECT_EQ(report.at("history").at("standing"), "not judged") << "the run only writes";
    EXPECT_EQ(report.at("requests").at("answered"), 1);
    EXPECT_EQ(report.at("messages").at("unknownBytes"), 0);
    EXPECT_TRUE(std::filesystem::is_empty(at("tmp")));
    const auto shown =
        with(ownPath(), "show " + at("a.lightcone") + " --where 'msg is Ship and to == n3'");
    EXPECT_THAT(shown.out, testing::HasSubstr("Ship")) << shown.err;
}

TEST_F(RealSystemCli, CheckOnlySuspectsWhatAnotherClientMayHaveDone)
{
    analysis::checkers::StoreRun run;
    const auto checked = [&](const std::string& flags) {
        EXPECT_TRUE(trace::formats::saveLightcone(at("a.lightcone"), *run.trace, run.last()));
        return with({}, "check " + at("a.lightcone") + flags);
    };
    run.ask(kv::Put{"x", "1"});
    run.read("x", {});
    EXPECT_EQ(checked("").status, 1);
    run.otherWrites("x", EventId(2));
    EXPECT_EQ(checked("").status, 3);
    EXPECT_THAT(checked("").out, testing::StartsWith("suspect: get x gave nothing"));
    EXPECT_EQ(boost::json::parse(checked(" --json").out).at("verdict"), "suspect");
}

TEST_F(RealSystemCli, AStaleReadFailsTheRunUnlessTheScenarioExpectsIt)
{
    const auto statusOf = [&](const std::string& node, const std::string& before,
                              const std::string& after) {
        put("read.scenario",
            "cluster redis replicas=1 sentinels=0 clientPatience=60s\ncut n1 n2\nrequest put x "
            "1\nuntil replied\n"
                + before + "request get x to " + node + "\nuntil replied\n" + after);
        return with({}, "run --allow-program " + at("read.scenario")).status;
    };
    EXPECT_EQ(statusOf("n2", "", ""), 1) << read("out");
    EXPECT_EQ(statusOf("n2", "", "expect broken\n"), 0) << read("out");
    EXPECT_EQ(statusOf("n2",
                       "ask \"What does n2 have?\"\n  choices \"1\" | \"nothing\"\n  answer "
                       "\"nothing\"\n  when kind == reply\n  because \"It is cut off.\"\n",
                       ""),
              0)
        << read("out") << read("err");
    EXPECT_EQ(statusOf("n1", "", ""), 0) << read("out");
    EXPECT_EQ(statusOf("n1", "", "expect broken\n"), 1) << read("out");
    EXPECT_EQ(statusOf("n1", "", "expect eventually count(up) == 0 within 50s\nstop\n"), 3)
        << read("out");
}

TEST_F(RealSystemCli, TakesValkeyWhereRedisIsMissing)
{
    const auto words = "run --allow-program " + at("redis.scenario");
    EXPECT_THAT(with(ownPath(), words).err, testing::HasSubstr("nor is 'valkey-server'"));
    put("bin/valkey-server", "#!/bin/sh\nexec redis-server \"$@\"\n");
    std::filesystem::permissions(at("bin/valkey-server"), std::filesystem::perms::owner_all);
    const auto run = with(ownPath(), words);
    EXPECT_EQ(run.status, 0) << run.out << run.err;
}

TEST_F(RealSystemCli, StartsNothingWithoutConsent)
{
    fakeEtcd("echo > " + at("started") + "\n");
    for (const std::string verb : {"run", "show", "stats", "lesson", "find"}) {
        const auto outcome = with(ownPath(), verb + " " + at("etcd.scenario"));
        EXPECT_EQ(outcome.status, 2) << verb;
        EXPECT_FALSE(std::filesystem::exists(at("started"))) << verb;
    }
    expectComplaint("run " + at("etcd.scenario"), "starts etcd, which needs your consent");
}

TEST_F(RealSystemCli, NamesTheMissingPackage)
{
    const auto outcome = with(ownPath(), "run --allow-program " + at("etcd.scenario"));
    EXPECT_EQ(outcome.status, 2);
    EXPECT_THAT(outcome.err, testing::HasSubstr("install the package etcd-server"));
}

TEST_F(RealSystemCli, SaysWhyAMemberHasEndedWhichGetsNoneOfOurEnvironment)
{
    fakeEtcd("echo \"no such flag [$ETCD_NAME]\" >&2; exit 3\n");
    const auto outcome =
        with(ownPath() + " ETCD_NAME=mine", "run --allow-program " + at("etcd.scenario"));
    EXPECT_EQ(outcome.status, 2);
    EXPECT_THAT(outcome.err, testing::HasSubstr("n1 has ended with exit status 3:"));
    EXPECT_THAT(outcome.err, testing::HasSubstr("no such flag []"));
    EXPECT_TRUE(std::filesystem::is_empty(at("tmp")));
}

TEST_F(RealSystemCli, ProcessesAndDataGoWhenWeAreKilled)
{
    fakeEtcd("echo data > data; sleep 600 & echo $! > " + at("new") + "; mv " + at("new") + " "
             + at("child") + "; wait\n");
    const auto line = command(ownPath(), "run --allow-program " + at("etcd.scenario"));
    const auto host = ::fork();
    if (host == 0) {
        ::execl("/bin/sh", "sh", "-c", line.c_str(), nullptr);
        ::_exit(127);
    }
    ASSERT_GT(host, 0);
    EXPECT_TRUE(test::comesTrue([&] { return std::filesystem::exists(at("child")); }));
    EXPECT_FALSE(std::filesystem::is_empty(at("tmp")));
    ::kill(host, SIGKILL);
    ::waitpid(host, nullptr, 0);
    EXPECT_TRUE(test::comesTrue([&] { return std::filesystem::is_empty(at("tmp")); }));
    const auto child = "/proc/" + std::to_string(std::stoi(read("child"))) + "/cwd";
    std::error_code error;
    EXPECT_TRUE(
        test::comesTrue([&] { return std::filesystem::read_symlink(child, error).empty(); }));
}

TEST_F(RealSystemCli, RemovesOnlyItsOwnAbandonedFolders)
{
    for (const auto* name :
         {"lightcone-system-old123", "lightcone-system-notes", "lightcone-system-new123"}) {
        std::filesystem::create_directory(folder / "tmp" / name);
    }
    for (const auto* name : {"lightcone-system-old123", "lightcone-system-notes"}) {
        std::filesystem::last_write_time(folder / "tmp" / name,
                                         std::filesystem::file_time_type::clock::now()
                                             - std::chrono::hours(1));
    }
    fakeEtcd("exit 1\n");
    with(ownPath(), "run --allow-program " + at("etcd.scenario"));
    EXPECT_FALSE(std::filesystem::exists(at("tmp/lightcone-system-old123")));
    EXPECT_TRUE(std::filesystem::exists(at("tmp/lightcone-system-notes")));
    EXPECT_TRUE(std::filesystem::exists(at("tmp/lightcone-system-new123")));
}

} // namespace
} // namespace lightcone::cli
