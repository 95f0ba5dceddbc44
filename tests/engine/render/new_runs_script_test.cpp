// The run that each card proposes: healthy, under two overlapping faults, and in regions.
#include "engine/explain/episodes/overview.h"
#include "engine/render/timeline/overview_meters.h"
#include "engine/render/topology/offers.h"
#include "engine/render/topology/topology_card.h"
#include "engine/scenario/parser/new_run.h"
#include "tests/engine/explain/episodes/explained_run.h"
#include "tests/engine/render/free_run.h"
#include "tests/resources/words.h"

#include <fmt/ranges.h>

namespace lightcone::render {
namespace {

using namespace std::chrono_literals;
using testing::Contains;
using testing::ContainsRegex;
using testing::IsEmpty;

struct ProposedRun : FreeRun
{
    ProposedRun(const std::string& cluster, const std::string& lines)
        : FreeRun(opening("cluster " + cluster) + lines)
        , story(explain::episodes::episodeLogOf(trace, recording.states, state.event, state.now))
    {
    }

    static std::string opening(const std::string& cluster)
    {
        const auto proposal =
            newRunDefaultsFor(scenario::parser::parseScenario(cluster).value().cluster);
        return fmt::format("{} {} {} clients={}\n{}\n", cluster, toText(proposal.parameters),
                           toText(proposal.simulationSettings), proposal.clientsFor(proposal.rate),
                           proposal.loadLine(proposal.rate));
    }

    [[nodiscard]] Drawing narration() const
    {
        OverviewOptions expected{.vocabulary = options.vocabulary};
        showInOverview(story, trace->about(), expected);
        return whole(expected);
    }

    [[nodiscard]] std::string text() const { return textOf(story, trace->about()); }

    void goTo(Duration time)
    {
        state = recording.states->at(trace::eventAt(*trace, Instant(time)));
        options.now = state.now;
    }

    void expectReadable()
    {
        const auto chinese =
            std::make_shared<const language::Phrases>(session::chinese(trace->about().card.id));
        for (const bool inChinese : {true, false}) {
            options.vocabulary = Vocabulary::forLanguage(inChinese ? chinese : nullptr);
            for (const auto& drawing : {nodes(), board(), narration()}) {
                EXPECT_THAT(diagnosticsOf(drawing, SvgMeasure()), IsEmpty()) << toText(state.now);
                for (const auto& each : allTexts(drawing)) {
                    EXPECT_FALSE(inChinese && session::hasEnglish(each)) << each;
                }
            }
        }
    }

