#include "engine/kv/operation.h"
#include "engine/real/systems/proxy/proxies.h"
#include "engine/real/systems/proxy/socket_owner.h"

#include <gmock/gmock.h>

#include <array>
#include <unistd.h>

/// The proxies between two members that the test plays itself.
namespace lightcone::real::systems::lines {

struct Parameters
{
    std::uint32_t nodes = 2;
};
BOOST_DESCRIBE_STRUCT(Parameters, (), (nodes))

enum class Role : std::uint8_t { Chief, Aide };
BOOST_DESCRIBE_ENUM(Role, Chief, Aide)

struct State
{
    Role role = Role::Aide;
    std::uint64_t count = 0;
};
BOOST_DESCRIBE_STRUCT(State, (), (role, count))

constexpr auto facets(describe::Tag<State>)
{
    return std::array{describe::FieldFacet{"role", describe::Facet::Role}};
}

struct Call
{
    std::string text;
};
BOOST_DESCRIBE_STRUCT(Call, (), (text))

struct Echo
{
    std::string text;
};
BOOST_DESCRIBE_STRUCT(Echo, (), (text))

using Message = std::variant<Call, Echo>;

namespace {

using namespace std::chrono_literals;
using testing::ElementsAre;
using testing::HasSubstr;
using trace::DropReason;
using trace::Kind;

/// Lines "call …" and "echo …" are messages, "alive" is a keep-alive, and others are unknown.
class LineDecoder final : public Decoder
{
public:
    void read(StreamDirection direction, BytesView bytes, std::vector<Frame>& frames) override
    {
        auto& rest = m_rest[static_cast<std::size_t>(direction)];
        rest += bytes;
        for (auto end = rest.find('\n'); end != Bytes::npos; end = rest.find('\n')) {
            Frame frame{rest.substr(0, end + 1)};
            if (rest.starts_with("call ")) {
                frame.message = node::makePayloadOf<Message>(Call{rest.substr(5, 1)});
            } else if (rest.starts_with("echo ")) {
                frame.message = node::makePayloadOf<Message>(Echo{rest.substr(5, 1)});
            }
            frame.understood = frame.message || frame.bytes == "alive\n";
            frames.push_back(std::move(frame));
            rest.erase(0, end + 1);
        }
    }

    std::optional<Bytes> write(StreamDirection direction, Frame frame, bool lost) override
    {
        return lost && frame.bytes != "call !\n" ? Bytes() : Decoder::write(direction, frame, lost);
    }

private:
    std::array<Bytes, 2> m_rest;
};

node::Card cardOfLines()
{
    node::Card card;
    card.id = card.title = "lines";
    card.parameters = {{"nodes", "How many."}};
    return card;
}

class LineSystem final : public System
{
public:
    explicit LineSystem(CutBehaviour cuts)
        : System(cardOfLines(),
                 typesOf<Parameters, State, Message, kv::Operation, std::variant<kv::Result>>(),
                 {.programs = {}, .cuts = cuts})
    {
    }

    Result<std::vector<node::Member>> members(const describe::Value&) const override
    {
        return std::vector<node::Member>{{NodeId(1), "n1", ""}, {NodeId(2), "n2", ""}};
    }
    LaunchSpec launchSpec(const ClusterLayout&, NodeId) const override { return {}; }
    std::unique_ptr<Decoder> decoder(const ClusterLayout&, NodeId, NodeId) const override
    {
        return std::make_unique<LineDecoder>();
    }
    std::unique_ptr<Client> client(IoLoop&, const ConnectionConfig&) const override
    {
        return nullptr;
    }
    std::unique_ptr<Probe> probe(IoLoop&, const ConnectionConfig&, MemberResolver) const override
    {
        return nullptr;
    }
    bool mayCause(const node::Payload& received, const node::Payload& sent,
                  bool back) const override
    {
        return back && received.name() == "Call" && sent.name() == "Echo";
    }
};

trace::RunInfo aboutLines(const System& system)
{
    return {system.card(), system.members({}).value(), {}, {}, 0, {}, {}};
}

constexpr NodeId one(1);
constexpr NodeId two(2);

/// One end of a connection.
struct End
{
    std::unique_ptr<Connection> connection{};
    Bytes heard{};
    bool ended = false;

