#include "engine/core/dice.h"
#include "engine/render/drawing/label.h"
#include "engine/render/topology/split.h"
#include "tests/engine/render/free_run.h"

#include <gmock/gmock.h>

#include <cmath>

/// The cluster as the window shows it in a free run, and in manual stepping.
namespace lightcone::render {
namespace {

using namespace std::chrono_literals;
using testing::Contains;
using testing::IsEmpty;
using testing::IsSupersetOf;
using testing::Not;

/// A run in the smallest pane that the window gives to a cluster that plays.
struct RunInPane : FreeRun
{
    explicit RunInPane(const std::string& text)
        : FreeRun(text)
    {
        options.width = 640;
        options.height = 400;
        options.toolbarHeight = 48;
        options.labelsMessages = false;
    }

    [[nodiscard]] TopologyLayout layout() const
    {
        return layOutNodes(trace->about(), state, options);
    }

    /// Goes to the first moment at which that many messages of the type are in flight.
    void goToFlights(std::string_view type, std::ptrdiff_t count)
    {
        for (EventId id(1); id.value <= trace->size(); ++id.value) {
            state = recording.states->at(id);
            options.now = state.now;
            if (std::ranges::count_if(
                    state.flights,
                    [&](const auto& flight) { return flight.payload->name() == type; })
                == count) {
                return;
            }
        }
        FAIL() << type;
    }

    template <class Item>
    [[nodiscard]] std::vector<std::pair<HitTarget, Item>> itemsOf(HitTarget::Kind kind) const
    {
        std::vector<std::pair<HitTarget, Item>> found;
        for (const auto& item : nodes().items) {
            if (const auto* shape = std::get_if<Item>(&item.shape);
                shape != nullptr && item.hitTarget.kind == kind) {
                found.emplace_back(item.hitTarget, *shape);
            }
        }
        return found;
    }

