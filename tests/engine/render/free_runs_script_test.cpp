#include "engine/render/drawing/label.h"
#include "engine/render/drawing/meaning.h"
#include "engine/render/timeline/steps.h"
#include "tests/engine/render/free_run.h"
#include "tests/resources/words.h"

#include <gmock/gmock.h>

#include <fstream>

namespace lightcone::render {

namespace {

using testing::Contains;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

struct FreeCluster
{
    std::string name;
    std::string line;
    std::string one;
    std::string other;
};

// NOLINTNEXTLINE(readability-identifier-naming): GoogleTest looks for this name
void PrintTo(const FreeCluster& cluster, std::ostream* out)
{
    *out << cluster.name;
}

/// Runs under traffic and faults, in both languages. With LIGHTCONE_FILM=FOLDER it also writes the
/// pictures there.
class FreePictures : public testing::TestWithParam<FreeCluster>
{
protected:
    template <class Draw>
    void expectReadable(const std::string& part, Draw draw)
    {
        const auto chinese =
            std::make_shared<const language::Phrases>(session::chinese(run.trace->about().card.id));
        for (const int milliseconds : {1'400, 2'150, 2'900, 3'700, 4'400, 5'300, 6'400}) {
            run.state = run.recording.states->at(
                trace::eventAt(*run.trace, Instant(std::chrono::milliseconds(milliseconds))));
            run.options.now = run.state.now;
            for (const bool inChinese : {false, true}) {
                run.options.vocabulary = Vocabulary::forLanguage(inChinese ? chinese : nullptr);
                const auto where = fmt::format("{}-{}-{}-{}", GetParam().name, part,
                                               inChinese ? "zh" : "en", milliseconds);
                const Drawing drawing = draw();
                EXPECT_THAT(diagnosticsOf(drawing, SvgMeasure()), IsEmpty()) << where;
                for (const auto& text : allTexts(drawing)) {
                    EXPECT_FALSE(inChinese && session::hasEnglish(text)) << where << ": " << text;
                }
                if (const char* folder = std::getenv("LIGHTCONE_FILM")) {
                    const auto tokens =
                        readFile(LIGHTCONE_SOURCE_DIR "/resources/theme/tokens.json");
                    std::ofstream(fmt::format("{}/{}.svg", folder, where)) << toSvg(
                        drawing,
                        Palette::read(tokens, inChinese ? ColorScheme::Dark : ColorScheme::Light)
                            .value());
                }
            }
        }
    }

    FreeRun run{fmt::format("cluster {0} seed=1 clients=8\nrun 500ms\nload loop=open rate=20/s "
                            "keys=5\nrun 1500ms\ncrash {1}\nrun 1s\nrestart {1}\nrun 500ms\n"
                            "isolate {2}\nrun 500ms\ndisk {1} slow=10\nrun 1s\nheal\npause "
                            "{1}\nrun 400ms\nresume {1}\nrun 1s\n",
                            GetParam().line, GetParam().one, GetParam().other)};
};

TEST_P(FreePictures, HaveReadableNodes)
{
    expectReadable("nodes", [&] { return run.nodes(); });
}

TEST_P(FreePictures, HaveReadableBoards)
{
    for (std::size_t which = 0; which < boardsOf(run.trace->about()).size(); ++which) {
        expectReadable(fmt::format("board{}", which + 1), [&] { return run.board(which); });
    }
}

TEST_P(FreePictures, HaveAReadableOverview)
{
    using namespace std::chrono_literals;
    expectReadable("overview", [&] {
        return run.whole({.outages = {{Instant(2s), Instant(2300ms), "300 ms"},
                                      {Instant(2400ms), Instant(2500ms), "100 ms"}},
                          .vocabulary = run.options.vocabulary});
    });
}

TEST_P(FreePictures, HaveReadableMessages)
{
    using namespace std::chrono_literals;
    for (const bool steps : {false, true}) {
        expectReadable(steps ? "steps" : "time", [&] {
            TimelineIndex index(run.trace);
            index.grow(run.state.event);
            OverviewIndex roles(run.trace);
            roles.grow(run.state.event);
            TimeScale scale{.width = 900, .height = 270};
            TimelineOptions options{.selected = run.state.event,
                                    .cursor = run.state.now,
                                    .vocabulary = run.options.vocabulary,
                                    .steps = steps,
                                    .readableLanes = readableLanes(scale.height)};
            options.groups =
                groupSimilarMembers(roles, run.state.now - 200ms, run.state.now, {}, 9);
            options.lanes = allLanes(index, options);
            EXPECT_GE(layOutLanes(index.about(), options, scale.height).spacing, 22);
            scale.gutter = gutterWidthFor(index, options, SvgMeasure());
            return steps ? drawStepTimeline(index, scale, {run.state.event, run.state.now}, options,
                                            SvgMeasure())
                               .drawing
                         : drawTimeline(index, scale.fitted(run.state.now - 200ms, run.state.now),
                                        options, SvgMeasure());
        });
    }
}

INSTANTIATE_TEST_SUITE_P(
    UnderFaults, FreePictures,
    testing::Values(FreeCluster{"raft", "raft nodes=5", "n3", "n2"},
                    FreeCluster{"raft7", "raft nodes=7", "n3", "n2"},
                    FreeCluster{"raft25", "raft nodes=25", "n3", "n21"},
                    FreeCluster{"paxos", "paxos", "n3", "n2"},
                    FreeCluster{"primary", "replication", "n1", "n2"},
                    FreeCluster{"chain", "replication strategy=chain", "n1", "n2"},
                    FreeCluster{"quorum", "replication strategy=quorum", "n1", "n2"},
                    FreeCluster{"commit", "two_phase_commit", "p1", "p2"},
                    FreeCluster{"saga", "saga", "flights", "hotels"},
                    FreeCluster{"shards", "partitioning", "s1", "s2"},
                    FreeCluster{"shards25", "partitioning nodes=25", "s1", "s22"},
                    FreeCluster{"balancer", "load_balancer", "b1", "b2"},
                    FreeCluster{"balancer25", "load_balancer backends=25", "b1", "b22"}),
    [](const auto& each) { return each.param.name; });

TEST(FreeOverview, HasSevenLanesWithFullType)
{
    const FreeRun run("cluster raft nodes=7 seed=1\nrun 1s\nload rate=20/s\ncrash n1\npause "
                      "n2\ndisk n3 slow=5\ncut n4 n5\nrun 3s\n");
    std::vector<double> lanes;
    for (const auto& item : run.whole().items) {
        if (const auto* text = std::get_if<TextItem>(&item.shape);
            text != nullptr && item.hitTarget.kind == HitTarget::Kind::Lane) {
            EXPECT_GE(text->size, 12);
            EXPECT_GE(text->at.y - (lanes.empty() ? 0 : lanes.back()), 19);
            lanes.push_back(text->at.y);
        }
    }
    EXPECT_EQ(lanes.size(), 7U);
}

TEST(FreeBoards, TheColumnOfASnapshotEndsWhereTheSnapshotEnds)
{
    const FreeRun run("cluster raft nodes=3 seed=1 snapshotThreshold=50\nrun 1s\nload rate=40/s "
                      "mix=\"put:1\"\nrun 2s\n");
    const auto start =
        numberIn(run.state.nodes.front().state.findFacet(describe::Facet::LogStart)).value();
    ASSERT_GT(start, 1U);
    const auto texts = allTexts(run.board());
    EXPECT_THAT(texts, Contains("snapshot"));
    EXPECT_THAT(texts, Contains(testing::StartsWith("1–")).Times(1));
    EXPECT_THAT(texts, Contains(fmt::format("1–{}", start - 1)));
}

TEST(FreeBoards, ABallotThatWonIsNotRefusedWhenItsLeaderIsReplaced)
{
    const FreeRun run("cluster paxos nodes=3 preVote=false seed=3\nrun 1s\nload rate=20/s\n"
                      "run 200ms\nisolate leader\nrun 200ms\nheal\nrun 300ms\n");
    bool wasRefused = false;
    trace::forEach(*run.trace, EventId(1), run.state.event, [&](EventId id, const auto& event) {
        wasRefused = wasRefused
            || (event.kind == trace::Kind::Send && !isClient(event.peer)
                && reasonOf(*run.trace, id));
    });
    ASSERT_TRUE(wasRefused);
    EXPECT_THAT(allTexts(run.board(1)),
                testing::AllOf(Contains("promised"), Not(Contains("refused"))));
}

TEST(FreeMessages, TheCrossOfALostOneIsOnNoOtherLane)
{
    using namespace std::chrono_literals;
    const FreeRun run("cluster raft nodes=9 seed=1\nrun 1s\nisolate n1\nrun 1s\n");
    TimelineIndex index(run.trace);
    index.grow(run.state.event);
    TimelineOptions options;
    options.lanes = allLanes(index, options);
    const auto lanes = layOutLanes(index.about(), options, 330);
    const auto scale = TimeScale{.width = 900, .height = 330}.fitted(Instant(1s), Instant(1400ms));
    std::size_t crosses = 0;
    for (const auto& item : drawTimeline(index, scale, options, SvgMeasure()).items) {
        const auto* mark = std::get_if<IconItem>(&item.shape);
        for (std::size_t i = 0; i < options.lanes.size(); ++i) {
            if (mark != nullptr && mark->icon == IconKind::MessageLost
                && options.lanes[i] != item.hitTarget.peer) {
                EXPECT_GT(std::abs(mark->centre.y - lanes.y(i, 0)), 8);
                ++crosses;
            }
        }
    }
    EXPECT_GT(crosses, 50U);
}

TEST(FreeBoards, ANoOpIsNoWrite)
{
    const std::string failover =
        "cluster raft nodes=3 seed=1\nrun 1s\nrequest put x 1\nrun 1s\ncrash leader\nrun 1s\n";
    EXPECT_THAT(allTexts(FreeRun(failover).board(1)), Not(Contains(HasSubstr("behind"))));
    EXPECT_THAT(allTexts(FreeRun(failover + "request put x 2\nrun 2s\n").board(1)),
                Contains("1 write behind"));
}

} // namespace

} // namespace lightcone::render