    Connection::Handlers handlers()
    {
        return {[this](BytesView bytes) { heard += bytes; },
                [this](const Error&) { ended = true; }};
    }
};

/// n1 dials n2.
template <CutBehaviour HowItCuts>
class ProxyOfLines : public testing::Test
{
protected:
    ProxyOfLines()
    {
        server = std::move(*Acceptor::open(loop, 0, [this](std::unique_ptr<Connection> accepted) {
            far = {std::move(accepted)};
            far.connection->setHandlers(far.handlers());
        }));
        const auto ports = proxies.listen(2).value();
        layout.sites = {{{one, "n1", ""}, 0, 0, ports[0]},
                        {{two, "n2", ""}, server->port(), 0, ports[1]}};
        proxies.serve(layout, [this](auto, auto) { return dialler; });
        live(one, Kind::Start);
        live(two, Kind::Start);
    }

    void dial()
    {
        near = {};
        far = {};
        near.connection = std::make_unique<Connection>(
            loop, ConnectionConfig{{"127.0.0.1", layout.siteOf(two).proxyPort}}, near.handlers());
    }
    void connect()
    {
        dial();
        await([&] { return far.connection != nullptr; });
    }

    template <class Condition>
    void await(Condition condition)
    {
        for (const auto end = loop.now() + 60s; !condition() && loop.now() < end;) {
            loop.runOnce(1s);
        }
        EXPECT_TRUE(condition());
    }
    void awaitEvents(Kind kind, std::size_t count)
    {
        await([&] { return all(kind).size() == count; });
    }
    void awaitHeard(const End& end, const Bytes& bytes)
    {
        await([&] { return end.heard.size() >= bytes.size(); });
        EXPECT_EQ(end.heard, bytes);
    }

    void cause(const faults::network::NetworkFault& fault)
    {
        const auto changes = network.apply(fault);
        proxies.reapplyFaults(changes.empty() ? 0 : changes.front().releases);
    }
    void live(NodeId node, Kind kind)
    {
        recorder.add({{}, {}, node, {}, kind});
        proxies.reapplyFaults();
    }

    std::vector<trace::Event> all(Kind kind) const
    {
        std::vector<trace::Event> found;
        trace::forEach(*recorder.trace(), EventId(1), recorder.last(),
                       [&](EventId, const trace::Event& event) {
                           if (event.kind == kind) {
                               found.push_back(event);
                           }
                       });
        return found;
    }
    DropReason reasonOfDrop() const
    {
        return static_cast<DropReason>(all(Kind::Drop).at(0).detail);
    }
    trace::ClusterState state() const
    {
        return trace::LoggedStates(recorder.trace(), recorder.log()).at(recorder.last());
    }

