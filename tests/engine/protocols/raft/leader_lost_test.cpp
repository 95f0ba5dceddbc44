#include "tests/engine/protocols/raft/server.h"

#include <gmock/gmock.h>

namespace lightcone::protocols::raft {

namespace {

using namespace std::chrono_literals;

TEST(LeaderLost, FollowersTakeTurnsAndGrantPreVotes)
{
    for (const auto& [number, delay] : {std::pair(2U, 10ms), std::pair(3U, 60ms)}) {
        Server server(number, Parameters{});
        server.receive(1, AppendEntries{1, 0, 0, {}, 0, 1});
        server.receive(4, RequestPreVote{2, 0, 0});
        EXPECT_FALSE(server.sent<PreVote>().at(0).second.granted)
            << "the suspicion of one other node deposes nobody";
        server.fire(Timer::LeaderLost);
        EXPECT_EQ(server.armed(Timer::Election), delay);
        server.receive(4, RequestPreVote{2, 0, 0});
        EXPECT_TRUE(server.sent<PreVote>().at(0).second.granted);
    }
}

TEST(LeaderLost, IsIgnoredWhereItCouldDoHarm)
{
    for (const auto& parameters :
         {Parameters{.preVote = false}, Parameters{.readMode = ReadMode::Lease}}) {
        Server server(2, parameters);
        server.receive(1, AppendEntries{1, 0, 0, {}, 0, 1});
        server.fire(Timer::LeaderLost);
        server.receive(4, RequestVote{2, 0, 0, false});
        EXPECT_EQ(server.machine().term(), 1U);
    }
}

} // namespace

} // namespace lightcone::protocols::raft
