#include "engine/render/drawing/blend.h"
#include "engine/render/drawing/meaning.h"
#include "tests/engine/lessons/drawn_run.h"

#include <cmath>
#include <numbers>

namespace lightcone::render {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::IsEmpty;
using testing::IsSupersetOf;
using testing::Not;
using testing::StartsWith;

std::vector<std::string> keyTextsAt(const Stops& stops, std::string_view words)
{
    return allTexts(stops.board(stops.saying(words)).drawing);
}

/// The colour of the arc under a point of the ring.
std::optional<ColorRole> arcColorAt(const Drawing& drawing, Point point)
{
    for (const auto& item : drawing.items) {
        const auto* arc = std::get_if<ArcItem>(&item.shape);
        if (arc == nullptr) {
            continue;
        }
        const Point way{point.x - arc->centre.x, arc->centre.y - point.y};
        const double angle =
            std::fmod(std::atan2(way.x, way.y) * 180 / std::numbers::pi + 360, 360);
        if (std::abs(std::hypot(way.x, way.y) - arc->radius) < 0.1 && angle >= arc->from
            && angle < arc->from + arc->sweep) {
            return arc->stroke.color;
        }
    }
    return std::nullopt;
}

TEST(KeysBoard, PutsEachKeyOnAnArcOfTheNodeThatStoresIt)
{
    const DrawnRun run("cluster partitioning nodes=4 tokens=5 clients=2\nrun 20ms\n"
                       "request put lamp.price 1\nuntil replied within 1s\n"
                       "load rate=400/s mix=\"put:1\" keys=60 duration=300ms\nrun 400ms\n");
    const auto drawing = run.board().drawing;
    std::size_t points = 0;
    for (const auto& item : drawing.items) {
        if (const auto* point = std::get_if<EllipseItem>(&item.shape)) {
            EXPECT_EQ(arcColorAt(drawing, point->centre),
                      ownerColor(run.about, item.hitTarget.node));
            ++points;
        }
    }
    EXPECT_GT(points, 30U);
}

TEST(KeysBoard, NamesAKeyOnTheRingAndLeadsToItsWrite)
{
    const Stops stops("partitioning/where_is_a_key");
    const auto last = stops.size() - 1;
    const auto board = stops.board(last);
    EXPECT_THAT(allTexts(board.drawing),
                IsSupersetOf({"cherry", "plum", "pear", "peach", "cherry=3"}));
    const auto& cell = board.cells.at(itemSaying(board.drawing, "cherry=3").hitTarget.count);
    const auto writer = findWritingEvent(cell, *stops.recording().states, stops.text(last).at);
    EXPECT_EQ(labelOf(stops.trace(), writer, {}).text, "put cherry=3, shard version 1");
    EXPECT_EQ(stops.trace().about().nameOf(stops.trace()[writer].node), "s1");
}

TEST(KeysBoard, CountsTheKeysThatMoveAndLetsThemGlide)
{
    const Stops modulo("partitioning/a_fourth_node_modulo");
    EXPECT_THAT(keyTextsAt(modulo, "work for nothing"), Contains("s4 joins · 19 of 26 keys move"));
    EXPECT_THAT(keyTextsAt(modulo, "All moves"), Contains("s4 joins · 19 of 26 keys moved"));
    const Stops ring("partitioning/a_fourth_node_consistent");
    EXPECT_THAT(keyTextsAt(ring, "Every key that"),
                IsSupersetOf({"s4 joins", "7 of 26 keys move"}));

    const auto before = modulo.board(modulo.saying("The rule is simple")).drawing;
    const auto after = modulo.board(modulo.size() - 1).drawing;
    const auto heightIn = [](const Drawing& drawing) {
        return std::get<TextItem>(itemSaying(drawing, "k18").shape).at.y;
    };
    EXPECT_GT(heightIn(blend(before, after, 0.25)), heightIn(before) + 20);
    EXPECT_LT(heightIn(blend(before, after, 0.25)), heightIn(after) - 20);
}

TEST(KeysBoard, ShowsRangesAndTheNodesThatAScanNeeded)
{
    const Stops stops("partitioning/a_scan_of_ranges");
    const auto drawing = stops.board(stops.size() - 1).drawing;
    EXPECT_THAT(textsLevelWith(drawing, "h – q"), ElementsAre("before h", "h – q", "q and up"));
    EXPECT_THAT(textsLevelWith(drawing, "kiwi=5"), ElementsAre("s2", "kiwi=5", "owl=6"));
    EXPECT_THAT(allTexts(drawing), Contains("queried").Times(2));
    EXPECT_THAT(allTexts(drawing), Contains("the last request needed 2 of 3 nodes"));
}

TEST(KeysBoard, ShowsEachCopyOfAMovingShard)
{
    const Stops stops("partitioning/a_handover");
    EXPECT_THAT(keyTextsAt(stops, "small pieces"),
                IsSupersetOf({"owner", "a=2", "being copied", "a=1"}));
    EXPECT_THAT(keyTextsAt(stops, "Only a little"), Contains("transferred"));
    EXPECT_THAT(keyTextsAt(Stops("partitioning/a_stale_map"), "r1 still has"),
                IsSupersetOf({"a=old", "stale copy", "a=new", "r1 believes"}));
    EXPECT_THAT(keyTextsAt(Stops("partitioning/a_lost_node"), "s2 has taken over"),
                IsSupersetOf({"still claims it", "no lease"}));
}

TEST(KeysBoard, DrawsColumnsAsATableByOwner)
{
    const Stops stops("partitioning/columns");
    const auto drawing = stops.board(stops.size() - 1).drawing;
    EXPECT_THAT(textsLevelWith(drawing, "name"), ElementsAre("name", "price", "text", "stock"));
    EXPECT_THAT(textsLevelWith(drawing, "lamp"),
                ElementsAre("lamp", "Lamp", "20", "Bright and warm", "3"));
    EXPECT_THAT(textsLevelWith(drawing, "s1"), ElementsAre("s1", "s3", "s2"));
    EXPECT_EQ(stops.trace().about().nameOf(itemSaying(drawing, "Bright and warm").hitTarget.node),
              "s3");
}

TEST(KeysBoard, NamesAPopularKey)
{
    const Stops stops("partitioning/zipf_and_virtual_nodes");
    EXPECT_THAT(keyTextsAt(stops, "equally often"), Not(Contains("k1")));
    EXPECT_THAT(keyTextsAt(stops, "Zipf's law"), Contains("k1"));
}

TEST(KeysBoard, FoldsManyKeysAndNodesInEveryShapeAndSize)
{
    for (const auto* strategy : {"consistent", "modulo", "range", "column"}) {
        for (const int nodes : {2, 12}) {
            const DrawnRun run(
                fmt::format("cluster partitioning strategy={} nodes={} clients=8\nrun 20ms\n"
                            "load rate=4000/s mix=\"put:1\" keys=9000 duration=300ms\nrun 400ms\n",
                            strategy, nodes));
            for (const auto& [width, height] : {std::pair(340, 200), {470, 324}, {400, 700}}) {
                const auto drawing = run.board(width, height).drawing;
                EXPECT_THAT(diagnosticsOf(drawing, SvgMeasure()), IsEmpty())
                    << strategy << " " << nodes << " " << width;
                EXPECT_LT(drawing.items.size(), 900U) << strategy;
            }
            EXPECT_THAT(
                run.texts(),
                Contains(testing::AnyOf(StartsWith("+"), testing::HasSubstr("more cells"))));
        }
    }
}

TEST(KeysBoard, NeedsOnlyTheFacetAndSaysWhatIsUnknown)
{
    DrawnRun run("cluster partitioning strategy=modulo slots=4 nodes=2\nrun 20ms\n"
                 "request put apple 1\nuntil replied within 1s\n");
    run.about.card.pictures = {};
    EXPECT_THAT(run.texts(), IsSupersetOf({"s1", "s2", "50 %"}));
    EXPECT_THAT(run.texts(), Not(Contains("apple")));
    for (auto& node : run.state.nodes) {
        node.state = {};
    }
    EXPECT_THAT(run.texts(), IsSupersetOf({"no node reports the key owners", "?"}));
}

TEST(KeysBoard, SurvivesACardWhosePathsLeadToOtherKinds)
{
    for (const auto* strategy : {"consistent", "range", "column"}) {
        DrawnRun run(fmt::format("cluster partitioning strategy={}\nrun 20ms\n"
                                 "request put a.name 1\nuntil replied within 1s\n",
                                 strategy));
        const auto card = boardsOf(run.about).at(0);
        for (std::size_t i = 0; i < card.fields.size(); ++i) {
            for (const auto* path : {"", "role", "loads", "holdings", "places", "places.*.x"}) {
                run.about.card.pictures.boards = {card};
                run.about.card.pictures.boards[0].fields[i].path = path;
                EXPECT_THAT(run.texts(), Contains("Keys"));
            }
        }
    }
}

TEST(PartitioningMessages, SayWhyAStoreRefuses)
{
    const DrawnRun run(
        "cluster partitioning strategy=range bounds=\"m\" nodes=2 lease=200ms clients=2\n"
        "run 150ms\nrequest move 1 s2 from c2\nrun 100ms\nrequest get a from c1\nrun 50ms\n"
        "cut s2 map\nrun 300ms\nrequest get a from c1\nrun 20ms\n");
    EXPECT_THAT(run.refusals(),
                ElementsAre("refused: it has no lease", "refused: the keys have moved to s2"));
}

TEST(KeysBoard, LeadsFromTheNewestKeyToTheTokenOfItsOwner)
{
    const Stops stops("partitioning/where_is_a_key");
    const auto arrowsAt = [&](const char* words) {
        std::vector<ColorRole> colors;
        for (const auto& item : stops.board(stops.saying(words)).drawing.items) {
            if (const auto* line = std::get_if<LineItem>(&item.shape);
                line != nullptr && line->arrow) {
                colors.push_back(line->stroke.color);
            }
        }
        return colors;
    };
    EXPECT_THAT(arrowsAt("called tokens"), testing::IsEmpty());
    EXPECT_THAT(arrowsAt("only this node: s1"), testing::ElementsAre(ColorRole::Owner0));
}

} // namespace
} // namespace lightcone::render
