#include "engine/real/systems/proxy/proxies.h"

#include <algorithm>
#include <array>
#include <deque>

namespace lightcone::real::systems {

using trace::DropReason;
using trace::Life;

/// A connection through a proxy. Side 0 is the dialler and side 1 the listener. Each side has a
/// queue of the frames that it has sent, so a delay does not reduce throughput.
class Proxies::Tunnel
{
public:
    /// `dialler` is empty for a process that is not a member. The bytes of such a process are not
    /// decoded, and no fault affects them.
    Tunnel(Proxies& owner, NodeId dialler, NodeId listener, std::unique_ptr<Connection> accepted)
        : m_owner(owner)
        , m_sides{Side(*owner.m_loop, dialler), Side(*owner.m_loop, listener)}
    {
        if (dialler && dialler != listener) {
            m_decoder = owner.m_system->decoder(*owner.m_layout, dialler, listener);
        }
        m_sides[0].connection = std::move(accepted);
        m_sides[0].connection->setHandlers(handlersOf(0));
        reapplyFaults(0);
    }

    [[nodiscard]] bool isOver() const { return m_over; }

    [[nodiscard]] bool joins(NodeId one, NodeId other) const
    {
        const auto from = [&](std::size_t side) {
            return m_sides[side].node == one && (!other || m_sides[1 - side].node == other);
        };
        return m_decoder && (from(0) || from(1));
    }

    void reapplyFaults(std::uint32_t released)
    {
        for (std::size_t side = 0; side < 2 && !m_over; ++side) {
            for (auto& queued : m_sides[side].queue) {
                queued.heldBy = queued.heldBy == released ? 0 : queued.heldBy;
            }
            // Discard the unread bytes of a crashed member, so that it never sends after its crash.
            if (m_sides[side].connection && lifeOf(side) == Life::Crashed) {
                ended(side);
            }
        }
        dial();
        pump(0);
        pump(1);
    }

    void reset(DropReason reason)
    {
        for (auto& side : m_sides) {
            if (side.connection) {
                side.connection->reset();
            }
        }
        finish(reason);
    }

private:
    struct QueuedFrame
    {
        Frame frame;
        EventId sent{};
        Instant due{};
        std::optional<DropReason> lost{};
        std::uint32_t heldBy = 0;
    };

    struct Side
    {
        Side(IoLoop& loop, NodeId member)
            : node(member)
            , alarm(loop)
        {
        }

        NodeId node;
        OneShotTimer alarm;
        std::unique_ptr<Connection> connection{};
        std::deque<QueuedFrame> queue{};
        std::size_t queued = 0;
        bool gone = false;
    };

    static std::size_t weightOf(const Frame& frame)
    {
        return frame.bytes.size() + sizeof(QueuedFrame);
    }
    static StreamDirection directionOf(std::size_t side)
    {
        return side == 0 ? StreamDirection::FromDialler : StreamDirection::ToDialler;
    }

    [[nodiscard]] Life lifeOf(std::size_t side) const
    {
        return m_sides[side].node ? m_owner.m_recorder->lifeOf(m_sides[side].node) : Life::Up;
    }
    [[nodiscard]] bool isCut(std::size_t side) const
    {
        return m_decoder && m_owner.m_network->isCut(m_sides[side].node, m_sides[1 - side].node);
    }
    [[nodiscard]] bool holdsBack(std::size_t side) const
    {
        return m_owner.m_system->traits().cuts == CutBehaviour::HoldBack && isCut(side);
    }

    Connection::Handlers handlersOf(std::size_t side)
    {
        return {[this, side](BytesView bytes) { receive(side, bytes); },
                [this, side](const Error&) { ended(side); }, [this] { opened(); },
                [this, side] { pump(1 - side); }};
    }

    /// Connects to the listener, unless a cut holds bytes back or the listener is paused. A real
    /// handshake would not complete in those cases either.
    void dial()
    {
        if (m_over || m_open || m_sides[1].connection || holdsBack(0) || holdsBack(1)
            || lifeOf(1) == Life::Paused) {
            return;
        }
        const ConnectionConfig contact{
            {"127.0.0.1", m_owner.m_layout->siteOf(m_sides[1].node).peerPort}};
        m_sides[1].connection =
            std::make_unique<Connection>(*m_owner.m_loop, contact, handlersOf(1));
    }

    void opened()
    {
        m_open = true;
        if (lifeOf(0) == Life::Crashed) {
            reset(DropReason::Down);
        } else {
            receive(0, std::exchange(m_early, {}));
        }
    }

    void ended(std::size_t side)
    {
        m_sides[side].gone = true;
        m_sides[side].connection.reset();
        if (!m_open && (!m_sides[1].connection || lifeOf(0) == Life::Crashed)) {
            reset(DropReason::Down);
            return;
        }
        pump(0);
        pump(1);
    }

