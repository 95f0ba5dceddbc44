// The exported message diagrams of textbook cases.

#include "engine/render/diagram/diagram_builder.h"
#include "engine/render/diagram/diagram_painter.h"
#include "engine/render/drawing/svg.h"
#include "engine/render/timeline/steps.h"
#include "engine/render/timeline/timeline_svg.h"
#include "tests/engine/render/diagram_defects.h"
#include "tests/engine/render/free_run.h"

#include <gmock/gmock.h>

namespace lightcone::render::diagram_test {
namespace {

Drawing figureOfRun(const FreeRun& run, FigureAxis axis = FigureAxis::Automatic)
{
    return timelinePicture(run.trace,
                           {.timelineOptions = {.states = run.recording.states}, .axis = axis},
                           SvgMeasure())
        .value();
}

struct TextbookCase
{
    std::string name;
    std::string scenario;
    std::vector<std::string> texts;
};

// NOLINTNEXTLINE(readability-identifier-naming): GoogleTest looks for this name
void PrintTo(const TextbookCase& each, std::ostream* out)
{
    *out << each.name;
}

constexpr const char* heldVote =
    "cluster two_phase_commit data=\"p1: a=100; p2: b=100\"\nrule hold VoteYes from "
    "p2\nrequest transfer a b 10\nrun 60ms\n";
constexpr const char* stalledCommit =
    "cluster raft nodes=3 clients=1 checkQuorum=false clientTimeout=10s "
    "clientPatience=20s\nrequest campaign to n1\n"
    "until n1.role == leader\nrun 100ms\ncrash n2\ncrash n3\nrequest put x 1 to n1\nrun 300ms\n";

class TextbookDiagram : public testing::TestWithParam<TextbookCase>
{
};

TEST(StepBox, KeepsItsTextWhileTheEdgeLeavesRoomForIt)
{
    const SvgMeasure measure;
    DiagramStep step;
    step.lane = 0;
    step.texts.push_back({.text = "prepares 5"});
    const auto placed = shapeOfStep(step, DiagramGeometry(), measure);
    const auto textsWithEdgeAt = [&](double left) {
        Drawing drawing;
        paintStep(drawing, step, placed, {0, left, 500}, measure);
        return allTexts(drawing);
    };
    EXPECT_THAT(textsWithEdgeAt(8), testing::ElementsAre("prepares 5"));
    EXPECT_THAT(textsWithEdgeAt(placed.rect.width - 12), testing::IsEmpty());
}

TEST_P(TextbookDiagram, NamesItsRoundsAndStepsWithoutCrossings)
{
    const auto drawing = figureOfRun(FreeRun(GetParam().scenario));
    EXPECT_THAT(allTexts(drawing), testing::IsSupersetOf(GetParam().texts));
    EXPECT_THAT(diagnosticsOf(drawing, SvgMeasure()), testing::IsEmpty());
    const auto crossings = crossingsOf(drawing, SvgMeasure());
    EXPECT_THAT(crossings.crossed, testing::IsEmpty());
    EXPECT_THAT(crossings.overArrowheads, testing::IsEmpty());
    EXPECT_THAT(arrowsOnOneLine(drawing), testing::IsEmpty());
}

INSTANTIATE_TEST_SUITE_P(
    Cases, TextbookDiagram,
    testing::Values(
        TextbookCase{"election",
                     "cluster raft nodes=5 seed=1\nuntil any(role == leader) within 2s\nrun 15ms\n",
                     {"RequestVote, term 1", "n3 wins with 3 of 5 votes", "candidate", "votes n3",
                      "leader, term 1", "AppendEntries no-op"}},
        TextbookCase{
            "write",
            "cluster raft nodes=3 seed=1\nuntil any(role == leader) within 2s\nrun "
            "30ms\nrequest put x 1\n"
            "until replied within 1s\nrun 5ms\n",
            {"AppendEntries x=1", "n3 commits with 2 of 3 nodes", "x=1", "commits x=1", "done"}},
        TextbookCase{
            "decree",
            "cluster paxos mode=single nodes=3 seed=1\nrun 1ms\nrequest propose green from c1 to "
            "n1\n"
            "until replied within 1s\nrun 5ms\n",
            {"Prepare 1", "promises 1", "Accept 1: green", "accepts 1: green", "learns green"}},
        TextbookCase{
            "commit",
            "cluster two_phase_commit participants=2 seed=1 data=\"p1: a=100; p2: "
            "b=100\"\nrun 1ms\n"
            "request transfer a b 10\nuntil replied within 1s\nrun 15ms\n",
            {"adds 10 to b", "Prepare T1", "p1 and p2 agree", "T1: yes, in doubt", "Commit T1"}},
        TextbookCase{"compensation",
                     "cluster saga seed=1\nrun 1ms\nrequest start trip {price=9000}\nuntil replied "
                     "within 1s\nrun 2ms\n",
                     {"seat done", "requests room", "pay declined", "room compensated",
                      "asks to undo seat"}},
        TextbookCase{"quorum",
                     "cluster replication strategy=quorum nodes=3 n=3 r=2 w=2 seed=1 "
                     "antiEntropy=20s\nrun 1ms\n"
                     "request put x 1 from c1 to n1\nuntil replied within 1s\nrun 5ms\nrequest get "
                     "x from c1 to n2\n"
                     "until replied within 1s\nrun 5ms\n",
                     {"Write x=1", "n1 has a quorum: 2 of 3", "Read x", "value 1"}},
        TextbookCase{"heldVote", heldVote, {"tm1 has 1 of the 2 votes it needs"}},
        TextbookCase{
            "stalledCommit", stalledCommit, {"n1 has 1 of the 2 acknowledgements it needs"}}),
    testing::PrintToStringParamName());

TEST(DiagramOfARun, TheCardOfAWaitingNodeSaysWhatIsMissing)
{
    EXPECT_THAT(allTexts(FreeRun(heldVote).nodes()), testing::Contains("waits for p2"));
    EXPECT_THAT(allTexts(FreeRun(stalledCommit).nodes()), testing::Contains("waits for 1 more"));
    const FreeRun election("cluster raft nodes=5 preVote=false\nuntil any(role == candidate)\n");
    EXPECT_THAT(allTexts(election.nodes()), testing::Contains("waits for 2 more"));
}

constexpr const char* slowDisks =
    "cluster raft nodes=3 seed=3 sync=10ms latency=2ms\nuntil any(role "
    "== leader)\nrun 60ms\nrequest put x 1 to leader\n";

TEST(DiagramOfARun, ACrashInterruptsARoundBeforeItsRepliesAreLost)
{
    const FreeRun run(std::string(slowDisks) + "run 25ms\ncrash leader\nrun 5ms\n");
    const auto drawing = figureOfRun(run);
    EXPECT_THAT(allTexts(drawing), testing::Contains(testing::StartsWith("interrupted")));
    std::vector<double> crosses;
    double crash = 0;
    for (const auto& item : drawing.items) {
        if (const auto* icon = std::get_if<IconItem>(&item.shape)) {
            if (item.hitTarget.kind == HitTarget::Kind::Message) {
                crosses.push_back(icon->centre.x);
            } else if (item.hitTarget.kind == HitTarget::Kind::Fault) {
                crash = icon->centre.x;
            }
        }
    }
    EXPECT_GT(crash, 0);
    EXPECT_THAT(crosses, testing::ElementsAre(testing::Gt(crash), testing::Gt(crash)));
}

TEST(DiagramOfARun, ARoundThatEndsBeforeItsFirstMessageIsNotNamed)
{
    const FreeRun run(std::string(slowDisks) + "run 7ms\ncrash leader\nrun 5ms\n");
    EXPECT_THAT(allTexts(figureOfRun(run)),
                testing::Each(testing::Not(testing::StartsWith("interrupted"))));
}

TEST(DiagramOfARun, ARangeHasTheMessagesAndRoundsThatBeganBeforeIt)
{
    const FreeRun run(std::string(slowDisks) + "run 14500us\n");
    auto lastDelivery = run.state.event;
    while ((*run.trace)[lastDelivery].kind != trace::Kind::Deliver) {
        --lastDelivery.value;
    }
    const auto drawing = timelinePicture(run.trace, {.first = lastDelivery}, SvgMeasure()).value();
    EXPECT_THAT(allTexts(drawing), testing::Contains("AppendEntries x=1"));
    const auto arrows = arrowsOf(drawing);
    EXPECT_FALSE(arrows.empty());
    for (const auto& [message, segments] : arrows) {
        EXPECT_GT(std::abs(segments.back().to.y - segments.front().from.y), 10) << message.value;
    }
}

TEST(DiagramOfARun, ABoxShowsThatACrashLostItsWrite)
{
    const auto struckTextsAfter = [](const std::string& lines) {
        const FreeRun run(
            "cluster paxos mode=single nodes=3\nrun 1ms\nrequest propose blue from c1 to n1\n"
            "deliver Propose from c1 to n1\n"
            + lines);
        std::vector<std::string> struck;
        for (const auto& item : figureOfRun(run).items) {
            if (const auto* text = std::get_if<TextItem>(&item.shape);
                text != nullptr && text->struck) {
                struck.push_back(text->text);
            }
        }
        return struck;
    };
    EXPECT_THAT(struckTextsAfter("crash n1\n"), testing::ElementsAre("prepares 1"));
    EXPECT_THAT(struckTextsAfter("fire n1 disk\ncrash n1\n"), testing::IsEmpty());
}

TEST(DiagramOfARun, ALateReplyIsFaint)
{
    const FreeRun run("cluster raft nodes=3 preVote=false\nrequest campaign to n1\nrun 40ms\n");
    const auto arrows = arrowsOf(figureOfRun(run));
    std::vector<bool> faint;
    trace::forEach(*run.trace, EventId(1), run.state.event,
                   [&](EventId, const trace::Event& event) {
                       if (event.kind == trace::Kind::Deliver && event.payload->name() == "Vote") {
                           faint.push_back(arrows.at(event.cause).back().stroke.opacity < 0.5);
                       }
                   });
    EXPECT_THAT(faint, testing::ElementsAre(false, true));
}

TEST(DiagramOfARun, ALongFigureWrapsAndALongRunTakesTheTimeAxis)
{
    const auto rowsOf = [](const Drawing& drawing) {
        return std::ranges::count(allTexts(drawing), "n1");
    };
    const FreeRun some(
        "cluster raft nodes=3 seed=1\nrun 500ms\nload rate=10/s mix=\"put:1\"\nrun 600ms\n");
    EXPECT_GT(rowsOf(figureOfRun(some)), 1);
    EXPECT_LE(figureOfRun(some).width, 1.15 * StepFigure().width);
    EXPECT_THAT(diagnosticsOf(figureOfRun(some), SvgMeasure()), testing::IsEmpty());
    EXPECT_EQ(rowsOf(figureOfRun(some, FigureAxis::Time)), 1);
    const FreeRun many(
        "cluster raft nodes=3 seed=1\nrun 500ms\nload rate=10/s mix=\"put:1\"\nrun 6s\n");
    EXPECT_EQ(rowsOf(figureOfRun(many)), 1);
    EXPECT_GT(rowsOf(figureOfRun(many, FigureAxis::Steps)), 10);
}

TEST(DiagramOfARun, TheTimeAxisHasTheSameRoundsAndBoxesWhereTheyFit)
{
    const FreeRun run("cluster paxos mode=single nodes=3 latency=10ms\nrequest propose blue from "
                      "c1 to n1\nuntil replied within 1s\n");
    EXPECT_THAT(
        allTexts(figureOfRun(run, FigureAxis::Time)),
        testing::IsSupersetOf({"Prepare 1: n1 and n2 promise", "promises 1", "accepts 1: blue"}));
}

TEST(DiagramOfClient, ARetryAfterABackOffLeavesWhenItIsSent)
{
    const FreeRun run("cluster raft nodes=5 preVote=false\nrequest put x 1\nrun 400ms\n");
    const auto& trace = *run.trace;
    std::vector<EventId> events;
    trace::forEach(trace, EventId(1), EventId(trace.size()),
                   [&](EventId id, const trace::Event&) { events.push_back(id); });
    const auto laneOf = [](NodeId node) {
        return std::optional<std::size_t>(isClient(node) ? 0 : node.value);
    };
    const auto diagram =
        buildDiagram(trace, {.events = events, .last = events.back(), .laneOf = laneOf}, {});
    int attempts = 0;
    for (const auto& arrow : diagram.arrows) {
        if (arrow.fromLane == 0 && arrow.source) {
            ++attempts;
            EXPECT_EQ(trace[diagram.steps[*arrow.source].event].at,
                      trace[arrow.hitTarget.event].at);
        }
    }
    EXPECT_GE(attempts, 5);
}

TEST(PictureOfNodes, NoMessageSitsOnAnArrowThatPointsTheOtherWay)
{
    const FreeRun run(heldVote);
    std::map<HitTarget::Kind, std::vector<double>> rises;
    const auto& members = run.trace->about().members;
    const auto voter = std::ranges::find(members, "p2", &node::Member::name)->id;
    for (const auto& item : run.nodes().items) {
        const auto* line = std::get_if<LineItem>(&item.shape);
        if (line != nullptr && line->arrow
            && (item.hitTarget.node == voter || item.hitTarget.peer == voter)) {
            rises[item.hitTarget.kind].push_back(line->from.y - line->to.y);
        }
    }
    EXPECT_THAT(rises[HitTarget::Kind::Link], testing::IsEmpty());
    EXPECT_THAT(rises[HitTarget::Kind::Flight], testing::Contains(testing::Gt(0)));
}

} // namespace
} // namespace lightcone::render::diagram_test
