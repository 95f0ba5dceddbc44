#pragma once

#include "engine/core/error.h"
#include "engine/node/node.h"
#include "engine/node/protocol.h"
#include "engine/node/rescue.h"
#include "engine/real/cluster/host/armed_timers.h"
#include "engine/real/cluster/host/faults.h"
#include "engine/real/cluster/host/injected/ledger.h"
#include "engine/real/cluster/host/input_log.h"
#include "engine/real/cluster/host/restore/restore_fence.h"
#include "engine/real/cluster/host/role_change_logger.h"
#include "engine/real/cluster/log.h"
#include "engine/real/cluster/storage/committer.h"
#include "engine/real/cluster/transport/deferred_tasks.h"
#include "engine/real/cluster/wire/fault.h"
#include "engine/real/cluster/wire/hybrid_clock.h"
#include "engine/real/cluster/wire/messages.h"
#include "engine/real/cluster/wire/request_ages.h"

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/steady_timer.hpp>

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

namespace lightcone::real::cluster {

/// Sends a node's messages to its peers.
class MessageSender
{
public:
    MessageSender() = default;
    MessageSender(const MessageSender&) = delete;
    MessageSender& operator=(const MessageSender&) = delete;
    virtual ~MessageSender() = default;

    /// Returns false when the peer is not connected or its queue is full. The message is then lost.
    virtual bool send(NodeId to, const MessageHeader&, const node::PayloadPtr&) = 0;

    /// Writes have become durable of which that peer has heard in advance.
    virtual void confirmWrites(NodeId /*to*/) { }
};

/// Receives the answer to a request.
class Requester
{
public:
    Requester() = default;
    Requester(const Requester&) = delete;
    Requester& operator=(const Requester&) = delete;
    virtual ~Requester() = default;

    virtual void onAnswer(RequestId, node::Answer, const node::PayloadPtr& body) = 0;

    /// Whether it may send the requests that the card keeps for operators.
    [[nodiscard]] virtual bool isOperator() const { return false; }
};

/// Encodes an answer into the empty `out`. An answer that is too large for a frame becomes a
/// refusal. Returns Refused in that case, and otherwise the given kind.
node::Answer encodeAnswer(node::Answer, const node::Payload& body, Bytes& out);

struct HostPlan
{
    const node::Protocol* protocol = nullptr;
    node::SetupPtr setup{};
    NodeId self{};
    std::uint64_t seed = 0; ///< the seed of the node's dice for this boot
    InputLogLimits inputLogLimits{};
    Duration quickCommit = cluster::quickCommit; ///< see Committer
    const node::Rescue* rescue = nullptr; ///< to notice a leader that lacks committed entries
    Duration minStandstill{}; ///< the shortest one that it records; zero: none
};

/// Runs one node of a protocol on this machine: timers, messages of peers, requests of clients,
/// writes to a disk. It keeps the durability rule, records all inputs in the input log and injects
/// faults. Runs on the executor's single thread.
class Host
{
public:
    Host(const boost::asio::any_io_executor&, HostPlan, std::unique_ptr<Storage>, MessageSender&,
         Log);
    Host(const Host&) = delete;
    Host& operator=(const Host&) = delete;
    ~Host();

    /// Called at most once, when the disk has failed. No message leaves afterwards.
    std::function<void(const Error&)> onFailed;

    /// Called when an operator crashes the node. The process ends.
    std::function<void()> onCrash;

    /// Called when messages and requests are accepted again after a pause.
    std::function<void()> onResumed;

    /// Called when alarm() has changed.
    std::function<void()> onAlarm;

    /// Called when a rejoining node has caught up, and that is durable.
    std::function<void()> onCaughtUp;

    /// Called at most once, when a leader contradicts an entry that this node has committed. The
    /// node makes no more steps, so that it keeps its data.
    std::function<void(NodeId leader, std::uint64_t index)> onCommitConflict;

    /// Called after each step.
    std::function<void(const node::Node&)> onStep;

    /// Boots the node from its disk.
    void start();

    /// Instead of start(): the node waits for startAfter(). These rules then guard its steps until
    /// endRejoin().
    void beginRejoin(node::Rejoin&);
    void startAfter(const std::vector<node::PayloadPtr>& writes);
    void endRejoin() { m_rejoin = nullptr; }
    [[nodiscard]] bool hasBooted() const { return m_node != nullptr; }

    [[nodiscard]] bool hasUnfinishedRestore() const { return m_node && m_fence.isClosed(*m_node); }

    /// The peer has another disk. The node forgets the votes of the old one before its next
    /// message, and votes for the old one no longer leave.
    void peerReplaced(NodeId peer);

    /// What the node must not receive from a peer.
    enum class Distrust : std::uint8_t { Votes, Messages };
    void setDistrustedPeers(std::map<NodeId, Distrust> peers) { m_distrusted = std::move(peers); }

