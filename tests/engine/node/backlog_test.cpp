#include "engine/node/backlog.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <deque>

namespace lightcone::node {
namespace {

using namespace std::chrono_literals;

/// A server with one queue, behind a Backlog. A request arrives every 10 ms.
struct BackloggedServer
{
    Duration serviceTime{};
    Duration transit{}; ///< added to each latency, without queueing

    Backlog backlog{};
    Instant now{};
    Instant freeAt{};
    std::uint32_t sequence = 0;
    std::deque<std::pair<Instant, RequestId>> replies{};

    /// Returns the number of requests that were admitted and meet their deadline.
    int run(Duration length)
    {
        int useful = 0;
        for (const auto end = now + length; now < end; now += 10ms) {
            for (; !replies.empty() && replies.front().first <= now; replies.pop_front()) {
                backlog.answer(now, replies.front().second, true);
            }
            const Backlog::Request request{{clientId(1), ++sequence}, 0, 5s};
            if (!backlog.shouldShed(now, request, 500ms)) {
                backlog.add(now, request);
                freeAt = std::max(freeAt, now) + serviceTime;
                replies.emplace_back(freeAt + transit, request.id);
                useful += replies.back().first <= now + 5s ? 1 : 0;
            }
        }
        return useful;
    }
};

TEST(Backlog, KeepsAnOverloadedServerUseful)
{
    BackloggedServer server{100ms};
    server.run(20s);
    EXPECT_NEAR(server.run(20s), 200, 5);
    EXPECT_LT(server.backlog.size(), 30U);
}

TEST(Backlog, ShedsNothingForLatencyAlone)
{
    for (const Duration transit : {0ms, 400ms, 1500ms, 4000ms}) {
        BackloggedServer server{1ms, transit};
        EXPECT_EQ(server.run(30s), 3000) << toText(transit);
    }
}

TEST(Backlog, RecoversFromAnOutageUnderOverload)
{
    for (const auto outage : {3s, 10s}) { // The deadline is 5 s.
        BackloggedServer server{30ms};
        server.freeAt = Instant(outage);
        server.run(50s);
        EXPECT_NEAR(server.run(30s), 1000, 10) << outage.count();
    }
}

TEST(Backlog, ShedsOnlyNewRequestsOfTheSlowKind)
{
    BackloggedServer server{100ms};
    server.run(3s);
    const auto sheds = [&](const Backlog::Request& request, Duration later = {}) {
        return Backlog(server.backlog).shouldShed(server.now + later, request, 500ms);
    };
    const RequestId fresh{clientId(2), 1};
    EXPECT_TRUE(sheds({fresh, 0, 5s}));
    EXPECT_FALSE(sheds({server.replies.back().second, 0, 5s})) << "a retry";
    EXPECT_FALSE(sheds({fresh, 1, 5s})) << "another kind";
    EXPECT_FALSE(sheds({fresh, 0, 1min})) << "a later deadline";
    EXPECT_FALSE(sheds({fresh, 0, 0s})) << "no deadline";
    EXPECT_FALSE(sheds({fresh, 0, 5s}, 10s)) << "an outage";
}

TEST(Backlog, ForgetsRequestsThatAreNeverAnswered)
{
    BackloggedServer server{1h};
    server.run(1min);
    EXPECT_EQ(server.backlog.size(), 500U);
}

} // namespace
} // namespace lightcone::node