    void receive(std::size_t side, BytesView bytes)
    {
        // Buffer the bytes while the proxy is connecting to the listener. If a fault has kept the
        // proxy from dialling, the messages are instead recorded as in flight.
        if (!m_open && m_sides[1].connection) {
            m_early += bytes;
            m_sides[0].connection->setReading(m_early.size() < maxQueued);
            return;
        }
        m_owner.m_traffic.bytes += bytes.size();
        m_frames.clear();
        if (!m_decoder) {
            m_frames.push_back({Bytes(bytes)});
        } else if (!bytes.empty()) {
            m_decoder->read(directionOf(side), bytes, m_frames);
        }
        for (auto& frame : m_frames) {
            enqueue(side, std::move(frame));
        }
        if (!m_open) {
            m_sides[0].connection->setReading(m_sides[0].queued < maxQueued);
        }
        pump(side);
    }

    void enqueue(std::size_t side, Frame frame)
    {
        auto& recorder = *m_owner.m_recorder;
        const auto from = m_sides[side].node;
        const auto to = m_sides[1 - side].node;
        const auto now = recorder.now();
        QueuedFrame queued{std::move(frame), {}, now};
        if (!queued.frame.understood) {
            m_owner.countUnknown(from, to, queued.frame.bytes.size());
        }
        if (const auto& message = queued.frame.message) {
            const auto outcome = m_owner.m_network->send(from, to, message->name(), now);
            queued.due = outcome.due;
            queued.lost = outcome.lost;
            queued.heldBy = outcome.heldBy;
            ++m_owner.m_traffic.messages;
            const bool held =
                outcome.heldBy != 0 || holdsBack(side) || lifeOf(1 - side) == Life::Paused;
            if (const EventId next(recorder.last().value + 1); held || outcome.due > now) {
                recorder.log()->recordFlight(next, next, outcome.due, held);
            }
            queued.sent = recorder.send(from, to, message);
        } else if (m_decoder) {
            queued.due += m_owner.m_network->drawLatency(from, to);
        }
        m_sides[side].queued += weightOf(queued.frame);
        m_sides[side].queue.push_back(std::move(queued));
    }

    /// Returns true if the first queued frame of a side can be passed on or dropped now. Marks the
    /// frame as lost if a cut drops it.
    bool isReady(std::size_t side, QueuedFrame& queued)
    {
        if (const auto wait = queued.due - m_owner.m_recorder->now(); wait > Duration::zero()) {
            m_sides[side].alarm.set(wait, [this, side] { pump(side); });
            return false;
        }
        // Undecoded bytes cannot be dropped message by message, so a cut always holds them back.
        if (holdsBack(side) || (isCut(side) && !queued.frame.understood)) {
            return false;
        }
        if (queued.sent && isCut(side)) {
            queued.lost = DropReason::Cut;
        }
        return queued.lost || (queued.heldBy == 0 && lifeOf(1 - side) != Life::Paused);
    }

    void pump(std::size_t side)
    {
        auto& source = m_sides[side];
        auto& target = m_sides[1 - side];
        if (m_over || !m_open) {
            return;
        }
        if (target.gone) {
            dropAll(source, DropReason::Down);
        }
        Bytes out;
        while (!source.queue.empty() && target.connection->unsent() + out.size() < maxQueued / 4
               && isReady(side, source.queue.front())) {
            auto queued = std::move(source.queue.front());
            source.queue.pop_front();
            source.queued -= weightOf(queued.frame);
            if (!pass(side, std::move(queued), out)) {
                target.connection->send(out);
                reset(DropReason::Cut);
                return;
            }
        }
        if (!out.empty()) {
            target.connection->send(out);
        }
        if (!source.gone) {
            source.connection->setReading(source.queued < maxQueued);
        } else if (source.queue.empty()
                   && (target.gone || (!holdsBack(side) && target.connection->unsent() == 0))) {
            finish(DropReason::Down);
        }
    }

    /// Delivers or drops a frame, and appends the bytes to forward to `out`. Returns false if the
    /// connection must be reset.
    bool pass(std::size_t side, QueuedFrame queued, Bytes& out)
    {
        const auto bytes = m_decoder
            ? m_decoder->write(directionOf(side), std::move(queued.frame), queued.lost.has_value())
            : std::optional(std::move(queued.frame.bytes));
        if (queued.lost || !bytes) {
            drop(queued.sent, queued.lost.value_or(DropReason::Cut));
        } else if (queued.sent) {
            m_owner.m_recorder->deliver(queued.sent);
        }
        if (bytes) {
            out += *bytes;
        }
        return bytes.has_value();
    }

