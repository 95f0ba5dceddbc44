#include "engine/scenario/pacing/focus.h"
#include "tests/engine/scenario/pacing/story.h"

#include <gtest/gtest.h>

#include <vector>

namespace lightcone::scenario::pacing {
namespace {

using std::chrono::milliseconds;
using trace::Kind;

using Nodes = std::vector<NodeId>;
using Links = std::vector<std::pair<NodeId, NodeId>>;
using Events = std::vector<EventId>;

constexpr NodeId n1(1);
constexpr NodeId n2(2);
constexpr NodeId n3(3);

Focus focusAfter(Story& story, const std::string& words, EventId after = {})
{
    const auto text = story.text(milliseconds(900), words);
    return focusOf(*story.trace, after, text);
}

TEST(Focus, MessagesOnTheirWayLightUp)
{
    Story story;
    const auto first = story.send(milliseconds(1), 1, 2);
    const auto second = story.send(milliseconds(1), 1, 3);
    const auto arrived = story.deliver(milliseconds(2), first);
    EXPECT_EQ(focusOn(*story.trace, Events{first, second}, second).messages,
              (Events{first, second}));
    const auto now = focusOn(*story.trace, Events{second, first, arrived}, arrived);
    EXPECT_EQ(now.messages, Events{second});
    EXPECT_EQ(now.links, (Links{{n1, n2}})) << "the one that has arrived leaves its link";
    EXPECT_TRUE(now.nodes.empty());
}

TEST(Focus, OtherEventsLightTheirNodeOrLink)
{
    Story story;
    const auto crash = story.happen(milliseconds(1), Kind::Crash, 3);
    trace::Event cut;
    cut.kind = Kind::Cut;
    cut.node = n1;
    cut.peer = n2;
    const auto apart = story.add(milliseconds(2), cut);
    const auto words = story.text(milliseconds(3), "nothing");
    const auto focus = focusOn(*story.trace, Events{crash, apart, crash, words}, words);
    EXPECT_EQ(focus, (Focus{{n3}, {{n1, n2}}, {}}));
}

TEST(Focus, AddListsNothingTwice)
{
    Focus focus{{n1}, {{n1, n2}}, {EventId(4)}};
    focus.add({{n1, n2}, {{n1, n2}, {n2, n1}}, {EventId(4), EventId(5)}});
    EXPECT_EQ(focus, (Focus{{n1, n2}, {{n1, n2}, {n2, n1}}, {EventId(4), EventId(5)}}));
    EXPECT_TRUE(Focus{}.empty());
}

TEST(Focus, NodesThatTheTextNamesComeFirst)
{
    Story story;
    story.happen(milliseconds(1), Kind::Crash, 5);
    EXPECT_EQ(focusAfter(story, "n3 asks n2, not n11.").nodes, (Nodes{n2, n3}));
    EXPECT_EQ(focusAfter(story, "What does c2 get?").nodes, Nodes{clientId(2)});
}

TEST(Focus, MessagesThatTheTextNamesAreTheNewest)
{
    Story story;
    Events votes;
    for (std::uint32_t i = 0; i < 12; ++i) {
        trace::Event event;
        event.kind = Kind::Send;
        event.node = n1;
        event.peer = n2;
        event.payload = node::makePayloadOf<synthetic::Message>(synthetic::Vote{i, true});
        votes.push_back(story.add(milliseconds(i), event));
    }
    const Events newest(votes.end() - maxFocusEvents, votes.end());
    EXPECT_EQ(focusAfter(story, "Each Vote is on its way.").messages, newest);
    EXPECT_EQ(focusAfter(story, "This Vote decides.", votes[10]).messages, Events{votes[11]})
        << "only those since the last text";
}

TEST(Focus, RolesThatTheTextNamesLightTheirNodes)
{
    Story story;
    const auto begin = story.happen(milliseconds(1), Kind::Start, 2);
    auto& lanes = story.trace->lanes();
    lanes.append({begin, n1, trace::Life::Up, describe::Tone::Calm, 0, 1});
    lanes.append({begin, n2, trace::Life::Up, describe::Tone::Strong, 1, 1});
    lanes.append({begin, n3, trace::Life::Crashed, describe::Tone::Strong, 1, 1});
    EXPECT_EQ(focusAfter(story, "The leader sends heartbeats.").nodes, Nodes{n2});
    EXPECT_EQ(focusAfter(story, "Followers wait.").nodes, Nodes{n1});
}

TEST(Focus, OtherwiseItIsWhatHappenedLast)
{
    Story story;
    story.happen(milliseconds(1), Kind::Crash, 1);
    const auto before = story.text(milliseconds(2), "A text.");
    const auto timer = story.happen(milliseconds(5), Kind::Timer, 2);
    const auto one = story.send(milliseconds(5), 2, 1, 0, timer);
    const auto two = story.send(milliseconds(5), 2, 3, 0, timer);
    story.happen(milliseconds(6), Kind::Write, 3);
    EXPECT_EQ(focusAfter(story, "It begins.", before).messages, (Events{one, two}));
    story.happen(milliseconds(901), Kind::Crash, 3);
    story.happen(milliseconds(901), Kind::Timer, 1);
    const auto text = story.text(milliseconds(902), "It has failed.");
    EXPECT_EQ(focusOf(*story.trace, before, text).nodes, Nodes{n3}) << "a crash weighs most";
}

TEST(Focus, NothingHappenedNothingLightsUp)
{
    Story story;
    const auto first = story.text(milliseconds(1), "Welcome.");
    EXPECT_TRUE(focusOf(*story.trace, {}, first).empty());
    const auto second = story.text(milliseconds(1), "Look.");
    EXPECT_TRUE(focusOf(*story.trace, first, second).empty());
    EXPECT_TRUE(focusOf(*story.trace, {}, {}).empty());
}

} // namespace
} // namespace lightcone::scenario::pacing
