#include "tests/app/cli/program.h"

namespace lightcone::cli {
namespace {

using testing::HasSubstr;

class ExplainLogs : public CliTest
{
};

TEST_F(ExplainLogs, ExplainAndWatchReportASuspectInvariant)
{
    put("two.log",
        "2026-05-04 09:00:00.120 n1 INFO became leader in term 1\n"
        "2026-05-04 09:00:01.120 n2 INFO became leader in term 1\n");
    const auto finding = HasSubstr("The invariant “One leader a term” is suspect");
    EXPECT_THAT(cli("explain " + at("two.log")).out, finding);
    EXPECT_THAT(cli("explain --json " + at("two.log")).out, HasSubstr("\"suspect\": true"));
    EXPECT_THAT(cli("watch --command 'n=cat " + at("two.log") + "'").out, finding);
}

TEST_F(ExplainLogs, NamesTheFindingsOfOtherRuns)
{
    put("tests.log",
        "Test (2A): one ...\n000100 LEAD S0|T1 becomes leader\n  ... Passed --\n"
        "Test (2A): two ...\n000200 LEAD S0|T1 becomes leader\n000300 LEAD S1|T1 becomes leader\n");
    EXPECT_THAT(cli("explain " + at("tests.log")).err,
                HasSubstr("in run 2, the invariant 'One leader a term' is violated"));
}

TEST_F(ExplainLogs, NamesTheLogsBesideAHistory)
{
    std::filesystem::create_directory(at("run"));
    put("run/history.edn",
        "{:process 0, :type :invoke, :f :write, :value 1, :time 1000000}\n"
        "{:process 0, :type :ok, :f :write, :value 1, :time 5000000}\n");
    for (const auto* name : {"run/n1-store.log", "run/n2-store.log"}) {
        put(name, "2026-05-04T09:00:00.100Z INFO ready\n");
    }
    const auto both = HasSubstr(at("run/n1-store.log") + ", " + at("run/n2-store.log"));
    EXPECT_THAT(cli("import " + at("run")).out, both);
    EXPECT_THAT(cli("explain " + at("run")).err, both);
}

} // namespace
} // namespace lightcone::cli
