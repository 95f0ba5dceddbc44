#pragma once

#include "engine/core/error.h"
#include "engine/node/admission_control.h"
#include "engine/node/node.h"
#include "engine/node/protocol.h"
#include "engine/node/rescue.h"
#include "engine/real/cluster/host/armed_timers.h"
#include "engine/real/cluster/host/faults.h"
#include "engine/real/cluster/host/injected/ledger.h"
#include "engine/real/cluster/host/input_log.h"
#include "engine/real/cluster/host/requests/incoming_request.h"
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

    /// Sends a message. Returns false if the peer is not connected or its queue is full; the
    /// message is then lost.
    virtual bool send(NodeId to, const MessageHeader&, const node::PayloadPtr&) = 0;

    /// Called when writes have become durable that an earlier message to this peer had overtaken.
    virtual void confirmWrites(NodeId /*to*/) { }
};

/// Receives the response to a request.
class Requester
{
public:
    Requester() = default;
    Requester(const Requester&) = delete;
    Requester& operator=(const Requester&) = delete;
    virtual ~Requester() = default;

    virtual void onAnswer(RequestId, node::Answer, const node::PayloadPtr& body) = 0;

    /// Returns what the requester lacks to send the requests that the card reserves for operators,
    /// as a phrase for refusals. Returns an empty string for an operator.
    [[nodiscard]] virtual std::string_view missingCredential() const { return "an operator"; }
};

/// Encodes a response into `out`, which must be empty. A response that is too large for a frame is
/// replaced by a refusal. Returns Refused in that case, and otherwise the given node::Answer.
node::Answer encodeAnswer(node::Answer, const node::Payload& body, Bytes& out);

struct HostPlan
{
    const node::Protocol* protocol = nullptr;
    node::SetupPtr setup{};
    NodeId self{};
    std::uint64_t seed = 0; ///< seeds the node's random number generator for this boot
    InputLogLimits inputLogLimits{};
    Duration quickCommit = cluster::quickCommit; ///< see Committer
    const node::Rescue* rescue = nullptr; ///< detects a leader that lacks committed entries
    Duration minStandstill{}; ///< the shortest process stall that is recorded; zero records none
};

/// Runs one protocol node on this machine, and handles its timers, messages from peers, requests
/// from clients and disk writes. The host enforces the durability rule (a step's messages wait for
/// its forced writes), records all inputs in the input log, and injects faults. Runs on the
/// executor's single thread.
class Host
{
public:
    Host(const boost::asio::any_io_executor&, HostPlan, std::unique_ptr<Storage>, MessageSender&,
         Log);
    Host(const Host&) = delete;
    Host& operator=(const Host&) = delete;
    ~Host();

    /// Called at most once, when the disk has failed. No message is sent afterwards.
    std::function<void(const Error&)> onFailed;

    /// Called when an operator crashes the node. The process ends.
    std::function<void()> onCrash;

    /// Called when messages and requests are accepted again after a pause.
    std::function<void()> onResumed;

    /// Called when alarm() has changed.
    std::function<void()> onAlarm;

    /// Called when a rejoining node has caught up and its writes up to that point are durable.
    std::function<void()> onCaughtUp;

    /// Called at most once, when a leader contradicts an entry that this node has committed. The
    /// node then makes no more steps, so that its data is preserved.
    std::function<void(NodeId leader, std::uint64_t index)> onCommitConflict;

    /// Called after each step.
    std::function<void(const node::Node&)> onStep;

    /// Boots the node from its disk.
    void start();

    /// Call this instead of start() for a node that boots only at startAfter().
    void deferBoot();

    /// Like deferBoot(), for a rejoining node. The given rules restrict the node's steps until
    /// endRejoin().
    void beginRejoin(node::Rejoin&);
    void startAfter(const std::vector<node::PayloadPtr>& writes);
    void endRejoin() { m_rejoin = nullptr; }
    [[nodiscard]] bool hasBooted() const { return m_node != nullptr; }

