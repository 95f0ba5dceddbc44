#include "tests/engine/explain/episodes/explained_run.h"
#include "tests/support/golden.h"
#include "tests/support/sample.h"

namespace lightcone::explain::episodes {
namespace {

using testing::ElementsAre;

class SingleFaults : public testing::TestWithParam<Subject>
{
};

INSTANTIATE_TEST_SUITE_P(Protocols, SingleFaults, testing::ValuesIn(test::sampleOf(subjects())),
                         [](const auto& each) { return each.param.name; });

TEST_P(SingleFaults, AHealthyRunHasOnlyItsStart)
{
    for (std::uint64_t seed = 1; seed <= 8; ++seed) {
        const ExplainedRun run(GetParam().opening(seed) + "run 6s\n");
        EXPECT_THAT(namesOf(run.story.episodes), ElementsAre("start")) << textOf(run);
        EXPECT_THAT(formatEpisode(run.story.episodes.front(), run.trace().about(), {}).lines,
                    testing::IsEmpty());
        EXPECT_EQ(run.story.status.service, ClusterStatus::Availability::Served) << textOf(run);
    }
}

struct SingleFault
{
    std::string fault; ///< {0} is the node that is harmed, and {1} another one
    std::string repairing;
    std::string name;
    std::string recovery;
};

TEST_P(SingleFaults, EachIsToldWithWhatFollowed)
{
    const std::vector<SingleFault> faults{
        {"crash {0}", "restart {0}", "crash", "restart"},
        {"crash {1}", "restart {1}", "crash", "restart"},
        {"pause {0}", "resume {0}", "pause", "resume"},
        {"isolate {0}", "heal", "partition", "heal"},
        {"isolate {1}", "heal", "partition", "heal"},
        {"cut {0} {1}", "heal {0} {1}", "cut", "heal"},
        {"cut {0} -> {1}", "heal", "cut", "heal"},
        {"link {0} {1} latency=40ms", "link {0} {1} reset", "link", "link"},
        {"network latency=20ms", "network reset", "network", "network"},
        {"network loss=30%", "network reset", "network", "network"},
        {"rule drop any from {0}", "unrule", "rule", "rule"},
        {"clock {1} drift=8", "clock {1} skew=0s drift=1", "clock", "clock"},
        {"disk {0} slow=30ms", "disk {0} ok", "disk", "disk"},
        {"close {0}", "run 1ms", "close", ""},
    };
    const auto& subject = GetParam();
    std::string reported;
    for (const auto& each : faults) {
        const auto lines = fmt::format(fmt::runtime(each.fault + "\nrun 2s\n" + each.repairing),
                                       subject.main, subject.other);
        const ExplainedRun run(subject.opening(1) + "run 2s\n" + lines + "\nrun 2s\n");
        auto changes = run.story.episodes;
        std::erase_if(changes, [](const Episode& one) { return !one.act; });
        ASSERT_EQ(changes.size(), each.recovery.empty() ? 1U : 2U) << textOf(run);
        EXPECT_EQ(changes.front().kind, EpisodeKind::Fault);
        EXPECT_EQ(changes.front().name(), each.name);
        EXPECT_FALSE(changes.front().open) << lines;
        EXPECT_EQ(changes.back().name(), each.recovery.empty() ? each.name : each.recovery);
        reported += fmt::format("# {}\n{}\n", lines.substr(0, lines.find('\n')), textOf(run));
    }
    expectGolden(reported, "episodes/" + subject.name + ".txt");
}

} // namespace
} // namespace lightcone::explain::episodes
