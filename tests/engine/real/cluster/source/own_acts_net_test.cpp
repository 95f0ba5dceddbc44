#include "engine/trace/capabilities.h"
#include "engine/trace/trace.h"
#include "tests/engine/real/cluster/source/real_nodes.h"

#include <gmock/gmock.h>

namespace lightcone::session {
namespace {

std::vector<std::string> authorsOfActs(const Session& session)
{
    const auto snapshot = session.snapshot();
    std::vector<std::string> authors;
    for (std::uint64_t number = 1; number <= snapshot.branch().events; ++number) {
        const auto& event = (*snapshot.branch().trace)[EventId(number)];
        if (event.kind == trace::Kind::Act) {
            authors.emplace_back(event.detail == trace::actOfOperator ? "other" : "own");
        }
    }
    return authors;
}

TEST(LiveSession, TellsItsOwnActsFromThoseOfOthers)
{
    Nodes nodes({"raft", {{"nodes", "3"}}, true});
    const auto one = real::cluster::connect(nodes.plan(), {}).value();
    const auto other = real::cluster::connect(nodes.plan(), {}).value();
    const auto bothHave = [&](std::size_t acts) {
        const auto has = [&](const Session& session) {
            return authorsOfActs(session).size() == acts
                && std::ranges::count(session.snapshot().nodes, LiveNode::State::Connected,
                                      &LiveNode::state)
                == 3;
        };
        return real::cluster::testing::eventually([&] { return has(*one) && has(*other); },
                                                  std::chrono::seconds(60));
    };
    std::size_t acts = 0;
    for (const auto& [run, line] :
         {std::pair(one.get(), "isolate n1"), std::pair(other.get(), "heal"),
          std::pair(other.get(), "isolate n1")}) {
        ASSERT_TRUE(bothHave(acts++)) << line;
        ASSERT_TRUE(run->act(line, EventId(run->snapshot().branch().events)));
    }
    ASSERT_TRUE(bothHave(acts));
    EXPECT_THAT(authorsOfActs(*one), testing::ElementsAre("own", "other", "other"));
    EXPECT_THAT(authorsOfActs(*other), testing::ElementsAre("other", "own", "own"));
}

TEST(LiveSession, ChangesAllLinksOfANode)
{
    using namespace std::chrono_literals;
    using real::cluster::testing::eventually;
    Nodes nodes({"raft", {{"nodes", "3"}}, true});
    const auto session = real::cluster::connect(nodes.plan(), {}).value();
    auto& run = *session;
    ASSERT_TRUE(eventually(
        [&] {
            return std::ranges::count(run.snapshot().nodes, LiveNode::State::Connected,
                                      &LiveNode::state)
                == 3;
        },
        60s));
    const auto added = [&](std::uint32_t peer) {
        return nodes.run([&] {
            const auto& host = nodes.cluster.daemons.at(NodeId(1))->host();
            return host.linkFaults().addedRoundTrip(NodeId(peer));
        });
    };
    ASSERT_TRUE(run.act("link n1 latency=3ms", EventId(run.snapshot().branch().events)));
    EXPECT_TRUE(eventually([&] { return added(2) + added(3) == 12ms; }, 60s));
    EXPECT_THAT(run.whyNot("end link n1 latency=3ms").value_or(""),
                testing::HasSubstr("expected its repair"));
    ASSERT_TRUE(run.act("link n1 reset", EventId(run.snapshot().branch().events)));
    EXPECT_TRUE(eventually([&] { return added(2) + added(3) == 0ms; }, 60s));
}

} // namespace
} // namespace lightcone::session
