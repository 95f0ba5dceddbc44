#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/node/effects.h"
#include "engine/node/payload.h"

#include <boost/describe.hpp>

#include <cstdint>
#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace lightcone::node {

class Protocol;

struct ClientSettings
{
    Duration timeout = std::chrono::milliseconds(500); ///< how long to wait for one node's response
    /// The pause before the first retry; doubles with each retry.
    Duration backOff = std::chrono::milliseconds(20);
    Duration mostBackOff = std::chrono::milliseconds(320);
    /// The deadline for the whole operation, including retries.
    Duration patience = std::chrono::seconds(5);
    bool retryRefused = false;
};

/// The reason to report when an operation ends with Answer::Unknown although a node has responded.
constexpr std::string_view lostSession =
    "the client's session has expired, and an earlier attempt may have been executed";

enum class ClientPhase : std::uint8_t { Idle, Waiting, Pausing };
BOOST_DESCRIBE_ENUM(ClientPhase, Idle, Waiting, Pausing)

/// A client's state as the views show it.
struct ClientState
{
    ClientPhase phase = ClientPhase::Idle;
    std::string operation{}; ///< "Put"
    std::optional<NodeId> asks{};
    std::uint32_t tries = 0;
    std::optional<NodeId> believes{}; ///< the node that the client would ask next
    std::uint64_t queued = 0;
    std::uint32_t begun = 0; ///< the number of operations started so far
    std::string session{}; ///< the session as text; empty if there is none
};
BOOST_DESCRIBE_STRUCT(ClientState, (),
                      (phase, operation, asks, tries, believes, queued, begun, session))

/// The client for every protocol: a deterministic state machine, to which a driver reports events
/// and whose effects the driver executes.
///
/// The client runs one operation at a time and queues the others. It sends the request to its
/// preferred node and follows redirects. After a timeout it tries the next node with the same
/// RequestId, so the protocol must execute a repeated request only once (Raft dissertation §6.3).
/// The client keeps the protocol's session and adds it to later requests.
///
/// Redirects can lead the client back to the same few nodes for ever. So when the rotation through
/// the servers reaches one node for the third time, the client switches to the servers that it has
/// not asked yet.
///
/// Nodes know a client by an id, which is self() at first. If the nodes have dropped its session,
/// the client continues under a new id, knownAs(). Transmit, current() and the driver's reports use
/// knownAs(); everything else uses self().
class Client
{
public:
    struct Operation
    {
        std::uint32_t sequence = 0;
        PayloadPtr body{};
        NodeId only{}; ///< if set, the only node to ask; otherwise the client chooses
        EventId origin{}; ///< the event that caused the operation
    };

    /// The first effect of an operation.
    struct Begin
    {
        RequestId request;
        NodeId to;
        PayloadPtr body;
        EventId origin;
    };
    struct Transmit
    {
        RequestId request;
        NodeId to;
        PayloadPtr body;
    };
    /// A node did not respond in time. Another attempt follows, unless a Finish ends the operation.
    struct TimedOut
    {
        RequestId request;
        NodeId silent;
        Duration waited;
    };
    /// A node has responded that the session is lost, and the client has taken a new id. The client
    /// retries the operation if a retry cannot execute it twice. Otherwise a Finish with
    /// Answer::Unknown follows.
    struct Renewed
    {
        RequestId request;
        NodeId by;
        NodeId was; ///< the client's previous id at the nodes
    };
    /// The last effect of an operation.
    struct Finish
    {
        RequestId request;
        Answer answer;
        NodeId by; ///< the node that responded; unset if none did
        PayloadPtr body; ///< nullptr if the outcome is unknown
    };
    using Effect = std::variant<Begin, Transmit, TimedOut, Renewed, Finish>;
    using Effects = std::vector<Effect>;

    /// Without a `newId` function, each new id is the previous id plus this stride.
    static constexpr std::uint32_t idStride = 4096;

    /// `servers` are the nodes that accept requests, in the order in which to try them. `newId`
    /// must return an id that no other client has.
    Client(NodeId self, std::vector<NodeId> servers, ClientSettings settings, const Protocol&,
           std::function<NodeId()> newId = {});

