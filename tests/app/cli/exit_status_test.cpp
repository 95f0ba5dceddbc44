#include "tests/app/cli/program.h"

#include <boost/json/parse.hpp>

#include <string>

/// Only a success has the exit status 0; what was not checked has the status 3.
namespace lightcone::cli {
namespace {

class ExitStatus : public CliTest
{
protected:
    int statusOf(const std::string& verb, const std::string& text) const
    {
        put("given.scenario", text);
        return cli(verb + " --json " + at("given.scenario")).status;
    }

    boost::json::value printed() const { return boost::json::parse(read("out")); }

    const std::string leaderless =
        "cluster raft nodes=3\ncrash n1\ncrash n2\n"
        "expect eventually count(role == leader) == 1 within 5s\nrun 2s\n";
    const std::string quorum = "cluster replication strategy=quorum nodes=5 n=5 r=3 w=3 clients=2 "
                               "clientPatience=450ms antiEntropy=60s\n"
                               "request put x blue to n1\nuntil replied\nrun 50ms\n";
    const std::string staleRead = "rule drop StoreVersions from n1\nrequest put x green to n1\n"
                                  "until replied\nrequest get x from c2 to n1\nuntil replied\n"
                                  "isolate n1\nrequest get x from c2 to n3\nuntil replied\n";
    const std::string siblings = "request put y 1 from c1 to n1\nrequest put y 2 from c2 to n2\n"
                                 "until replied\nrequest get y\nuntil replied\n";
};

TEST_F(ExitStatus, AnExpectationThatStopCutsShortOrSkipsIsUndecided)
{
    EXPECT_EQ(statusOf("run", leaderless + "stop\n"), 3);
    EXPECT_EQ(printed().at(0).at("passed"), false);
    EXPECT_NE(printed().at(0).at("undecided"), "");
    EXPECT_EQ(statusOf("run", leaderless + "at 3s stop\n"), 3);
    EXPECT_EQ(statusOf("run", leaderless), 1);
    EXPECT_EQ(statusOf("run", "cluster raft\nstop\nexpect count(up) == 0\n"), 3);
    EXPECT_EQ(statusOf("run", "cluster raft\nrun 1s\nexpect history linearizable\n"), 3);
    EXPECT_EQ(statusOf("run",
                       "cluster raft\nexpect eventually any(role == leader) within 2s\n"
                       "expect never any(term > 99)\nrun 2s\nstop\n"),
              0);
    EXPECT_EQ(printed().at(0).at("passed"), true);
}

TEST_F(ExitStatus, ALessonAndASweepAreUndecidedLikeTheirRun)
{
    EXPECT_EQ(statusOf("lesson", leaderless + "stop\n"), 3);
    EXPECT_EQ(statusOf("lesson", leaderless), 1);
    EXPECT_EQ(statusOf("lesson", "cluster raft\nrun 1s\nstop\n"), 0);
    const std::string transfer = "cluster two_phase_commit\nrequest transfer a b 1\n";
    const std::string sweep = "sweep --crash coordinator";
    EXPECT_EQ(
        statusOf(sweep, transfer + "expect eventually count(up) == 77 within 50s\nrun 1s\nstop\n"),
        3);
    EXPECT_NE(printed().at("runs").at(0).at("undecided"), "");
    EXPECT_EQ(statusOf(sweep, transfer + "run 1s\nstop\n"), 0);
    EXPECT_EQ(printed().at("runs").at(0).at("undecided"), "");
}

TEST_F(ExitStatus, AFailureOutranksAnUndecidedRun)
{
    put("failed.scenario", leaderless);
    EXPECT_EQ(statusOf("run " + at("failed.scenario"), leaderless + "stop\n"), 1);
}

TEST_F(ExitStatus, ASessionMayEndWhereItWasSaved)
{
    EXPECT_EQ(statusOf("run", leaderless + "expect count(up) == 1\nat #7 stop\n"), 0)
        << read("out");
    EXPECT_EQ(statusOf("run", leaderless + "at 3s stop\n#: trace #7 0\n"), 0) << read("out");
}

TEST_F(ExitStatus, OnlyACheckedInvariantHolds)
{
    ASSERT_EQ(statusOf("run", "cluster raft\nrun 1ms\n"), 0);
    const auto invariants = printed().at(0).at("invariants").as_array();
    int unchecked = 0;
    for (const auto& each : invariants) {
        const bool holds = each.at("standing") == "holds";
        unchecked += holds ? 0 : 1;
        EXPECT_EQ(each.at("holds"), holds ? boost::json::value(true) : boost::json::value());
    }
    EXPECT_GT(unchecked, 0);
}

TEST_F(ExitStatus, AKeyThatNobodyReadHasNoVerdict)
{
    const auto writes = read("election.scenario");
    EXPECT_EQ(statusOf("check", writes), 3);
    EXPECT_TRUE(printed().at("verdict").is_null());
    EXPECT_EQ(statusOf("check", writes + "request get y\nuntil replied\n"), 0);
    EXPECT_EQ(printed().at("verdict"), "linearizable");
    EXPECT_TRUE(printed().at("keys").at(0).at("verdict").is_null());
    EXPECT_EQ(printed().at("keys").at(1).at("verdict"), "linearizable");
}

TEST_F(ExitStatus, AWorkloadWithoutEvidenceIsUndecided)
{
    put("id.edn",
        "{:process 0 :type :invoke :f :generate}\n{:process 0 :type :ok :f :generate :value 1}\n");
    EXPECT_EQ(cli("check --json " + at("id.edn")).status, 3);
    EXPECT_EQ(printed().at("verdict"), "undecided");
}

TEST_F(ExitStatus, ProgramsWhoseWorkloadHasNoVerdictAreUndecided)
{
    const std::string cluster =
        "cluster program workload=broadcast nodes=1 rate=0 time=10ms settle=0s timeout=60s "
        "command=\"python3 " LIGHTCONE_SOURCE_DIR "/resources/nodes/broadcast.py\"\n";
    EXPECT_EQ(statusOf("run --allow-program", cluster), 3) << read("out");
    EXPECT_EQ(printed().at(0).at("good"), false);
    EXPECT_EQ(
        statusOf("run --allow-program", cluster + "request broadcast 7 to n1\nuntil replied\n"), 0);
}

TEST_F(ExitStatus, AStrictImportNeedsEvidence)
{
    put("plain.log", "hello\nworld\n");
    put("raft.log",
        "000100 LEAD S0 became leader in term 1\n000200 TERM S1 became follower in term 1\n");
    EXPECT_EQ(cli("import --strict " + at("plain.log")).status, 3);
    EXPECT_EQ(cli("import " + at("plain.log")).status, 0);
    EXPECT_EQ(cli("import --strict " + at("raft.log")).status, 0) << read("out");
}

TEST_F(ExitStatus, AQuorumStoreWithSingleValuesIsChecked)
{
    EXPECT_EQ(statusOf("check", quorum + "request get x\nuntil replied\n"), 0) << read("err");
    EXPECT_EQ(statusOf("check", quorum + staleRead), 1);
    EXPECT_EQ(printed().at("keys").at(0).at("couldHold"), boost::json::array{"green"});
    EXPECT_EQ(statusOf("check",
                       quorum + "request delete y\nuntil replied\nrequest get y\nuntil replied\n"),
              0)
        << "a delete is acknowledged for an absent key too";
    EXPECT_EQ(statusOf("check",
                       quorum
                           + "rule drop Stored\nrequest put x green to n1\nuntil replied\nrequest "
                             "get x\nuntil replied\n"),
              0)
        << "a write without a quorum may have taken effect";
    EXPECT_EQ(printed().at("unknown"), 1);
}

TEST_F(ExitStatus, SiblingsLeaveOnlyTheirKeyUndecided)
{
    EXPECT_EQ(statusOf("check", quorum + siblings + "request get x\nuntil replied\n"), 3)
        << read("out");
    EXPECT_TRUE(printed().at("verdict").is_null());
    EXPECT_EQ(printed().at("keys").at(0).at("verdict"), "linearizable");
    EXPECT_TRUE(printed().at("keys").at(1).at("verdict").is_null());
    EXPECT_NE(printed().at("keys").at(1).at("why"), "");
    EXPECT_EQ(statusOf("check", quorum + siblings + staleRead), 1);
}

TEST_F(ExitStatus, AnUnansweredDeleteWithAContextHidesNothingInAStoreWithoutVersions)
{
    const std::string start =
        "cluster replication clients=2\nrequest put x 1 from c1\nuntil replied\n"
        "rule drop any from c2\nrequest deleteOver x from c2\nuntil replied\n";
    EXPECT_EQ(statusOf("check", start + "request get x from c1\nuntil replied\n"), 0)
        << read("out") << read("err");
    EXPECT_EQ(printed().at("unknown"), 1);
}

TEST_F(ExitStatus, RequestsWithAContextCauseNoFalseViolation)
{
    const std::string get = "until replied\nrequest get y\nuntil replied\n";
    EXPECT_EQ(statusOf("check", quorum + "request putOver y 1\n" + get), 0) << read("err");
    EXPECT_EQ(
        statusOf("check", quorum + "request put y 1\nuntil replied\nrequest deleteOver y\n" + get),
        3)
        << read("err");
}

} // namespace
} // namespace lightcone::cli