    [[nodiscard]] bool hasUnfinishedRestore() const { return m_node && m_fence.isClosed(*m_node); }

    /// Call this when a peer's disk has been replaced. The node forgets the old disk's votes before
    /// it handles its next message, and queued votes for the old disk are dropped.
    void peerReplaced(NodeId peer);

    /// What the host withholds from the node when a peer is distrusted: only the peer's votes, or
    /// all its messages.
    enum class Distrust : std::uint8_t { Votes, Messages };
    void setDistrustedPeers(std::map<NodeId, Distrust> peers) { m_distrusted = std::move(peers); }

    /// Stops the node from making steps, and redirects clients to the other members. The node's
    /// state stays readable.
    void withdraw() { m_isWithdrawn = true; }
    [[nodiscard]] bool isWithdrawn() const { return m_isWithdrawn; }

    /// Returns true if the data directory still has all files that the next boot needs. Otherwise
    /// withdraws the node.
    bool checkFiles();

    /// Returns the error of checkFiles(), or an empty string if that has not failed.
    [[nodiscard]] const std::string& whyFilesAreLost() const { return m_whyFilesAreLost; }

    /// Records the last entry of the input log and stops the node.
    void stop(const std::string& why);

    /// Returns true while the node is paused. deliver() and handleRequest() must not be called
    /// then.
    [[nodiscard]] bool paused() const { return m_paused; }

    /// Delivers a peer's message to the node. Fails if the body is not a message of this protocol.
    Result<void> deliver(NodeId from, std::uint64_t incarnation, const MessageHeader&,
                         BytesView body);

    /// Passes a client's request to the node, unless the host refuses or sheds the request. Fails
    /// if the body is not a request of this protocol.
    Result<void> handleRequest(RequestId, BytesView body, const std::shared_ptr<Requester>&,
                               const RequestTimes& = {});

    /// Like handleRequest(), but also allowed while the node is paused, in which case the request
    /// is queued.
    Result<void> submitOrQueue(RequestId, BytesView body,
                               std::function<void(node::Answer, Bytes body)> answered,
                               const RequestTimes& = {});

    /// Call this when the connection to a peer has opened or closed.
    void onContactChanged(NodeId peer, bool up, const std::string& why);

    /// Injects a fault. A RemoveRule that names the scenario line of another kind of fault ends
    /// that fault.
    Result<void> injectFault(const Fault&, const std::string& by, const std::string& line);

    [[nodiscard]] NodeId self() const { return m_plan.self; }
    [[nodiscard]] const InputLog& inputLog() const { return m_inputLog; }

    /// Returns the protocol node; valid after start(). While a rejoining node waits to boot,
    /// returns the node as it would boot from its disk.
    [[nodiscard]] const node::Node& node() const { return m_node ? *m_node : *m_stored; }
    [[nodiscard]] std::uint64_t incarnation() const { return m_inputLog.incarnation(); }
    HybridTime tick();

    /// Returns steadyNow(). If the previous reading was too long ago, first records a process stall
    /// in the input log. Every entry and watermark takes its time from this function, so none is
    /// dated within a stall.
    Instant readClock();
    [[nodiscard]] const Interruption& lastInterruption() const { return m_interruption; }

    /// Returns the state of this node's disk, for the peers.
    [[nodiscard]] PeerReport report() const;

    /// Stores a peer's report. Requests are refused while any member's disk is full, because that
    /// member would have to store them too.
    void setPeerReport(NodeId peer, const PeerReport&);

    /// Switches the node to a setup with more members. The node keeps its state.
    Result<void> addMembers(node::SetupPtr);

    struct Counters
    {
        std::int64_t requests = 0;
        std::int64_t refused = 0; ///< requests that the host refused, e.g. for a full disk
        std::int64_t shed = 0; ///< requests that were dropped under overload, or had expired
        std::int64_t messages = 0; ///< messages received
        std::int64_t commits = 0;
    };
    [[nodiscard]] const Counters& counters() const { return m_counters; }
    [[nodiscard]] std::size_t pendingRequests() const;