    /// The node makes no more steps, and sends clients to the others. Its state stays readable.
    void withdraw() { m_isWithdrawn = true; }
    [[nodiscard]] bool isWithdrawn() const { return m_isWithdrawn; }

    /// Steps aside if the data directory has lost a file that the next boot needs. Returns whether
    /// all files are in place.
    bool checkFiles();

    /// Empty until checkFiles() has failed.
    [[nodiscard]] const std::string& whyFilesAreLost() const { return m_whyFilesAreLost; }

    /// Records the last entry of the input log and stops the node.
    void stop(const std::string& why);

    /// Whether the node is paused. Then deliver() and ask() must not be called.
    [[nodiscard]] bool paused() const { return m_paused; }

    /// A message arrived. The error: it is not a message of this protocol.
    Result<void> deliver(NodeId from, std::uint64_t incarnation, const MessageHeader&,
                         BytesView body);

    /// A client sent a request. The error: it is not a request of this protocol.
    Result<void> handleRequest(RequestId, BytesView body, const std::shared_ptr<Requester>&,
                               Duration timeLeft = {}, Duration age = {});

    /// The same, but also allowed while the node is paused: the request then waits.
    Result<void> submitOrQueue(RequestId, BytesView body,
                               std::function<void(node::Answer, Bytes body)> answered);

    /// The connection to a peer opened or closed.
    void onContactChanged(NodeId peer, bool up, const std::string& why);

    /// A RemoveRule that names the line of another fault ends that one.
    Result<void> injectFault(const Fault&, const std::string& by, const std::string& line);

    [[nodiscard]] NodeId self() const { return m_plan.self; }
    [[nodiscard]] const InputLog& inputLog() const { return m_inputLog; }

    /// After start(). While a rejoining node waits, the node as it would boot.
    [[nodiscard]] const node::Node& node() const { return m_node ? *m_node : *m_stored; }
    [[nodiscard]] std::uint64_t incarnation() const { return m_inputLog.incarnation(); }
    HybridTime tick();

    /// Returns steadyNow(). If the previous reading is too long ago, it first records a standstill.
    /// Each entry and watermark takes its time from here, so none lies within a standstill.
    Instant readClock();
    [[nodiscard]] const Interruption& lastInterruption() const { return m_interruption; }

    /// What the peers must know about this node's disk.
    [[nodiscard]] PeerReport report() const;

    /// Requests are refused while any member's disk is full, because that member would have to
    /// store them too.
    void setPeerReport(NodeId peer, const PeerReport&);

    /// Continues with the same state in a cluster that has more members.
    Result<void> addMembers(node::SetupPtr);

    struct Counters
    {
        std::int64_t requests = 0;
        std::int64_t refused = 0; ///< because of a full disk
        std::int64_t messages = 0; ///< received
        std::int64_t commits = 0;
    };
    [[nodiscard]] const Counters& counters() const { return m_counters; }
    [[nodiscard]] const RoleChangeLogger& roles() const { return m_roles; }

    /// Why the disk needs an operator; empty if it does not.
    [[nodiscard]] const std::string& alarm() const { return m_alarm; }

    [[nodiscard]] const LinkFaults& linkFaults() const { return m_faults; }

    /// Adds what an observer must know first: sizes and injected faults.
    void addTo(NodeStatus&) const;

private:
    struct OutgoingMessage
    {
        std::uint64_t barrier = 0; ///< this write must be durable first
        MessageHeader header{};
        NodeId to{}; ///< the receiver of a message; none: this is a reply
        node::PayloadPtr payload{};
        RequestId request{};
        node::Answer answer = node::Answer::Done;
        bool isForOldDisk = false; ///< it is dropped when it leaves
    };

    /// A message that a fault delays or holds.
    struct HeldMessage
    {
        OutgoingMessage outgoing;
        std::uint32_t heldBy = 0;
    };

    struct QueuedRequest
    {
        RequestId request;
        node::PayloadPtr body;
        Instant since;
    };

    struct SelfMessage
    {
        MessageHeader header;
        node::PayloadPtr body;
    };