    void drop(EventId sent, DropReason reason)
    {
        if (sent) {
            ++m_owner.m_traffic.lost;
            m_owner.m_recorder->drop(sent, reason);
        }
    }

    void dropAll(Side& side, DropReason reason)
    {
        for (const auto& queued : side.queue) {
            drop(queued.sent, reason);
        }
        side.queue.clear();
        side.queued = 0;
    }

    void finish(DropReason reason)
    {
        m_over = true;
        for (auto& side : m_sides) {
            dropAll(side, reason);
            side.connection.reset();
            side.alarm.cancel();
        }
        m_owner.sweepSoon();
    }

    Proxies& m_owner;
    std::array<Side, 2> m_sides;
    std::unique_ptr<Decoder> m_decoder;
    std::vector<Frame> m_frames;
    Bytes m_early; ///< the dialler's bytes, buffered until the listener has accepted
    bool m_open = false;
    bool m_over = false;
};

Proxies::Proxies(IoLoop& loop, const System& system, faults::network::Network& network,
                 Recorder& recorder)
    : m_loop(&loop)
    , m_system(&system)
    , m_network(&network)
    , m_recorder(&recorder)
    , m_sweep(loop)
{
}

Proxies::~Proxies() = default;

Result<std::vector<std::uint16_t>> Proxies::listen(std::size_t members)
{
    std::vector<std::uint16_t> ports;
    for (std::uint32_t i = 1; i <= members; ++i) {
        auto acceptor = Acceptor::open(*m_loop, 0, [this, i](std::unique_ptr<Connection> accepted) {
            accept(NodeId(i), std::move(accepted));
        });
        if (!acceptor) {
            return acceptor.error();
        }
        ports.push_back((*acceptor)->port());
        m_acceptors.push_back(std::move(*acceptor));
    }
    return ports;
}

void Proxies::serve(const ClusterLayout& layout, DiallerOf diallerOf)
{
    m_layout = &layout;
    m_diallerOf = std::move(diallerOf);
}

std::uint16_t Proxies::portBetween(NodeId dialler, NodeId listener)
{
    auto& acceptor = m_privateAcceptors[{dialler, listener}];
    if (!acceptor) {
        auto opened = Acceptor::open(*m_loop, 0, [this, dialler, listener](auto accepted) {
            if (m_recorder->lifeOf(dialler) == Life::Crashed
                || m_recorder->lifeOf(listener) == Life::Crashed) {
                accepted->reset();
            } else {
                m_tunnels.emplace_back(*this, dialler, listener, std::move(accepted));
            }
        });
        if (!opened) {
            return 0;
        }
        acceptor = std::move(*opened);
    }
    return acceptor->port();
}

void Proxies::accept(NodeId listener, std::unique_ptr<Connection> accepted)
{
    const auto dialler = m_recorder->lifeOf(listener) == Life::Crashed
        ? std::nullopt
        : m_diallerOf(accepted->remotePort(), m_layout->siteOf(listener).proxyPort);
    if (dialler) {
        m_tunnels.emplace_back(*this, *dialler, listener, std::move(accepted));
    } else {
        accepted->reset();
    }
}

void Proxies::reapplyFaults(std::uint32_t released)
{
    // The proxy of a crashed member refuses connections instead of accepting and resetting them,
    // because peers react differently to the two.
    const auto listens = [this](NodeId id) { return m_recorder->lifeOf(id) != Life::Crashed; };
    for (std::uint32_t i = 0; i < m_acceptors.size(); ++i) {
        m_acceptors[i]->setListening(listens(NodeId(i + 1)));
    }
    for (const auto& [ends, acceptor] : m_privateAcceptors) {
        if (acceptor) {
            acceptor->setListening(listens(ends.second));
        }
    }
    for (auto& tunnel : m_tunnels) {
        tunnel.reapplyFaults(released);
    }
}

void Proxies::reset(NodeId one, NodeId other)
{
    for (auto& tunnel : m_tunnels) {
        if (tunnel.joins(one, other)) {
            tunnel.reset(DropReason::Cut);
        }
    }
}

void Proxies::countUnknown(NodeId from, NodeId to, std::size_t bytes)
{
    m_traffic.unknownBytes += bytes;
    if (bytes > 0 && m_noted.emplace(from, to).second) {
        m_recorder->addText(trace::Kind::Note, from, {},
                            "sends bytes to " + m_recorder->trace()->about().nameOf(to)
                                + " that are not understood; they pass unchanged");
    }
}

void Proxies::sweepSoon()
{
    m_sweep.set({},
                [this] { m_tunnels.remove_if([](const Tunnel& each) { return each.isOver(); }); });
}

} // namespace lightcone::real::systems
