/// What real nodes record of the times in which they do not run, and who can watch them.

#include "engine/analysis/requests/requests.h"
#include "engine/real/cluster/client/waiting_client.h"
#include "engine/trace/measured.h"
#include "tests/engine/real/cluster/puppet.h"
#include "tests/engine/real/cluster/source/real_nodes.h"

#include <gtest/gtest.h>

namespace lightcone::real::cluster {
namespace {

using namespace std::chrono_literals;

std::vector<Entry> wholeInputLogOf(const Host& host)
{
    return entriesOf(host.inputLog().read(1, host.inputLog().size())).value();
}

void runLoopFor(boost::asio::io_context& io, std::chrono::milliseconds time)
{
    testing::runUntil(io, [] { return false; }, time);
}

TEST(ProcessPauses, ReachTheTraceWithTheRequestThatWaited)
{
    session::Nodes nodes({"raft", {{"nodes", "1"}}, false, [](DaemonPlan& plan) {
                              plan.minStandstill = DaemonPlan().minStandstill;
                          }});
    const auto& protocol = *nodes.cluster.protocol;
    boost::asio::io_context io;
    ClientPlan plan;
    plan.addresses = {*parseAddress(nodes.cluster.members[0].peer)};
    plan.findProtocol = [&](std::string_view) { return &protocol; };
    plan.settings.patience = 60s;
    plan.adaptsDeadline = false;
    ClusterClient client(io.get_executor(), plan);
    bool isDone = false;
    const auto finish = [&] {
        return testing::runUntil(io, [&] { return std::exchange(isDone, false); });
    };
    const auto put = [&] {
        const auto value = describe::parse(protocol.card().request, "put x 1").value();
        client.submit(client.addClient(),
                      protocol.payload(node::PayloadRole::Request, value).value(),
                      [&](const OperationResult&) { isDone = true; });
    };
    client.open([&](const Result<void>& opened) { isDone = opened.has_value(); });
    ASSERT_TRUE(finish());
    put();
    ASSERT_TRUE(finish());
    nodes.run([&] { // This blocks the node.
        put();
        runLoopFor(io, 700ms);
    });
    ASSERT_TRUE(finish());

    const auto watch = connect(nodes.plan(), {}).value();
    EXPECT_TRUE(testing::eventually([&] {
        const auto branch = watch->snapshot().branch();
        analysis::requests::RequestTracker requests(*branch.trace);
        Duration longest{};
        std::optional<Instant> stopped;
        for (EventId id(1); id.value <= branch.events; ++id.value) {
            const auto& event = (*branch.trace)[id];
            requests.observe(id, event);
            if (trace::isMeasuredPause(event)) {
                stopped = event.at;
            } else if (event.kind == trace::Kind::Resume && stopped) {
                longest = std::max(longest, event.at - *stopped);
            }
        }
        return longest >= 600ms && requests.ended().size() == 2
            && requests.all().back().latency() >= 600ms;
    }));
}

TEST(ProcessPauses, CountForTheExplorersOwnRequests)
{
    session::Nodes nodes({"raft", {{"nodes", "1"}}, false, [](DaemonPlan& plan) {
                              plan.minStandstill = DaemonPlan().minStandstill;
                          }});
    const auto watch = connect(nodes.plan(), {}).value();
    const auto last = [&] { return EventId(watch->snapshot().branch().events); };
    const auto ended = [&] {
        const auto branch = watch->snapshot().branch();
        analysis::requests::RequestTracker requests(*branch.trace);
        requests.readEvents(EventId(branch.events));
        auto all = requests.all();
        std::erase_if(all, [](const auto& each) { return each.isOpen(); });
        return all;
    };
    ASSERT_TRUE(testing::eventually([&] { return last().value > 5; }));
    ASSERT_TRUE(watch->act("load rate=50/s", last()));
    ASSERT_TRUE(testing::eventually([&] { return ended().size() > 1; }));
    const auto before = std::ssize(ended());
    EXPECT_TRUE(testing::eventually([&] {
        nodes.run([] { std::this_thread::sleep_for(700ms); });
        const auto count = ended().size();
        testing::eventually([&] { return ended().size() > count + 1; });
        const auto all = ended();
        const auto trace = watch->snapshot().branch().trace;
        return std::any_of(all.begin() + before, all.end(), [&](const auto& each) {
            return (*trace)[each.begin].at - each.submittedAt >= 400ms;
        });
    }));
}

TEST(ProcessPauses, LeaveTheSameOutcomesInTheTraceAsInTheClientsLog)
{
    session::Nodes nodes({"raft", {{"nodes", "1"}}, false, [](DaemonPlan& plan) {
                              plan.minStandstill = DaemonPlan().minStandstill;
                          }});
    const auto& protocol = *nodes.cluster.protocol;
    boost::asio::io_context io;
    const auto open = [&](Duration deadline) {
        ClientPlan plan;
        plan.addresses = {*parseAddress(nodes.cluster.members[0].peer)};
        plan.findProtocol = [&](std::string_view) { return &protocol; };
        plan.settings.timeout = plan.settings.patience = deadline;
        std::unique_ptr<ClusterClient> client;
        testing::eventually([&] {
            auto opened = openCluster(io, plan);
            client = opened ? std::move(*opened) : nullptr;
            return client != nullptr;
        });
        return client;
    };
    const auto patient = open(120s);
    const auto hasty = open(100ms);
    ASSERT_TRUE(patient && hasty);
    std::map<RequestId, node::Answer> logged;
    const auto put = [&](ClusterClient& client, node::Answer expected, std::size_t length = 1) {
        const auto body = Bytes(1, '\0') + describe::toBytes(std::string("x"))
            + describe::toBytes(std::string(length, 'v'));
        const auto result = submitAndWait(
            io, client, protocol.payload(node::PayloadRole::Request, BytesView(body)).value());
        EXPECT_EQ(result.answer, expected);
        logged[result.request] = result.answer;
    };
    put(*patient, node::Answer::Done);
    nodes.run([&] { // This blocks the node.
        put(*hasty, node::Answer::Unknown);
        put(*hasty, node::Answer::Unknown);
        runLoopFor(io, 500ms);
    });
    put(*patient, node::Answer::Done);
    put(*patient, node::Answer::Refused, (std::size_t{32} << 20) - 1000);

    const auto watch = connect(nodes.plan(), {}).value();
    std::map<RequestId, node::Answer> traced;
    testing::eventually([&] {
        const auto branch = watch->snapshot().branch();
        analysis::requests::RequestTracker requests(*branch.trace);
        requests.readEvents(EventId(branch.events));
        for (const auto index : requests.ended()) {
            traced[requests.all()[index].id] = requests.all()[index].answer;
        }
        return traced.size() >= logged.size();
    });
    EXPECT_EQ(traced, logged);
}

/// Puppets whose connections end after a short silence. The second one is paused.
class InjectedPauses : public ::testing::Test
{
protected:
    static void usePuppet(DaemonPlan& plan)
    {
        plan.protocol = &test::puppet::protocol();
        plan.setup = testing::setupOf(*plan.protocol, {});
        plan.transport.link.pingInterval = plan.transport.link.closeTimeout = 100ms;
        plan.transport.link.idleTimeout = 1s;
    }