    explain::episodes::EpisodeLog story;
};

bool isRedItem(const DrawingItem& item)
{
    return std::visit(
        [](const auto& shape) {
            bool isRed = false;
            if constexpr (requires { shape.color; }) {
                isRed = shape.color == ColorRole::Bad;
            }
            if constexpr (requires { shape.stroke; }) {
                isRed = shape.stroke.color == ColorRole::Bad;
            }
            if constexpr (requires { shape.fill; }) {
                isRed = isRed || shape.fill.color == ColorRole::Bad;
            }
            return isRed;
        },
        item.shape);
}

/// The first fault lasts from 2 s to 5 s, the second from 3.5 s to 6.5 s.
struct TwoFaults
{
    std::string protocol;
    std::array<std::string, 4> acts;
    std::string story; ///< a pattern
    std::vector<std::string> overview; ///< likewise
};

// NOLINTNEXTLINE(readability-identifier-naming): GoogleTest looks for this name
void PrintTo(const TwoFaults& faults, std::ostream* out)
{
    *out << faults.protocol;
}

class NewRuns : public testing::TestWithParam<TwoFaults>
{
};

TEST_P(NewRuns, ShowNothingRedWhileTheyAreHealthy)
{
    ProposedRun run(GetParam().protocol, "run 4s\n");
    EXPECT_EQ(run.story.episodes.size(), 1U) << run.text();
    EXPECT_TRUE(std::ranges::none_of(run.narration().items, isRedItem));
    for (auto time = 3000ms; time < 3400ms; time += 7ms) {
        run.goTo(time);
        for (const auto& drawing : {run.nodes(), run.board()}) {
            ASSERT_TRUE(std::ranges::none_of(drawing.items, isRedItem))
                << testing::PrintToString(allTexts(drawing));
        }
    }
    for (const auto& row : run.trace->about().card.pictures.traffic) {
        EXPECT_TRUE(session::chinese(GetParam().protocol).find(row.words)) << row.words;
    }
}

TEST_P(NewRuns, TellWhatEachOfTwoFaultsCost)
{
    const auto& faults = GetParam();
    ProposedRun run(faults.protocol,
                    fmt::format("run 2s\n{}\nrun 3s\n", fmt::join(faults.acts, "\nrun 1500ms\n")));
    EXPECT_THAT(run.text(), ContainsRegex(faults.story));
    EXPECT_THAT(run.text(), testing::Not(ContainsRegex("queued|not known")));
    for (const auto& pattern : faults.overview) {
        EXPECT_THAT(allTexts(run.narration()), Contains(ContainsRegex(pattern)));
    }
    for (const auto time : {2300ms, 4000ms, 5700ms, 9500ms}) {
        run.goTo(time);
        run.expectReadable();
    }
}

TEST_P(NewRuns, ServeOnThreeContinentsAndGroupTheirNodes)
{
    ProposedRun run(GetParam().protocol + " geography=threeContinents",
                    "run 8s\nisolate us\nrun 1s\nheal us\ncrash eu\nrun 1s\nrestart eu\nrun 1s\n");
    EXPECT_THAT(run.text(),
                ContainsRegex("8.0 s You isolated the region us.*us is connected "
                              "again.*You crashed the region eu: .*The region eu is back"));
    for (const auto& each : run.story.episodes) { // two candidates may race at the start
        EXPECT_TRUE(
            each.from >= Instant(8s)
            || (each.to < Instant(2s) && each.kind != explain::episodes::EpisodeKind::Outage))
            << run.text();
    }
    for (const auto time : {7500ms, 8500ms, 9500ms}) {
        run.goTo(time);
        run.expectReadable();
        EXPECT_THAT(allTexts(run.nodes()), testing::IsSupersetOf({"eu ▾", "us ▾", "asia ▾"}));
        EXPECT_THAT(allTexts(run.nodes()),
                    Contains(ContainsRegex("^([0-9]+ clients|c[0-9]+)$")).Times(3));
    }
}

INSTANTIATE_TEST_SUITE_P(
    Cards, NewRuns,
    testing::Values(
        TwoFaults{"saga",
                  {"crash hotels", "cut orchestrator cards", "restart hotels", "heal"},
                  "crashed hotels.*Outage of 4\\.[5-9][0-9]? s.*compensated.*You cut.*compensated",
                  {"waited for", "^up to 3.", "[0-9] compensated"}},
        TwoFaults{"two_phase_commit",
                  {"cut tm1 p2", "crash tm1", "heal", "restart tm1"},
                  "You cut.*aborted.*locked.*crashed tm1\n *Outage of 3.03 s",
                  {"^in doubt, locks k", "[0-9] aborted"}},
        TwoFaults{"partitioning",
                  {"crash s1", "pause r2", "restart s1", "resume r2"},
                  "crashed s1.*timed out.*paused r2.*slow",
                  {" · 2. keys", "[0-9] timed out"}},
        TwoFaults{"load_balancer",
                  {"request slow 10 to b2", "crash b3", "request slow 1 to b2", "restart b3"},
                  "made b2.*slow.*crashed b3.*slow",
                  {"b2 is 10 times slower", " · queue", "^up to", "ejected", "[0-9] slow"}},
        TwoFaults{"replication",
                  {"pause n2", "crash n1", "resume n2", "restart n1"},
                  "paused n2.*slow.*crashed n1.*Outage of.*took over",
                  {"[0-9] slow", "^outage of"}},
        TwoFaults{"raft",
                  {"crash n3", "partition {n1 n2} {n3 n4 n5}", "restart n3", "heal"},
                  "crashed n3.*1.88 s in total.*took over.*cut n1 and n2 off.*1.7 s.*quorum",
                  {"^behind by", "^outage of", "[0-9] slow"}},
        TwoFaults{"paxos",
                  {"crash n3", "pause n2", "restart n3", "resume n2"},
                  "crashed n3.*Outage of ... ms.*took over.*paused n2",
                  {"^behind by", "^outage of"}}),
    [](const auto& each) { return each.param.protocol; });

TEST(NewRun, TheBalancerLearnsItsRegions)
{
    const auto opening = [](const std::string& settings) {
        return ProposedRun::opening(
            "cluster load_balancer strategy=geography geography=threeContinents " + settings);
    };
    EXPECT_THAT(
        opening(""),
        testing::HasSubstr(
            R"(regions="eu us asia eu" distances="eu us 40ms, eu asia 110ms, us asia 70ms")"));
    EXPECT_THAT(opening("backends=2"),
                testing::HasSubstr(R"(regions="eu us" distances="eu us 40ms" )"));
}

TEST(NewRun, AMeterCountsWhatTheStateHolds)
{
    ProposedRun run("load_balancer",
                    "request slow 10 to b2\nrun 300ms\ncrash b2\nrestart b2\nrun 1s\n");
    OverviewIndex index(run.trace);
    index.grow();
    int longest = 0;
    for (auto time = 1ms; time < 1200ms; time += 20ms) {
        run.goTo(time);
        for (const auto& node : run.state.nodes) {
            if (const auto* meter = index.meters().trackOf(node.id)) {
                const int level = meter->valueBetween(Instant(time + 1ns), Instant(time + 1ns));
                ASSERT_EQ(level, std::ssize(node.state.find("waiting")->children()))
                    << time.count();
                longest = std::max(longest, level);
            }
        }
    }
    EXPECT_GT(longest, 4);
}

TEST(NewRun, TheOverviewsWordsStandAtTheirTime)
{
    const ProposedRun run("paxos", "run 2s\nisolate n3\nrun 3500ms\nheal\nrun 4s\n");
    const auto drawing = run.narration();
    const auto placesOf = [&](const char* pattern) {
        std::vector<double> places;
        for (const auto& item : drawing.items) {
            if (const auto* text = std::get_if<TextItem>(&item.shape);
                text != nullptr && testing::Value(text->text, ContainsRegex(pattern))) {
                places.push_back(textBounds(SvgMeasure(), *text).centre().x);
            }
        }
        return places;
    };
    const double start = placesOf("^2 s$").at(0);
    const double second = (placesOf("^4 s$").at(0) - start) / 2;
    EXPECT_EQ(placesOf("^behind by").size(), 1U);
    EXPECT_TRUE(std::ranges::any_of(drawing.items, [&](const DrawingItem& item) {
        const auto* arrow = std::get_if<LineItem>(&item.shape);
        return arrow != nullptr && arrow->stroke.color == ColorRole::Cursor
            && std::abs(arrow->to.x - start - 3.5 * second) < 10;
    })) << "the words point at the short catch-up";
    EXPECT_THAT(placesOf(" slow$"), Contains(testing::DoubleNear(start, 1.3 * second)));
}

TEST(NewRun, ALogShowsTheEndOfALongKey)
{
    const FreeRun run("cluster raft\nrun 1s\nrequest put customer-order-3 213\nrun 1s\n");
    EXPECT_THAT(allTexts(run.board()), Contains("…der-3=213"));
}

TEST(NewRun, BoardsShowGeneratedKeysByAShortName)
{
    for (const auto& [cluster, request] :
         std::vector<std::pair<std::string, std::string>>{{"raft", "put"},
                                                          {"paxos", "put"},
                                                          {"replication", "put"},
                                                          {"replication strategy=quorum", "put"},
                                                          {"partitioning", "put"},
                                                          {"partitioning strategy=range", "put"},
                                                          {"partitioning strategy=modulo", "put"},
                                                          {"partitioning strategy=column", "put"},
                                                          {"two_phase_commit", "write"}}) {
        const FreeRun run(fmt::format(
            "cluster {}\nrun 1s\nrequest {} lightcone-traffic-3 7\nrun 1s\n", cluster, request));
        EXPECT_THAT(allTexts(run.board()), Contains(testing::HasSubstr("~3"))) << cluster;
        for (const auto& drawing : {run.board(), run.nodes()}) {
            EXPECT_THAT(allTexts(drawing), testing::Not(Contains(testing::HasSubstr("lightcone"))))
                << cluster;
        }
    }
}

TEST(NewRun, DirtyReadsAreCountedButNotRed)
{
    const auto board = FreeRun("cluster saga clients=8\nload rate=max\nrun 100ms\n").board();
    EXPECT_THAT(allTexts(board), Contains(testing::StartsWith("dirty reads")));
    EXPECT_TRUE(std::ranges::none_of(board.items, isRedItem));
}

TEST(NewRun, AServiceFailsOneStepOnRequest)
{
    for (const auto* cluster : {"saga", "saga mode=choreographed"}) {
        const ProposedRun before(cluster, "run 1s\n");
        for (const auto& member : before.trace->about().members) {
            const auto offers = offeredRequestsOf(before.trace->about(), before.state, member.id);
            ASSERT_EQ(offers.size(), member.role == "service" ? 1U : 0U);
            for (const auto& offer : offers) {
                const ProposedRun run(cluster, "run 1050ms\n" + offer.line + "\nrun 1s\n");
                ASSERT_EQ(run.story.episodes.size(), 2U) << run.text();
                EXPECT_THAT(run.text(), testing::HasSubstr("You made " + member.name + " fail"));
                EXPECT_EQ(run.story.status.disturbances, 0U);
                // A step after the pivot is tried again.
                EXPECT_EQ(run.story.episodes.back().impact.failed, member.name == "mail" ? 0U : 1U);
            }
        }
    }
}

TEST(NewRun, TheMinorityOfManyNodesIsShaded)
{
    std::string rest;
    for (int i = 4; i <= 25; ++i) {
        rest += fmt::format(" n{}", i);
    }
    // The three have a card each, and the others share one.
    const FreeRun run("cluster raft nodes=25\nrun 1ms\ncrash n1\npartition {n1 n2 n3} {" + rest
                      + "}\n");
    const auto sides = sidesOf(run.state, layOutNodes(run.trace->about(), run.state, run.options));
    EXPECT_EQ(sides.at(NodeId(2)), 1U);
    EXPECT_EQ(sides.at(NodeId(4)), 0U);
}

} // namespace
} // namespace lightcone::render
