#include "engine/explain/episodes/figure/figure.h"
#include "engine/render/drawing/fitting.h"
#include "engine/render/drawing/svg.h"
#include "tests/engine/explain/episodes/explained_run.h"
#include "tests/support/layout_defects.h"
#include "tests/support/sample.h"

#include <set>

namespace lightcone::explain::episodes {
namespace {

FigureBuilder figuresOfRun(const ExplainedRun& run, const render::Vocabulary& vocabulary = {})
{
    return {run.recording.trace, run.recording.states, run.last(), run.story.now, vocabulary};
}

/// Returns its texts.
std::vector<std::string> expectReadableFigure(const render::Drawing& drawing)
{
    EXPECT_EQ(drawing.width, 900);
    std::vector<render::Rect> boxes;
    std::vector<std::string> texts;
    for (const auto& item : drawing.items) {
        if (const auto* text = std::get_if<render::TextItem>(&item.shape)) {
            const auto box = render::textBounds(render::SvgMeasure(), *text).grown(-1);
            EXPECT_GE(text->size, 9.4) << text->text;
            EXPECT_TRUE(box.x >= 0 && box.x + box.width <= drawing.width
                        && box.y + box.height <= drawing.height)
                << text->text;
            EXPECT_TRUE(std::ranges::none_of(boxes, [&](const auto& other) {
                return other.overlaps(box);
            })) << text->text;
            boxes.push_back(box);
            texts.push_back(text->text);
        }
    }
    return texts;
}

/// The simulator's own links are the oracle for each bar and each message that a cut has lost.
void expectCutsOfTheStates(const render::SequenceDiagram& diagram, const ExplainedRun& run)
{
    for (const auto& row : diagram.rows) {
        if (row.kind != render::SequenceDiagram::Row::Kind::Message) {
            continue;
        }
        const auto links = run.recording.states->at(row.event).links;
        bool isMarked = false;
        for (const auto& bar : diagram.bars) {
            if (!bar.text.empty() && bar.from < row.event && (!bar.to || row.event < bar.to)) {
                isMarked = isMarked || bar.node == row.node || bar.node == row.peer;
                EXPECT_TRUE(bar.brief.empty()
                            || std::ranges::any_of(links,
                                                   [&](const auto& link) {
                                                       return link.cut
                                                           && (link.from == bar.node
                                                               || link.to == bar.node);
                                                   }))
                    << bar.text;
            }
        }
        EXPECT_TRUE(isMarked
                    || std::ranges::none_of(links,
                                            [&](const auto& link) {
                                                return link.cut && link.from == row.node
                                                    && link.to == row.peer;
                                            }))
            << row.text;
    }
}

class FiguresOfEach : public testing::TestWithParam<Subject>
{
};

TEST_P(FiguresOfEach, FitAPageInBothLanguages)
{
    const auto& subject = GetParam();
    const ExplainedRun run(
        subject.opening(1)
        + fmt::format(
            "run 1s\ncrash {0}\nrun 1s\nisolate {1}\nrun 1s\nrestart {0}\nrun 1s\nheal\nrun 2s\n",
            subject.main == "coordinator" ? "tm1" : subject.main, subject.other));
    EpisodeFinder finder(run.recording.trace, nullptr);
    finder.grow(run.last());
    const auto slowest =
        finder.explainRequest({.to = Instant::max(), .prefersFailed = true}, run.story.now);
    std::vector<Error> errors;
    const auto chinese = render::Vocabulary::forLanguage(std::make_shared<const language::Phrases>(
        language::phrasesOf(LIGHTCONE_SOURCE_DIR "/resources/scenarios",
                            run.trace().about().card.id, "zh_CN", errors)));
    for (const auto& words : {render::Vocabulary(), chinese}) {
        auto all = figuresOfRun(run, words).figuresByName("", "all").value();
        all.push_back(figureOf(*slowest, run.trace(), nullptr, words));
        EXPECT_TRUE(all.at(1).hasMessages() && all.back().hasMessages());
        for (const auto& figure : all) {
            const auto mermaid = mermaidOf({&figure, 1}, {});
            SCOPED_TRACE(mermaid);
            const auto drawing = drawFigures({&figure, 1}, {}, render::SvgMeasure());
            expectReadableFigure(drawing);
            EXPECT_LE(drawing.height, 1300);
            const auto inWindow =
                drawSequenceDiagram(figure.diagram, {880, 330}, render::SvgMeasure());
            EXPECT_THAT(diagnosticsOf(inWindow, render::SvgMeasure()), testing::IsEmpty());
            expectCutsOfTheStates(figure.diagram, run);
            EXPECT_LE(std::ranges::count(mermaid, '\n'), 90);
        }
    }
}

INSTANTIATE_TEST_SUITE_P(Protocols, FiguresOfEach, testing::ValuesIn(test::sampleOf(subjects())),
                         testing::PrintToStringParamName());

TEST(FigureOfEpisode, FoldsTheTriesOfOneRequest)
{
    const ExplainedRun run("cluster saga clients=4\nload rate=20/s\nrun 1s\ncrash hotels\nrun "
                           "2s\nrestart hotels\nrun 1s\n");
    const auto figures = figuresOfRun(run).figuresByName("", "1s").value();
    EXPECT_EQ(std::ranges::count_if(figures.at(0).diagram.lanes,
                                    [](const auto& lane) { return isClient(lane.node); }),
              1);
    EXPECT_THAT(mermaidOf(figures, {}),
                testing::ContainsRegex(
                    "Only request c.* is drawn.*: crashes.*rect .*-xp.: [^\n]*×.*: restarts"));
}

TEST(FigureOfEpisode, ShowsFromWhomANodeCatchesUp)
{
    const ExplainedRun run("cluster raft clients=9\nrun 10ms\nfire n1 election\nload rate=30/s\n"
                           "at 1s crash n2\nat 3s restart n2\nrun 1s\n");
    EXPECT_THAT(mermaidOf(figuresOfRun(run).figuresByName("", "3s").value(), {}),
                testing::ContainsRegex("caught up.*: restarts.*AppendEntries.*ok, up to"));
}

// The cut-off nodes miss the new leader, from which they last heard in the previous election.
TEST(FigureOfEpisode, HasNoMessageOfAnEarlierIncident)
{
    const ExplainedRun run(
        "cluster raft nodes=5 seed=1\nload rate=30/s\nat 5s crash leader for 2.5s\n"
        "at 10.9s let old = leader\nlet other = follower\n"
        "partition {old other}\nat 14s heal\nrun 1s\n");
    const auto figure = figuresOfRun(run).figuresByName("", "10.9s").value().at(0);
    ASSERT_TRUE(figure.hasMessages());
    for (const auto& row : figure.diagram.rows) {
        if (row.event) {
            EXPECT_GT(run.trace()[row.event].at, Instant(std::chrono::seconds(10)));
        }
    }
}

TEST(FigureOfRequest, NamesTheCutsThatBeganBeforeIt)
{
    for (const auto& [cuts, bars] : std::map<std::string, std::vector<std::string>>{
             {"partition {n1 n2} {n3 n4 n5}",
              {"n1 cut off from n3 n4 n5", "n2 cut off from n3 n4 n5"}},
             {"cut n1 -> n3\ncut n1 -> n4\ncut n5 -> n1",
              {"n1 cannot reach n3 n4 · no messages from n5"}}}) {
        const ExplainedRun run("cluster raft nodes=5\nrun 10ms\nfire n1 election\nrun 1s\n" + cuts
                               + "\nrun 1ms\nrequest put x 1 to n1\nrun 60ms\nheal\nrun 1s\n");
        const auto figures = figuresOfRun(run).figuresByName("c1#1", "").value();
        const auto texts = expectReadableFigure(drawFigures(figures, {}, render::SvgMeasure()));
        std::vector<std::string> drawn;
        for (const auto& bar : figures.at(0).diagram.bars) {
            if (std::ranges::count(texts, bar.text) > 0) {
                drawn.push_back(run.trace().about().nameOf(bar.node) + " " + bar.text);
            }
        }
        EXPECT_EQ(drawn, bars);
        EXPECT_THAT(mermaidOf(figures, {}), testing::ContainsRegex("Note over p1: c.*-xp.*healed"));
    }
}

TEST(FigureOfEpisode, AHarmlessMessageRuleShowsWhatItDropped)
{
    const ExplainedRun run("cluster raft nodes=5\nrun 10ms\nfire n1 election\nrun 990ms\n"
                           "rule drop AppendEntries from n1 to n2\nrun 3s\n"
                           "rule drop AppendEntries from n1 to n4\nrun 80ms\n");
    EXPECT_THAT(mermaidOf(figuresOfRun(run).figuresByName("", "4s").value(), {}),
                testing::ContainsRegex("p0 as n1\n.* p1 as n4\n.*p0-xp1"));
}

TEST(FigureOfEpisode, ALeaderThatStepsDownBringsNoLanesOfOtherClients)
{
    const ExplainedRun run(
        "cluster raft nodes=3 clients=40\nrun 10ms\nfire n1 election\nrun 490ms\n"
        "load loop=open rate=30/s\ncrash n2\nrun 500ms\ncut n1 n3\nrun 1s\nheal\nrun 1s\n");
    EXPECT_EQ(figuresOfRun(run).figuresByName("", "1s").value().at(0).diagram.lanes.size(), 4U);
}

TEST(FigureOfEpisode, ASlowBackendHasABar)
{
    const ExplainedRun run("cluster load_balancer clients=60\nload loop=open rate=100/s\nrun "
                           "1s\nrequest slow 10 from c60 to b1\nrun 2s\n");
    EXPECT_THAT(expectReadableFigure(drawFigures(figuresOfRun(run).figuresByName("", "1s").value(),
                                                 {}, render::SvgMeasure())),
                testing::Contains("b1 is 10 times slower"));
}

TEST(FigureOfEpisode, PrefersARequestThatMetNoOtherFault)
{
    const ExplainedRun run(
        "cluster partitioning clientTimeout=200ms clientPatience=500ms clients=42\n"
        "load loop=open rate=80/s arrivals=even keys=64\nat 1s pause s1\nat 2s crash r2\nrun 2s\n");
    const auto diagram = figuresOfRun(run).figuresByName("", "1s").value().front().diagram;
    EXPECT_EQ(std::ranges::count(diagram.bars, "paused", &render::SequenceDiagram::StateBar::text),
              1);
    EXPECT_EQ(std::ranges::count(diagram.bars, "crashed", &render::SequenceDiagram::StateBar::text),
              0);
}

TEST(FigureOfEpisode, ShowsTheTimeBetweenTwoFaults)
{
    const ExplainedRun run("cluster load_balancer clients=242\nload loop=open rate=240/s\n"
                           "at 1s crash b1\nat 1700ms pause b3\nrun 2s\n");
    const auto diagram = figuresOfRun(run).figuresByName("", "1s").value().front().diagram;
    EXPECT_EQ(std::ranges::count(diagram.rows, "700 ms", &render::SequenceDiagram::Row::text), 1);
}

TEST(FigureOfEpisode, AWaitGoesOnAfterTheElectionWithinIt)
{
    const ExplainedRun run(
        "cluster raft clientTimeout=900ms\nload rate=30/s\nat 1s pause leader\nrun 2s\n");
    const auto rows = figuresOfRun(run).figuresByName("", "1s").value().front().diagram.rows;
    using Row = render::SequenceDiagram::Row;
    const auto election = std::ranges::find_if(
        rows, [](const Row& row) { return row.text.starts_with("RequestVote"); });
    ASSERT_NE(election, rows.end());
    EXPECT_TRUE(std::ranges::any_of(rows, [&](const Row& row) {
        return row.kind == Row::Kind::Wait && row.color == render::ColorRole::Bad
            && row.lastInside > election->end;
    }));
}

TEST(FigureOfEpisode, NoLineEndsBetweenANumberAndItsUnit)
{
    EXPECT_THAT(
        render::wrapText(render::SvgMeasure(), "2 sagas, 0.9 s.", render::Typeface::Ui, 12, 1),
        testing::ElementsAre("2", "sagas,", "0.9 s."));
}

TEST(FigureOfRequest, ARetryLeavesAfterTheFirstTryWasLost)
{
    const ExplainedRun run("cluster raft nodes=3 clients=1\nrun 10ms\nfire n2 election\nrun 50ms\n"
                           "crash n1\nrequest put x 1\nrun 2s\n");
    const auto diagram = figuresOfRun(run).figuresByName("c1#1", "").value().front().diagram;
    const auto drawing = render::drawSequenceDiagram(diagram, {}, render::SvgMeasure());
    std::map<EventId, render::LineItem> attempts;
    for (const auto& item : drawing.items) {
        const auto* line = std::get_if<render::LineItem>(&item.shape);
        if (line != nullptr && item.hitTarget.kind == render::HitTarget::Kind::Message
            && isClient(item.hitTarget.node)) {
            attempts.try_emplace(item.hitTarget.event, *line);
        }
    }
    ASSERT_GE(attempts.size(), 2U);
    EXPECT_GT(std::next(attempts.begin())->second.from.x, attempts.begin()->second.to.x);
}

TEST(FigureOfRequest, OmitsNoMessageOfStepsThatTakeNoTime)
{
    const ExplainedRun run("cluster paxos mode=single nodes=3\nnetwork latency=0ms\nrun 1ms\n"
                           "request propose blue from c1 to n1\nrun 100ms\n");
    const auto diagram = figuresOfRun(run).figuresByName("c1#1", "").value().front().diagram;
    std::multiset<std::string> drawn;
    for (const auto& arrow : diagram.picture.arrows) {
        drawn.emplace(run.trace()[arrow.hitTarget.event].payload->name());
    }
    for (const auto* type : {"Prepare", "Promise", "Accept", "Accepted"}) {
        EXPECT_GE(drawn.count(type), 2U) << type;
    }
}

TEST(FigureOfRequest, ShowsALostWriteAndTheCrashBetweenItsWaits)
{
    const ExplainedRun run(
        "cluster raft nodes=3 seed=3 sync=10ms latency=2ms\nuntil any(role == "
        "leader)\nrun 60ms\nrequest put x 1 to leader\nrun 7ms\ncrash leader for 20ms\nrun 30ms\n");
    const auto picture =
        figuresOfRun(run).figuresByName("c1#1", "").value().front().diagram.picture;
    EXPECT_EQ(std::ranges::count(picture.steps, true, &render::DiagramStep::hasLostWrite), 1);
    ASSERT_GE(picture.intervals.size(), 2U);
    for (const auto& step : picture.steps) {
        for (const auto& wait : picture.intervals) {
            EXPECT_FALSE(step.event > wait.after && step.event <= wait.last) << step.event.value;
        }
    }
}

TEST(FigureOfEpisode, AnElectionHasTheVotesOfAMajority)
{
    const ExplainedRun run("cluster raft nodes=5\nrun 2s\ncrash leader\nrun 2s\n");
    const auto figure = figuresOfRun(run).figureFor(run.story.episodes.at(1));
    std::set<NodeId> voters;
    for (const auto& row : figure.diagram.rows) {
        if (row.peer == run.story.status.leaders.at(0)
            && row.kind == render::SequenceDiagram::Row::Kind::Message
            && run.trace()[row.event].payload->name() == "Vote") {
            voters.insert(row.node);
        }
    }
    EXPECT_GE(voters.size(), 2);
    EXPECT_LE(figure.diagram.rows.size(), 24);
    EXPECT_THAT(mermaidOf({&figure, 1}, {}), testing::HasSubstr(": leader, term 2"));
}

TEST(FigureOfEpisode, ALongStrandGoesOnInBandsAndLosesNoWord)
{
    Figure figure{"Long", {}, {{{NodeId(1), "a"}, {NodeId(2), "b"}}}};
    figure.diagram.rows.push_back({.node = NodeId(1), .peer = NodeId(2)});
    std::vector<std::string> words;
    for (std::uint32_t i = 1; i <= 60; ++i) {
        figure.diagram.picture.steps.push_back(
            {.event = EventId(i),
             .lane = i % 2,
             .texts = {{words.emplace_back(fmt::format("message number {}", i))}}});
    }
    EXPECT_THAT(expectReadableFigure(drawFigures({&figure, 1}, {}, render::SvgMeasure())),
                testing::IsSupersetOf(words));
}

TEST(FigureOfEpisode, PeoplesTextStaysTextInMermaid)
{
    const std::string text = "%%{init: {}}%% <b>;\nend\r```";
    const Figure figure{
        text,
        {{text}},
        {{{NodeId(1), text}}, {{.node = NodeId(1), .peer = NodeId(1), .text = text}}},
        text};
    const auto mermaid = mermaidOf({&figure, 1}, {text, text + "\n{init: {}}"});
    EXPECT_EQ(mermaid.rfind("%%{"), 0);
    EXPECT_THAT(mermaid, testing::Not(testing::ContainsRegex("<b>|\nend|\r|\n```")));
}

} // namespace
} // namespace lightcone::explain::episodes
