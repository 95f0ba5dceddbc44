#include "engine/node/client.h"
#include "engine/node/hosted.h"
#include "tests/support/ring.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

// A client among nodes that always react in the same way.
namespace lightcone::node {
namespace {

using namespace std::chrono_literals;
using testing::ElementsAre;

/// What a node does with a request. A number from 1 on redirects to that node.
enum Reaction : int { Refuses = -3, Serves = -2, IsSilent = -1, KnowsNoBetter = 0 };

class Wanderer
{
public:
    explicit Wanderer(std::vector<int> reactions, ClientSettings settings = {},
                      Duration roundTrip = 4ms)
        : m_reactions(std::move(reactions))
        , m_client(clientId(1), serversOf(m_reactions.size()), settings, test::ringProtocol())
        , m_roundTrip(roundTrip)
    {
    }

    /// Runs one operation to its end.
    bool isServed()
    {
        Client::Effects effects;
        const auto id = m_client.submit(m_now, makePayload(Text{"put"}), {}, {}, effects);
        while (true) {
            NodeId to;
            for (const auto& effect : std::exchange(effects, {})) {
                if (const auto* finish = std::get_if<Client::Finish>(&effect)) {
                    return finish->answer == Answer::Done;
                }
                if (const auto* transmit = std::get_if<Client::Transmit>(&effect)) {
                    to = transmit->to;
                    asked.push_back(to.value);
                }
            }
            const auto reaction = to ? m_reactions[to.value - 1] : IsSilent;
            if (reaction == IsSilent || m_now + m_roundTrip > *m_client.due()) {
                m_now = *m_client.due();
                m_client.onDue(m_now, effects);
            } else {
                m_now += m_roundTrip;
                reply(to, id, reaction, effects);
            }
        }
    }

    bool isServedWithin(int operations)
    {
        while (operations-- > 0) {
            if (isServed()) {
                return true;
            }
        }
        return false;
    }

    void change(std::vector<int> reactions)
    {
        m_reactions = std::move(reactions);
        asked.clear();
    }

    std::vector<std::uint32_t> asked;

private:
    static std::vector<NodeId> serversOf(std::size_t count)
    {
        std::vector<NodeId> servers;
        for (std::uint32_t number = 1; number <= count; ++number) {
            servers.emplace_back(number);
        }
        return servers;
    }

    void reply(NodeId from, RequestId id, int reaction, Client::Effects& effects)
    {
        if (reaction == Serves) {
            m_client.onReply(m_now, from, id, Answer::Done, makePayload(Text{"ok"}), effects);
        } else if (reaction == Refuses) {
            m_client.onReply(m_now, from, id, Answer::Refused, makePayload(Refusal{"no"}), effects);
        } else {
            const Redirect redirect{NodeId(static_cast<std::uint32_t>(reaction))};
            m_client.onReply(m_now, from, id, Answer::Redirected, makePayload(redirect), effects);
        }
    }

    std::vector<int> m_reactions;
    Client m_client;
    Duration m_roundTrip;
    Instant m_now{};
};

/// Calls `visit` for each cluster of that size in which one node serves, and none refuses.
template <class Visit>
void forEachCluster(int size, Visit visit)
{
    std::vector<int> reactions(static_cast<std::size_t>(size), Serves);
    while (true) {
        if (std::ranges::count(reactions, Serves) == 1) {
            visit(reactions);
        }
        auto each = reactions.begin();
        for (; each != reactions.end() && *each == size; ++each) {
            *each = Serves;
        }
        if (each == reactions.end()) {
            return;
        }
        ++*each;
    }
}

TEST(CirclingClient, LeavesTwoStaleNodesAfterTheSecondTime)
{
    Wanderer client({KnowsNoBetter, 1, Serves});
    EXPECT_TRUE(client.isServed());
    EXPECT_THAT(client.asked, ElementsAre(1, 2, 1, 2, 1, 3));
}

TEST(CirclingClient, WaitsNoMoreForASilentNodeThatAllOthersName)
{
    Wanderer client({IsSilent, 1, 1, 1, 1, Serves});
    EXPECT_TRUE(client.isServed());
    EXPECT_THAT(client.asked, ElementsAre(1, 2, 1, 2, 1, 3, 4, 5, 6));
}

TEST(CirclingClient, KeepsThePlainOrderWhileNoNodeIsLeftOut)
{
    Wanderer client({KnowsNoBetter, KnowsNoBetter, KnowsNoBetter});
    EXPECT_FALSE(client.isServedWithin(2));
    ASSERT_GT(client.asked.size(), 30U);
    for (std::size_t i = 0; i < client.asked.size(); ++i) {
        EXPECT_EQ(client.asked[i], i % 3 + 1) << i;
    }
}

TEST(CirclingClient, ForgetsItsSearchOnceItIsServed)
{
    Wanderer client({KnowsNoBetter, 1, Serves});
    ASSERT_TRUE(client.isServed());
    client.change({2, Serves, KnowsNoBetter});
    EXPECT_TRUE(client.isServed());
    EXPECT_THAT(client.asked, ElementsAre(3, 1, 2));
}

TEST(CirclingClient, FindsTheServingNodeOfAnyClusterWithinOneOperation)
{
    for (const int size : {2, 3, 4}) {
        forEachCluster(size, [](const std::vector<int>& reactions) {
            EXPECT_TRUE(Wanderer(reactions).isServed()) << testing::PrintToString(reactions);
        });
    }
}

TEST(CirclingClient, FindsANodeThatServesOnlyAfterItsTurn)
{
    forEachCluster(4, [](const std::vector<int>& reactions) {
        auto before = reactions;
        std::ranges::replace(before, static_cast<int>(Serves), static_cast<int>(KnowsNoBetter));
        Wanderer client(before);
        EXPECT_FALSE(client.isServed());
        client.change(reactions);
        EXPECT_TRUE(client.isServedWithin(2)) << testing::PrintToString(reactions);
    });
}

// With 1070 ms, each operation waits for two silent nodes and leaves the third 10 ms.
TEST(CirclingClient, FindsTheServingNodeHoweverShortItsPatienceIs)
{
    for (const Duration timeout : {30ms, 100ms, 530ms, 560ms, 1070ms, 1650ms}) {
        forEachCluster(3, [&](const std::vector<int>& reactions) {
            Wanderer client(reactions, {.patience = timeout}, 20ms);
            EXPECT_TRUE(client.isServedWithin(20))
                << toText(timeout) << testing::PrintToString(reactions);
        });
    }
}

TEST(CirclingClient, LeavesARefusingNodeThatOthersNameIfItRetriesRefusals)
{
    Wanderer client({Refuses, 1, Serves}, {.retryRefused = true});
    EXPECT_TRUE(client.isServed());
}

} // namespace
} // namespace lightcone::node