    [[nodiscard]] std::vector<std::string> textsOf(HitTarget::Kind kind, NodeId node = {}) const
    {
        std::vector<std::string> texts;
        for (const auto& [target, text] : itemsOf<TextItem>(kind)) {
            if (!node || target.node == node) {
                texts.push_back(text.text);
            }
        }
        return texts;
    }
};

class FiveNodes : public testing::TestWithParam<const char*>
{
};

TEST_P(FiveNodes, ShowEightyPixelsOfEachLink)
{
    RunInPane run(fmt::format("cluster {} seed=1\nrun 1s\n", GetParam()));
    ASSERT_EQ(run.trace->about().members.size(), 5U);
    for (const auto& [width, height] : {std::pair(640, 400), {664, 420}, {980, 640}}) {
        run.options.width = width;
        run.options.height = height;
        std::map<std::pair<NodeId, NodeId>, double> lengths;
        const auto add = [&](const HitTarget& link, Point a, Point b) {
            lengths[{link.node, link.peer}] += std::hypot(a.x - b.x, a.y - b.y);
        };
        for (const auto& [link, line] : run.itemsOf<LineItem>(HitTarget::Kind::Link)) {
            add(link, line.from, line.to);
        }
        for (const auto& [link, path] : run.itemsOf<PathItem>(HitTarget::Kind::Link)) {
            for (std::size_t i = 1; i < path.points.size(); ++i) {
                add(link, path.points[i - 1], path.points[i]);
            }
        }
        EXPECT_GE(lengths.size(), 4U);
        for (const auto& [link, length] : lengths) {
            EXPECT_GE(length, 80) << link.first.value << "-" << link.second.value << " at "
                                  << width;
        }
    }
}

TEST_P(FiveNodes, KeepTheirPlacesAndTextsUnderSeveralFaults)
{
    RunInPane run(fmt::format("cluster {} seed=1\nload rate=20/s\nrun 1s\n", GetParam()));
    const auto before = run.layout();
    const auto& members = run.trace->about().members;
    std::map<NodeId, std::vector<std::string>> healthy;
    for (const auto& member : members) {
        healthy[member.id] = run.textsOf(HitTarget::Kind::Node, member.id);
        EXPECT_GE(healthy[member.id].size(), 2U) << member.name;
    }
    for (std::size_t i = 0; i < members.size(); ++i) {
        auto& node = run.state.nodes[i];
        node.life = i == 0 ? trace::Life::Crashed : i < 3 ? trace::Life::Paused : node.life;
        node.disk = i % 2 == 1 ? "slow ×10" : "";
        node.clockOffset = i % 3 == 1 ? 50ms : 0ms;
        if (i != 4) {
            run.state.links.push_back({node.id, members[4].id, true});
            run.state.links.push_back({members[4].id, node.id, true});
        }
    }
    run.state.links.push_back({members[1].id, members[2].id, false, "latency 50ms"});
    run.options.selected = members[1].id;
    run.options.startableNodes = {members[0].id};
    run.options.hint = "Click the node to crash";
    const auto after = run.layout();
    EXPECT_EQ(after.nodes, before.nodes);
    EXPECT_EQ(after.clients, before.clients);
    EXPECT_EQ(after.captions, before.captions);
    EXPECT_THAT(diagnosticsOf(run.nodes(), SvgMeasure()), IsEmpty());
    for (const auto& member : std::span(members).subspan(1)) {
        EXPECT_THAT(run.textsOf(HitTarget::Kind::Node, member.id),
                    IsSupersetOf(healthy[member.id]));
    }
    EXPECT_EQ(run.textsOf(HitTarget::Kind::Restart, members[0].id).size(), 1U);
}

INSTANTIATE_TEST_SUITE_P(Protocols, FiveNodes,
                         testing::Values("raft nodes=5", "paxos nodes=5", "replication nodes=4",
                                         "replication strategy=chain nodes=4",
                                         "two_phase_commit participants=4", "saga",
                                         "partitioning nodes=2 spares=0",
                                         "load_balancer backends=3"));

TEST(ClusterPicture, FiveNodesAreDiscsAlsoInTheLowPanesOfManualStepping)
{
    RunInPane run("cluster raft nodes=5 seed=1\nrun 1s\n");
    for (const auto& [width, height, toolbar] : {std::tuple(655, 313, 48), {520, 230, 0}}) {
        run.options.width = width;
        run.options.height = height;
        run.options.toolbarHeight = toolbar;
        EXPECT_TRUE(run.layout().hasDiscs) << width;
        // F11 enlarges the whole window, so its fonts may be small.
        EXPECT_THAT(diagnosticsOf(run.nodes(), SvgMeasure()),
                    testing::Each(testing::EndsWith("pixels high")))
            << width;
    }
}

TEST(ClusterPicture, ALowPaneShrinksThePictureAndKeepsItsTexts)
{
    RunInPane run("cluster two_phase_commit participants=2\nrun 10ms\n");
    run.options.width = 260;
    run.options.height = 170;
    run.options.toolbarHeight = 0;
    EXPECT_EQ(run.layout().size, CardSize::Large);
    EXPECT_LT(run.layout().scale, 1);
    EXPECT_THAT(allTexts(run.nodes()), Contains("participant").Times(2));
}

TEST(ClusterPicture, ASlowNodeHasOneBadgeAndAddsNoLink)
{
    const std::string start = "cluster load_balancer seed=1\nrun 1s\n";
    const auto linksOf = [](const RunInPane& run) {
        std::set<std::pair<NodeId, NodeId>> links;
        for (const auto& item : run.nodes().items) {
            if (item.hitTarget.kind == HitTarget::Kind::Link) {
                links.emplace(item.hitTarget.node, item.hitTarget.peer);
            }
        }
        return links;
    };
    const RunInPane slow(start + "link b2 latency=50ms\n");
    const auto node = slow.trace->about().names().find("b2").value();
    EXPECT_THAT(slow.textsOf(HitTarget::Kind::Node, node), Contains(testing::HasSubstr("50")));
    EXPECT_THAT(slow.textsOf(HitTarget::Kind::Link), IsEmpty());
    EXPECT_EQ(linksOf(slow), linksOf(RunInPane(start)));
    EXPECT_EQ(RunInPane(start + "link lb1 b2 latency=50ms\n").textsOf(HitTarget::Kind::Link).size(),
              1U);
}

TEST(ClusterPicture, NoDashOrSignCoversAText)
{
    RunInPane run(
        "cluster paxos nodes=5 seed=1 clients=8\nload rate=100/s\nrun 1s\ncrash n3\n"
        "link n1 n4 latency=5ms\nlink n2 n5 latency=5ms\nlink n5 n1 latency=5ms\nrun 1s\n");
    run.options.trafficSpan = 500ms;
    run.options.lostMessageLifetime = 500ms;
    for (int frame = 0; frame < 20; ++frame, run.options.now += 15ms) {
        const auto texts = run.itemsOf<TextItem>(HitTarget::Kind::Link);
        ASSERT_FALSE(texts.empty());
        for (const auto& item : run.nodes().items) {
            const auto* line = std::get_if<LineItem>(&item.shape);
            if (line == nullptr || item.key == 0
                || item.hitTarget.kind == HitTarget::Kind::Flight) {
                continue;
            }
            for (const auto& [link, text] : texts) {
                EXPECT_FALSE(textBounds(SvgMeasure(), text).contains(line->to)) << frame;
            }
        }
    }
}

TEST(ClusterPicture, AnElectionTimerIsARingThatRunsDownAroundItsNode)
{
    RunInPane run("cluster raft nodes=5 seed=1\nrun 1s\n");
    const auto layout = run.layout();
    std::set<NodeId> ringed;
    for (const auto& [target, ring] : run.itemsOf<ArcItem>(HitTarget::Kind::Node)) {
        const auto& disc = layout.nodes.at(target.node);
        EXPECT_NEAR(ring.centre.x, disc.centre().x, 0.01);
        EXPECT_NEAR(ring.centre.y, disc.centre().y, 0.01);
        EXPECT_GT(ring.radius, disc.width / 2);
        const auto& timers = run.state.node(target.node)->timers;
        const auto timer = std::ranges::find(timers, "election", &trace::ArmedTimer::name);
        ASSERT_NE(timer, timers.end());
        EXPECT_NEAR(ring.sweep, 360.0 * (timer->due - run.state.now) / (timer->due - timer->armed),
                    2);
        ringed.insert(target.node);
    }
    EXPECT_EQ(ringed.size(), 4U);
    EXPECT_FALSE(ringed.contains(run.leader()));
}

class BroadcastInFlight : public testing::Test
{
protected:
    BroadcastInFlight() { run.goToFlights("RequestVote", 4); }

