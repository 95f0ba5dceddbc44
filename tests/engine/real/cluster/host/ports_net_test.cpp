#include "engine/describe/described.h"
#include "engine/real/cluster/transport/port_range.h"
#include "engine/real/cluster/wire/control.h"
#include "engine/real/cluster/wire/frame.h"
#include "engine/scenario/parser/binding.h"
#include "tests/engine/real/cluster/loopback.h"
#include "tests/engine/real/cluster/wallet.h"
#include "tests/support/sample.h"

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/asio/write.hpp>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <numeric>
#include <set>
#include <thread>

/// A real host, and parties on each of its ports that send garbage or close at any point.
namespace lightcone::real::cluster {
namespace {

/// A TCP connection that sends any bytes. The nodes share its thread, and run only while it waits.
class RawConnection
{
public:
    RawConnection(boost::asio::io_context& io, const Address& to, const TlsPtr& tls = {})
        : m_io(io)
        , m_socket(io)
    {
        m_socket.connect({boost::asio::ip::make_address(to.host), to.port});
        m_socket.set_option(boost::asio::ip::tcp::no_delay(true));
        if (tls) {
            bool isDone = false;
            m_stream = std::make_unique<Stream>(m_socket, tls->context);
            m_stream->async_handshake(Stream::client, [&](const Code&) { isDone = true; });
            EXPECT_TRUE(testing::runUntil(io, [&] { return isDone; }));
        }
        read();
    }
    RawConnection(const RawConnection&) = delete;
    RawConnection& operator=(const RawConnection&) = delete;

    /// Resets the connection, as the system does for a process that dies with unread bytes.
    ~RawConnection()
    {
        Code ignored;
        m_socket.set_option(boost::asio::socket_base::linger(true, 0), ignored);
        m_socket.close(ignored);
        while (!m_hasEnded) {
            m_io.restart();
            m_io.run_one();
        }
    }

    void send(BytesView bytes)
    {
        Code ignored;
        const auto buffer = boost::asio::buffer(bytes.data(), bytes.size());
        m_stream ? boost::asio::write(*m_stream, buffer, ignored)
                 : boost::asio::write(m_socket, buffer, ignored);
    }

    /// Closes the sending side, and waits until the node has closed its side.
    void finish()
    {
        Code ignored;
        m_socket.shutdown(boost::asio::socket_base::shutdown_send, ignored);
        EXPECT_TRUE(testing::runUntil(m_io, [this] { return m_hasEnded; }));
    }

    /// Waits for bytes that contain `part`. Returns false if the connection ends first.
    bool receives(BytesView part)
    {
        const auto hasArrived = [&] { return m_received.find(part) != Bytes::npos; };
        return testing::runUntil(m_io, [&] { return m_hasEnded || hasArrived(); }) && hasArrived();
    }

private:
    using Code = boost::system::error_code;
    using Stream = boost::asio::ssl::stream<boost::asio::ip::tcp::socket&>;

    void read()
    {
        const auto onRead = [this](const Code& error, std::size_t count) {
            m_received.append(m_buffer.data(), count);
            m_hasEnded = error.failed();
            if (!m_hasEnded) {
                read();
            }
        };
        m_stream ? m_stream->async_read_some(boost::asio::buffer(m_buffer), onRead)
                 : m_socket.async_read_some(boost::asio::buffer(m_buffer), onRead);
    }

    boost::asio::io_context& m_io;
    boost::asio::ip::tcp::socket m_socket;
    std::unique_ptr<Stream> m_stream;
    std::array<char, 4096> m_buffer{};
    Bytes m_received;
    bool m_hasEnded = false;
};

Bytes wholeFrame(FrameKind kind, BytesView head, BytesView rest = {})
{
    Bytes frame;
    appendFrame(kind, head, rest, frame);
    return frame;
}

constexpr const char* portsToken = "t";
constexpr BytesView welcomeStart = "\2LIGHTCONE";

/// A cluster in which one member, the target, gets a test's connections. Another member is down, so
/// that the test can take its place.
class NodePorts
{
public:
    explicit NodePorts(const std::string& protocol, NodeId target = NodeId(1), bool usesTls = false)
        : m_target(target)
        , m_wallet(usesTls ? std::make_unique<testing::Wallet>() : nullptr)
        , m_cluster(m_io,
                    {.protocol = protocol, .change = [this](DaemonPlan& plan) { adjust(plan); }})
        , m_absent(target == NodeId(1) ? m_cluster.members.back().id : NodeId(1))
    {
        m_cluster.stop(m_absent);
        daemon().onExcluded = [](const Error& why) { ADD_FAILURE() << why.text(); };
    }