    LineSystem system{HowItCuts};
    IoLoop loop;
    Duration skipped{}; ///< by the run's clock
    ClusterLayout layout;
    Recorder recorder{system, aboutLines(system), [this] { return loop.now() + skipped; }};
    faults::network::Network network{{one, two}, {faults::network::LatencyModel{}}, Dice(1)};
    Proxies proxies{loop, system, network, recorder};
    std::optional<NodeId> dialler = one;
    std::unique_ptr<Acceptor> server;
    End near;
    End far;
};

using LosingProxy = ProxyOfLines<CutBehaviour::Lose>;
using HoldingProxy = ProxyOfLines<CutBehaviour::HoldBack>;

TEST_F(LosingProxy, RecordsMessagesByWhoWroteThemWithTheirCauses)
{
    dial();
    near.connection->send("alive\ncall a\n"); // before the proxy has reached n2
    awaitHeard(far, "alive\ncall a\n");
    far.connection->send("echo a\ncall b\n");
    awaitHeard(near, "echo a\ncall b\n");
    const auto sent = all(Kind::Send);
    ASSERT_EQ(sent.size(), 3U);
    EXPECT_EQ(std::pair(sent[0].node, sent[0].peer), std::pair(one, two));
    EXPECT_EQ(std::pair(sent[1].node, sent[1].peer), std::pair(two, one));
    EXPECT_EQ(sent[1].tag, 1);
    const auto& cause = (*recorder.trace())[sent[1].cause];
    EXPECT_EQ(std::pair(cause.kind, cause.node), std::pair(Kind::Deliver, two));
    EXPECT_FALSE(sent[2].cause);
    EXPECT_EQ(all(Kind::Deliver).size(), 3U);
    EXPECT_EQ(proxies.traffic().unknownBytes, 0U);
}

TEST_F(LosingProxy, PassesUnknownBytesUnchangedAndCountsThem)
{
    connect();
    const Bytes odd("\xff\0odd\nodder\n", 12);
    near.connection->send(odd);
    awaitHeard(far, odd);
    EXPECT_EQ(proxies.traffic().unknownBytes, 12U);
    EXPECT_EQ(all(Kind::Note).size(), 1U);
    EXPECT_TRUE(all(Kind::Send).empty());
}

TEST_F(LosingProxy, ACutLosesMessagesOneWayAndHoldsUnknownBytesBack)
{
    connect();
    cause(faults::network::Cut{one, two, trace::Direction::OneWay});
    near.connection->send("call a\nalive\nodd\n");
    await([&] { return proxies.traffic().unknownBytes > 0; });
    far.connection->send("call b\n");
    awaitHeard(near, "call b\n");
    awaitHeard(far, "alive\n");
    EXPECT_EQ(reasonOfDrop(), DropReason::Cut);
    cause(faults::network::HealAll{});
    near.connection->send("call c\n");
    awaitHeard(far, "alive\nodd\ncall c\n");
    EXPECT_EQ(proxies.traffic().lost, 1U);
}

TEST_F(LosingProxy, ARuleLosesOneType)
{
    connect();
    cause(faults::network::AddRule{{faults::network::RuleAction::Drop, "Echo"}});
    near.connection->send("call a\necho b\ncall c\n");
    awaitHeard(far, "call a\ncall c\n");
    EXPECT_EQ(reasonOfDrop(), DropReason::Rule);
}

TEST_F(LosingProxy, ResetsAConnectionThatCannotLoseItsMessage)
{
    connect();
    cause(faults::network::Cut{one, two});
    near.connection->send("call !\n");
    await([&] { return near.ended && far.ended; });
    EXPECT_EQ(far.heard, "");
    EXPECT_EQ(all(Kind::Drop).size(), 1U);
}

TEST_F(LosingProxy, ARuleHoldsAMessageAndAllBehindIt)
{
    connect();
    cause(faults::network::AddRule{{faults::network::RuleAction::Hold, "Echo"}});
    near.connection->send("echo a\ncall b\n");
    awaitEvents(Kind::Send, 2);
    EXPECT_TRUE(all(Kind::Deliver).empty());
    EXPECT_TRUE(state().flights.at(0).held);
    cause(faults::network::ClearRules{});
    awaitHeard(far, "echo a\ncall b\n");
}

TEST_F(LosingProxy, ADelayedMessageLeavesWhenItIsDueAndBeforeTheEnd)
{
    connect();
    cause(faults::network::ChangeNetwork{{.latency = faults::network::LatencyModel::constant(1h)}});
    near.connection->send("call a\n");
    awaitEvents(Kind::Send, 1);
    near.connection.reset();
    EXPECT_GT(state().flights.at(0).due, Instant(1h));
    skipped = 50min;
    proxies.reapplyFaults();
    EXPECT_TRUE(all(Kind::Deliver).empty());
    skipped = 1h;
    proxies.reapplyFaults();
    await([&] { return far.ended; });
    EXPECT_EQ(far.heard, "call a\n");

    cause(
        faults::network::ChangeNetwork{{.latency = faults::network::LatencyModel::constant(20ms)}});
    connect();
    far.connection->send("call b\n");
    awaitHeard(near, "call b\n"); // by the proxy's own alarm
}

TEST_F(LosingProxy, MessagesWaitForAPausedMemberAndAreLostWithACrashedOne)
{
    connect();
    live(two, Kind::Pause);
    near.connection->send("call a\n");
    awaitEvents(Kind::Send, 1);
    EXPECT_TRUE(all(Kind::Deliver).empty());
    live(two, Kind::Resume);
    awaitHeard(far, "call a\n");
    live(two, Kind::Pause);
    near.connection->send("call b\n");
    awaitEvents(Kind::Send, 2);
    live(two, Kind::Crash);
    await([&] { return near.ended; });
    EXPECT_EQ(reasonOfDrop(), DropReason::Down);
    dial();
    await([&] { return near.ended; });
    EXPECT_FALSE(far.connection);
}

TEST_F(LosingProxy, AStrangerMeetsNoFaultAndAnUnknownDiallerIsRefused)
{
    cause(faults::network::Cut{one, two});
    dialler = NodeId{};
    connect();
    near.connection->send("call a\n");
    awaitHeard(far, "call a\n");
    EXPECT_TRUE(all(Kind::Send).empty());
    dialler.reset();
    dial();
    await([&] { return near.ended; });
    EXPECT_FALSE(far.connection);
}

TEST_F(HoldingProxy, ACutHoldsAllBytesUntilItHeals)
{
    connect();
    cause(faults::network::Cut{one, two});
    near.connection->send("alive\ncall a\n");
    awaitEvents(Kind::Send, 1);
    EXPECT_TRUE(all(Kind::Deliver).empty());
    EXPECT_TRUE(state().flights.at(0).held);
    cause(faults::network::HealAll{});
    awaitHeard(far, "alive\ncall a\n");
    EXPECT_TRUE(all(Kind::Drop).empty());
}

TEST_F(HoldingProxy, AResetLosesWhatWasHeld)
{
    connect();
    cause(faults::network::Cut{one, two});
    near.connection->send("call a\n");
    awaitEvents(Kind::Send, 1);
    proxies.reset(two, {});
    await([&] { return near.ended && far.ended; });
    EXPECT_EQ(far.heard, "");
    EXPECT_EQ(all(Kind::Drop).size(), 1U);
}

TEST_F(HoldingProxy, NoConnectionIsMadeThroughACut)
{
    cause(faults::network::Cut{two, one, trace::Direction::OneWay});
    bool accepted = false;
    proxies.serve(layout, [&](auto, auto) {
        accepted = true;
        return one;
    });
    dial();
    near.connection->send("call a\n");
    await([&] { return accepted && near.connection->unsent() == 0; });
    for (int i = 0; i < 10; ++i) {
        loop.runOnce({});
    }
    EXPECT_FALSE(far.connection);
    cause(faults::network::HealAll{});
    awaitHeard(far, "call a\n");
}

TEST_F(HoldingProxy, ASenderWaitsWhenTooMuchIsHeld)
{
    connect();
    cause(faults::network::Cut{one, two});
    Bytes much;
    while (much.size() < 8 * Proxies::maxQueued) {
        much += "call " + Bytes(10'000, static_cast<char>('a' + much.size() % 23)) + "\n";
    }
    near.connection->send(much);
    await([&] { return proxies.traffic().bytes > Proxies::maxQueued * 9 / 10; });
    for (int i = 0; i < 1000; ++i) {
        loop.runOnce({});
    }
    EXPECT_LT(proxies.traffic().bytes, Proxies::maxQueued * 11 / 10);
    cause(faults::network::HealAll{});
    await([&] { return far.heard.size() == much.size(); });
    EXPECT_TRUE(far.heard == much);
}

TEST_F(HoldingProxy, APolledStateSaysHowOldItIs)
{
    const auto shown = [&](const char* field) {
        recorder.addText(Kind::Say, {}, {}, "now");
        return describe::toText(*state().nodes[0].state.find(field));
    };
    EXPECT_FALSE(state().nodes[0].state.exists());
    recorder.onPoll(one, describe::toValue(State{Role::Chief, 1}), {});
    EXPECT_THAT(describe::toText(all(Kind::Note).at(0).payload->describe()),
                HasSubstr("role chief"));
    EXPECT_EQ(shown("role"), "chief");
    EXPECT_EQ(state().nodes[0].state.find("age")->asDuration(), 0s);
    skipped = 1h;
    recorder.tick();
    shown("age");
    EXPECT_GE(state().nodes[0].state.find("age")->asDuration(), 1h);

    // A number waits for the next event, or else gets one.
    recorder.onPoll(one, describe::toValue(State{Role::Chief, 2}), {});
    EXPECT_EQ(shown("count"), "2");
    EXPECT_EQ(all(Kind::Note).size(), 1U);
    recorder.onPoll(one, describe::toValue(State{Role::Chief, 3}), {});
    recorder.tick();
    EXPECT_EQ(state().nodes[0].state.find("count")->asUInt(), 3U);
    EXPECT_EQ(all(Kind::Note).size(), 2U);
    live(one, Kind::Restart);
    EXPECT_FALSE(state().nodes[0].state.exists());
}

TEST_F(HoldingProxy, TheOwnerOfASocketIsFound)
{
    std::vector<int> owners;
    proxies.serve(layout, [&](auto from, auto to) {
        const auto inode = inodeOfSocket(from, to).value();
        owners = {ownerOfSocket(inode, std::array{::getpid()}), ownerOfSocket(inode, {})};
        EXPECT_FALSE(inodeOfSocket(from, layout.siteOf(one).proxyPort));
        return one;
    });
    connect();
    EXPECT_THAT(owners, ElementsAre(::getpid(), 0));
}

} // namespace
} // namespace lightcone::real::systems::lines