    RunInPane run{"cluster raft nodes=5 seed=1 preVote=false\nrun 400ms\n"};
};

TEST_F(BroadcastInFlight, HasDotsWithTailsAndALegendButNoLabelInAFreeRun)
{
    const auto layout = run.layout();
    const auto dots = run.itemsOf<EllipseItem>(HitTarget::Kind::Flight);
    ASSERT_EQ(dots.size(), 4U);
    for (const auto& [target, dot] : dots) {
        EXPECT_EQ(dot.fill.color, roundColorOf(*run.trace, target.event));
    }
    run.options.now += (run.state.flights.front().due - run.state.now) / 2;
    const auto tails = run.itemsOf<LineItem>(HitTarget::Kind::Flight);
    EXPECT_EQ(tails.size(), 4U);
    for (const auto& [target, tail] : tails) {
        const auto goal = layout.nodes.at(target.peer).centre();
        EXPECT_LT(std::hypot(tail.to.x - goal.x, tail.to.y - goal.y),
                  std::hypot(tail.from.x - goal.x, tail.from.y - goal.y));
    }
    EXPECT_THAT(run.textsOf(HitTarget::Kind::Flight), IsEmpty());
    EXPECT_THAT(run.textsOf(HitTarget::Kind::None), testing::ElementsAre("RequestVote"));

    run.options.hovered = dots[2].first;
    const auto labels = run.itemsOf<TextItem>(HitTarget::Kind::Flight);
    ASSERT_EQ(labels.size(), 1U);
    EXPECT_EQ(labels[0].first, dots[2].first);
}

TEST_F(BroadcastInFlight, StartsOutsideTheTagOfItsSender)
{
    run.options.gauges = {{.kind = GaugeKind::Mark,
                           .text = "is a candidate now",
                           .node = run.state.flights.front().from}};
    const auto texts = run.itemsOf<TextItem>(HitTarget::Kind::Node);
    for (const auto& [message, dot] : run.itemsOf<EllipseItem>(HitTarget::Kind::Flight)) {
        for (const auto& [node, text] : texts) {
            EXPECT_FALSE(textBounds(SvgMeasure(), text).contains(dot.centre)) << text.text;
        }
    }
}

TEST_F(BroadcastInFlight, HasOneLabelAndNoLegendInALesson)
{
    run.options.labelsMessages = true;
    EXPECT_EQ(run.textsOf(HitTarget::Kind::Flight).size(), 1U);
    EXPECT_THAT(run.textsOf(HitTarget::Kind::None), IsEmpty());
}

TEST_F(BroadcastInFlight, HasItsLabelBesideTheSelectedChoice)
{
    run.options.labelsMessages = true;
    for (const auto& flight : run.state.flights) {
        run.options.choices.push_back({run.options.choices.size(), 0, flight.message});
    }
    for (const auto& [message, dot] : run.itemsOf<EllipseItem>(HitTarget::Kind::Flight)) {
        run.options.hovered = message;
        const auto labels = run.itemsOf<RectItem>(HitTarget::Kind::Flight);
        ASSERT_EQ(labels.size(), 1U);
        EXPECT_EQ(labels[0].first, message);
        EXPECT_TRUE(labels[0].second.rect.grown(60).contains(dot.centre));
    }
}

TEST_F(BroadcastInFlight, CarriesTheNumbersOfItsChoices)
{
    const auto follower = run.state.flights.front().to;
    for (const auto& flight : run.state.flights) {
        const auto index = run.options.choices.size();
        run.options.choices.push_back({index, index + 1, flight.message});
    }
    run.options.choices.push_back({7, 5, {}, follower, "election"});
    const auto drawing = run.nodes();
    EXPECT_THAT(diagnosticsOf(drawing, SvgMeasure()), IsEmpty());
    const auto numbers = run.itemsOf<TextItem>(HitTarget::Kind::Flight);
    ASSERT_EQ(numbers.size(), 4U);
    for (const auto& [target, number] : numbers) {
        EXPECT_EQ(run.state.flights.at(std::stoul(number.text) - 1).message, target.event);
        EXPECT_EQ(drawing.hitTest({number.at.x, number.at.y - 4}, 0), target);
    }
    EXPECT_THAT(run.textsOf(HitTarget::Kind::Choice, follower), testing::ElementsAre("5"));
    const auto disc = run.layout().nodes.at(follower);
    EXPECT_EQ(drawing.hitTest({disc.centre().x, disc.y - 4}).count, 7U) << "the ring";
    EXPECT_EQ(drawing.hitTest(disc.centre()).kind, HitTarget::Kind::Node);
}

TEST(ClusterPicture, AtRealTimeSpeedALinkShowsMoreDashesForMoreTraffic)
{
    const auto dashesOf = [](const std::string& lines) {
        RunInPane run("cluster raft nodes=3 seed=1 clients=8\nrun 1s\n" + lines + "run 1s\n");
        run.options.trafficSpan = 500ms;
        EXPECT_THAT(run.itemsOf<EllipseItem>(HitTarget::Kind::Flight), IsEmpty());
        EXPECT_THAT(run.textsOf(HitTarget::Kind::None), Contains("AppendEntries"));
        std::map<NodeId, int> byFollower;
        for (const auto& item : run.nodes().items) {
            const auto& link = item.hitTarget;
            if (item.key != 0 && link.kind == HitTarget::Kind::Link && !isClient(link.peer)) {
                EXPECT_TRUE(link.node == run.leader() || link.peer == run.leader());
                ++byFollower[link.node == run.leader() ? link.peer : link.node];
            }
        }
        return byFollower;
    };
    const auto idle = dashesOf("");
    ASSERT_EQ(idle.size(), 2U);
    const auto [follower, dashes] = *idle.begin();
    EXPECT_GT(dashesOf("load rate=200/s mix=\"put:1\"\n").at(follower), dashes);
    EXPECT_THAT(dashesOf(fmt::format("isolate n{}\n", follower.value)),
                Not(Contains(testing::Key(follower))));
}

TEST(ClusterPicture, TwoLayersGiveTheWholePictureAtEveryInstant)
{
    RunInPane run("cluster raft nodes=5 seed=1 preVote=false\nrun 400ms\n");
    run.goToFlights("RequestVote", 4);
    run.options.labelsMessages = true;
    const SvgMeasure measure;
    TopologyPicture picture(run.trace->about(), run.state, run.trace.get(), run.options, measure);
    for (int frame = 0; frame < 5; ++frame, run.options.now += 1ms) {
        auto layered = picture.background();
        layered.addDrawing(picture.foregroundAt(run.options.now, run.options.now), {});
        EXPECT_TRUE(std::ranges::equal(layered.items, run.nodes().items, {}, &DrawingItem::shape,
                                       &DrawingItem::shape));
    }
}

TEST(DrawnWall, CutsTheLinksThatCrossItAndKeepsEveryEarlierCut)
{
    const auto cutsOf = [](const FreeRun& run) {
        std::set<std::pair<std::uint32_t, std::uint32_t>> cuts;
        for (const auto& link : run.state.links) {
            cuts.emplace(link.from.value, link.to.value);
        }
        return cuts;
    };
    for (std::uint64_t seed = 1; seed <= 40; ++seed) {
        Dice dice(seed);
        std::string text = "cluster raft nodes=5\nrun 1ms\n";
        text += dice.chance(0.3) ? "partition {n1 n4}\n" : "";
        for (auto cuts = dice.below(4); cuts > 0; --cuts) {
            const auto from = dice.below(5);
            text += fmt::format("cut n{} {}n{}\n", from + 1, dice.chance(0.3) ? "-> " : "",
                                (from + 1 + dice.below(4)) % 5 + 1);
        }
        const FreeRun before(text);
        const auto bits = 1 + dice.below(30);
        PartitionSides sides;
        for (std::uint32_t node = 1; node <= 5; ++node) {
            sides.at((bits >> (node - 1)) & 1U).emplace_back(node);
        }
        auto expected = cutsOf(before);
        for (const auto one : sides[0]) {
            for (const auto other : sides[1]) {
                expected.insert({{one.value, other.value}, {other.value, one.value}});
            }
        }
        for (const auto& line : wallLines(before.trace->about(), before.state, sides)) {
            text += line + "\n";
        }
        EXPECT_EQ(cutsOf(FreeRun(text)), expected) << text;
    }
}

} // namespace
} // namespace lightcone::render
