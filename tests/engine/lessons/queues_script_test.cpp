#include "tests/engine/lessons/drawn_run.h"

namespace lightcone::render {
namespace {

using testing::_;
using testing::Contains;
using testing::ElementsAre;
using testing::IsEmpty;
using testing::IsSupersetOf;
using testing::Not;

/// The dots of a drawing, the oldest of each queue first.
std::vector<DrawingItem> requestDots(const Drawing& drawing)
{
    auto dots = drawing.items;
    std::erase_if(dots, [](const DrawingItem& item) {
        return !std::holds_alternative<EllipseItem>(item.shape);
    });
    return dots;
}

/// One backend that has had its three requests for 240, 120 and 10 ms.
const std::string threeWaiting =
    "cluster load_balancer backends=1 service=constant serviceTime=1s upstreamTimeout=290ms "
    "clients=3 latency=1ms\nrun 5ms\nrequest fetch k1 from c1\nrun 120ms\n"
    "request fetch k2 from c2\nrun 110ms\nrequest fetch k3 from c3\nrun 13ms\n";

TEST(QueuesBoard, ColoursRequestsByAgeAndLeadsToTheirArrival)
{
    const DrawnRun run(threeWaiting);
    const auto board = run.board();
    const auto dots = requestDots(board.drawing);
    std::vector<std::pair<ColorRole, bool>> looks;
    for (const auto& dot : dots) {
        const auto& shape = std::get<EllipseItem>(dot.shape);
        looks.emplace_back(shape.fill.color, shape.stroked);
    }
    EXPECT_THAT(looks,
                ElementsAre(std::pair(ColorRole::Bad, true), std::pair(ColorRole::Cursor, false),
                            std::pair(ColorRole::Calm, false)));
    EXPECT_TRUE(board.showsAges);
    const auto arrival = findWritingEvent(board.cells.at(dots.at(1).hitTarget.count),
                                          *run.recording.states, run.state.event);
    EXPECT_EQ(labelOf(*run.recording.trace, arrival, {}).text, "fetch k2");
}

TEST(QueuesBoard, ShowsWeightsScoresAndTheOrderOfChoices)
{
    const Stops stops("load_balancer/the_smooth_sequence");
    const auto twice = stops.board(stops.saying("Its score is -4")).drawing;
    EXPECT_THAT(textsLevelWith(twice, "b1"), ElementsAre("b1", "-4", "5", "100 %", _));
    EXPECT_THAT(textsLevelWith(twice, "b2"), ElementsAre("b2", "2", "1", "0 %", "–"));
    const auto round = stops.board(stops.saying("After seven")).drawing;
    EXPECT_THAT(textsLevelWith(round, "b1"), ElementsAre("b1", "0", "5", "71 %", _));
    EXPECT_THAT(textsLevelWith(round, "recent picks"),
                ElementsAre("recent picks", "b1", "b1", "b2", "b1", "b3", "b1", "b1"));
}

TEST(QueuesBoard, ShowsWhatIsWrongAndWhatTheBalancerThinks)
{
    const auto rowAt = [](const std::string& lesson, const char* words, const char* node) {
        const Stops stops("load_balancer/" + lesson);
        return textsLevelWith(stops.board(stops.saying(words)).drawing, node);
    };
    EXPECT_THAT(rowAt("one_slow_backend", "hardly got", "b3"), Contains("10× slower"));
    EXPECT_THAT(rowAt("healthy_but_useless", "not noticed", "b3"), Contains("failing · ejected"));
    EXPECT_THAT(rowAt("draining", "running again", "b2"), Contains("drained"));
    EXPECT_THAT(rowAt("partial_views", "Look at b2", "b2"), ElementsAre("b2", "0", "3", _, _));
    EXPECT_THAT(rowAt("the_herd", "Now 45", "b5"), ElementsAre("b5", "45", "0", _, _));
    EXPECT_THAT(rowAt("a_hot_key", "share the two", "b5"), Contains(testing::HasSubstr("k1")));
}

TEST(QueuesBoard, DoesNotRepeatAConditionAsTheOpinionOfTheBalancer)
{
    Stops stops("load_balancer/three_regions");
    const auto texts = [&] {
        return allTexts(stops.board(stops.saying("American backends serve")).drawing);
    };
    EXPECT_THAT(texts(), Contains("crashed · down"));

    Staging sameWords;
    sameWords.phrases = {{"crashed", "down"}};
    stops.words = Vocabulary().withStaging(std::make_shared<const Staging>(sameWords));
    EXPECT_THAT(texts(), testing::AllOf(Contains("down"), Not(Contains("down · down"))));

    // A balancer cannot know that a backend has crashed.
    stops.words = Vocabulary::forLanguage(
        std::make_shared<const language::Phrases>(session::chinese("load_balancer")));
    EXPECT_THAT(texts(), Contains("已崩溃 · 不可用"));
}

TEST(QueuesBoard, DrawsRegionsAndTheWayThatRequestsTake)
{
    const Stops stops("load_balancer/three_regions");
    const auto colorOfText = [&](const char* words, const char* text) {
        const auto drawing = stops.board(stops.saying(words)).drawing;
        return std::get<TextItem>(itemSaying(drawing, text).shape).color;
    };
    const auto calm = stops.board(stops.saying("cross an ocean")).drawing;
    EXPECT_THAT(textsLevelWith(calm, "Europe"), ElementsAre("Europe", "America", "Asia"));
    EXPECT_THAT(textsLevelWith(calm, "a1"), ElementsAre("a1", "lb1", "a2", "lb2", "a3", "lb3"));
    EXPECT_THAT(allTexts(calm), IsSupersetOf({"40 ms", "60 ms", "90 ms"}));
    EXPECT_EQ(colorOfText("cross an ocean", "40 ms"), ColorRole::Muted);
    EXPECT_EQ(colorOfText("American backends", "40 ms"), ColorRole::Cursor);
    EXPECT_EQ(colorOfText("American backends", "90 ms"), ColorRole::Muted);
    EXPECT_EQ(colorOfText("American backends", "Europe"), ColorRole::Bad);
}

TEST(QueuesBoard, StaysSmallAndReadableUnderHeavyLoad)
{
    for (const auto* cluster :
         {"backends=2", "backends=20 balancers=3 algorithm=leastConnections strategy=load",
          R"(backends=8 regions="a a a a a a b b" distances="a b 9ms")"}) {
        const DrawnRun run(fmt::format("cluster load_balancer {} queueLimit=500 maxInFlight=500 "
                                       "clients=600 serviceTime=100ms\n"
                                       "load loop=open rate=5000/s\nrun 150ms\n",
                                       cluster));
        for (const auto& [width, height] : {std::pair(340, 200), {470, 324}, {400, 700}}) {
            const auto drawing = run.board(width, height).drawing;
            EXPECT_THAT(diagnosticsOf(drawing, SvgMeasure()), IsEmpty()) << cluster << " " << width;
            EXPECT_LT(drawing.items.size(), 900U) << cluster;
        }
    }
}

TEST(QueuesBoard, NeedsOnlyTheFacetAndSaysWhatIsUnknown)
{
    DrawnRun run(threeWaiting);
    run.about.card.pictures = {};
    EXPECT_THAT(run.texts(), IsSupersetOf({"queue", "a1", "lb1", "b1"}));
    EXPECT_THAT(run.texts(), Not(Contains("?")));
    EXPECT_EQ(requestDots(run.board().drawing).size(), 9U);
    run.state.nodes.at(2).state = {};
    EXPECT_THAT(textsLevelWith(run.board().drawing, "b1"), ElementsAre("b1", "?"));
}

TEST(QueuesBoard, SurvivesACardWhosePathsLeadToOtherKinds)
{
    DrawnRun run("cluster load_balancer algorithm=smoothWeighted strategy=load clients=9\n"
                 "load loop=open rate=900/s\nrun 30ms\n");
    const auto card = boardsOf(run.about).at(0);
    for (std::size_t i = 0; i < card.fields.size(); ++i) {
        for (const auto* path : {"", "role", "backends", "backends.*", "role.*.x", "open.*"}) {
            run.about.card.pictures.boards = {card};
            run.about.card.pictures.boards[0].fields[i].path = path;
            EXPECT_THAT(run.texts(), Contains("Queues"));
        }
    }
}

TEST(BalancerMessages, SayWhyARequestIsRefused)
{
    const DrawnRun run("cluster load_balancer backends=2 queueLimit=1 attempts=1 clients=20\n"
                       "request fail 1 from c20 to b2\nload clients=19 loop=open rate=900/s\n"
                       "run 40ms\n");
    EXPECT_THAT(run.refusals(),
                IsSupersetOf({"refused: it is broken", "refused: it failed at b2",
                              "refused: its queue is full", "refused: the queue of b1 is full"}));
}

TEST(QueuesBoard, SaysHowFastRequestsComeAndGo)
{
    const Stops stops("load_balancer/one_server_is_not_enough");
    const auto textsAt = [&](const char* words) {
        return allTexts(stops.board(stops.saying(words)).drawing);
    };
    EXPECT_THAT(textsAt("A small web shop"), Not(Contains(testing::StartsWith("arriving"))));
    EXPECT_THAT(textsAt("30 requests a second"), IsSupersetOf({"arriving: 30/s", "leaving: 30/s"}));
    EXPECT_THAT(textsAt("After one second"), IsSupersetOf({"arriving: 70/s", "leaving: 50/s"}));
}

} // namespace
} // namespace lightcone::render
