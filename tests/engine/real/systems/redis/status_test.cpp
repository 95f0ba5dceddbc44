#include "engine/real/systems/redis/messages.h"
#include "engine/real/systems/redis/status.h"
#include "engine/render/boards/board.h"
#include "tests/engine/real/systems/redis/sample.h"
#include "tests/engine/render/sample.h"

#include <gmock/gmock.h>

namespace lightcone::real::systems::redis {
namespace {

using namespace std::chrono_literals;
using testing::ElementsAre;

NodeId memberOfHostH(std::string_view identity)
{
    return identity.starts_with("h:")
        ? NodeId(static_cast<std::uint32_t>(countIn(identity.substr(2))))
        : NodeId{};
}

TEST(RedisStatus, ReadsAPrimary)
{
    const auto status = serverStatus(
        "role:master\r\nslave0:ip=h,port=3,state=online,offset=70,lag=0\r\n"
        "slave1:ip=::1,port=2,state=wait_bgsave,offset=0,lag=0\r\nslave2:ip=h,port=70000\r\n"
        "slave3:ip=a b,port=1\r\nmaster_repl_offset:84\r\nsecond_repl_offset:-1\r\n"
        "aof_last_write_status:err\r\ndb0:keys=2,expires=0\r\ndb3:keys=5,expires=0\r\n",
        NodeId(1), memberOfHostH);
    EXPECT_EQ(status.state.role, Role::Primary);
    EXPECT_THAT(status.state.members, ElementsAre(NodeId(1), NodeId(3)));
    EXPECT_EQ(status.state.acknowledged.at(NodeId(3)), 70U);
    EXPECT_EQ(status.state.offset, 84U);
    EXPECT_EQ(status.state.keys, 7U);
    EXPECT_THAT(status.state.alarms, ElementsAre("cannot append"));
    ASSERT_EQ(status.others.size(), 2U);
    EXPECT_EQ(status.others[1].identity, "[::1]:2");
}

TEST(RedisStatus, ReadsAReplicaWithoutItsPrimary)
{
    const auto status =
        serverStatus("role:slave\r\nmaster_host:h\r\nmaster_port:1\r\nmaster_link_status:down\r\n"
                     "master_link_down_since_seconds:12\r\n",
                     NodeId(2), memberOfHostH);
    EXPECT_EQ(status.state.role, Role::Backup);
    EXPECT_EQ(status.state.primary, NodeId(1));
    EXPECT_EQ(status.state.link, Link::Down);
    EXPECT_EQ(status.state.lagTime, 12s);
    EXPECT_FALSE(status.ready);
}

ParsedStatus clusterStatusOf(const std::string& info, const std::string& nodes,
                             RespValue::Kind kind = RespValue::Kind::Text)
{
    ParsedStatus status;
    addCluster(status, {kind, info}, {kind, nodes}, memberOfHostH);
    return status;
}

TEST(RedisStatus, ReadsANodeOfRedisCluster)
{
    const auto down =
        clusterStatusOf("cluster_state:fail\r\ncluster_my_epoch:4\r\n",
                        "a :1@11 myself,master - 0 0 4 connected 0-9 20 [20->-b] 7-99999\n"
                        "b h:2@12,name,tls-port=0 master,fail - 0 0 2 disconnected 10-19\n"
                        "c ::1:3@13 slave a 0 0 4 connected\n"
                        "d h:4@14 handshake - 0 0 0 connected\n"
                        "e :0@0 master,noaddr - 0 0 0 disconnected\nf\n");
    EXPECT_EQ(down.state.cluster, ClusterHealth::Down);
    EXPECT_THAT(down.state.alarms, ElementsAre("cluster is down"));
    EXPECT_EQ(down.state.epoch, 4U);
    EXPECT_EQ(down.state.slots, 11U);
    EXPECT_THAT(down.state.suspects, ElementsAre(NodeId(2)));
    ASSERT_EQ(down.others.size(), 2U);
    EXPECT_EQ(down.others[1].identity, "[::1]:3");
    EXPECT_THAT(clusterStatusOf("cluster_state:ok\r\ncluster_slots_ok:9\r\n", "").state.alarms,
                ElementsAre("slots are not served"));
    const auto refused = clusterStatusOf("NOPERM", "NOPERM", RespValue::Kind::Error).state;
    EXPECT_EQ(refused.cluster, ClusterHealth::Unknown);
    EXPECT_EQ(refused.slots, std::nullopt);
}

TEST(RedisStatus, AShardIsReplacedOnlyByItsOwnReplica)
{
    const auto primary = [](std::uint64_t epoch, const char* history, const char* former) {
        return State{.role = Role::Primary,
                     .epoch = epoch,
                     .offset = 9,
                     .history = history,
                     .formerHistory = former,
                     .cluster = ClusterHealth::Ok};
    };
    auto own = primary(1, "a", "");
    std::vector<std::optional<State>> all{own, primary(2, "b", "")};
    completeFromPeers(own, NodeId(1), all);
    EXPECT_FALSE(own.strays);
    all.emplace_back(primary(3, "c", "a"));
    completeFromPeers(own, NodeId(1), all);
    EXPECT_TRUE(own.strays);
}

TEST(RedisStatus, OfSeveralGroupsItPrefersAKnownOne)
{
    EXPECT_EQ(
        groupIn("master0:name=b,address=x:1\r\nmaster1:name=a,address=x:2\r\n", memberOfHostH),
        "a");
    EXPECT_EQ(
        groupIn("master0:name=b,address=h:1\r\nmaster1:name=a,address=x:2\r\n", memberOfHostH),
        "b");
}

/// n2 was promoted at offset 100, n3 has not heard of it, and n1 has gone on alone.
std::vector<describe::Value> statesOfASplit()
{
    const std::vector<State> polled{
        {.role = Role::Primary, .offset = 130, .store = Store{{"x", "2"}}, .history = "old"},
        {.role = Role::Primary,
         .offset = 150,
         .store = Store{{"x", "3"}},
         .history = "new",
         .formerHistory = "old",
         .branchedAt = 100},
        {.role = Role::Backup, .offset = 90, .store = Store{{"x", "1"}}, .history = "old"},
        {.role = Role::Monitor, .epoch = 0, .primary = NodeId(1)},
        {.role = Role::Monitor, .epoch = 1, .primary = NodeId(2)},
        {.role = Role::Monitor, .epoch = 1, .primary = NodeId(2)}};
    std::vector<describe::Value> newest(polled.size());
    for (const auto id : {6U, 5U, 4U, 2U, 3U, 1U}) {
        newest[id - 1] =
            redisSystem().completeState(describe::toValue(polled[id - 1]), NodeId(id), newest);
    }
    return newest;
}

TEST(RedisStatus, TheOthersTellAServersEpochItsLagAndWhetherItStrays)
{
    std::vector<std::string> servers;
    for (const auto& value : statesOfASplit()) {
        const auto state = describe::fromValue<State>(value).value();
        servers.push_back(fmt::format("{} {} {}", state.epoch, state.lagBytes, state.strays));
    }
    servers.resize(3);
    EXPECT_THAT(servers, ElementsAre("0 0 true", "1 0 false", "0 60 false"));
}

TEST(RedisStatus, AClientBelievesTheFirstSentinelThatNamesAPrimary)
{
    auto states = statesOfASplit();
    EXPECT_EQ(redisSystem().entryPoint(states), NodeId(1));
    states[0] = {};
    EXPECT_EQ(redisSystem().entryPoint(states), NodeId(2));
    states[1] = states[2];
    EXPECT_EQ(redisSystem().entryPoint(states), NodeId{});
}

class RedisPictures : public testing::Test
{
protected:
    RedisPictures()
    {
        about.card = redisSystem().card();
        about.members = membersOf({}).value();
        for (const auto& state : statesOfASplit()) {
            auto& node = cluster.nodes.emplace_back();
            node.id = NodeId(static_cast<std::uint32_t>(cluster.nodes.size()));
            node.life = trace::Life::Up;
            node.state = redisSystem().withAge(state, {});
        }
        options.width = 800;
        options.height = 500;
    }

