#include "engine/session/runner/unserved.h"
#include "tests/engine/session/ring_plan.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace lightcone::session {
namespace {

std::vector<std::string> unserved(const std::string& lines)
{
    const auto done = performed(ringPlan("cluster ring clients=2 seed=3 latency=1ms " + lines));
    std::vector<std::string> all;
    for (const auto& each : unservedRequestsOf(*done.run, *done.trace)) {
        const auto& event = (*done.trace)[each.event];
        EXPECT_EQ(event.kind,
                  each.outcome == UnservedRequest::Outcome::Queued        ? trace::Kind::Act
                      : each.outcome == UnservedRequest::Outcome::Pending ? trace::Kind::Request
                                                                          : trace::Kind::Reply);
        all.push_back(std::to_string(each.line) + ": " + each.text + ": "
                      + (each.responder.empty() ? "" : each.responder + ": ") + each.why
                      + (each.operations == 1 ? "" : " ×" + std::to_string(each.operations)));
    }
    return all;
}

using Texts = std::vector<std::string>;

TEST(UnservedRequests, IncludeEachRefusedRequestWithItsReason)
{
    EXPECT_EQ(unserved("\nrequest add 1\nrequest add -1\nrequest add 2 from c2\nuntil replied\n"
                       "request add -2 from c2 to n1\nuntil replied"),
              (Texts{"3: request add -1: n1: the total only grows",
                     "6: request add -2 from c2 to n1: n1: the total only grows"}));
    EXPECT_EQ(unserved("\nrequest add 1 to n2\nuntil replied"),
              Texts{"2: request add 1 to n2: n2: the request was redirected to n1"});
    EXPECT_EQ(unserved("\nrequest look\nrequest add 5\nuntil replied\nload stop"), Texts{});
}

TEST(UnservedRequests, IncludeRequestsThatTimedOut)
{
    const std::string nobody = "\nrun 1ms\ncrash n1\ncrash n2\ncrash n3\n";
    EXPECT_EQ(
        unserved(nobody + "request add 1\nuntil replied"),
        Texts{"6: request add 1: no response within 5 s: the request may or may not take effect"});
    EXPECT_EQ(unserved(nobody + "request add 1\nrequest add 2\nrequest look from c2\nrun 10ms"),
              (Texts{"6: request add 1: no node had responded when the run ended",
                     "7: request add 2: its client was busy with an older request when the run "
                     "ended",
                     "8: request look from c2: no node had responded when the run ended"}));
    EXPECT_EQ(unserved("\nrequest add 1"),
              Texts{"2: request add 1: no node had responded when the run ended"});
}

TEST(UnservedRequests, GroupALoadsOperationsByOutcome)
{
    const std::string load =
        "\nload clients=2 rate=100/s duration=100ms mix=\"{add -3}:1\" seed=1\n";
    const auto refused = unserved(load + "run 200ms");
    ASSERT_EQ(refused.size(), 1U);
    EXPECT_TRUE(refused[0].starts_with("2: load ")) << refused[0];
    EXPECT_TRUE(refused[0].ends_with(": n1: the total only grows ×10")) << refused[0];

    const std::string look = "\nload clients=2 rate=max mix=\"look:1\" seed=1\n";
    EXPECT_EQ(unserved(look + "run 100ms"), Texts{}) << "it goes on";
    const auto silent = unserved(look + "run 100ms\ncrash n1\ncrash n2\ncrash n3\nrun 1s");
    ASSERT_EQ(silent.size(), 1U);
    EXPECT_TRUE(silent[0].ends_with(": no node had responded when the run ended ×2")) << silent[0];
}

TEST(UnservedRequests, IncludeManualRequests)
{
    const auto plain = performed(ringPlan("cluster ring seed=5\nrun 200ms"));
    std::uint64_t at = 40;
    while ((*plain.trace)[EventId(at + 1)].kind != trace::Kind::Timer) {
        ++at;
    }
    const auto number = std::to_string(at);
    const auto done = performed(ringPlan("cluster ring seed=5\nrun 200ms\nat #" + number
                                         + " restart n1\nat #" + number + " request add -1\n"));
    const auto all = unservedRequestsOf(*done.run, *done.trace);
    ASSERT_EQ(all.size(), 1U);
    EXPECT_EQ(all[0].line, 4U);
    EXPECT_EQ(all[0].why, "the total only grows");
}

} // namespace
} // namespace lightcone::session
