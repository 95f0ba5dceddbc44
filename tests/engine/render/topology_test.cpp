#include "engine/describe/described.h"
#include "engine/render/drawing/label.h"
#include "engine/render/topology/topology.h"
#include "tests/engine/render/cluster.h"
#include "tests/support/layout_defects.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdint>
#include <iterator>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

namespace lightcone::render {

namespace {

using namespace std::chrono_literals;
using sample::FixedMeasure;

TopologyOptions sized(double width, double height)
{
    TopologyOptions options;
    options.width = width;
    options.height = height;
    options.now = Instant(437ms);
    options.foldsEqual = false;
    return options;
}

struct Pane
{
    double width;
    double height;
};

class Sizes : public testing::TestWithParam<std::tuple<node::Layout, Pane>>
{
};

TEST_P(Sizes, ThreeToFiftyCardsNeitherOverlapNorLeaveThePicture)
{
    const auto [layoutKind, pane] = GetParam();
    for (std::uint32_t count = 3; count <= 50; ++count) {
        auto about = sample::about(count);
        about.card.layout = layoutKind;
        for (auto& member : about.members) {
            member.tier = member.id.value % 3;
        }
        const auto options = sized(pane.width, pane.height);
        const auto layout = layOutNodes(about, sample::cluster(count), options);
        ASSERT_EQ(layout.nodes.size(), count);
        for (const auto& [node, rect] : layout.nodes) {
            EXPECT_GE(rect.x, 0) << count;
            EXPECT_GE(rect.y, 0) << count;
            EXPECT_LE(rect.x + rect.width, pane.width) << count;
            EXPECT_LE(rect.y + rect.height, pane.height) << count;
            for (const auto& [other, otherRect] : layout.nodes) {
                EXPECT_FALSE(node < other && rect.overlaps(otherRect))
                    << node.value << " on " << other.value << " of " << count;
            }
        }
    }
}
INSTANTIATE_TEST_SUITE_P(All, Sizes,
                         testing::Combine(testing::Values(node::Layout::Ring, node::Layout::Tiers),
                                          testing::Values(Pane{1280, 800}, Pane{2560, 1440},
                                                          Pane{880, 340})));

TEST(Topology, FewNodesGetLargeCardsAndManySmallOnes)
{
    const auto sizeOf = [](std::uint32_t count) {
        return layOutNodes(sample::about(count), sample::cluster(count), sized(1090, 420)).size;
    };
    EXPECT_EQ(sizeOf(5), CardSize::Large);
    bool medium = false;
    for (std::uint32_t count = 6; count <= 50; ++count) {
        EXPECT_LE(sizeOf(count - 1), sizeOf(count)) << count;
        medium = medium || sizeOf(count) == CardSize::Medium;
    }
    EXPECT_TRUE(medium);
    EXPECT_EQ(sizeOf(50), CardSize::Small);
}

TEST(Topology, TiersAreRowsOrInAWidePictureColumns)
{
    auto about = sample::about(6);
    for (auto& member : about.members) {
        member.tier = member.id == NodeId(1) ? 0 : 1;
    }
    const auto rows = layOutNodes(about, sample::cluster(6), sized(460, 340));
    EXPECT_EQ(rows.size, CardSize::Large);
    EXPECT_LT(rows.clients.at(clientId(1)).y, rows.nodes.at(NodeId(1)).y);
    EXPECT_LT(rows.nodes.at(NodeId(1)).y, rows.nodes.at(NodeId(2)).y);
    const auto columns = layOutNodes(about, sample::cluster(6), sized(1000, 440));
    EXPECT_LT(columns.clients.at(clientId(1)).x, columns.nodes.at(NodeId(1)).x);
    EXPECT_LT(columns.nodes.at(NodeId(1)).x, columns.nodes.at(NodeId(2)).x);
}

TEST(Topology, NoNodeMovesWhenASpareStartsOrClientsCome)
{
    auto about = sample::about(5);
    about.clients.clear();
    about.members[4].spare = true;
    auto state = sample::cluster();
    state.nodes[4].life = trace::Life::NotStarted;
    const auto before = layOutNodes(about, state, sized(460, 340));
    ASSERT_EQ(before.nodes.size(), 5U);
    state.nodes[4].life = trace::Life::Up;
    for (std::uint32_t client = 1; client < 10; ++client) {
        state.nodes.push_back({clientId(client)});
        const auto after = layOutNodes(about, state, sized(460, 340));
        for (const auto& [node, rect] : after.nodes) {
            const auto& old = before.nodes.at(node);
            EXPECT_EQ(std::tie(rect.x, rect.y, rect.width), std::tie(old.x, old.y, old.width));
            EXPECT_FALSE(rect.overlaps(after.clients.at(clientId(client))));
        }
    }
}

bool hasText(const Drawing& drawing, const std::string& expected, NodeId node = {})
{
    return std::ranges::any_of(drawing.items, [&](const DrawingItem& item) {
        const auto* text = std::get_if<TextItem>(&item.shape);
        return text != nullptr && text->text == expected && (!node || item.hitTarget.node == node);
    });
}

TEST(Topology, CardShowsNameRoleAndEpochButNoLog)
{
    const auto drawing =
        drawTopology(sample::about(5), sample::cluster(), nullptr, sized(460, 340), FixedMeasure());
    EXPECT_TRUE(hasText(drawing, "n4", NodeId(4)));
    EXPECT_TRUE(hasText(drawing, "candidate", NodeId(4)));
    EXPECT_TRUE(hasText(drawing, "term 3", NodeId(4)));
    EXPECT_TRUE(hasText(drawing, "term 2", NodeId(2)));
    EXPECT_FALSE(hasText(drawing, "x=1"));
    EXPECT_TRUE(hasText(drawing, "crashed", NodeId(1)));
    EXPECT_FALSE(hasText(drawing, "follower", NodeId(1)));
}

std::set<NodeId> nodesWithATimer(const Drawing& drawing)
{
    std::set<NodeId> nodes;
    for (const auto& item : drawing.items) {
        if (item.key != 0 && item.hitTarget.kind == HitTarget::Kind::Node) {
            nodes.insert(item.hitTarget.node);
        }
    }
    return nodes;
}

TEST(Topology, TheProtocolsCardChoosesRoleEpochFactAndTimer)
{
    auto about = sample::about(5);
    auto& pictures = about.card.pictures;
    pictures.roles = {{"follower", "term=2", "laggard"}};
    pictures.fields = {{"term", "term=2", ""}, {"timer.election", "role=candidate", "election"}};
    pictures.facts = {{"", "votes", "{votes.size} vote, and that one is its own"},
                      {"", "term=3", "is current"}};
    auto options = sized(460, 340);
    const auto drawing = drawTopology(about, sample::cluster(), nullptr, options, FixedMeasure());
    EXPECT_TRUE(hasText(drawing, "laggard", NodeId(2)));
    EXPECT_FALSE(hasText(drawing, "term 2"));
    EXPECT_TRUE(hasText(drawing, "1 vote", NodeId(4))) << "the short form, for lack of room";
    EXPECT_FALSE(hasText(drawing, "is current", NodeId(4))) << "one fact at most";
    EXPECT_TRUE(hasText(drawing, "is current", NodeId(3)));
    EXPECT_FALSE(hasText(drawing, "is current", NodeId(1))) << "it has crashed";
    EXPECT_EQ(nodesWithATimer(drawing), std::set{NodeId(4)});
    options.coveredFields = {"votes"};
    EXPECT_FALSE(hasText(drawTopology(about, sample::cluster(), nullptr, options, FixedMeasure()),
                         "1 vote"));
}

TEST(Topology, CardMarksFaultsOfDiskAndClock)
{
    auto state = sample::cluster();
    state.nodes[1].disk = "full";
    state.nodes[1].clockRate = 1.1;
    state.nodes[2].clockOffset = -100ms;
    const auto drawing =
        drawTopology(sample::about(5), state, nullptr, sized(900, 600), FixedMeasure());
    EXPECT_TRUE(hasText(drawing, "full", NodeId(2)));
    EXPECT_TRUE(hasText(drawing, "×1.1", NodeId(2)));
    EXPECT_TRUE(hasText(drawing, "−100 ms", NodeId(3)));
}

TEST(Topology, CardSpeaksTheLanguageOfItsWords)
{
    auto options = sized(1000, 420);
    auto phrases = std::make_shared<language::Phrases>();
    ASSERT_TRUE(phrases->add("candidate\n= 候选者\nslow {}\n= 变慢 {}\nlatency {}\n= 延迟 {}\n"));
    options.vocabulary.phrases = phrases;
    auto state = sample::cluster();
    state.nodes[1].disk = "slow 90ms";
    for (auto& link : state.links) {
        link.cut = false;
        link.model = "latency 40ms";
    }
    const auto drawing = drawTopology(sample::about(5), state, nullptr, options, FixedMeasure());
    EXPECT_TRUE(hasText(drawing, "候选者", NodeId(4)));
    EXPECT_TRUE(hasText(drawing, "follower", NodeId(3))) << "without a translation";
    EXPECT_TRUE(hasText(drawing, "变慢 90ms", NodeId(2)));
    EXPECT_TRUE(hasText(drawing, "延迟 40ms")) << "once, although both directions have it";
}

struct Link
{
    std::uint64_t epoch = 0;
    std::vector<NodeId> behindEachOther{};
    std::vector<std::uint64_t> log{};
    std::map<std::string, std::uint64_t> keys{};
    std::uint64_t split = 0;
    std::uint64_t quiet = 0;
};
BOOST_DESCRIBE_STRUCT(Link, (), (epoch, behindEachOther, log, keys, split, quiet))
constexpr auto facets(describe::Tag<Link>)
{
    using describe::Facet;
    using describe::FieldFacet;
    return std::array{
        FieldFacet{"epoch", Facet::Epoch}, FieldFacet{"behindEachOther", Facet::Order},
        FieldFacet{"log", Facet::Log},     FieldFacet{"keys", Facet::Level},
        FieldFacet{"split", Facet::Badge}, FieldFacet{"quiet", Facet::Badge}};
}

using Ways = std::set<std::pair<std::uint32_t, std::uint32_t>>;

/// The arrows between members. None may end inside a card or pass through one.
Ways waysIn(const Drawing& drawing, const TopologyLayout& layout)
{
    Ways ways;
    for (const auto& item : drawing.items) {
        const auto& [a, b] = std::pair(item.hitTarget.node, item.hitTarget.peer);
        const auto* line = std::get_if<LineItem>(&item.shape);
        const auto* path = std::get_if<PathItem>(&item.shape);
        if (item.hitTarget.kind != HitTarget::Kind::Link || (line == nullptr && path == nullptr)) {
            continue;
        }
        for (const auto& [node, card] : layout.nodes) {
            const auto middle = path != nullptr
                ? path->points[path->points.size() / 2]
                : Point{(line->from.x + line->to.x) / 2, (line->from.y + line->to.y) / 2};
            EXPECT_FALSE(card.contains(middle)) << a.value << " to " << b.value;
        }
        if (line != nullptr && line->arrow) {
            const bool forth = layout.find(b)->grown(6).contains(line->to);
            ways.emplace(forth ? a.value : b.value, forth ? b.value : a.value);
        }
    }
    return ways;
}

TEST(Topology, AChainsArrowsFollowTheNewestViewAndItsCardsStay)
{
    auto about = sample::about(4);
    for (std::uint32_t i = 0; i < 4; ++i) {
        about.members[i].tier = i;
    }
    about.members[3].role = "monitor";
    auto state = sample::cluster(4);
    for (auto& node : state.nodes) {
        node.life = trace::Life::Up;
        node.state = describe::toValue(Link{1, {NodeId(1), NodeId(2), NodeId(3)}});
    }
    const auto options = sized(460, 340);
    const auto layout = layOutNodes(about, state, options);
    const auto ways = [&] {
        return waysIn(drawTopology(about, state, nullptr, options, FixedMeasure()), layout);
    };
    EXPECT_EQ(layout.nodes.at(NodeId(1)).y, layout.nodes.at(NodeId(3)).y);
    EXPECT_EQ(ways(), (Ways{{1, 2}, {2, 3}}));
    state.nodes[3].state = describe::toValue(Link{2, {NodeId(2), NodeId(3), NodeId(1)}});
    EXPECT_EQ(ways(), (Ways{{2, 3}, {3, 1}}));
}

TEST(Topology, ArrowsAreTheLinesOfTheProtocolsCardUnlessTheyWouldTellAnAnswer)
{
    auto about = sample::about(5);
    about.card.pictures.lines = {{"role=candidate", "term=3"}};
    auto state = sample::cluster();
    state.links.clear();
    auto options = sized(460, 340);
    const auto layout = layOutNodes(about, state, options);
    EXPECT_EQ(waysIn(drawTopology(about, state, nullptr, options, FixedMeasure()), layout),
              (Ways{{4, 3}, {4, 5}}))
        << "n1 has crashed";
    options.coveredFields = {"role"};
    EXPECT_EQ(waysIn(drawTopology(about, state, nullptr, options, FixedMeasure()), layout), Ways{});
}

TEST(Topology, AnArrowCanComeFromTheNodeThatItsReceiverNames)
{
    auto about = sample::about(5);
    about.card.pictures.lines = {{"", "source.{node}"}};
    auto state = sample::cluster();
    state.links.clear();
    describe::Shape shape{describe::ShapeKind::Record, "State"};
    shape.fields.push_back({"source", describe::shapeOf<NodeId>()});
    for (auto& node : state.nodes) {
        node.life = trace::Life::Up;
        node.state = describe::Value::list(std::make_shared<const describe::Shape>(shape),
                                           {describe::toValue(NodeId(node.id.value / 2))});
    }
    const auto options = sized(460, 340);
    EXPECT_EQ(waysIn(drawTopology(about, state, nullptr, options, FixedMeasure()),
                     layOutNodes(about, state, options)),
              (Ways{{1, 2}, {1, 3}, {2, 4}, {2, 5}}));
}

TEST(Topology, CardWithoutFactsShowsBadgesAndTimers)
{
    auto state = sample::cluster();
    Link link{1, {}};
    link.keys = {{"x", 1}, {"y", 2}};
    link.split = 1;
    state.nodes[4].state = describe::toValue(link);
    const auto drawing =
        drawTopology(sample::about(5), state, nullptr, sized(1200, 420), FixedMeasure());
    EXPECT_TRUE(hasText(drawing, "keys 2 · split 1", NodeId(5)));
    EXPECT_EQ(nodesWithATimer(drawing).size(), 4U);
}

struct Keeper
{
    std::map<std::string, std::uint64_t> balances;
    std::string alarm;
};
BOOST_DESCRIBE_STRUCT(Keeper, (), (balances, alarm))
constexpr auto facets(describe::Tag<Keeper>)
{
    using describe::Facet;
    using describe::FieldFacet;
    return std::array{FieldFacet{"balances", Facet::Store}, FieldFacet{"alarm", Facet::Badge}};
}

TEST(Topology, CardWithoutFactsShowsItsDataInWholeWords)
{
    const auto drawn = [](const Keeper& keeper) {
        auto state = sample::cluster();
        state.nodes[4].state = describe::toValue(keeper);
        state.nodes[4].timers.clear();
        return drawTopology(sample::about(5), state, nullptr, sized(1000, 420), FixedMeasure());
    };
    Keeper keeper{{{"a", 90}, {"b", 110}}, ""};
    EXPECT_TRUE(hasText(drawn(keeper), "a=90 b=110", NodeId(5)));
    EXPECT_TRUE(hasText(drawn({keeper.balances, "b"}), "a=90 b=110", NodeId(5)));
    EXPECT_TRUE(hasText(drawn({keeper.balances, "parked"}), "parked · a=90 b=110", NodeId(5)));
    for (char key = 'c'; key <= 'z'; ++key) {
        keeper.balances[std::string(1, key)] = 1000;
    }
    EXPECT_EQ(std::ranges::count_if(allTexts(drawn(keeper)),
                                    [](const auto& text) { return text.ends_with("=1000 …"); }),
              1);
}

TEST(Topology, TextsStayWithinTheirCardsOrCaptions)
{
    const FixedMeasure measure;
    for (const std::uint32_t count : {5U, 15U, 40U}) {
        const auto about = sample::about(count);
        const auto state = sample::cluster(count);
        const auto options = sized(1090, 420);
        const auto layout = layOutNodes(about, state, options);
        const auto drawing = drawTopology(about, state, nullptr, options, measure);
        for (const auto& item : drawing.items) {
            const auto* text = std::get_if<TextItem>(&item.shape);
            if (text == nullptr || item.hitTarget.kind != HitTarget::Kind::Node) {
                continue;
            }
            auto card = *layout.find(item.hitTarget.node);
            if (layout.size == CardSize::Small && text->text.starts_with("candidate")) {
                EXPECT_FALSE(card.contains(text->at)) << "a small node's role is a badge";
                continue;
            }
            if (const auto caption = layout.captions.find(item.hitTarget.node);
                caption != layout.captions.end() && !card.contains(text->at)) {
                card = caption->second.rect;
            }
            const auto [left, top, width, height] = textBounds(measure, *text);
            EXPECT_LE(top + height, card.y + card.height) << text->text;
            EXPECT_GE(left, card.x) << text->text;
            EXPECT_LE(left + width, card.x + card.width) << text->text;
        }
    }
}

TEST(Topology, MessagePositionFollowsTime)
{
    const auto about = sample::about(5);
    auto state = sample::cluster();
    state.links.clear();
    state.flights = {state.flights[1]};
    const auto& flight = state.flights[0];
    auto options = sized(1000, 420);
    const auto dotAt = [&](Instant now) {
        options.now = now;
        for (const auto& item :
             drawTopology(about, state, nullptr, options, FixedMeasure()).items) {
            const auto* dot = std::get_if<EllipseItem>(&item.shape);
            if (item.hitTarget.kind == HitTarget::Kind::Flight && dot != nullptr) {
                return dot->centre;
            }
        }
        return Point{};
    };
    const auto layout = layOutNodes(about, state, options);
    const auto from = layout.nodes.at(flight.from).centre();
    const auto to = layout.nodes.at(flight.to).centre();
    const auto start = dotAt(flight.sent);
    const auto middle = dotAt(flight.sent + (flight.due - flight.sent) / 2);
    const auto end = dotAt(flight.due);
    const auto away = [](Point a, Point b) { return std::hypot(a.x - b.x, a.y - b.y); };
    EXPECT_LT(away(start, from), away(middle, from));
    EXPECT_LT(away(middle, from), away(end, from));
    EXPECT_LT(away(end, to), away(middle, to));
    EXPECT_NEAR(away(dotAt(flight.due + 5ms), end), 0, 0.01) << "it waits at the door";
}

TEST(Topology, LabelsDoNotHideEachOther)
{
    auto state = sample::cluster();
    for (auto& flight : state.flights) {
        flight.payload = node::makePayload(sample::Message(sample::Ask{flight.to.value}));
    }
    const auto drawing =
        drawTopology(sample::about(5), state, nullptr, sized(1000, 420), FixedMeasure());
    std::vector<Rect> pills;
    for (const auto& item : drawing.items) {
        const auto* rect = std::get_if<RectItem>(&item.shape);
        if (item.hitTarget.kind == HitTarget::Kind::Flight && rect != nullptr) {
            for (const auto& other : pills) {
                EXPECT_FALSE(rect->rect.overlaps(other));
            }
            pills.push_back(rect->rect);
        }
    }
    EXPECT_EQ(pills.size(), 3U);
}

TEST(Topology, NoTailCrossesAPill)
{
    const auto drawing = drawTopology(sample::about(5), sample::cluster(), nullptr,
                                      sized(1000, 420), FixedMeasure());
    std::size_t lastTail = 0;
    std::size_t firstText = drawing.items.size();
    for (std::size_t i = 0; i < drawing.items.size(); ++i) {
        const auto& item = drawing.items[i];
        if (item.hitTarget.kind != HitTarget::Kind::Flight) {
            continue;
        }
        if (std::holds_alternative<LineItem>(item.shape)) {
            lastTail = i;
        } else if (std::holds_alternative<TextItem>(item.shape)) {
            firstText = std::min(firstText, i);
        }
    }
    ASSERT_GT(lastTail, 0U);
    EXPECT_LT(lastTail, firstText);
}

TEST(Topology, AMessageIsADotWhereItsLinkIsBusy)
{
    auto state = sample::cluster();
    const auto copied = state.flights.front();
    for (std::uint64_t i = 0; i < 12; ++i) {
        state.flights.push_back(copied);
        state.flights.back().message = EventId(20 + i);
    }
    const auto pane = sized(640, 400);
    const auto layout = layOutNodes(sample::about(5), state, pane);
    const auto drawing = drawTopology(sample::about(5), state, nullptr, pane, FixedMeasure());
    std::vector<Rect> taken;
    for (const auto& [node, card] : layout.nodes) {
        taken.push_back(card.grown(-3)); // it touches the border there
    }
    std::size_t dots = 0;
    for (const auto& item : drawing.items) {
        if (item.hitTarget.kind != HitTarget::Kind::Flight) {
            continue;
        }
        dots += std::holds_alternative<EllipseItem>(item.shape) ? 1 : 0;
        if (const auto* rect = std::get_if<RectItem>(&item.shape)) {
            for (const auto& other : taken) {
                EXPECT_FALSE(rect->rect.overlaps(other));
            }
            taken.push_back(rect->rect);
        }
    }
    EXPECT_EQ(taken.size() - layout.nodes.size(), 1U) << "the rest of the broadcast has a label";
    EXPECT_GT(dots, 0U);
    EXPECT_LE(dots, 15U);
}

TEST(Topology, OnlyTheNewestLostMessageHasALabel)
{
    sample::Author author(5);
    const auto payload = node::makePayload(sample::Message(sample::Ask{3}));
    for (int i = 0; i < 6; ++i) {
        const auto at = 400ms + i * 3ms;
        const auto send = author.put(at, NodeId(4), trace::Kind::Send, {}, NodeId(2), 0, payload);
        author.put(at + 1ms, NodeId(4), trace::Kind::Drop, send, NodeId(2), 1, payload);
    }
    auto state = sample::cluster();
    state.event = EventId(12);
    auto options = sized(1000, 420);
    options.lostMessageLifetime = 100ms;
    options.now = Instant(420ms);
    std::size_t words = 0;
    std::size_t lines = 0;
    for (const auto& item :
         drawTopology(sample::about(5), state, author.trace().get(), options, FixedMeasure())
             .items) {
        if (item.hitTarget.kind == HitTarget::Kind::Message) {
            words += std::holds_alternative<TextItem>(item.shape) ? 1 : 0;
            lines += std::holds_alternative<LineItem>(item.shape) ? 1 : 0;
        }
    }
    EXPECT_EQ(words, 1U);
    EXPECT_EQ(lines, 2 * 6U) << "each is a cross";
}

TEST(Topology, CutsAreDashedWithScissorsAndOneWayOnesHaveArrows)
{
    const auto drawing = drawTopology(sample::about(5), sample::cluster(), nullptr,
                                      sized(1000, 420), FixedMeasure());
    int scissors = 0;
    int arrows = 0;
    for (const auto& item : drawing.items) {
        if (item.hitTarget.kind != HitTarget::Kind::Link) {
            continue;
        }
        const auto* mark = std::get_if<IconItem>(&item.shape);
        scissors += mark != nullptr && mark->icon == IconKind::Cut ? 1 : 0;
        const auto* line = std::get_if<LineItem>(&item.shape);
        arrows += line != nullptr && line->arrow ? 1 : 0;
        if (line != nullptr && line->stroke.color == ColorRole::Bad) {
            EXPECT_EQ(line->stroke.dash, Dash::Dashed);
        }
    }
    EXPECT_EQ(scissors, 2);
    EXPECT_EQ(arrows, 2) << "one that is cut, one that still carries";
}

TEST(Topology, LostMessageStaysVisibleForAWhile)
{
    sample::Author author(5);
    const auto payload = node::makePayload(sample::Message(sample::Ask{3}));
    const auto send = author.put(400ms, NodeId(4), trace::Kind::Send, {}, NodeId(2), 0, payload);
    author.put(410ms, NodeId(4), trace::Kind::Drop, send, NodeId(2), 1, payload);
    auto state = sample::cluster();
    state.event = EventId(2);
    auto options = sized(1000, 420);
    options.lostMessageLifetime = 20ms;
    const auto yAt = [&](Instant now) {
        options.now = now;
        for (const auto& item :
             drawTopology(sample::about(5), state, author.trace().get(), options, FixedMeasure())
                 .items) {
            const auto* rect = std::get_if<RectItem>(&item.shape);
            if (item.hitTarget.kind == HitTarget::Kind::Message && rect != nullptr) {
                return rect->rect.y;
            }
        }
        return -1.0;
    };
    const double first = yAt(Instant(411ms));
    const double later = yAt(Instant(425ms));
    EXPECT_GT(first, 0);
    EXPECT_GT(later, first);
    EXPECT_EQ(yAt(Instant(440ms)), -1.0) << "it is gone";
}

TEST(Topology, ManyClientsShareOneCard)
{
    auto state = sample::cluster();
    for (std::uint32_t i = 1; i <= 60; ++i) {
        trace::NodeState client;
        client.id = clientId(i);
        state.nodes.push_back(client);
    }
    const auto drawing =
        drawTopology(sample::about(5), state, nullptr, sized(1000, 420), FixedMeasure());
    EXPECT_TRUE(hasText(drawing, "60 clients"));
}

TEST(Topology, MessagesHaveTheShortWordsAndTheInkOfTheirLabels)
{
    auto about = sample::about(5);
    about.card.pictures.messages = {{"Ask", "", "accept green, in {term}"},
                                    {"Copy", "", "heartbeat", node::Voice::Routine},
                                    {"Copied", "", "too late", node::Voice::Refusal}};
    auto state = sample::cluster();
    state.flights[1].payload = node::makePayload(sample::Message(sample::Copy{3}));
    state.flights[2].payload = node::makePayload(sample::Message(sample::Copied{3}));
    auto options = sized(460, 340);
    const auto drawing = drawTopology(about, state, nullptr, options, FixedMeasure());
    std::vector<ColorRole> labels;
    std::vector<ColorRole> dots;
    for (const auto& item : drawing.items) {
        const auto* label = std::get_if<TextItem>(&item.shape);
        const auto* dot = std::get_if<EllipseItem>(&item.shape);
        if (item.hitTarget.kind == HitTarget::Kind::Flight
            && (label != nullptr || dot != nullptr)) {
            label != nullptr ? labels.push_back(label->color) : dots.push_back(dot->fill.color);
        }
    }
    EXPECT_EQ(labels, (std::vector{ColorRole::Good, ColorRole::Bad}));
    EXPECT_EQ(dots, (std::vector{ColorRole::Good, ColorRole::Faint, ColorRole::Bad}));
    EXPECT_TRUE(hasText(drawing, "accept green"));
    EXPECT_TRUE(hasText(drawing, "refused"));
    EXPECT_FALSE(hasText(drawing, "heartbeat"));
    options.highlight.messages = {state.flights[2].message};
    EXPECT_TRUE(
        hasText(drawTopology(about, state, nullptr, options, FixedMeasure()), "refused: too late"));
}

TEST(Topology, WhatMovesWithTheInstantKeepsItsKey)
{
    const auto keysAt = [](Duration now) {
        auto options = sized(460, 340);
        options.now = Instant(now);
        std::map<std::uint64_t, HitTarget> keys;
        for (const auto& item :
             drawTopology(sample::about(5), sample::cluster(), nullptr, options, FixedMeasure())
                 .items) {
            const bool moves = item.hitTarget.kind == HitTarget::Kind::Flight
                || std::holds_alternative<ArcItem>(item.shape);
            EXPECT_EQ(item.key != 0, moves);
            EXPECT_TRUE(!moves || keys.emplace(item.key, item.hitTarget).second) << "a key twice";
        }
        return keys;
    };
    EXPECT_EQ(keysAt(435ms).size(), 4U + 3 * 3 + 2)
        << "timers; tail, arrowhead and dot of each message; the broadcast's label";
    EXPECT_EQ(keysAt(435ms), keysAt(438ms));
}

TEST(Topology, AClientShowsWhatItAskedAndWhatItWasTold)
{
    using trace::Kind;
    sample::Author author(5);
    const auto client = clientId(1);
    const auto put = node::makePayload(sample::Request(sample::Put{"x", 5}));
    const auto asked = author.put(1ms, client, Kind::Request, {}, NodeId(2), 0, put);
    author.put(1ms, client, Kind::Send, asked, NodeId(2), 1, put);
    author.put(5ms, client, Kind::Send, asked, NodeId(3), 1, put);
    author.put(9ms, client, Kind::Reply, asked, NodeId(5), 0,
               node::makePayload(sample::Message(sample::Copied{})));
    const auto again = author.put(10ms, client, Kind::Request, {}, NodeId(2), 0, put);
    author.put(20ms, client, Kind::Reply, again, {},
               static_cast<std::uint8_t>(node::Answer::Unknown));
    auto about = sample::about(5);
    auto state = sample::cluster();
    state.links.clear();
    state.flights.clear();
    const auto options = sized(460, 340);
    const auto at = [&](std::uint64_t event) {
        state.event = EventId(event);
        return drawTopology(about, state, author.trace().get(), options, FixedMeasure());
    };
    const auto textOfEvent = [&](std::uint64_t event) {
        return labelOf(*author.trace(), EventId(event), {}).text;
    };
    const auto layout = layOutNodes(about, state, options);
    EXPECT_TRUE(hasText(at(3), textOfEvent(1), client));
    EXPECT_TRUE(hasText(at(3), "waits for n3", client));
    EXPECT_EQ(waysIn(at(3), layout), (Ways{{client.value, 3}}));
    EXPECT_TRUE(hasText(at(4), textOfEvent(4), client));
    EXPECT_EQ(waysIn(at(4), layout), (Ways{{client.value, 3}, {5, client.value}}));
    EXPECT_TRUE(hasText(at(5), "waits for n2", client));
    EXPECT_TRUE(hasText(at(6), "timed out", client));
}

TEST(Topology, CardsCanBePutAnywhereInThePicture)
{
    auto options = sized(1000, 420);
    options.positions = {{NodeId(2), {0.25, 0.5}}, {NodeId(3), {0.0, 0.0}}};
    const auto layout = layOutNodes(sample::about(5), sample::cluster(), options);
    EXPECT_NEAR(layout.nodes.at(NodeId(2)).centre().x, 250, 1);
    EXPECT_NEAR(layout.nodes.at(NodeId(2)).centre().y, 210, 1);
    EXPECT_GE(layout.nodes.at(NodeId(3)).x, 0) << "no card leaves the picture";
}

} // namespace
} // namespace lightcone::render
