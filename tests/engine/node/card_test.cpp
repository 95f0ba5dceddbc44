#include "engine/kv/store.h"
#include "engine/node/complete_card.h"
#include "engine/node/hosted.h"
#include "engine/node/parameters.h"
#include "engine/node/step.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::node {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;

struct Ping
{
    std::uint32_t count = 0;
};
BOOST_DESCRIBE_STRUCT(Ping, (), (count))

struct Clear
{
    bool all = false;
};
BOOST_DESCRIBE_STRUCT(Clear, (), (all))

enum class Order : std::uint8_t { Newest, Oldest };
BOOST_DESCRIBE_ENUM(Order, Newest, Oldest)

struct ShelfParameters
{
    std::uint32_t nodes = 3;
    std::int32_t balance = -5;
    Duration pause = 20ms;
    Duration longest = 100ms;
    double share = 0.5;
    std::string names{};
    Order order = Order::Newest;
};
BOOST_DESCRIBE_STRUCT(ShelfParameters, (), (nodes, balance, pause, longest, share, names, order))

struct ShelfDisk
{
    std::uint32_t count = 0;
    void apply(const std::variant<Ping>& write) { count = std::get<Ping>(write).count; }
};
BOOST_DESCRIBE_STRUCT(ShelfDisk, (), (count))

enum class ShelfTimer : std::uint8_t { Again };
BOOST_DESCRIBE_ENUM(ShelfTimer, Again)

/// Answers from its own store. Its card has only the required parts.
class Shelf
{
public:
    using Message = std::variant<Ping>;
    using Request = std::variant<kv::Put, Clear, kv::Get>;
    using Reply = kv::Result;
    using Write = std::variant<Ping>;
    using Timer = ShelfTimer;
    using Parameters = ShelfParameters;
    using Durable = ShelfDisk;

    explicit Shelf(Seat<Shelf> /*seat*/) { }

    void onStart(const Moment&, const Durable&, Out<Shelf>&) { }
    void onMessage(const Moment&, NodeId, const Message&, Out<Shelf>&) { }
    void onTimer(const Moment&, Timer, Out<Shelf>&) { }
    void onRequest(const Moment&, RequestId id, const Request& request, Out<Shelf>& out)
    {
        if (const auto* put = std::get_if<kv::Put>(&request)) {
            out.reply(id, m_store.apply(id, kv::Operation(*put)));
        } else {
            out.refuse(id, "only takes");
        }
    }

    static Card card()
    {
        Card card;
        card.id = "shelf";
        card.parameters = {
            {.name = "nodes", .text = "Nodes.", .range = {1, 9}},
            {.name = "balance", .text = "Balance.", .range = {-10, 10}},
            {.name = "pause", .text = "Pause.", .range = {1us, "longest"}},
            {.name = "longest", .text = "Longest pause.", .range = {{}, 24h}},
            {.name = "share", .text = "Share.", .range = {0, 0.75}},
            {.name = "names", .text = "Names."},
            {.name = "order", .text = "Order."},
        };
        card.requests = {{.name = "clear", .text = "Forgets all.", .sample = "clear"}};
        return card;
    }
    static Result<std::vector<Member>> members(const Parameters& parameters)
    {
        check(parameters.nodes >= 1 && parameters.nodes <= 9, "a number in its range");
        std::vector<Member> members(parameters.nodes);
        for (std::uint32_t i = 0; i < parameters.nodes; ++i) {
            members[i].id = NodeId(i + 1);
        }
        return members;
    }
    static std::vector<std::unique_ptr<Invariant>> invariants(const SetupPtr& setup);

private:
    kv::Store m_store;

    BOOST_DESCRIBE_CLASS(Shelf, (), (), (), (m_store))
};

struct CountsReplies
{
    Verdict observe(const Observation& observation)
    {
        Verdict verdict;
        Step<Shelf>(observation).forEachReply<kv::Result>([&](RequestId, const kv::Result& result) {
            verdict = fmt::format("answered {}", describe::nameOf(result.outcome));
        });
        return verdict;
    }
};

std::vector<std::unique_ptr<Invariant>> Shelf::invariants(const SetupPtr& setup)
{
    std::vector<std::unique_ptr<Invariant>> list;
    // A setup always exists when invariants are requested.
    const auto name = fmt::format("{} nodes are silent", setup->members.size());
    list.push_back(std::make_unique<HostedInvariant<CountsReplies>>(InvariantCard{name, "", ""},
                                                                    CountsReplies{}));
    return list;
}

const Protocol& shelf()
{
    static const Hosted<Shelf> hosted;
    return hosted;
}

std::string errorOf(std::string_view name, const std::string& text)
{
    Parameters parameters(shelf().card());
    EXPECT_TRUE(parameters.set(name, text));
    const auto setup = shelf().setup(parameters.value());
    return setup ? "" : setup.error().message;
}

TEST(Card, TakesWhatTheTypesSay)
{
    const auto& card = shelf().card();
    EXPECT_EQ(card.parameters[0].byDefault.asUInt(), 3U);
    EXPECT_EQ(card.timers, std::vector<std::string>{"again"});
    ASSERT_EQ(card.invariants.size(), 1U);
    EXPECT_EQ(card.invariants[0].name, "3 nodes are silent");
}

TEST(Card, HasTheRequestsOfKvInTheOrderOfTheTypes)
{
    const auto& requests = shelf().card().requests;
    ASSERT_EQ(requests.size(), 3U);
    EXPECT_EQ(requests[0].name, "put");
    EXPECT_EQ(requests[0].sample, "put x 1");
    EXPECT_EQ(requests[1].name, "clear");
    EXPECT_EQ(requests[1].text, "Forgets all.");
    EXPECT_EQ(requests[2].name, "get");
    EXPECT_TRUE(requests[2].readOnly);
    for (const auto& request : requests) {
        EXPECT_TRUE(request.byDefault.exists()) << request.name;
    }
}

