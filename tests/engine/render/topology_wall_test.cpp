#include "engine/render/drawing/staging.h"
#include "engine/render/topology/topology.h"
#include "tests/engine/render/cluster.h"
#include "tests/support/layout_defects.h"

#include <gmock/gmock.h>

#include <algorithm>
#include <vector>

/// A partition is a wall with two sides.
namespace lightcone::render {
namespace {

class PartitionWall : public testing::Test
{
protected:
    /// Node i + 1 is on the side sides[i].
    void split(const std::vector<int>& sides)
    {
        const auto count = static_cast<std::uint32_t>(sides.size());
        about = sample::about(count);
        state = sample::cluster(count);
        state.links.clear();
        state.flights.clear();
        for (std::uint32_t a = 0; a < count; ++a) {
            for (std::uint32_t b = 0; b < count; ++b) {
                if (sides[a] != sides[b]) {
                    state.links.push_back({NodeId(a + 1), NodeId(b + 1), true});
                }
            }
        }
        draw();
    }

    void draw()
    {
        options.foldsEqual = false;
        layout = layOutNodes(about, state, options);
        drawing = drawTopology(about, state, nullptr, options, sample::FixedMeasure());
    }

    [[nodiscard]] std::vector<Point> wall() const
    {
        std::vector<Point> points;
        for (const auto& item : drawing.items) {
            const auto* path = std::get_if<PathItem>(&item.shape);
            if (path != nullptr && item.hitTarget.kind == HitTarget::Kind::Wall) {
                points.insert(points.end(), path->points.begin(), path->points.end());
            }
        }
        return points;
    }

    /// The tint behind a card; Panel if it has none.
    [[nodiscard]] ColorRole tintOf(NodeId node) const
    {
        const auto at = layout.find(node)->centre();
        auto tint = ColorRole::Panel;
        for (const auto& item : drawing.items) {
            const auto* area = std::get_if<PathItem>(&item.shape);
            bool inside = false;
            for (std::size_t i = 0; area != nullptr && area->filled && i < area->points.size();
                 ++i) {
                const auto& a = area->points[i];
                const auto& b = area->points[(i + 1) % area->points.size()];
                inside ^= (a.y > at.y) != (b.y > at.y)
                    && at.x < a.x + (b.x - a.x) * (at.y - a.y) / (b.y - a.y);
            }
            tint = inside ? area->fill.color : tint;
        }
        return tint;
    }

    [[nodiscard]] std::ptrdiff_t scissors() const
    {
        return std::ranges::count_if(drawing.items, [](const DrawingItem& item) {
            const auto* mark = std::get_if<IconItem>(&item.shape);
            return mark != nullptr && mark->icon == IconKind::Cut;
        });
    }

    void expectSides(const std::vector<int>& sides)
    {
        SCOPED_TRACE(testing::PrintToString(sides));
        split(sides);
        const auto points = wall();
        ASSERT_FALSE(points.empty());
        EXPECT_EQ(scissors(), 0);
        for (const auto& [node, card] : layout.nodes) {
            EXPECT_TRUE(std::ranges::none_of(
                points, [inner = card](Point point) { return inner.contains(point); }));
            for (const auto& [other, otherCard] : layout.nodes) {
                EXPECT_EQ(tintOf(node) == tintOf(other),
                          sides[node.value - 1] == sides[other.value - 1]);
            }
        }
    }

    TopologyOptions options{460, 340};
    trace::RunInfo about;
    trace::ClusterState state;
    TopologyLayout layout;
    Drawing drawing;
};

TEST_F(PartitionWall, PartsAnyTwoSidesAndTouchesNoCard)
{
    for (int bits = 1; bits < 16; ++bits) {
        expectSides({0, bits & 1, (bits >> 1) & 1, (bits >> 2) & 1, (bits >> 3) & 1});
    }
    expectSides({0, 1, 0, 1, 0, 1, 0});
}

TEST_F(PartitionWall, PartsThreeSides)
{
    expectSides({0, 1, 2, 0, 1});
}

TEST_F(PartitionWall, AClientSaysWhichSideItReaches)
{
    split({0, 0, 0, 1, 1});
    EXPECT_THAT(allTexts(drawing), testing::Each(testing::Not(testing::StartsWith("reaches"))));
    for (const std::uint32_t node : {1, 2, 3}) {
        state.links.push_back({clientId(1), NodeId(node), true});
        state.links.push_back({NodeId(node), clientId(1), true});
    }
    draw();
    EXPECT_THAT(allTexts(drawing), testing::Contains("reaches only n4 n5"));
    EXPECT_EQ(scissors(), 0);
}

TEST_F(PartitionWall, InALessonAClientStandsOnTheSideThatItReaches)
{
    for (const auto& [width, height] : {std::pair(460.0, 340.0), {930.0, 340.0}, {600.0, 460.0}}) {
        options = {width, height};
        options.vocabulary.staging = std::make_shared<Staging>();
        for (int bits = 1; bits < 31; ++bits) {
            SCOPED_TRACE(testing::PrintToString(std::pair(width, bits)));
            std::vector<int> sides;
            for (int node = 0; node < 5; ++node) {
                sides.push_back((bits >> node) & 1);
            }
            split(sides);
            const auto members = layout.nodes;
            for (std::uint32_t node = 1; node <= 5; ++node) {
                if (sides[node - 1] != sides[0]) {
                    state.links.push_back({clientId(1), NodeId(node), true});
                    state.links.push_back({NodeId(node), clientId(1), true});
                }
            }
            draw();
            const auto client = layout.clients.at(clientId(1));
            EXPECT_EQ(tintOf(clientId(1)), tintOf(NodeId(1)));
            EXPECT_TRUE(
                std::ranges::none_of(wall(), [&](Point point) { return client.contains(point); }));
            EXPECT_EQ(layout.nodes, members);
            for (const auto& [node, card] : layout.nodes) {
                EXPECT_FALSE(card.overlaps(client));
            }
        }
    }
}

TEST_F(PartitionWall, IsNotThereWhileOneDirectionOfOneLinkWorks)
{
    split({0, 0, 0, 1, 1});
    state.links.pop_back();
    draw();
    EXPECT_TRUE(wall().empty());
    EXPECT_EQ(scissors(), 6);
}

TEST_F(PartitionWall, CanBePointedAtAndThenSaysWhatAClickDoes)
{
    split({0, 0, 0, 1, 1});
    EXPECT_THAT(allTexts(drawing), testing::Contains("partition"));
    options.hovered = drawing.hitTest(wall()[wall().size() / 2]);
    EXPECT_EQ(options.hovered.kind, HitTarget::Kind::Wall);
    draw();
    EXPECT_THAT(allTexts(drawing), testing::Contains("click to heal"));
}

} // namespace
} // namespace lightcone::render
