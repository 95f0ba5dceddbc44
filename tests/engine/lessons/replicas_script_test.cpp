#include "tests/engine/lessons/stops.h"

namespace lightcone::render {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::IsSupersetOf;
using testing::Not;

/// The texts in the cells of a replica's box, from the top.
std::vector<std::string> replicaBox(const Board& board, std::uint32_t node)
{
    std::vector<std::string> texts;
    for (const auto& item : board.drawing.items) {
        const auto* text = std::get_if<TextItem>(&item.shape);
        if (text != nullptr && item.hitTarget.kind == HitTarget::Kind::Cell
            && item.hitTarget.node == NodeId(node)) {
            texts.push_back(text->text);
        }
    }
    return texts;
}

std::vector<std::string> replicaOrder(const Board& board)
{
    std::vector<std::string> names;
    for (const auto& item : board.drawing.items) {
        const auto* text = std::get_if<TextItem>(&item.shape);
        if (text != nullptr && item.hitTarget.kind == HitTarget::Kind::Node
            && text->face == Typeface::UiBold) {
            names.push_back(text->text);
        }
    }
    return names;
}

auto replicaArrows(const Board& board)
{
    return std::ranges::count_if(board.drawing.items, [](const DrawingItem& item) {
        const auto* line = std::get_if<LineItem>(&item.shape);
        return line != nullptr && line->arrow;
    });
}

Board replicasSaying(const std::string& lesson, std::string_view part)
{
    const Stops stops("replication/" + lesson);
    return stops.board(stops.saying(part));
}

/// The board of a card that names only the meanings given.
Board replicasOfCard(const Stops& stops, std::vector<node::FieldCard> fields,
                     const trace::ClusterState& state)
{
    auto about = stops.trace().about();
    about.card.pictures.boards = {{"replicas", "", std::move(fields)}};
    return drawBoard(about, state, &stops.trace(), stops.options(0, stops.places().board),
                     SvgMeasure());
}

TEST(ReplicasBoard, ShowsEachCopysValueAndLag)
{
    const auto board = replicasSaying("the_primary_dies_async", "n1 has the only copy");
    EXPECT_THAT(replicaOrder(board), ElementsAre("n1", "n2", "n3"));
    EXPECT_THAT(replicaBox(board, 1), ElementsAre("2"));
    EXPECT_THAT(replicaBox(board, 2), ElementsAre("stale", "1"));
    EXPECT_THAT(allTexts(board.drawing), Contains("1 write behind").Times(2));
    EXPECT_THAT(allTexts(board.drawing), Contains("x=2 is on 1 of 3 disks"));
    EXPECT_EQ(replicaArrows(board), 2);
}

TEST(ReplicasBoard, ShowsAWriteThatTheNewPrimaryLacksAndItsLoss)
{
    EXPECT_THAT(allTexts(replicasSaying("the_primary_dies_async", "never heard of x=2").drawing),
                IsSupersetOf({"differs", "n1 has diverged"}));
    EXPECT_THAT(allTexts(replicasSaying("the_primary_dies_async", "counts one lost").drawing),
                Contains("acknowledged writes lost: 1"));
}

TEST(ReplicasBoard, ShowsAChainInItsOrder)
{
    const auto broken = replicasSaying("a_dead_middle", "has just crashed");
    EXPECT_THAT(replicaBox(broken, 1), ElementsAre("1 → 2"));
    EXPECT_THAT(allTexts(broken.drawing), IsSupersetOf({"waits for n2", "lost in the crash"}));
    EXPECT_EQ(replicaArrows(replicasSaying("a_dead_middle", "two nodes now")), 1);
    const auto repaired = replicasSaying("a_dead_middle", "three nodes again");
    EXPECT_THAT(replicaOrder(repaired), ElementsAre("n1", "n3", "n2"));
    EXPECT_EQ(replicaArrows(repaired), 2);
}

TEST(ReplicasBoard, ShowsSiblingsWithTheirVersions)
{
    const auto board = replicasSaying("a_shopping_cart", "gets both versions");
    EXPECT_THAT(replicaBox(board, 1), ElementsAre("tea+milk", "tea+eggs"));
    EXPECT_THAT(allTexts(board.drawing),
                IsSupersetOf({"n1 #2", "n2 #1", "concurrent versions of cart"}));
}

TEST(ReplicasBoard, ShowsAHintAndTheOldVersionOfItsOwner)
{
    const auto board = replicasSaying("hinted_handoff", "Three nodes have a=2");
    EXPECT_THAT(replicaBox(board, 2), ElementsAre("stale", "1"));
    EXPECT_THAT(replicaBox(board, 3), ElementsAre("2"));
    EXPECT_THAT(replicaBox(board, 4), IsEmpty());
    EXPECT_THAT(allTexts(board.drawing), IsSupersetOf({"kept for n2", "a is stale on n2"}));
}

TEST(ReplicasBoard, ShowsAReadThatLacksItsQuorum)
{
    EXPECT_THAT(allTexts(replicasSaying("quorums_that_meet", "needs a second answer").drawing),
                IsSupersetOf({"n3 has 1 of 2 responses", "quorums: write 2, read 2"}));
}

TEST(ReplicasBoard, ShowsTimestampsAndAWrongClock)
{
    EXPECT_THAT(allTexts(replicasSaying("a_clock_eats_a_write", "This safety costs").drawing),
                IsSupersetOf({"602.000001 ms", "clock -400 ms"}));
}

TEST(ReplicasBoard, CellsLeadToTheStepsThatWroteThem)
{
    const Stops stops("replication/hinted_handoff");
    const auto stop = stops.saying("Three nodes have a=2");
    std::map<std::uint32_t, EventId> writers;
    for (const auto& cell : stops.board(stop).cells) {
        const auto writer = findWritingEvent(cell, *stops.recording().states, stops.text(stop).at);
        EXPECT_EQ(stops.trace()[writer].node, cell.node);
        writers[cell.node.value] = writer;
    }
    ASSERT_EQ(writers.size(), 4U);
    EXPECT_LT(writers[2], stops.text(0).at); // the old value
    EXPECT_GT(writers[5], stops.text(0).at);
    EXPECT_GT(writers[3], writers[5]); // the stand-in is asked later
}

TEST(ReplicasBoard, FoldsManyKeysAndKeepsTheNewest)
{
    const Stops stops("paxos/a_replica_catches_up");
    const auto board =
        replicasOfCard(stops, {{"store", "store"}}, stops.state(stops.saying("Eleven commands")));
    EXPECT_THAT(allTexts(board.drawing), Contains(HasSubstr("4 more keys")));
    EXPECT_THAT(allTexts(board.drawing), IsSupersetOf({"l", "11 entries behind"})); // in a snapshot
    EXPECT_THAT(diagnosticsOf(board.drawing, SvgMeasure()), IsEmpty());
}

TEST(ReplicasBoard, NeedsOnlyAStore)
{
    const Stops stops("two_phase_commit/a_commit");
    const auto board = replicasOfCard(stops, {}, stops.state(stops.size() - 1));
    EXPECT_GE(board.cells.size(), 2U);
    EXPECT_THAT(allTexts(board.drawing), Not(Contains("stale")));
    EXPECT_THAT(diagnosticsOf(board.drawing, SvgMeasure()), IsEmpty());
}

TEST(ReplicasBoard, DrawsAStateThatTheSourceDoesNotTellAsUnknown)
{
    const Stops stops("replication/quorums_that_meet");
    auto state = stops.state(stops.size() - 1);
    state.nodes[1].state = {};
    const auto board = replicasOfCard(stops, {{"store", "versions"}, {"version", "v"}}, state);
    EXPECT_THAT(allTexts(board.drawing), Contains("?").Times(1));
}

TEST(ReplicasBoard, SurvivesACardWhosePathsLeadToOtherKinds)
{
    const Stops stops("replication/hinted_handoff");
    for (const char* path : {"role", "members", "versions", "issued", "callers", "0", "value"}) {
        for (const char* store : {"versions", "callers", path}) {
            std::vector<node::FieldCard> fields{{"store", store}};
            for (const char* meaning : {"version", "hints", "hintKey", "hintOwner", "dot", "time",
                                        "seenUpTo", "order", "log", "operations", "lagTime"}) {
                fields.push_back({meaning, path});
            }
            EXPECT_THAT(replicaOrder(replicasOfCard(stops, fields, stops.state(2))),
                        testing::SizeIs(5))
                << path;
        }
    }
}

} // namespace
} // namespace lightcone::render
