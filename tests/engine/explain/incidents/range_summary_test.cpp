#include "engine/explain/incidents/range_summary.h"
#include "tests/engine/explain/incidents/explained_run.h"

namespace lightcone::explain::incidents {
namespace {

using namespace std::chrono_literals;

class SummarizedRange : public testing::Test
{
protected:
    RangeSummary summaryOf(Duration from, Duration to)
    {
        return summarizeRange(facts, run.story.last, run.story.now, Instant(from), Instant(to), {});
    }

    const ReportedRun run{
        "cluster saga clients=30\nload loop=open rate=10/s\n"
        "at 1s pause hotels for 600ms\nat 3s pause flights for 600ms\nat 5s stop\n"};
    analysis::requests::RequestAnalysis facts{run.trace()};
};

TEST_F(SummarizedRange, EachRequestUnderWayIsInOneGroup)
{
    for (const auto& range : {std::pair(0ms, 5000ms), {1200ms, 1500ms}, {1500ms, 3300ms}}) {
        std::uint64_t grouped = 0;
        for (const auto& group : summaryOf(range.first, range.second).groups) {
            grouped += group.count;
        }
        std::uint64_t underWay = 0;
        trace::forEach(run.trace(), EventId(1), run.story.last, [&](EventId, const auto& event) {
            underWay += event.kind == trace::Kind::Request && event.at <= Instant(range.second);
            underWay -= event.kind == trace::Kind::Reply && event.at < Instant(range.first);
        });
        EXPECT_GT(grouped, 0U);
        EXPECT_EQ(grouped, underWay);
    }
}

TEST_F(SummarizedRange, RequestsOfManyClientsShareTheirWait)
{
    const auto labelsOf = [&](Duration from, Duration to) {
        std::vector<std::string> labels;
        for (const auto& group : summaryOf(from, to).groups) {
            labels.push_back(group.label);
        }
        return labels;
    };
    using testing::HasSubstr;
    EXPECT_THAT(labelsOf(0s, 5s),
                testing::UnorderedElementsAre(HasSubstr("hotels"), HasSubstr("flights"), ""));
    EXPECT_THAT(labelsOf(0s, 2s), testing::ElementsAre(HasSubstr("hotels"), ""));
    EXPECT_GT(summaryOf(0s, 2s).groups.front().count, 1U);
}

TEST_F(SummarizedRange, FiguresEqualThoseOfIncidents)
{
    const auto& incident = run.incidents.at(0);
    EXPECT_EQ(
        summaryOf(incident.range.from.time_since_epoch(), incident.range.to.time_since_epoch())
            .impact,
        incident.impact);
    const auto cost = runImpactOf(run.trace(), run.story.now, std::nullopt);
    EXPECT_GT(cost.impact.slow, 0U);
    EXPECT_EQ(cost.impact, summaryOf(0s, 5s).impact);
    EXPECT_EQ(cost.episodeLog.outages, run.story.outages);
    EXPECT_EQ(cost.episodeLog.slow.size(), cost.impact.slow);
}

} // namespace
} // namespace lightcone::explain::incidents