    [[nodiscard]] Daemon& daemon() const { return *m_cluster.daemons.at(m_target); }
    [[nodiscard]] Address peerPort() const { return daemon().peerAddress(); }
    [[nodiscard]] Address controlPort() const
    {
        return parseAddress(m_cluster.members.at(m_target.value - 1).control).value();
    }
    [[nodiscard]] Address metricsPort() const
    {
        return {"127.0.0.1", static_cast<std::uint16_t>(m_ports.base() + 1)};
    }

    /// Returns nullptr for a cluster without TLS.
    TlsPtr tlsOf(const std::string& name, Role role)
    {
        return m_wallet ? openTls(m_wallet->files({name, role, "test"})).value() : nullptr;
    }

    RawConnection connect(const Address& port, const TlsPtr& tls = {}) { return {m_io, port, tls}; }

    void runFor(std::chrono::milliseconds time)
    {
        m_io.restart();
        m_io.run_for(time);
    }

    [[nodiscard]] Bytes hello(Purpose purpose, std::uint64_t boot = 0) const
    {
        Hello hello;
        hello.purpose = purpose;
        if (purpose == Purpose::Peer) {
            hello.cluster = "test";
            hello.protocol = m_cluster.protocol->card().id;
            hello.belongs.exchanged = messageShapes(m_cluster.protocol->card());
            hello.from = m_absent;
            hello.incarnation = boot;
            hello.belongs.boot = boot;
        } else if (!m_wallet) {
            hello.token = portsToken;
        }
        return wholeFrame(FrameKind::Hello, toBody(hello));
    }

    /// Returns the frames of a client that sends each of the protocol's requests.
    [[nodiscard]] std::vector<Bytes> clientFrames() const
    {
        using std::chrono::seconds;
        std::vector frames{hello(Purpose::Client), wholeFrame(FrameKind::Ping, {})};
        std::uint32_t client = 0;
        for (const auto& request : sampleRequests()) {
            Bytes head;
            const RequestHeader header{{clientId(++client), 1}, seconds(client % 2)};
            const auto kind = append(header, head);
            frames.push_back(wholeFrame(kind, head, request));
        }
        frames.push_back(wholeFrame(FrameKind::Goodbye, "done"));
        return frames;
    }

    [[nodiscard]] std::vector<Bytes> explorerFrames() const
    {
        const Submit submit{3, {clientId(1), 1}, sampleRequests().front()};
        std::vector frames{hello(Purpose::Control)};
        for (const auto& message : std::vector<ExplorerMessage>{
                 Watch{WatchFrom::After, 1, 1}, Inspect{1, Topic::State}, submit,
                 TimedSubmit{submit, std::chrono::seconds(1)}, ChangeRoster{4, {}},
                 InjectFault{5, faults::network::HealAll{}, "heal"},
                 Inspect{2, Topic::Configuration}}) {
            frames.push_back(wholeFrame(FrameKind::Control, toBody(message)));
        }
        return frames;
    }

    /// Returns the frames of a peer. Its messages are of each type, with small random values.
    [[nodiscard]] std::vector<Bytes> peerFrames() const
    {
        std::vector frames{hello(Purpose::Peer),
                           wholeFrame(FrameKind::Report, describe::toBytes(PeerReport{})),
                           wholeFrame(FrameKind::Roster, describe::toBytes(Roster{}))};
        const auto& shape = m_cluster.protocol->card().message;
        Dice dice(1);
        for (std::size_t type = 0; type < shape->fields.size();) {
            Bytes bytes(1, static_cast<char>(type));
            std::generate_n(std::back_inserter(bytes), 64,
                            [&] { return static_cast<char>(dice.below(3)); });
            ByteReader reader(bytes);
            describe::decodeValue(shape, reader);
            if (reader.ok()) {
                frames.push_back(wholeFrame(FrameKind::Message, describe::toBytes(MessageHeader{}),
                                            bytes.substr(0, reader.position())));
                ++type;
            }
        }
        return frames;
    }