    void SetUp() override
    {
        ASSERT_TRUE(nodes.runUntil([&] {
            return std::ranges::all_of(nodes.daemons, [](const auto& each) {
                return each.second->status().unreached.empty();
            });
        }));
        ASSERT_TRUE(host(2).injectFault(faults::network::Pause{NodeId(2)}, "ann", "pause"));
    }

    Host& host(std::uint32_t id) { return nodes.daemons.at(NodeId(id))->host(); }

    void send(std::uint32_t from)
    {
        Bytes body;
        node::makePayload(test::puppet::Puppet::Request(test::puppet::Do{"say 2 hi"}))
            ->encode(body);
        ASSERT_TRUE(
            host(from).submitOrQueue({clientId(1), ++sent}, body, [](node::Answer, Bytes) { }));
        runLoopFor(io, 100ms);
    }

    void resume()
    {
        ASSERT_TRUE(host(2).injectFault(faults::network::Resume{NodeId(2)}, "ann", "resume"));
    }

    boost::asio::io_context io;
    testing::Loopback nodes{io, {"raft", {{"nodes", "3"}}, true, usePuppet}};
    std::uint32_t sent = 0;
};

TEST_F(InjectedPauses, LoseNoMessagesEvenOfASenderThatHasGone)
{
    send(3);
    send(3);
    nodes.stop(NodeId(3));
    while (sent < 15) {
        send(1);
    }
    resume();
    EXPECT_TRUE(nodes.runUntil([&] { return host(2).counters().messages == sent; }))
        << host(2).counters().messages;
}

TEST_F(InjectedPauses, AgeTheRequestOfAClientThatSendsNoTimestamps)
{
    testing::AskingClient client(io, test::puppet::protocol());
    client.ask(nodes.members[1].peer, "do \"reply late\"", 1ms);
    runLoopFor(io, 300ms);
    resume();
    EXPECT_TRUE(nodes.runUntil([&] {
        return std::ranges::any_of(wholeInputLogOf(host(2)), [](const Entry& entry) {
            const auto* request = std::get_if<TimedRequest>(&entry.what);
            return request != nullptr && request->age >= 100ms;
        });
    }));
}

} // namespace
} // namespace lightcone::real::cluster