    [[nodiscard]] NodeSnapshot snapshot() const;
    std::uint64_t append(Input, HybridTime);
    template <class Handler>
    void step(Input, HybridTime, Handler);
    void performEffects(std::uint64_t step);
    void sendWhenDurable(OutgoingMessage, node::Leaves);
    void dispatch(const OutgoingMessage&);
    void transmit(const OutgoingMessage&);
    void sendResponse(const OutgoingMessage&);
    void recordDrop(const OutgoingMessage&, trace::DropReason);
    void holdMessage(OutgoingMessage, const faults::network::DeliveryOutcome&);
    void deliver(const MessageName&, const MessageHeader&, const node::Payload&, Bytes encoded);
    void deliverToSelf(const MessageHeader&, const node::PayloadPtr&);
    void releaseHeldMessages(const std::vector<std::uint32_t>& rules);
    void onSynced(std::uint64_t upTo);
    void onDiskFailed(const Error&);
    void flushOutbox();
    void executeRequest(RequestId, const node::PayloadPtr&, Duration age = {});
    void executeRequest(RequestId, const node::PayloadPtr& body, Bytes encoded, Duration timeLeft,
                        Duration age);
    [[nodiscard]] std::string whyNotForClients(const node::Payload& request) const;
    [[nodiscard]] std::string whyRefused(const node::Payload& request, std::size_t bytes) const;
    void readClockRegularly();
    void scheduleWake();
    void onWake();
    void resume();
    void pruneRequesters();
    void notifyIfLeaderLost(NodeId lost);
    [[nodiscard]] bool acceptsMessage(NodeId from, const node::Payload& message);
    [[nodiscard]] bool redirectsClients() const { return m_rejoin != nullptr || m_isWithdrawn; }
    void watchCatchUp();
    void forgetVotes();
    void fireTimer(node::TimerId);

    using OnApplied = std::function<void()>;
    Result<void> apply(const faults::network::Crash&, const OnApplied&);
    Result<void> apply(const faults::network::Pause&, const OnApplied&);
    Result<void> apply(const faults::network::Resume&, const OnApplied&);
    Result<void> apply(const faults::network::SetClock&, const OnApplied&);
    Result<void> apply(const faults::network::SetDisk&, const OnApplied&);

    /// A fault on links has no effect until the next message is sent.
    template <class OnLinks>
    Result<void> apply(const OnLinks& what, const OnApplied& tell)
    {
        const auto removedRules = m_faults.apply(what);
        if (!removedRules) {
            return removedRules.error();
        }
        tell();
        releaseHeldMessages(*removedRules);
        return {};
    }
    [[nodiscard]] Result<void> checkIsSelf(NodeId) const;

    HostPlan m_plan;
    std::shared_ptr<DeferredTasks> m_turn;
    MessageSender* m_sender;
    Log m_log;
    HybridClock m_clock;
    SkewedClock m_local;
    Dice m_dice;
    LinkFaults m_faults;
    FaultLedger m_ledger{m_plan.self};
    std::unique_ptr<node::Node> m_node;
    std::unique_ptr<node::Node> m_stored;
    node::Rejoin* m_rejoin = nullptr;
    std::uint64_t m_writtenBeforeBoot = 0; ///< explorers count writes from the boot on
    std::optional<std::uint64_t> m_caughtUpAt; ///< the write that must be durable
    std::map<NodeId, bool> m_contactsBeforeBoot;
    std::vector<NodeId> m_replacedPeers; ///< the node may still count their votes
    std::map<NodeId, Distrust> m_distrusted;
    bool m_isWithdrawn = false;
    std::string m_whyFilesAreLost;
    RoleChangeLogger m_roles;
    RestoreFence m_fence{*m_plan.protocol};
    Counters m_counters;
    std::map<NodeId, PeerReport> m_fullPeers;
    std::string m_alarm;
    std::unique_ptr<Committer> m_committer;
    InputLog m_inputLog;
    node::Effects m_effects;
    ArmedTimers m_timers;
    std::deque<NodeSnapshot::UnsyncedWrite> m_unsynced;
    std::deque<OutgoingMessage> m_outbox;
    std::map<NodeId, std::uint64_t>
        m_sentAhead; ///< the write that a peer's newest message overtook
    std::multimap<Instant, OutgoingMessage> m_delayed;
    std::map<NodeId, Instant> m_lastArrival; ///< of delayed messages: a link keeps their order
    std::vector<HeldMessage> m_held;
    std::unordered_map<NodeId, std::weak_ptr<Requester>> m_requesters;
    std::size_t m_requestersChecked = 0;
    std::map<RequestId, std::function<void(node::Answer, Bytes)>> m_responseHandlers;
    std::deque<RequestId> m_handlerOrder; ///< the keys of m_answered, oldest first; some may be
                                          ///< gone already
    std::deque<QueuedRequest> m_parked;
    std::deque<SelfMessage> m_toSelf; ///< messages to itself that wait while it is paused
    boost::asio::steady_timer m_timer;
    std::optional<Instant> m_timerAt;
    boost::asio::steady_timer m_clockTimer;
    Instant m_now{}; ///< of the last readClock()
    std::int64_t m_wall = 0; ///< the same moment on the wall clock
    Interruption m_interruption;
    std::uint64_t m_syncedWhilePaused = 0;
    bool m_paused = false;
    bool m_over = false;
    std::shared_ptr<Host*> m_self; ///< for late callbacks: empty when the host is gone
};

} // namespace lightcone::real::cluster
