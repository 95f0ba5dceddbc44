#include "engine/describe/described.h"
#include "engine/real/cluster/client/waiting_client.h"
#include "engine/real/cluster/source/live_plan.h"
#include "engine/real/cluster/source/live_source.h"
#include "engine/real/cluster/source/polled_status.h"
#include "engine/session/runner/recording.h"
#include "engine/session/watching/flight_recordings.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/silence.h"
#include "tests/engine/real/cluster/source/real_nodes.h"

#include <gmock/gmock.h>

namespace lightcone::session {
namespace {

class Connecting : public testing::Test
{
protected:
    using Follows = FollowStatus::Kind;

    static bool comes(const std::function<bool()>& holds)
    {
        return real::cluster::testing::eventually(holds, std::chrono::seconds(60));
    }

    void begin(real::cluster::testing::Loopback::Plan given = {"raft", {{"nodes", "3"}}, true})
    {
        nodes.emplace(std::move(given));
        plan = nodes->plan();
        plan.watch.folder = flights.path;
    }

    void watch(Follows kind = Follows::Steps)
    {
        run = real::cluster::connect(plan, {}).value();
        ASSERT_TRUE(comes([&] {
            const auto now = run->snapshot();
            return now.following.kind == kind
                && std::ranges::count(now.nodes, LiveNode::State::Connected, &LiveNode::state)
                == std::ssize(now.nodes);
        }));
    }

    void act(const std::string& line)
    {
        ASSERT_TRUE(run->act(line, EventId(run->snapshot().branch().events))) << line;
    }

    [[nodiscard]] trace::ClusterState state() const
    {
        const auto branch = run->snapshot().branch();
        std::promise<StatePtr> found;
        run->stateAt(branch.id, EventId(branch.events),
                     [&](StatePtr each) { found.set_value(std::move(each)); });
        const auto result = found.get_future().get();
        return result ? *result : trace::ClusterState();
    }

    [[nodiscard]] int count(trace::Kind kind, NodeId node = {}) const
    {
        const auto branch = run->snapshot().branch();
        int found = 0;
        trace::forEach(*branch.trace, EventId(1), EventId(branch.events),
                       [&](EventId, const trace::Event& event) {
                           found += event.kind == kind && (!node || event.node == node) ? 1 : 0;
                       });
        return found;
    }

    /// Waits for the first event with these words.
    [[nodiscard]] EventId eventSaying(std::string_view words) const
    {
        EventId id(1);
        const bool found = comes([&] {
            for (const auto branch = run->snapshot().branch(); id.value <= branch.events;
                 ++id.value) {
                if (const auto& event = (*branch.trace)[id]; event.kind == trace::Kind::Note
                    && trace::textOf(event).find(words) != std::string::npos) {
                    return true;
                }
            }
            return false;
        });
        return found ? id : EventId();
    }

    [[nodiscard]] std::vector<std::string> injected() const
    {
        std::vector<std::string> lines;
        std::ranges::transform(run->snapshot().injected, std::back_inserter(lines),
                               &InjectedFault::line);
        return lines;
    }

    bool comesToFaults(std::size_t faults) const
    {
        return comes([&] { return injected().size() == faults; });
    }

    void put(int keys, std::size_t bytes)
    {
        boost::asio::io_context io;
        real::cluster::testing::AskingClient client(io, *nodes->cluster.protocol);
        for (int i = 0; i < keys; ++i) {
            const auto words = fmt::format("put k{} {}", i, std::string(bytes, 'v'));
            ASSERT_EQ(client.ask(nodes->cluster.members.front().peer, words).answer,
                      node::Answer::Done);
        }
    }

    void restart(NodeId node, const std::function<void()>& between = [] { })
    {
        nodes->run([&] {
            nodes->cluster.stop(node);
            between();
            nodes->cluster.start(node);
        });
    }

