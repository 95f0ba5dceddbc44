#include "engine/real/cluster/host/control_port.h"

#include "engine/core/check.h"
#include "engine/describe/described.h"
#include "engine/real/cluster/clocks.h"
#include "engine/trace/duration_text.h"

#include <boost/asio/post.hpp>
#include <boost/asio/thread_pool.hpp>

#include <algorithm>
#include <atomic>
#include <deque>
#include <fmt/format.h>
#include <utility>

namespace lightcone::real::cluster {

namespace {

/// The max number of state requests that one explorer may have pending. Each holds a copy of the
/// whole state.
constexpr std::size_t maxPendingInspections = 2;

} // namespace

struct EncodedState
{
    Bytes bytes;
    std::atomic<bool> isReady{false};
};

/// Encodes and frees large checkpoints on a dedicated thread, one at a time.
class ControlPort::Encoder
{
public:
    /// Starts encoding the checkpoint. The result must not outlive the encoder.
    std::shared_ptr<const EncodedState> encode(UnencodedCheckpoint kept, bool isSmall)
    {
        const auto encoded = std::make_shared<EncodedState>();
        auto work = [encoded, kept = std::move(kept)] {
            encoded->bytes = describe::toBytes(kept.encode());
            encoded->isReady = true;
        };
        if (isSmall) {
            work();
            return encoded;
        }
        m_thread = m_thread ? std::move(m_thread) : std::make_unique<boost::asio::thread_pool>(1);
        std::shared_ptr<const EncodedState> result(encoded.get(), [this, encoded](const auto*) {
            boost::asio::post(*m_thread, [encoded] { Bytes().swap(encoded->bytes); });
        });
        boost::asio::post(*m_thread, [requested = std::weak_ptr(result), work = std::move(work)] {
            if (!requested.expired()) {
                work();
            }
        });
        return result;
    }

private:
    std::unique_ptr<boost::asio::thread_pool> m_thread;
};

/// The connection to one explorer. It may outlive the ControlPort; late responses are then ignored.
class ControlPort::ExplorerConnection final
    : public FrameReceiver,
      public std::enable_shared_from_this<ExplorerConnection>
{
public:
    ExplorerConnection(ObservedNode& watched, Encoder& encoder, const ControlLimits& limits,
                       ConnectionPtr connection)
        : m_watched(&watched)
        , m_encoder(&encoder)
        , m_limits(limits)
        , m_connection(std::move(connection))
    {
    }

    Result<void> onFrame(FrameKind kind, BytesView body) override
    {
        if (!open()) {
            return {};
        }
        sendTerms();
        if (kind != FrameKind::Control) {
            return fail(fmt::format("expected a Control frame on the control port, not kind {}",
                                    static_cast<unsigned>(kind)));
        }
        auto message = readExplorerMessage(body);
        if (!message) {
            return message.error();
        }
        return std::visit([this](auto& text) { return handle(text); }, *message);
    }

    void onDrained() override { sendCheckpointParts(); }

    void onClosed(const std::string& /*why*/) override
    {
        m_isOpen = false;
        m_checkpoints.clear();
    }

    [[nodiscard]] bool open() const { return m_isOpen; }

    void flush(Now now)
    {
        if (!open()) {
            return;
        }
        sendTerms();
        const auto waiting = m_connection->queued();
        if (waiting < m_waiting || waiting == 0 || m_waiting == 0) {
            m_movedAt = now;
        }
        m_waiting = waiting;
        if (waiting != 0 && now - m_movedAt > m_limits.stallTimeout) {
            end(fmt::format("too slow: it has read none of {} bytes for {}", waiting,
                            trace::millisecondsText(now - m_movedAt)));
            return;
        }
        sendCheckpointParts();
        // While a checkpoint is being encoded, send empty parts to show that the node is alive.
        if (!m_checkpoints.empty() && waiting == 0
            && now - m_watermarkAt >= m_limits.watermarkInterval
            && !m_checkpoints.front().state->isReady) {
            m_watermarkAt = now;
            send(CheckpointPart{m_checkpoints.front().id});
        }
        if (!m_watching || !m_checkpoints.empty()) {
            return;
        }
        const bool news = sendNewEntries();
        if (news) {
            m_entriesSentAt = now;
        }
        // A busy node also sends watermarks, although less often, because they carry its clock
        // reading.
        const auto interval = m_limits.watermarkInterval;
        const bool due = news
            ? now - m_watermarkAt >= 5 * interval
            : !m_sentWatermark || now - std::max(m_watermarkAt, m_entriesSentAt) >= interval;
        if (open() && due && m_next > m_watched->inputLog().last()) {
            m_watermarkAt = now;
            m_sentWatermark = true;
            watermark();
        }
    }

    void end(const std::string& why)
    {
        m_checkpoints.clear();
        if (std::exchange(m_isOpen, false)) {
            m_connection->close(why);
        }
    }

private:
    /// Sends Terms once the connection may be used.
    void sendTerms()
    {
        if (std::exchange(m_greeted, true)) {
            return;
        }
        Terms terms;
        terms.parameters = m_watched->parameters();
        terms.whyNoFaults = whyNoFaults();
        terms.whyNoRequests = whyNoRequests();
        send(terms);
    }

    Result<void> handle(const Watch& watch)
    {
        if (m_watching) {
            return fail("only one subscription is allowed per connection: open another connection");
        }
        m_watching = true;
        const auto& feed = m_watched->inputLog();
        const bool same = watch.incarnation == feed.incarnation();
        if (watch.from == WatchFrom::After && same && watch.entry <= feed.last()
            && watch.entry + 1 >= feed.oldest()) {
            m_next = watch.entry + 1;
            return {};
        }
        auto checkpoint = watch.from == WatchFrom::Now ? feed.state() : feed.oldestState();
        if (watch.from == WatchFrom::After) {
            sendInputsMissing(watch, checkpoint);
        }
        m_next = checkpoint.entry + 1;
        sendCheckpoint(0, std::move(checkpoint));
        return {};
    }

    /// Tells the explorer why its subscription cannot continue at the requested entry. One case is
    /// a restart of the node, even if all entries of the new boot are available.
    void sendInputsMissing(const Watch& watch, const UnencodedCheckpoint& checkpoint)
    {
        const auto& feed = m_watched->inputLog();
        InputsMissing missing{
            watch.incarnation, watch.entry + 1, watch.incarnation != feed.incarnation(), {}};
        if (watch.incarnation == feed.incarnation()) {
            missing.why = watch.entry > feed.last()
                ? fmt::format("entry {} does not exist yet: the newest is {}", watch.entry,
                              feed.last())
                : fmt::format("entries {} to {} are no longer available", watch.entry + 1,
                              checkpoint.entry);
        } else if (checkpoint.entry == 0 && watch.incarnation + 1 == feed.incarnation()) {
            missing.why = "the node has restarted, and its last entries before that are unknown";
        } else {
            missing.why = fmt::format("the node has restarted, and its entries before entry {} of "
                                      "boot {} are no longer available",
                                      checkpoint.entry + 1, feed.incarnation());
        }
        send(missing);
    }

    Result<void> handle(const Inspect& inspect)
    {
        if (inspect.topic == Topic::State && m_checkpoints.size() >= maxPendingInspections) {
            send(CommandRejected{inspect.id,
                                 "the states that were requested before are still being sent"});
        } else if (inspect.topic == Topic::State) {
            sendCheckpoint(inspect.id, m_watched->inputLog().state());
        } else {
            send(TextReply{inspect.id, m_watched->configuration()});
        }
        return {};
    }

    Result<void> handle(Submit& submit) { return handle(TimedSubmit{std::move(submit)}); }

    Result<void> handle(const TimedSubmit& timed)
    {
        const auto& submit = timed.submit;
        if (const auto why = whyNoRequests(); !why.empty()) {
            send(CommandRejected{submit.id, why});
            return {};
        }
        if (!isClient(submit.request.client) || submit.request.sequence == 0) {
            send(CommandRejected{submit.id,
                                 "expected a request of a client with a sequence from 1 on"});
            return {};
        }
        auto answered = [self = weak_from_this(), id = submit.id](node::Answer answer, Bytes body) {
            if (const auto conversation = self.lock()) {
                conversation->send(RequestReply{id, answer, std::move(body)});
            }
        };
        m_watched->tick();
        const auto times =
            m_ages.timesOf({submit.request, timed.timeLeft, timed.age, timed.sincePrevious},
                           steadyNow(), m_watched->interruption(), *m_connection);
        if (auto done = m_watched->submit(submit.request, submit.body, answered, times); !done) {
            send(CommandRejected{submit.id, done.error().message});
        }
        return {};
    }

    Result<void> handle(const InjectFault& command)
    {
        if (const auto why = whyNoFaults(); !why.empty()) {
            send(CommandRejected{command.id, why});
            return {};
        }
        const auto by = m_connection->remote().name;
        if (auto done = m_watched->injectFault(command.fault, by, command.line); !done) {
            send(CommandRejected{command.id, done.error().message});
        } else {
            send(CommandAccepted{command.id});
        }
        return {};
    }

    Result<void> handle(const ChangeRoster& command)
    {
        if (auto why = whyObserverCannot("change members"); !why.empty()) {
            send(CommandRejected{command.id, std::move(why)});
        } else if (auto done = m_watched->changeRoster(command.roster); !done) {
            send(CommandRejected{command.id, done.error().message});
        } else {
            send(CommandAccepted{command.id});
        }
        return {};
    }

    /// Returns an empty string if the explorer is an operator.
    [[nodiscard]] std::string whyObserverCannot(std::string_view action) const
    {
        const auto& remote = m_connection->remote();
        return remote.role == Role::Operator
            ? std::string()
            : fmt::format("observers cannot {}: this needs {}", action, remote.operatorCredential);
    }

    [[nodiscard]] std::string whyNoRequests() const { return whyObserverCannot("send requests"); }

    [[nodiscard]] std::string whyNoFaults() const
    {
        if (auto why = whyObserverCannot("inject faults"); !why.empty()) {
            return why;
        }
        return m_watched->allowsFaults()
            ? std::string()
            : "this node's configuration does not allow faults: allow_faults is false";
    }

    /// Sends new entries. Returns whether there were any.
    bool sendNewEntries()
    {
        const auto& feed = m_watched->inputLog();
        bool news = false;
        while (open() && m_next <= feed.last()) {
            if (m_next < feed.oldest()) {
                end(fmt::format("too slow: entry {} is no longer available, the oldest one is {}",
                                m_next, feed.oldest()));
                return true;
            }
            if (m_connection->queued() >= m_limits.window) {
                return true; // wait until the explorer has read some of this
            }
            const InputBatch reported{feed.read(m_next, m_limits.perFrame)};
            m_next += reported.stretch.count;
            news = true;
            send(reported);
        }
        return news;
    }

    void watermark()
    {
        const auto time = m_watched->tick();
        // Reading the clock may have logged a process pause. Those entries must be sent before a
        // watermark.
        if (const auto last = m_watched->inputLog().last(); m_next > last) {
            send(Watermark{time, last, m_watched->wallTime()});
        }
    }

    void sendCheckpoint(std::uint64_t id, UnencodedCheckpoint kept)
    {
        if (open()) {
            const bool isSmall = m_watched->inputLog().isSmall(kept);
            m_checkpoints.push_back({id, m_encoder->encode(std::move(kept), isSmall), 0});
        }
        sendCheckpointParts();
    }

    /// Sends the next few checkpoint parts. Encrypting more at once would delay the node's next
    /// step.
    void sendCheckpointParts()
    {
        while (open() && !m_checkpoints.empty() && m_checkpoints.front().state->isReady
               && m_connection->queued() < std::min(m_limits.window, 4 * maxControlFrameBytes)) {
            auto& [id, state, begin] = m_checkpoints.front();
            const auto& bytes = state->bytes;
            const auto size = std::min(maxControlFrameBytes, bytes.size() - begin);
            const bool last = begin + size == bytes.size();
            const CheckpointPart piece{id, last, bytes.substr(begin, size)};
            begin += size;
            if (last) {
                m_checkpoints.pop_front();
            }
            send(piece);
        }
    }

    void send(const NodeMessage& message)
    {
        if (open() && !m_connection->send(FrameKind::Control, toBody(message))) {
            end(fmt::format("too slow: {} bytes are waiting to be read, which is the limit",
                            m_connection->queued()));
        }
    }

    ObservedNode* m_watched;
    Encoder* m_encoder;
    ControlLimits m_limits;
    const ConnectionPtr m_connection; ///< stays valid after a failed send has closed it
    bool m_isOpen = true; ///< once this is false, the node and the encoder may be gone
    RequestAges m_ages{steadyNow()};
    struct PendingCheckpoint
    {
        std::uint64_t id = 0;
        std::shared_ptr<const EncodedState> state;
        std::size_t begin = 0;
    };

    bool m_greeted = false;
    bool m_watching = false;
    std::deque<PendingCheckpoint> m_checkpoints;
    std::uint64_t m_next = 0; ///< the number of the next entry to send
    std::size_t m_waiting = 0; ///< queued bytes at the last flush
    Now m_movedAt{};
    Now m_watermarkAt{};
    Now m_entriesSentAt{};
    bool m_sentWatermark = false;
};

ControlPort::ControlPort(ObservedNode& watched, ControlLimits limits)
    : m_watched(watched)
    , m_limits(limits)
    , m_encoder(std::make_unique<Encoder>())
{
}

ControlPort::~ControlPort()
{
    for (const auto& each : m_connections) {
        if (const auto conversation = each.lock()) {
            conversation->end("the node is gone");
        }
    }
}

std::string ControlPort::whyRoleIsRejected(Role role)
{
    return role == Role::Observer || role == Role::Operator
        ? std::string()
        : "the control port is for observers and operators: this certificate is for another role";
}

ReceiverPtr ControlPort::addConnection(const ConnectionPtr& connection)
{
    check(whyRoleIsRejected(connection->remote().role).empty(), "a visitor who may come in");
    auto conversation =
        std::make_shared<ExplorerConnection>(m_watched, *m_encoder, m_limits, connection);
    m_connections.push_back(conversation);
    return conversation;
}

void ControlPort::flush(Now now)
{
    for (const auto& each : m_connections) {
        if (const auto conversation = each.lock()) {
            conversation->flush(now);
        }
    }
    std::erase_if(m_connections, [](const auto& each) {
        const auto conversation = each.lock();
        return !conversation || !conversation->open();
    });
    m_now = now;
}

void ControlPort::close(const std::string& why)
{
    flush(m_now);
    for (const auto& each : m_connections) {
        if (const auto conversation = each.lock()) {
            conversation->end(why);
        }
    }
    m_connections.clear();
}

std::size_t ControlPort::explorerCount() const
{
    return static_cast<std::size_t>(std::ranges::count_if(m_connections, [](const auto& each) {
        const auto conversation = each.lock();
        return conversation && conversation->open();
    }));
}

} // namespace lightcone::real::cluster