    /// Ends a conversation after each of its bytes, and sends it with each byte changed.
    void sendAllVariants(const Address& port, const std::vector<Bytes>& frames)
    {
        const auto bytes = std::accumulate(frames.begin(), frames.end(), Bytes());
        Dice dice(bytes.size());
        for (std::size_t i = 0; i < bytes.size(); ++i) {
            {
                auto dying = connect(port);
                dying.send(bytes.substr(0, i + 1));
                m_io.restart();
                for (auto handlers = dice.below(8); handlers > 0; --handlers) {
                    m_io.poll_one();
                }
            }
            auto changed = bytes;
            changed[i] = static_cast<char>(dice.below(dice.chance(0.5) ? 8 : 256));
            auto garbling = connect(port);
            garbling.send(changed);
            garbling.finish();
        }
    }

    /// Sends a frame of an unknown kind after each frame. The node reads it when its timers are
    /// due, so that they find a connection that is closing.
    void sendBadFrames(const Address& port, const std::vector<Bytes>& frames, const TlsPtr& tls)
    {
        for (auto end = frames.begin() + 1; end != frames.end(); ++end) {
            auto connection = connect(port, tls);
            connection.send(std::accumulate(frames.begin(), end, Bytes()));
            EXPECT_TRUE(connection.receives(welcomeStart));
            connection.send(wholeFrame(FrameKind::Ping, {}).replace(frameLengthBytes, 1, "c"));
            std::this_thread::sleep_for(std::chrono::milliseconds(6));
            EXPECT_TRUE(connection.receives("expected a known kind of frame"));
            connection.finish();
        }
    }

    /// Expects that each port responds, and that no connection is left but those of the peers.
    void expectServes()
    {
        const auto tls = tlsOf("operator", Role::Operator);
        {
            auto client = connect(peerPort(), tls);
            client.send(hello(Purpose::Client));
            EXPECT_TRUE(client.receives(welcomeStart));
            auto explorer = connect(controlPort(), tls);
            explorer.send(hello(Purpose::Control) + explorerFrames().back());
            EXPECT_TRUE(explorer.receives("\"status\""));
            auto scraper = connect(metricsPort());
            scraper.send("GET /metrics HTTP/1.1\r\n\r\n");
            EXPECT_TRUE(scraper.receives("200 OK"));
        }
        EXPECT_TRUE(m_cluster.runUntil(
            [this] { return daemon().connectionCount() < m_cluster.daemons.size(); }));
    }

private:
    void adjust(DaemonPlan& plan)
    {
        plan.tls = tlsOf(plan.setup->member(plan.self)->name, Role::Peer);
        plan.token = portsToken;
        if (plan.self == m_target) {
            plan.metrics = metricsPort();
        }
    }

    [[nodiscard]] std::vector<Bytes> sampleRequests() const
    {
        std::vector<Bytes> requests;
        for (const auto& request : m_cluster.protocol->card().requests) {
            if (const auto body =
                    scenario::parser::requestOf(scenario::parser::SourceText{request.sample},
                                                *m_cluster.protocol, describe::plainNames())) {
                (*body)->encode(requests.emplace_back());
            }
        }
        return requests;
    }

    NodeId m_target;
    boost::asio::io_context m_io;
    PortRange m_ports = PortRange::reserve(1).value();
    std::unique_ptr<testing::Wallet> m_wallet;
    testing::Loopback m_cluster;
    NodeId m_absent;
};

struct PortOwner
{
    std::string protocol;
    node::Member member;