    real::cluster::testing::TemporaryDirectory flights;
    std::optional<Nodes> nodes;
    real::cluster::ConnectPlan plan;
    std::unique_ptr<Session> run;
};

TEST_F(Connecting, TheNextOperatorSeesAndEndsEachFault)
{
    begin({"two_phase_commit", {}, true});
    const auto a = nodes->cluster.members[0].name;
    const auto b = nodes->cluster.members[1].name;
    watch();
    for (const auto& line : std::vector<std::string>{
             "isolate " + a, "rule drop any", "rule hold any", "pause " + b, "network latency=5ms",
             "network latency=6ms", "link " + a + " " + b + " loss=0.5", "clock " + a + " skew=+1s",
             "disk " + a + " slow=2"}) {
        act(line);
    }
    ASSERT_TRUE(comesToFaults(8)) << run->snapshot().problem;
    plan.fromOldest = false;
    watch();
    EXPECT_THAT(injected(), testing::IsSupersetOf({"rule drop any", "network latency=6ms"}));
    ASSERT_TRUE(comes([&] { return state().rules.size() == 2 && count(trace::Kind::Cut) > 0; }));
    EXPECT_TRUE(comes([&] { return count(trace::Kind::Pause) == 1; }));
    act("unrule 2");
    ASSERT_TRUE(comesToFaults(7)) << run->snapshot().problem;
    EXPECT_THAT(injected(), testing::Contains("rule drop any"));
    for (auto left = injected(); !left.empty(); left = injected()) {
        ASSERT_TRUE(run->liveWatch()->endFaults({left.front()}));
        ASSERT_TRUE(comesToFaults(left.size() - 1)) << left.front();
    }
    EXPECT_TRUE(comes([&] { return state().links.empty() && state().rules.empty(); }));
    nodes->run([&] {
        for (const auto& each : nodes->cluster.daemons) {
            EXPECT_TRUE(each.second->host().linkFaults().isEmpty()
                        && !each.second->host().paused());
        }
    });
}

TEST_F(Connecting, APartitionThatIsPartlyHealedIsShownSo)
{
    begin();
    watch();
    act("partition {n1} {n2 n3}");
    act("heal n1 n2");
    ASSERT_TRUE(comes([&] { return count(trace::Kind::Heal) == 1; }));
    plan.fromOldest = false;
    watch();
    EXPECT_TRUE(comes([&] { return count(trace::Kind::Timer) > 10 && state().links.size() == 2; }));
    EXPECT_EQ(count(trace::Kind::Cut), 2);
    act("heal n1 n3");
    EXPECT_TRUE(comesToFaults(0));
}

TEST_F(Connecting, ALinkThatOnlyOneEndHasHealedIsShownAsCut)
{
    begin();
    watch();
    act("cut n1 n2");
    ASSERT_TRUE(comesToFaults(1));
    nodes->run([&] {
        auto& host = nodes->cluster.daemons.at(NodeId(2))->host();
        host.injectFault(faults::network::Heal{NodeId(1), NodeId(2)}, "ann", "heal n1 n2").value();
    });
    ASSERT_TRUE(comes([&] { return count(trace::Kind::Heal) == 1; }));
    ASSERT_TRUE(comes([&] { return count(trace::Kind::Cut) == 2 && state().links.size() == 2; }));
    act("heal");
    EXPECT_TRUE(comes([&] { return count(trace::Kind::Heal) == 2 && state().links.empty(); }));
}

TEST_F(Connecting, PastTheLimitItOnlyPolls)
{
    begin();
    plan.maxStateBytes = 100'000;
    watch();
    act("cut n2 -> n3");
    ASSERT_TRUE(comesToFaults(1));
    put(1, 50'000);
    ASSERT_TRUE(comes([&] { return run->snapshot().following.kind == Follows::PollsOnly; }));
    run = real::cluster::connect(plan, {}).value();
    const auto first = run->snapshot();
    EXPECT_EQ(first.following.kind, Follows::PollsOnly);
    EXPECT_GT(first.following.bytes, plan.maxStateBytes);
    EXPECT_TRUE(first.checks.empty());
    EXPECT_FALSE(trace::capabilitiesOf(first.branch().trace->about()).seesRequests);
    EXPECT_TRUE(comes([&] {
        const auto now = state();
        return now.links.size() == 1 && std::ranges::any_of(now.nodes, [](const auto& each) {
                   return each.state.exists() && each.state.find("role")->name() == "leader";
               });
    }));
    EXPECT_TRUE(run->liveWatch()->endFaults(injected()));
    nodes->run([&] { nodes->cluster.stop(NodeId(1)); });
    EXPECT_TRUE(
        comes([&] { return state().links.empty() && count(trace::Kind::Gap, NodeId(1)) > 0; }));
}

TEST_F(Connecting, ALargeStateFollowsTheStatusAndIsDrawnInPart)
{
    begin({"raft", {{"nodes", "1"}}});
    put(100, 100'000);
    const auto status = nodes->run([&] { return nodes->cluster.daemons.at(NodeId(1))->status(); });
    EXPECT_NEAR(static_cast<double>(status.stateBytes), 20e6, 2e6) << "the log and the store";
    const real::cluster::ClusterHealth health{.members = {{.status = status}}};
    EXPECT_EQ(real::cluster::chooseFollowMode(health, plan.maxStateBytes, false).kind,
              Follows::PollsFirst);
    watch();
    act("request put x 1");
    ASSERT_TRUE(comes([&] { return count(trace::Kind::Reply) == 1; }));
    const auto drawn = state().nodes.at(0).state;
    const auto entries = drawn.find("log")->children().size();
    EXPECT_LT(entries, 40U);
    EXPECT_EQ(drawn.find("logStart")->asUInt() + entries - 1, drawn.find("commitIndex")->asUInt());
    EXPECT_LT(drawn.findPath("store.entries")->children().size(), 40U);
    EXPECT_EQ(drawn.findPath("store.k0")->asText().size(), 100'000U);

    // While the session runs, the polls and all that was shown are in files.
    const auto files = listFlightRecordings(flights.path);
    ASSERT_EQ(files.size(), 2U);
    const auto steps = std::ranges::max(files, {}, &FlightRecordingFile::bytes);
    const auto opened = openRecording(steps.path.string()).value();
    const auto whole = opened.states->at(EventId(opened.trace->size())).nodes.at(0).state;
    EXPECT_EQ(whole.findPath("store.entries")->children().size(), 2 * 101U);

    restart(NodeId(1));
    EXPECT_TRUE(comes([&] { return count(trace::Kind::Restart) == 1; }));
}

TEST_F(Connecting, AStateThatIsSlowToCopyIsOnlyPolled)
{
    std::map<std::int64_t, std::string> store;
    for (int key = 0; key < 40'000; ++key) {
        store[key].resize(400);
    }
    const auto bytes = real::cluster::estimatedBytes(
        {&describe::layoutOf<decltype(store)>(), &store}, real::cluster::SizeMeasure::Copy);
    const real::cluster::ClusterHealth health{
        .members = {{.status = {.copiedBytes = static_cast<std::int64_t>(bytes)}}}};
    EXPECT_EQ(real::cluster::chooseFollowMode(health, plan.maxStateBytes, true).kind,
              Follows::PollsOnly);
}

TEST_F(Connecting, ANodeThatIsDownAlreadyIsMissingSinceItsPeersLostIt)
{
    begin();
    watch();
    ASSERT_TRUE(comes([&] { return count(trace::Kind::Deliver, NodeId(3)) > 5; }));
    nodes->run([&] { nodes->cluster.stop(NodeId(3)); });
    ASSERT_TRUE(eventSaying("lost its connection to n3"));
    run = real::cluster::connect(plan, {}).value();
    const auto missing = eventSaying(trace::contactNoteText(false, {}));
    const auto lost = eventSaying("lost its connection to n3");
    ASSERT_TRUE(missing && lost);
    EXPECT_GT(missing, lost);
}

/// The nodes seem to be some seconds further than the steps that they have sent.
class MonitorAhead final : public real::cluster::ClusterMonitor
{
public:
    explicit MonitorAhead(const real::cluster::ConnectPlan& plan)
        : m_real(real::cluster::monitorCluster(plan))
    {
    }

    [[nodiscard]] Report report() const override
    {
        auto report = m_real->report();
        for (auto& member : report.health.value().members) {
            member.status.inputs += 120;
        }
        if (alarms) {
            auto& symptom = report.health->symptoms.emplace_back();
            symptom.name = "smoke";
            symptom.text = "there is smoke";
        }
        return report;
    }
    void request(std::string) override { }
    [[nodiscard]] std::uint64_t round() const override { return m_real->round(); }
    void pollNow() override { }
    Result<void> endFaults(const std::vector<std::string>&) override { return {}; }

    std::atomic<bool> alarms = false;

private:
    std::unique_ptr<real::cluster::ClusterMonitor> m_real;
};

TEST_F(Connecting, ARunThatStaysBehindRecordsConditions)
{
    begin();
    watch();
    auto monitor = std::make_unique<MonitorAhead>(plan);
    ASSERT_TRUE(comes([&] { return monitor->round() > 1; }));
    auto& alarms = monitor->alarms;
    const auto parameters = run->snapshot().branch().trace->about().parameters;
    run = real::cluster::liveSession(
        {.plan = real::cluster::livePlan(*nodes->cluster.protocol, parameters).value(),
         .members = nodes->cluster.members,
         .connectPlan = plan,
         .monitor = std::move(monitor)});
    ASSERT_TRUE(comes([&] { return run->snapshot().following.lag > Duration::zero(); }));
    alarms = true;
    EXPECT_TRUE(eventSaying("there is smoke"));
}

TEST_F(Connecting, ASimulationEndsTheTrafficOnTheRealNodes)
{
    begin();
    watch();
    act("load rate=100/s");
    ASSERT_TRUE(comes([&] { return count(trace::Kind::Reply) > 3; }));
    run->fork(EventId(run->snapshot().branch().events), "what if");
    ASSERT_TRUE(comes([&] { return run->snapshot().branches.size() == 2; }));
    EXPECT_TRUE(comes([&] {
        const auto live = run->snapshot().branches.front().trace;
        bool stops = false;
        trace::forEach(*live, EventId(1), EventId(live->size()), [&](EventId, const auto& event) {
            stops =
                stops || (event.kind == trace::Kind::Act && trace::textOf(event) == "load stop");
        });
        return stops;
    }));
    const auto status = [&] {
        return nodes->run([&] { return nodes->cluster.daemons.at(NodeId(1))->status(); });
    };
    EXPECT_TRUE(comes([&] {
        const auto before = status();
        return comes([&] { return status().inputs > before.inputs + 30; })
            && status().committed == before.committed;
    }));
}

TEST_F(Connecting, AReplacedNodeIsSeenToReturn)
{
    begin();
    watch();
    put(1, 1);
    ASSERT_TRUE(comes([&] { return count(trace::Kind::Start) == 3; }));
    restart(NodeId(2), [&] {
        const auto directory = nodes->cluster.directory.path / "2";
        std::filesystem::remove_all(directory);
        real::cluster::beginReplacement(real::cluster::posixFilesystem(), directory, 1).value();
    });
    EXPECT_TRUE(comes([&] { return count(trace::Kind::Restart, NodeId(2)) == 1; }));
}

TEST_F(Connecting, ANodeWithOtherParametersIsPolled)
{
    auto second = std::make_shared<std::pair<std::string, std::string>>("nodes", "3");
    begin({"raft", {{"nodes", "3"}}, false, [second](real::cluster::DaemonPlan& node) {
               if (node.self == NodeId(2)) {
                   node.setup =
                       real::cluster::testing::setupOf(*node.protocol, {{"nodes", "3"}, *second});
               }
           }});
    watch();
    EXPECT_TRUE(comes([&] { return count(trace::Kind::Deliver, NodeId(2)) > 5; }));
    EXPECT_EQ(count(trace::Kind::Gap), 0);
    restart(NodeId(2), [&] { *second = {"heartbeat", "31ms"}; });
    EXPECT_TRUE(comes([&] { return run->snapshot().following.kind == Follows::PollsOnly; }));
}

TEST_F(Connecting, GivenAddressesWinOverThoseThatNodesName)
{
    // The nodes move to other ports, and go on naming the closed ones.
    begin({"raft", {{"nodes", "3"}}, false, [](real::cluster::DaemonPlan& node) {
               node.peer.port = node.control->port = 0;
           }});
    real::cluster::ClientPlan client{
        .findProtocol = [](std::string_view id) { return node::findProtocol(id); }};
    plan.addresses.clear();
    for (const auto id : {NodeId(3), NodeId(1), NodeId(2)}) {
        restart(id);
        nodes->run([&] {
            plan.addresses.push_back(nodes->cluster.daemons.at(id)->controlAddress()->text());
            client.addresses.push_back(nodes->cluster.daemons.at(id)->peerAddress());
        });
    }
    watch();
    EXPECT_EQ(run->snapshot().nodes[2].address, plan.addresses[0]);

    boost::asio::io_context io;
    const auto opened = real::cluster::openCluster(io, client).value();
    const auto& protocol = opened->protocol();
    const auto get = protocol.payload(node::PayloadRole::Request,
                                      describe::parse(protocol.card().request, "get x").value());
    for (const auto id : opened->servers()) {
        EXPECT_TRUE(comes(
            [&] { return real::cluster::submitAndWait(io, *opened, get.value(), id).by == id; }));
    }

    nodes->run([&] { nodes->cluster.stop(NodeId(3)); });
    const auto before = count(trace::Kind::Timer);
    ASSERT_TRUE(comes([&] { return count(trace::Kind::Timer) > before + 8; }));
    EXPECT_EQ(count(trace::Kind::Crash), 0) << "it may be the tunnel that has ended";
}

TEST(LiveSession, SaysWhyItCannotConnect)
{
    real::cluster::ConnectPlan plan;
    EXPECT_THAT(real::cluster::connect(plan, {}).error().message,
                testing::HasSubstr("expected the address"));
    plan.addresses = {"127.0.0.1:1"};
    plan.timeout = std::chrono::milliseconds(100);
    EXPECT_THAT(real::cluster::connect(plan, {}).error().message,
                testing::HasSubstr("127.0.0.1:1: "));
    plan.addresses = {"nonsense"};
    EXPECT_FALSE(real::cluster::connect(plan, {}));
    EXPECT_NE(real::cluster::addressError("nonsense"), "");
    EXPECT_EQ(real::cluster::addressError("127.0.0.1:7201"), "");
}

} // namespace
} // namespace lightcone::session
