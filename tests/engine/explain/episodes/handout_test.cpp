// Handouts, judged by their drawings alone.

#include "engine/explain/episodes/figure/handout.h"
#include "engine/render/drawing/page.h"
#include "engine/render/drawing/svg.h"
#include "engine/trace/duration_text.h"
#include "tests/engine/render/diagram_defects.h"
#include "tests/resources/words.h"
#include "tests/support/random_runs.h"

#include <gmock/gmock.h>

namespace lightcone::explain::episodes::handout_test {
namespace {

using testing::Contains;
using testing::Each;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::IsSupersetOf;
using testing::Not;

Handout handoutOf(const session::Recording& run, HandoutOptions options = {})
{
    options.timeline.timelineOptions.states = run.states;
    return drawHandout(run.trace, std::move(options), render::SvgMeasure()).value();
}

std::vector<std::string> textsOf(const session::Recording& run, HandoutOptions options = {})
{
    return allTexts(handoutOf(run, std::move(options)).drawing);
}

void expectReadyToPrint(const render::Drawing& page)
{
    EXPECT_LE(page.width, render::pageWidth);
    EXPECT_THAT(diagnosticsOf(page, render::SvgMeasure()), Each(HasSubstr("pixels high")));
    EXPECT_THAT(render::diagram_test::crossingsOf(page, render::SvgMeasure()).overArrowheads,
                IsEmpty());
    const auto inner = render::Rect{0, 0, page.width, page.height}.grown(2 - render::pageMargin);
    for (const auto& item : page.items) {
        EXPECT_NE(item.hitTarget.kind, render::HitTarget::Kind::Choice);
        if (const auto* text = std::get_if<render::TextItem>(&item.shape)) {
            const auto box = textBounds(render::SvgMeasure(), *text);
            EXPECT_TRUE(inner.contains({box.x, box.y})
                        && inner.contains({box.x + box.width, box.y + box.height}))
                << text->text;
            EXPECT_GE(text->size, 8.5) << text->text;
        } else if (const auto* line = std::get_if<render::LineItem>(&item.shape)) {
            EXPECT_TRUE(inner.contains(line->from) && inner.contains(line->to));
        }
    }
}

/// Every member has its lane, and an arrow of a delivered message ends on the receiver's lane.
void expectTrueLanes(const render::Drawing& page, const trace::Trace& trace, EventId last)
{
    std::multimap<NodeId, double> lanes;
    for (const auto& item : page.items) {
        const auto* line = std::get_if<render::LineItem>(&item.shape);
        if (line != nullptr && item.hitTarget.kind == render::HitTarget::Kind::Lane) {
            lanes.emplace(item.hitTarget.node, line->from.y);
        }
    }
    for (const auto& member : trace.about().members) {
        EXPECT_TRUE(member.spare || lanes.contains(member.id)) << member.name;
    }
    const auto arrows = render::diagram_test::arrowsOf(page);
    trace::forEach(trace, EventId(1), last, [&](EventId id, const trace::Event& event) {
        const auto arrow = arrows.find(event.cause);
        if (event.kind == trace::Kind::Deliver && arrow != arrows.end()) {
            const auto [begin, end] = lanes.equal_range(event.node);
            EXPECT_TRUE(arrow->second.back().arrow
                        && std::any_of(begin, end,
                                       [&](const auto& lane) {
                                           return std::abs(lane.second - arrow->second.back().to.y)
                                               < 0.01;
                                       }))
                << "#" << id.value;
        }
    });
}

class HandoutOfEachProtocol : public testing::TestWithParam<test::SizedCluster>
{
};

TEST_P(HandoutOfEachProtocol, IsReadyToPrintAndTrue)
{
    const auto manual = test::randomManualRun(GetParam(), 1, 30).back();
    const auto chinese = render::Vocabulary::forLanguage(
        std::make_shared<const language::Phrases>(session::chinese(manual.trace->about().card.id)));
    for (const auto& run :
         {test::randomTimedRun(GetParam(), 1), session::Recording{manual.trace, manual.states}}) {
        for (const bool isChinese : {false, true}) {
            const auto page =
                handoutOf(
                    run,
                    {{.timelineOptions = {.vocabulary = isChinese ? chinese : render::Vocabulary()},
                      .axis = render::FigureAxis::Steps}})
                    .drawing;
            expectReadyToPrint(page);
            expectTrueLanes(page, *run.trace, EventId(run.trace->size()));
            for (const auto& text : isChinese ? allTexts(page) : std::vector<std::string>()) {
                EXPECT_FALSE(session::hasEnglish(text)) << text;
            }
        }
    }
}

INSTANTIATE_TEST_SUITE_P(Sizes, HandoutOfEachProtocol, testing::ValuesIn(test::sizedClusters()),
                         testing::PrintToStringParamName());

/// n1's value reaches n2, and then n3 asks for promises.
session::Recording adoptionRun()
{
    return test::recordText("cluster paxos mode=single nodes=3 clients=3\nrun 1ms\ncut n1 n3\n"
                            "rule drop Accepted\nrequest propose blue from c1 to n1\nrun 60ms\n"
                            "crash n1\nunrule\nrequest propose green from c2 to n3\nrun 60ms\n");
}

TEST(Handout, IsNamedAfterItsMostImportantDecisionUnlessTheUserNamesIt)
{
    const auto run = adoptionRun();
    const auto handout = handoutOf(run);
    EXPECT_THAT(handout.defaultTitle,
                testing::AllOf(HasSubstr("n3"), HasSubstr("blue"), HasSubstr("green")));
    EXPECT_TRUE(handout.defaultTitle.starts_with(allTexts(handout.drawing).front()));
    EXPECT_EQ(textsOf(run, {.title = "Exercise 3"}).front(), "Exercise 3");
    EXPECT_LT(handoutOf(run, {.title = ""}).drawing.height, handout.drawing.height - 40);
}

TEST(Handout, ARangeOfRoundsHasOnlyTheseRoundsAndTheirClients)
{
    const auto run = adoptionRun();
    const auto rounds = roundsOfHandout(run.trace, {});
    ASSERT_GE(rounds.size(), 4U);
    EXPECT_THAT(textsOf(run), IsSupersetOf({"c1", "c2"}));
    EXPECT_THAT(textsOf(run), Not(Contains("c3")));
    const auto range = rangeOfParts(std::span(rounds).subspan(2, 1));
    const auto texts = textsOf(run, {{.first = range.first, .last = range.last}});
    EXPECT_THAT(texts,
                IsSupersetOf(std::vector<std::string>{"n1", "n2", "n3", "c2", "propose green",
                                                      rounds[2].title}));
    for (const auto& other : {std::string("c1"), rounds[0].title, rounds[3].title}) {
        EXPECT_THAT(texts, Not(Contains(other)));
    }
}

TEST(Handout, AMessageToACrashedNodeIsLostAlsoIfTheRangeEndsBeforeItsArrival)
{
    const auto run = adoptionRun();
    const auto accept = roundsOfHandout(run.trace, {}).at(3);
    const auto page = handoutOf(run, {{.first = accept.first, .last = accept.last}}).drawing;
    EXPECT_TRUE(std::ranges::any_of(page.items, [](const render::DrawingItem& item) {
        return std::holds_alternative<render::IconItem>(item.shape)
            && item.hitTarget.kind == render::HitTarget::Kind::Message
            && item.hitTarget.peer == NodeId(1);
    }));
}

TEST(Handout, ItsChoicesAreThoseThatSteppingCounts)
{
    const auto point = test::randomManualRun({"raft", "raft nodes=3"}, 1, 25).back();
    const session::StopRules rules{session::Stepping::CompletesSyncs};
    const auto choices = choicesOfHandout(*point.trace, point.event, rules);
    ASSERT_GT(choices.size(), 15U);
    for (std::size_t i = 0; i < choices.size(); ++i) {
        EXPECT_EQ(session::choiceCountAt(*point.trace, choices[i].first, rules), i + 1);
        EXPECT_EQ(session::choiceCountAt(*point.trace, choices[i].last, rules), i + 1);
    }
    EXPECT_EQ(choices.back().last, point.event);
}

TEST(Handout, DoesNotDependOnTheSelection)
{
    const auto run = adoptionRun();
    const render::Palette palette;
    const render::TimelineOptions selection{.selected = EventId(run.trace->size() / 2),
                                            .selectedNode = NodeId(2),
                                            .lightCone = true,
                                            .highlight = {.nodes = {NodeId(1)}},
                                            .fadesAfterCursor = true};
    EXPECT_EQ(toSvg(handoutOf(run, {{.timelineOptions = selection}}).drawing, palette),
              toSvg(handoutOf(run).drawing, palette));
}

TEST(Handout, BeginsAfterTheStartUpUnlessItsRangeHasIt)
{
    const auto run =
        test::recordText("cluster partitioning\nrun 100ms\nrequest put x 1\nuntil replied\n");
    EventId request(1);
    while ((*run.trace)[request].kind != trace::Kind::Request) {
        ++request.value;
    }
    const auto firstMessageOf = [&](EventId first) {
        return render::diagram_test::arrowsOf(handoutOf(run, {{.first = first}}).drawing)
            .begin()
            ->first;
    };
    EXPECT_GT(firstMessageOf({}), request);
    EXPECT_LT(firstMessageOf(EventId(1)), request);
}

TEST(Handout, NamesTheSidesOfAPartitionOnce)
{
    const auto run = test::recordText(
        "cluster raft nodes=5\nrun 1ms\npartition {n1 n2} {n3 n4 n5}\nrun 1ms\n"
        "partition {n1 n5} {n2 n3} {n4}\nrun 1ms\nheal\nrun 1ms\ncut n1 n2\ncut n3 n4\nrun 1ms\n");
    std::vector<std::string> labels;
    for (const auto& item : handoutOf(run).drawing.items) {
        const auto* text = std::get_if<render::TextItem>(&item.shape);
        if (text != nullptr && item.hitTarget.kind == render::HitTarget::Kind::Fault) {
            labels.push_back(text->text);
        }
    }
    EXPECT_THAT(labels,
                testing::ElementsAre(testing::EndsWith(" n1 n2 | n3 n4 n5"),
                                     testing::EndsWith(" n1 n5 | n2 n3 | n4"), Not(HasSubstr("|")),
                                     HasSubstr("2")));
}

TEST(Handout, ARangeShowsTheIsolationAndTheTermOfAnOldLeader)
{
    const auto run = test::recordText("cluster raft nodes=3 checkQuorum=false\nfire n1 election\n"
                                      "until n1.role == leader\nrun 20ms\nisolate n1\nrun 500ms\n");
    const auto last = roundsOfHandout(run.trace, {}).back();
    const auto page = handoutOf(run, {{.first = last.first, .last = last.last}}).drawing;
    EXPECT_TRUE(std::ranges::any_of(page.items, [](const render::DrawingItem& item) {
        const auto* text = std::get_if<render::TextItem>(&item.shape);
        return text != nullptr && item.hitTarget.kind == render::HitTarget::Kind::Fault
            && text->text.contains("n1");
    }));
    EXPECT_THAT(allTexts(page), Contains("term 1"));
}

TEST(Handout, NamesTheInitialRolesAtTheLanesAndNotInBoxes)
{
    const auto run =
        test::recordText("cluster load_balancer backends=2\nrequest fetch x\nuntil replied\n");
    const auto page = handoutOf(run).drawing;
    EXPECT_THAT(allTexts(page), IsSupersetOf({"agent", "balancer", "backend"}));
    for (const auto& item : page.items) {
        EXPECT_FALSE(item.hitTarget.kind == render::HitTarget::Kind::Event
                     && (*run.trace)[item.hitTarget.event].kind == trace::Kind::Start);
    }
}

TEST(Handout, DrawsEveryUndeliveredMessageOfAWholeRun)
{
    for (const auto* end :
         {"deliver Prepare from n1 to n2\n", "until n1.role == proposing\nrun 1ms\n"}) {
        const auto run =
            test::recordText(std::string("cluster paxos mode=single nodes=3 latency=5ms\nrun 1ms\n"
                                         "request propose blue from c1 to n1\nrun 8ms\n")
                             + end + "run 500us\n");
        const auto arrows = render::diagram_test::arrowsOf(handoutOf(run).drawing);
        trace::forEach(*run.trace, EventId(1), EventId(run.trace->size()),
                       [&](EventId id, const trace::Event& event) {
                           EXPECT_TRUE(event.kind != trace::Kind::Send || arrows.contains(id))
                               << id.value;
                       });
    }
}

TEST(Handout, ATimerSoonAfterAFaultHasItsOwnTime)
{
    auto run = test::recordText("cluster raft nodes=3\nuntil any(role == preCandidate)\n");
    EventId timer(1);
    while ((*run.trace)[timer].kind != trace::Kind::Timer) {
        ++timer.value;
    }
    const auto time = (*run.trace)[timer].at.time_since_epoch();
    const auto* other = (*run.trace)[timer].node == NodeId(1) ? "n2" : "n1";
    run =
        test::recordText(fmt::format("cluster raft nodes=3\nrun {}\ncrash {}\nrun 30ms\n",
                                     toScenarioText(time - std::chrono::milliseconds(20)), other));
    EXPECT_THAT(textsOf(run), Contains(trace::durationText(time)));
}

TEST(Handout, ItsSubtitleNamesTheVariantOnlyIfTheRunHasAllItsParameters)
{
    const auto subtitleOf = [](const std::string& cluster) {
        return textsOf(test::recordText("cluster " + cluster + "\nrun 1ms\n"),
                       {.title = "T", .resources = LIGHTCONE_SOURCE_DIR "/resources"})
            .at(1);
    };
    EXPECT_THAT(subtitleOf("replication strategy=quorum"), HasSubstr("quorums"));
    EXPECT_THAT(subtitleOf("replication"), HasSubstr(", synchronous"));
    EXPECT_THAT(subtitleOf("paxos mode=single"), testing::StartsWith("Single-value Paxos"));
    EXPECT_THAT(subtitleOf("raft preVote=false"), Not(HasSubstr("pre-vote")));
}

TEST(Handout, LeavesOutTheProbesThatChangeNothing)
{
    const auto run = test::recordText("cluster load_balancer backends=3\nrun 100ms\ncrash b2\n"
                                      "request fetch y\nuntil replied within 3s\nrun 1s\n");
    const auto arrows = render::diagram_test::arrowsOf(handoutOf(run).drawing);
    EXPECT_GE(arrows.size(), 6U);
    for (const auto& [message, segments] : arrows) {
        EXPECT_NE(segments.front().stroke.color, render::ColorRole::Faint) << message.value;
    }
}

TEST(Handout, ShowsTheBoardAtTheEndOfItsRange)
{
    const auto run = adoptionRun();
    const auto early = roundsOfHandout(run.trace, {}).front().last;
    const auto both = handoutOf(run, {.content = HandoutContent::MessagesAndBoard}).drawing;
    const auto alone = handoutOf(run, {.content = HandoutContent::Board}).drawing;
    expectReadyToPrint(both);
    EXPECT_THAT(allTexts(both), IsSupersetOf(textsOf(run)));
    EXPECT_THAT(allTexts(both), Contains("Ballots"));
    EXPECT_THAT(allTexts(alone), Contains("Ballots"));
    EXPECT_THAT(render::diagram_test::arrowsOf(alone), IsEmpty());
    EXPECT_NE(textsOf(run, {{.last = early}, HandoutContent::Board, ""}),
              textsOf(run, {{}, HandoutContent::Board, ""}));
    EXPECT_FALSE(drawHandout(run.trace, {.content = HandoutContent::Board}, render::SvgMeasure()))
        << "without states";
}

TEST(Handout, TheMessagesThatRepairALogAreNotFaint)
{
    // The first heartbeat after the restart finds the gap in the log.
    const auto run = test::recordText(
        "cluster raft nodes=3 preVote=false\nrequest campaign to n1\nrun 100ms\ncrash n3\n"
        "request put x 1 to n1\nrun 100ms\nrestart n3\nrun 200ms\n");
    const auto& trace = *run.trace;
    const auto arrows = render::diagram_test::arrowsOf(handoutOf(run).drawing);
    const auto logOf = [&](EventId id) {
        const auto state = run.states->at(id);
        return describe::Value(*state.node(NodeId(3))->state.find("log"));
    };
    int repairs = 0;
    trace::forEach(
        trace, EventId(2), EventId(trace.size()), [&](EventId id, const trace::Event& event) {
            if (event.kind == trace::Kind::Deliver && event.node == NodeId(3)
                && logOf(id) != logOf(EventId(id.value - 1))) {
                ++repairs;
                const auto& stroke = arrows.at(event.cause).back().stroke;
                EXPECT_TRUE(stroke.opacity > 0.8 && stroke.color != render::ColorRole::Faint);
            }
        });
    EXPECT_GE(repairs, 2);
}

} // namespace
} // namespace lightcone::explain::episodes::handout_test