    friend std::ostream& operator<<(std::ostream& out, const PortOwner& owner)
    {
        return out << owner.protocol << '_' << owner.member.name;
    }
};

/// Returns the first member of each role of each protocol.
std::vector<PortOwner> oneOfEachRole()
{
    std::vector<PortOwner> owners;
    for (const auto* protocol : node::catalog()) {
        std::set<std::string> roles;
        const auto setup = testing::setupOf(*protocol, {});
        for (const auto& member : setup->members) {
            if (roles.insert(member.role).second) {
                owners.push_back({protocol->card().id, member});
            }
        }
    }
    return owners;
}

class GarbageOnAPort : public ::testing::TestWithParam<PortOwner>
{
};

INSTANTIATE_TEST_SUITE_P(All, GarbageOnAPort, ::testing::ValuesIn(test::sampleOf(oneOfEachRole())),
                         ::testing::PrintToStringParamName());

TEST_P(GarbageOnAPort, FromAClientEndsNoNode)
{
    NodePorts node(GetParam().protocol, GetParam().member.id);
    node.sendAllVariants(node.peerPort(), node.clientFrames());
    node.expectServes();
}

TEST_P(GarbageOnAPort, FromAPeerEndsNoNode)
{
    NodePorts node(GetParam().protocol, GetParam().member.id);
    const auto frames = node.peerFrames();
    node.sendAllVariants(node.peerPort(), frames);
    EXPECT_GT(node.daemon().status().messages, 10 * std::ssize(frames)) << "the peer is heard";
    node.expectServes();
}

TEST_P(GarbageOnAPort, FromAnExplorerEndsNoNode)
{
    NodePorts node(GetParam().protocol, GetParam().member.id);
    node.sendAllVariants(node.controlPort(), node.explorerFrames());
    node.expectServes();
}

TEST(Ports, SurviveGarbageFromAScraper)
{
    NodePorts node("raft");
    node.sendAllVariants(node.metricsPort(), {"GET /metrics HTTP/1.1\r\nHost: x\r\n\r\n"});
    node.expectServes();
}

TEST(Ports, SurviveGarbageInPlaceOfATlsHandshake)
{
    NodePorts node("raft", NodeId(1), true);
    const Bytes clientHelloStart("\x16\x03\x01\x00\x08\x01\x00\x00\x04\x03\x03\x00\x00", 13);
    for (const auto& port : {node.peerPort(), node.controlPort()}) {
        node.sendAllVariants(port, {clientHelloStart, node.hello(Purpose::Client)});
    }
    node.expectServes();
}

TEST(Ports, SurviveABadFrameAtAnyPoint)
{
    for (const bool usesTls : {false, true}) {
        NodePorts node("raft", NodeId(1), usesTls);
        node.sendBadFrames(node.controlPort(), node.explorerFrames(),
                           node.tlsOf("observer", Role::Observer));
        node.sendBadFrames(node.peerPort(), node.clientFrames(),
                           node.tlsOf("client", Role::Client));
        node.sendBadFrames(node.peerPort(), node.peerFrames(), node.tlsOf("n5", Role::Peer));
        node.expectServes();
    }
}

/// Greets as a new process of the member, and returns true if the response contains `part`.
bool successorHears(NodePorts& node, BytesView part)
{
    auto successor = node.connect(node.peerPort());
    successor.send(node.hello(Purpose::Peer, 2));
    return successor.receives(part);
}

TEST(Ports, TakeNoQueuedFramesAsProofThatAPeerRunsTwice)
{
    NodePorts node("raft");
    {
        auto ended = node.connect(node.peerPort());
        ended.send(node.hello(Purpose::Peer));
        ASSERT_TRUE(ended.receives(welcomeStart));
        // A congested link delivers what the process sent before it ended.
        for (int report = 0; report < 6; ++report) {
            ASSERT_TRUE(successorHears(node, "is still open: try again"));
            ended.send(wholeFrame(FrameKind::Report, describe::toBytes(PeerReport{})));
            node.runFor(std::chrono::milliseconds(250));
        }
        EXPECT_TRUE(successorHears(node, "is still open: try again"));
        ended.finish();
    }
    EXPECT_TRUE(successorHears(node, welcomeStart));
}

} // namespace
} // namespace lightcone::real::cluster