TEST(Card, KeepsTheOrderOfWhatItListsItself)
{
    auto card = Shelf::card();
    card.requests = {{"get", "My own text.", "get y", {}, true},
                     {"clear", "Forgets all.", "clear", {}}};
    completeCard(card, describe::toValue(ShelfParameters{}), shelf().card().requests);
    ASSERT_EQ(card.requests.size(), 3U);
    EXPECT_EQ(card.requests[0].name, "put");
    EXPECT_EQ(card.requests[1].sample, "get y");
    EXPECT_EQ(card.requests[2].name, "clear");
}

TEST(Ranges, AreCheckedBeforeMembersAre)
{
    EXPECT_EQ(errorOf("nodes", "9"), "");
    EXPECT_EQ(errorOf("nodes", "0"), "nodes: expected a number from 1 to 9, found 0");
    EXPECT_EQ(errorOf("nodes", "10"), "nodes: expected a number from 1 to 9, found 10");
    EXPECT_EQ(errorOf("balance", "-10"), "");
    EXPECT_EQ(errorOf("balance", "-11"), "balance: expected a number from -10 to 10, found -11");
    EXPECT_EQ(errorOf("share", "0.75"), "");
    EXPECT_EQ(errorOf("share", "0.8"), "share: expected a number from 0 to 0.75, found 0.8");
    EXPECT_THAT(errorOf("share", "nan"), HasSubstr("share: expected a number from 0 to 0.75"));
}

TEST(Ranges, MayEndAtAnotherParameter)
{
    EXPECT_EQ(errorOf("pause", "100ms"), "");
    EXPECT_EQ(errorOf("pause", "101ms"),
              "pause: expected a duration from 1 µs to longest (100 ms), found 101 ms");
    EXPECT_EQ(errorOf("longest", "19ms"),
              "pause: expected a duration from 1 µs to longest (19 ms), found 20 ms");
}

TEST(Ranges, MayHaveOneEnd)
{
    EXPECT_EQ(errorOf("longest", "1500m"),
              "longest: expected a duration of at most a day, found 90000 s");
}

TEST(Ranges, AreShownInHelpTexts)
{
    const auto& parameters = shelf().card().parameters;
    std::vector<std::string> texts;
    for (const auto& parameter : parameters) {
        texts.push_back(valuesText(parameter));
    }
    EXPECT_EQ(texts,
              (std::vector<std::string>{"from 1 to 9", "from -10 to 10", "from 1 µs to longest",
                                        "at most a day", "from 0 to 0.75", "", "newest, oldest"}));
}

TEST(Step, ShowsRepliesOfAProtocolWithOneReplyType)
{
    const auto setup = shelf().setup(Parameters(shelf().card()).value()).value();
    const auto node = shelf().makeNode(NodeId(1), setup);
    Dice dice(1);
    Effects effects;
    const auto request = makePayload(Shelf::Request(kv::Put{"x", "1"}));
    node->onRequest({Instant{}, dice}, RequestId{NodeId(9), 1}, *request, effects);
    const std::vector<Sight> sights{{NodeId(1), true, node.get(), nullptr}};
    Observation observation;
    observation.node = NodeId(1);
    observation.effects = &effects;
    observation.nodes = sights;
    EXPECT_EQ(shelf().invariants(setup).front()->observe(observation), "answered done");
}

Card shelfCard()
{
    auto card = Shelf::card();
    card.requests = {};
    return card;
}

/// Returns what is wrong with the card.
std::string complete(Card card, const std::vector<RequestCard>& requests = {})
{
    try {
        completeCard(card, describe::toValue(ShelfParameters{}), requests);
    } catch (const std::invalid_argument& error) {
        return error.what();
    }
    return {};
}

TEST(IncompleteCard, AMissingCardNamesTheParameter)
{
    auto card = shelfCard();
    card.parameters.erase(card.parameters.begin() + 2);
    EXPECT_THAT(complete(card), HasSubstr("the parameter 'pause' of shelf has one card"));
}

TEST(IncompleteCard, ACardForNothingNamesIt)
{
    auto card = shelfCard();
    card.parameters.push_back({"colour", "", {}});
    EXPECT_THAT(complete(card), HasSubstr("'colour', which has a card, is a parameter of shelf"));
    card = shelfCard();
    card.requests = {{"paint", "", "", {}}};
    EXPECT_THAT(complete(card), HasSubstr("'paint', which has a card, is a request of shelf"));
}

TEST(IncompleteCard, ARequestWithoutATextIsNamed)
{
    auto card = shelfCard();
    RequestCard clear;
    clear.name = "clear";
    clear.byDefault = describe::toValue(Clear{});
    EXPECT_THAT(complete(card, {clear}), HasSubstr("the request 'clear' of shelf has a card"));
}

TEST(IncompleteCard, ARangeOfAnotherTypeOrWithoutTheDefaultIsNamed)
{
    auto card = shelfCard();
    card.parameters[0].range = {1us, 2us};
    EXPECT_THAT(complete(card),
                HasSubstr("nodes: the bounds of the range must have the parameter's type"));
    card.parameters[0].range = {4, 9};
    EXPECT_THAT(complete(card),
                HasSubstr("the defaults of shelf are within their ranges: nodes: expected"));
}

} // namespace
} // namespace lightcone::node
