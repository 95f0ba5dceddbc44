#include "engine/render/drawing/fitting.h"
#include "engine/render/topology/topology.h"
#include "tests/engine/render/cluster.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <string>
#include <vector>

/// The topology fills the room that it has, and can be zoomed.
namespace lightcone::render {
namespace {

using namespace std::chrono_literals;
using sample::FixedMeasure;

TopologyOptions filling(double width, double height)
{
    TopologyOptions options;
    options.width = width;
    options.height = height;
    options.now = Instant(437ms);
    options.scale = 0;
    return options;
}

/// The size of a text on a node's card; 0 if it is not there.
double sizeOf(const TopologyOptions& options, const std::string& expected)
{
    const auto drawing =
        drawTopology(sample::about(5), sample::cluster(), nullptr, options, FixedMeasure());
    for (const auto& item : drawing.items) {
        const auto* text = std::get_if<TextItem>(&item.shape);
        if (text != nullptr && text->text == expected) {
            return text->size;
        }
    }
    return 0;
}

TEST(TopologySize, CardsAndTypeGrowWithTheRoom)
{
    const double small = sizeOf(filling(1000, 420), "n1");
    const double large = sizeOf(filling(2400, 1000), "n1");
    EXPECT_GE(small, 13);
    EXPECT_GE(large, 1.8 * small);
    EXPECT_LE(sizeOf(filling(9000, 9000), "n1"), 15 * 2.51) << "but not without limit";
}

TEST(TopologySize, CardsStayInThePictureAndApartAtEverySize)
{
    for (const double width : {520.0, 760.0, 1090.0, 1680.0, 2560.0}) {
        for (const double height : {220.0, 340.0, 600.0, 1300.0}) {
            const auto layout =
                layOutNodes(sample::about(5), sample::cluster(), filling(width, height));
            for (const auto& [node, rect] : layout.nodes) {
                EXPECT_GE(rect.x, 0) << width << "x" << height;
                EXPECT_GE(rect.y, 0) << width << "x" << height;
                EXPECT_LE(rect.x + rect.width, width) << width << "x" << height;
                EXPECT_LE(rect.y + rect.height, height) << width << "x" << height;
                for (const auto& [other, otherRect] : layout.nodes) {
                    EXPECT_FALSE(node < other && rect.overlaps(otherRect))
                        << width << "x" << height;
                }
            }
        }
    }
}

TEST(TopologySize, AGivenScaleIsKept)
{
    auto options = filling(1400, 900);
    options.scale = 1.5;
    EXPECT_DOUBLE_EQ(sizeOf(options, "n1"), 15 * 1.5);
    EXPECT_DOUBLE_EQ(layOutNodes(sample::about(5), sample::cluster(), options).scale, 1.5);
}

TEST(TopologySize, DraggedCardsKeepTheirShareOfThePicture)
{
    for (const double width : {800.0, 2000.0}) {
        auto options = filling(width, 900);
        options.positions = {{NodeId(2), {0.25, 0.5}}};
        const auto centre =
            layOutNodes(sample::about(5), sample::cluster(), options).nodes.at(NodeId(2)).centre();
        EXPECT_NEAR(centre.x, 0.25 * width, 1);
        EXPECT_NEAR(centre.y, 450, 1);
    }
}

TEST(TopologyZoom, KeepsThePointUnderThePointer)
{
    const Point at{700, 100};
    const render::Zoom whole;
    const auto closer = whole.zoomedAround(at, 2, 1000, 400);
    EXPECT_DOUBLE_EQ(closer.factor, 2);
    const auto before = whole.toPicture(at, 1000, 400);
    const auto after = closer.toPicture(at, 1000, 400);
    EXPECT_NEAR(before.x, after.x, 1e-9);
    EXPECT_NEAR(before.y, after.y, 1e-9);
    const auto back = closer.toViewport(after, 1000, 400);
    EXPECT_NEAR(back.x, at.x, 1e-9);
    EXPECT_NEAR(back.y, at.y, 1e-9);
}

TEST(TopologyZoom, NeverShowsMoreThanThePicture)
{
    const auto far = render::Zoom{}.zoomedAround({0, 0}, 0.1, 1000, 400);
    EXPECT_EQ(far, render::Zoom{});
    const auto close = render::Zoom{}.zoomedAround({0, 0}, 1000, 1000, 400);
    EXPECT_EQ(close.factor, render::Zoom::maxFactor);
    const auto pushed =
        render::Zoom{}.zoomedAround({500, 200}, 2, 1000, 400).moved({9000, 9000}, 1000, 400);
    EXPECT_NEAR(pushed.toPicture({0, 0}, 1000, 400).x, 0, 1e-9);
    EXPECT_NEAR(pushed.toPicture({0, 0}, 1000, 400).y, 0, 1e-9);
}

TEST(TopologyZoom, EnlargesThePictureAroundItsCentre)
{
    auto options = filling(1000, 420);
    const auto before = layOutNodes(sample::about(5), sample::cluster(), options);
    options.zoom = {2, {0.5, 0.5}};
    const auto after = layOutNodes(sample::about(5), sample::cluster(), options);
    for (const auto& [node, rect] : before.nodes) {
        const auto& larger = after.nodes.at(node);
        EXPECT_NEAR(larger.width, 2 * rect.width, 1e-9);
        EXPECT_NEAR(larger.centre().x - 500, 2 * (rect.centre().x - 500), 1e-9);
        EXPECT_NEAR(larger.centre().y - 210, 2 * (rect.centre().y - 210), 1e-9);
    }
}

/// A leader's messages to all others are on their way for a second: sixty frames.
TEST(TopologySize, TheLabelOfABroadcastMovesSmoothly)
{
    auto state = sample::cluster();
    state.links.clear();
    state.flights.clear();
    for (const std::uint32_t to : {1, 2, 3, 5}) {
        trace::InFlightMessage flight;
        flight.message = EventId(to);
        flight.from = NodeId(4);
        flight.to = NodeId(to);
        flight.payload = node::makePayload(sample::Message(sample::Copy{3}));
        flight.sent = Instant(400ms);
        flight.due = Instant(460ms);
        state.flights.push_back(flight);
    }
    for (const auto& [width, height] : {std::pair(760.0, 300.0), std::pair(1300.0, 520.0)}) {
        std::map<EventId, Point> before;
        double farthest = 0;
        for (int frame = 0; frame <= 60; ++frame) {
            auto options = filling(width, height);
            options.now = Instant(400ms) + Duration(1ms) * frame;
            std::map<EventId, Point> places;
            const auto drawing =
                drawTopology(sample::about(5), state, nullptr, options, FixedMeasure());
            for (const auto& item : drawing.items) {
                const auto* text = std::get_if<TextItem>(&item.shape);
                if (text != nullptr && item.hitTarget.kind == HitTarget::Kind::Flight) {
                    places[item.hitTarget.event] = text->at;
                }
            }
            EXPECT_EQ(places.size(), 1U) << frame;
            for (const auto& [message, at] : before) {
                const auto now = places.find(message);
                if (now != places.end()) {
                    farthest =
                        std::max(farthest, std::hypot(now->second.x - at.x, now->second.y - at.y));
                }
            }
            before = places;
        }
        EXPECT_LT(farthest, width / 200) << "of " << width;
    }
}

/// Labels of messages and links, lost or on their way, at three sizes of the picture.
TEST(TopologySize, NoLabelLiesOnACard)
{
    sample::Author author(5);
    const auto payload = node::makePayload(sample::Message(sample::Ask{3}));
    auto state = sample::cluster();
    for (std::uint32_t to = 1; to <= 5; ++to) {
        if (to != 4) {
            const auto send =
                author.put(410ms, NodeId(4), trace::Kind::Send, {}, NodeId(to), 0, payload);
            author.put(430ms, NodeId(4), trace::Kind::Drop, send, NodeId(to),
                       static_cast<std::uint8_t>(to % 3), payload);
        }
    }
    state.event = EventId(author.size());
    state.links.push_back({NodeId(1), NodeId(5), false, "latency 50ms"});
    state.links.push_back({NodeId(3), NodeId(5), false, "loss 20%"});
    const FixedMeasure measure;
    for (const auto& [width, height] :
         {std::pair(760.0, 240.0), std::pair(1090.0, 420.0), std::pair(2200.0, 900.0)}) {
        for (int step = 0; step < 10; ++step) {
            auto options = filling(width, height);
            options.now = Instant(431ms) + Duration(2ms) * step;
            options.lostMessageLifetime = 25ms;
            const auto layout = layOutNodes(sample::about(5), state, options);
            const auto drawing =
                drawTopology(sample::about(5), state, author.trace().get(), options, measure);
            for (const auto& item : drawing.items) {
                const auto* text = std::get_if<TextItem>(&item.shape);
                if (text == nullptr || item.hitTarget.kind == HitTarget::Kind::Node) {
                    continue;
                }
                const auto label = textBounds(measure, *text);
                for (const auto& [node, card] : layout.nodes) {
                    EXPECT_FALSE(label.overlaps(card))
                        << text->text << " on " << node.value << " at " << width << ", " << step;
                }
            }
        }
    }
}

} // namespace
} // namespace lightcone::render