    [[nodiscard]] NodeId self() const { return m_self; }

    /// Returns the id by which the nodes currently know this client.
    [[nodiscard]] NodeId knownAs() const { return m_knownAs; }

    /// Adds a server that has joined the cluster.
    void addServer(NodeId server) { m_servers.push_back(server); }

    /// Queues an operation, which starts at once if no other operation is in progress.
    RequestId submit(Instant now, PayloadPtr body, NodeId only, EventId origin, Effects&);

    void onReply(Instant now, NodeId from, RequestId, Answer, const PayloadPtr& body, Effects&);

    /// Reports that the node cannot respond, because the connection to it is lost.
    void onUnreachable(Instant now, NodeId to, RequestId, Effects&);

    /// Reports that a Transmit was never sent, so no node can have executed it.
    void onUnsent(RequestId);

    /// Reports that the network has duplicated a Transmit.
    void onDuplicated(RequestId);

    /// Call this when due() is reached.
    void onDue(Instant now, Effects&);

    /// Returns when onDue() must be called: at a timeout or at the end of a back-off pause.
    [[nodiscard]] std::optional<Instant> due() const { return m_due; }

    /// Returns the number of operations that were submitted and have not finished.
    [[nodiscard]] std::size_t open() const { return m_queue.size() + (m_current ? 1 : 0); }

    [[nodiscard]] std::optional<RequestId> current() const;

    /// Returns the time until the current operation's deadline, or zero if the client is idle. A
    /// driver sends this value with each Transmit; see Deadline.
    [[nodiscard]] Duration timeLeft(Instant now) const
    {
        return m_current ? Deadline{deadline()}.timeLeft(now) : Duration::zero();
    }

    [[nodiscard]] ClientState state() const;

    /// Hashes the state that affects later steps.
    void addTo(Hasher&) const;

private:
    enum class Wait : std::uint8_t { Answer, Pause };

    struct Current
    {
        Operation operation;
        NodeId asked{};
        Wait wait = Wait::Answer;
        Instant begun{};
        Instant askedAt{};
        std::uint32_t tries = 0;
        std::uint32_t redirects = 0; ///< since the last pause
        Duration pause{};
        /// Copies of the request that nodes may have received under the current id.
        std::uint32_t copies = 0;
        std::uint32_t renewals = 0;
    };

    /// The client's search for a working server. A round begins with the first failed attempt and
    /// can span operations. It ends with a response, or when all servers have been asked.
    struct Round
    {
        std::vector<NodeId> turns{}; ///< one element each time the rotation chose a server
        std::vector<NodeId> asked{}; ///< the servers at which an attempt has failed, in any way
    };

    void beginNext(Instant now, Effects&);
    void moveOnFrom(NodeId failed);
    void ask(Instant now, NodeId to, Effects&);
    void giveUpOnAnswer(Instant now, Effects&);
    void pauseBeforeNext(Instant now);
    void finish(Instant now, Answer, NodeId by, PayloadPtr body, Effects&);
    void redirected(Instant now, NodeId from, const PayloadPtr& body, Effects&);
    void renew(Instant now, NodeId from, Effects&);
    [[nodiscard]] bool isServer(NodeId) const;
    [[nodiscard]] NodeId serverAfter(NodeId) const;
    [[nodiscard]] RequestId idOf(const Operation&) const;
    [[nodiscard]] Instant deadline() const { return m_current->begun + m_settings.patience; }

    NodeId m_self;
    NodeId m_knownAs;
    std::function<NodeId()> m_newId;
    std::vector<NodeId> m_servers;
    ClientSettings m_settings;
    const Protocol* m_protocol;
    NodeId m_believed;
    Round m_round;
    PayloadPtr m_session; ///< the result of Protocol::remember(), if any
    std::uint32_t m_sequence = 0;
    std::deque<Operation> m_queue;
    std::optional<Current> m_current;
    std::optional<Instant> m_due;
};

} // namespace lightcone::node
