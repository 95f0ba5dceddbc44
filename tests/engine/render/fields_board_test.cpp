#include "engine/render/boards/board.h"
#include "engine/trace/logged.h"
#include "engine/trace/origins.h"
#include "tests/engine/render/sample.h"

#include <gmock/gmock.h>

namespace lightcone::render {
namespace {

struct StateOfALog
{
    sample::Role role = sample::Role::Follower;
    std::optional<std::uint64_t> term{};
};
BOOST_DESCRIBE_STRUCT(StateOfALog, (), (role, term))

class FieldsBoard : public testing::Test
{
protected:
    void begin(std::uint32_t nodes)
    {
        about = sample::about(nodes);
        about.card.state = describe::shapeOf<StateOfALog>();
        about.origin = trace::importedOrigin;
        for (const auto& member : about.members) {
            auto& node = state.nodes.emplace_back();
            node.id = member.id;
            node.life = trace::Life::Up;
            node.state = describe::toValue(StateOfALog{});
        }
    }

    [[nodiscard]] Board drawn() const
    {
        TopologyOptions options;
        options.width = 400;
        options.height = 260;
        return drawBoard(about, state, nullptr, options, sample::FixedMeasure());
    }

    [[nodiscard]] std::vector<std::string> texts() const
    {
        std::vector<std::string> all;
        for (const auto& item : drawn().drawing.items) {
            if (const auto* text = std::get_if<TextItem>(&item.shape)) {
                all.push_back(text->text);
            }
        }
        return all;
    }

    trace::RunInfo about;
    trace::ClusterState state;
};

TEST_F(FieldsBoard, ShowsWhatALogHasSetAndNothingElse)
{
    begin(3);
    state.nodes[1].state = describe::toValue(StateOfALog{sample::Role::Leader, 17});
    EXPECT_THAT(texts(), testing::IsSupersetOf({"n1", "n3", "role", "term", "leader", "17"}));
    EXPECT_EQ(std::ranges::count(texts(), "?"), 2);
    const auto term = drawn().cells.back();
    EXPECT_EQ(term.node, NodeId(2));
    EXPECT_NE(term.read(state.nodes[1].state), term.read(state.nodes[0].state));
}

TEST_F(FieldsBoard, CountsTheNodesThatDoNotFit)
{
    begin(30);
    EXPECT_THAT(texts(), testing::Contains(testing::EndsWith("more nodes")));
}

TEST_F(FieldsBoard, IsOnlyForImportedRuns)
{
    begin(3);
    about.origin = "simulated";
    EXPECT_TRUE(boardsOf(about).empty());
}

} // namespace
} // namespace lightcone::render
