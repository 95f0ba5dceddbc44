#include "tests/app/cli/program.h"

namespace lightcone::cli {
namespace {

using testing::HasSubstr;

class WatchLogs : public CliTest
{
protected:
    WatchLogs()
    {
        put("a.log",
            "000100 TERM S0|T1 starts an election\n000130 VOTE S2|T1 votes for S0\n"
            "000160 LEAD S0|T1 becomes leader\n");
    }
};

TEST_F(WatchLogs, TellsTheStandardInputBeforeItEnds)
{
    // The writer ends only when the watch has printed something.
    const auto watched =
        cli("watch --logs - --record " + at("a.lightcone"),
            "(cat " + at("a.log") + "; until grep -qs S0 " + at("out") + " || test -s " + at("err")
                + "; do sleep 0.05; done) | timeout -v 120 ");
    EXPECT_EQ(watched.status, 0) << watched.err;
    EXPECT_THAT(watched.out, HasSubstr("S0"));
    EXPECT_THAT(watched.err, HasSubstr("stdin: the input has ended"));
    EXPECT_THAT(cli("show " + at("a.lightcone")).out, HasSubstr("becomes leader"));
}

TEST_F(WatchLogs, AHangupSavesTheRecordingAndIsIgnoredUnderNohup)
{
    // The script sends SIGHUP twice, as a closing terminal does, and exits with the watch's status.
    put("hangup.sh", R"(cd "${0%/*}"
rm -f report
"$@" watch --logs a.log --record a.lightcone >report 2>&1 &
printed() { until grep -qs "$1" report; do kill -0 $! || exit; sleep 0.05; done; }
printed S0
kill -HUP $! $!
if [ "$1" = nohup ]; then
    echo '000900 LEAD S2|T2 becomes leader' >>a.log
    printed 'term 2'
    kill $!
fi
wait $!
)");
    const auto script = "timeout 120 sh " + at("hangup.sh");
    EXPECT_EQ(cli("", script + " env --default-signal=HUP ").status, 0) << read("report");
    EXPECT_THAT(cli("show " + at("a.lightcone")).out, HasSubstr("becomes leader"));
    EXPECT_EQ(cli("", script + " nohup ").status, 0) << read("report");
    EXPECT_THAT(cli("show " + at("a.lightcone")).out, HasSubstr("a.log:4"));
}

TEST_F(WatchLogs, StartsACommandOfAFileOnlyIfAllowed)
{
    put("a.follow", "n1 = sh -c 'touch ran; cat a.log'\n");
    expectComplaint("watch " + at("a.follow"),
                    R"("-c" "touch ran; cat a.log": add --allow-program)");
    EXPECT_FALSE(std::filesystem::exists(at("ran")));
    const auto watched = cli("watch --allow-program " + at("a.follow"));
    EXPECT_THAT(watched.out, HasSubstr("S0"));
    EXPECT_THAT(watched.err, HasSubstr("n1: the command ended after line 3"));
    EXPECT_THAT(cli("watch --command 'n1=cat " + at("a.log") + "'").out, HasSubstr("S0"));
}

TEST_F(WatchLogs, RefusesWhatCannotBeFollowed)
{
    const auto watch = "watch " + at("a.log");
    expectComplaint("watch --logs", "expected files, folders");
    expectComplaint("watch --command cat", "expected NODE=COMMAND");
    expectComplaint(watch + " --user me", "--user only with addresses");
    expectComplaint(watch + " --format prose", "expected a format");
    expectComplaint(watch + " --record " + at("a.log"), "is the input itself");
    expectComplaint(watch + " --record " + at("no/a.lightcone"), "a.lightcone");
    expectComplaint("watch " + at(""), "another file for the output");
}

} // namespace
} // namespace lightcone::cli