    static std::vector<std::string> textsOf(const render::Drawing& drawing)
    {
        std::vector<std::string> texts;
        for (const auto& item : drawing.items) {
            if (const auto* text = std::get_if<render::TextItem>(&item.shape)) {
                texts.push_back(text->text);
            }
        }
        return texts;
    }

    trace::RunInfo about;
    trace::ClusterState cluster;
    render::TopologyOptions options;
    render::sample::FixedMeasure measure;
};

TEST_F(RedisPictures, FillTheBoardOfReplicas)
{
    const auto texts =
        textsOf(render::drawBoard(about, cluster, nullptr, options, measure).drawing);
    EXPECT_THAT(texts,
                testing::IsSupersetOf({"differs", "up to date", "60 bytes behind", "stale", "n3",
                                       "n1 has diverged"}));
    EXPECT_THAT(texts, testing::Not(testing::Contains("s1")));
}

TEST_F(RedisPictures, DoubtWhatIsOldOrUnknown)
{
    cluster.nodes[1].state = redisSystem().withAge(statesOfASplit()[1], 3s);
    cluster.nodes[2].state = redisSystem().withAge(
        describe::toValue(State{.role = Role::Backup, .cluster = ClusterHealth::Unknown}), {});
    const auto texts = textsOf(render::drawTopology(about, cluster, nullptr, options, measure));
    EXPECT_THAT(texts, testing::Contains("primary").Times(1));
    EXPECT_THAT(texts, testing::Contains("primary?"));
    EXPECT_THAT(texts, testing::Contains(testing::StartsWith("polled 3")));
    EXPECT_THAT(texts, testing::Contains(testing::StartsWith("one shard")));
}

TEST_F(RedisPictures, NameOneOfThePingsThatACutHoldsBack)
{
    for (std::uint64_t id = 1; id <= 4; ++id) {
        cluster.flights.push_back({.message = EventId(id),
                                   .from = NodeId(4),
                                   .to = NodeId(1),
                                   .payload = node::makePayloadOf<Message>(Ping{}),
                                   .held = true});
    }
    const auto texts = textsOf(render::drawTopology(about, cluster, nullptr, options, measure));
    EXPECT_THAT(texts, testing::Contains("ping").Times(1));
    EXPECT_THAT(texts, testing::IsSupersetOf({"Sentinel", "n2 is primary", "superseded"}));
}

} // namespace
} // namespace lightcone::real::systems::redis
