#include "tests/app/cli/program.h"

#include <boost/json.hpp>

namespace lightcone::cli {
namespace {

using testing::HasSubstr;
using testing::Not;

TEST_F(CliTest, AReportHasEachEpisodeWithItsPicturesAndEvidence)
{
    put("run.scenario",
        "cluster raft\nload rate=20/s\nrun 2s\ncrash leader\nrun 2s\n"
        "partition {n1 n2} {n3 n4 n5}\nrun 2s\n");
    const auto report = cli("export " + at("run.scenario") + " --to report");
    ASSERT_EQ(report.status, 0) << report.err;
    const auto story = boost::json::parse(cli("explain --json " + at("run.scenario")).out);
    for (const auto& episode : story.at("episodes").as_array()) {
        EXPECT_THAT(report.out, HasSubstr("<h2>" + std::string(episode.at("title").as_string())));
    }
    for (const auto* part : {"<title>Overview</title>", "<title>Nodes</title>", "<summary>Evidence",
                             "fresh reads: not judged"}) {
        EXPECT_THAT(report.out, HasSubstr(part));
    }
    EXPECT_THAT(report.out, Not(HasSubstr("<script")));
    EXPECT_THAT(cli("export " + at("run.scenario") + " --to report --language zh_CN").out,
                Not(HasSubstr("You crashed")));
}

TEST_F(CliTest, AReportOfALogShowsTimesOfDay)
{
    put("dated.log",
        "2026/03/01 14:05:00 node 1 listens\n2026/03/01 14:05:09 node 1 became leader for term "
        "1\n");
    const auto report = cli("export " + at("dated.log") + " --to report").out;
    EXPECT_THAT(report, HasSubstr("<time>2026-03-01 14:05:09 · 9.0 s"));
    EXPECT_THAT(report, HasSubstr(" · 2026-03-01 14:05:09 · "));
    put("undated.log", "14:05:00 n1 listens\n14:05:09 n1 became leader for term 1\n");
    EXPECT_THAT(cli("export " + at("undated.log") + " --to report").out,
                HasSubstr("<time>14:05:09 · 9.0 s"));
}

} // namespace
} // namespace lightcone::cli