    /// Returns true if the host has shed load within the last `stallSeconds`.
    [[nodiscard]] bool isOverloaded() const;
    [[nodiscard]] const RoleChangeLogger& roles() const { return m_roles; }

    /// Returns why the disk needs an operator's attention, or an empty string if it does not.
    [[nodiscard]] const std::string& alarm() const { return m_alarm; }

    [[nodiscard]] const LinkFaults& linkFaults() const { return m_faults; }

    /// Adds what an observer needs to know before subscribing: the state's size and the injected
    /// faults.
    void addTo(NodeStatus&) const;

private:
    struct OutgoingMessage
    {
        std::uint64_t barrier = 0; ///< the write that must be durable before sending
        MessageHeader header{};
        NodeId to{}; ///< the receiver of a message; unset for a reply
        node::PayloadPtr payload{};
        RequestId request{};
        node::Answer answer = node::Answer::Done;
        bool isForOldDisk = false; ///< true for a vote for a replaced disk, which is dropped
    };

    /// A message that a fault delays or holds.
    struct HeldMessage
    {
        OutgoingMessage outgoing;
        std::uint32_t heldBy = 0;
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
    Result<IncomingRequest> decodeRequest(RequestId, BytesView body, const RequestTimes&);
    void offerRequest(IncomingRequest);
    [[nodiscard]] node::AdmissionControl::Arrival arrivalOf(const IncomingRequest&) const;
    void executeRequest(IncomingRequest);
    void stepOnRequest(IncomingRequest);
    void decline(IncomingRequest, node::Answer, const std::string& why = {});
    void recordDeclined(IncomingRequest, node::Answer, std::string why = {});
    [[nodiscard]] TimedRequest inputOf(IncomingRequest) const;
    [[nodiscard]] bool needsOperator(const node::Payload& request) const;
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
    /// Writes made before the boot, which explorers do not count.
    std::uint64_t m_writtenBeforeBoot = 0;
    /// The write that must be durable before the node counts as caught up.
    std::optional<std::uint64_t> m_caughtUpAt;
    std::map<NodeId, bool> m_contactsBeforeBoot;
    std::vector<NodeId> m_replacedPeers; ///< peers whose old votes the node may still count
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
        m_sentAhead; ///< the write that the last message to each peer overtook
    std::multimap<Instant, OutgoingMessage> m_delayed;
    /// The arrival time of the last delayed message to each peer, so that a link keeps the order.
    std::map<NodeId, Instant> m_lastArrival;
    std::vector<HeldMessage> m_held;
    std::unordered_map<NodeId, std::weak_ptr<Requester>> m_requesters;
    std::size_t m_requestersChecked = 0;
    std::map<RequestId, std::function<void(node::Answer, Bytes)>> m_responseHandlers;
    /// The keys of m_responseHandlers, oldest first. Some may already have been removed.
    std::deque<RequestId> m_handlerOrder;
    node::AdmissionControl m_admission;
    Duration m_clientTimeout; ///< how long clients of this cluster wait for one attempt by default
    Instant m_overloadedUntil{};
    std::deque<IncomingRequest> m_parked;
    std::deque<SelfMessage> m_toSelf; ///< the node's messages to itself, queued during a pause
    boost::asio::steady_timer m_timer;
    std::optional<Instant> m_timerAt;
    boost::asio::steady_timer m_clockTimer;
    Instant m_now{}; ///< the result of the last readClock()
    std::int64_t m_wall = 0; ///< m_now on the wall clock
    Interruption m_interruption;
    std::uint64_t m_syncedWhilePaused = 0;
    bool m_paused = false;
    bool m_over = false;
    /// For callbacks that may outlive the host; empty once the host is destroyed.
    std::shared_ptr<Host*> m_self;
};

} // namespace lightcone::real::cluster
