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
    Duration timeout = std::chrono::milliseconds(500); ///< how long to wait for one node's answer
    Duration backOff = std::chrono::milliseconds(20); ///< the pause before the next attempt;
                                                      ///< doubles each time
    Duration mostBackOff = std::chrono::milliseconds(320);
    Duration patience = std::chrono::seconds(5); ///< the time limit for the whole operation
    bool retryRefused = false;
};

/// Why an operation ends as unknown although a node has answered.
constexpr std::string_view lostSession =
    "the client's session has expired, and an earlier attempt may have been executed";

enum class ClientPhase : std::uint8_t { Idle, Waiting, Pausing };
BOOST_DESCRIBE_ENUM(ClientPhase, Idle, Waiting, Pausing)

/// The visible state of a client.
struct ClientState
{
    ClientPhase phase = ClientPhase::Idle;
    std::string operation{}; ///< "Put"
    std::optional<NodeId> asks{};
    std::uint32_t tries = 0;
    std::optional<NodeId> believes{}; ///< the node that it would ask next
    std::uint64_t queued = 0;
    std::uint32_t begun = 0; ///< operations so far
    std::string session{}; ///< its session as text; empty: none
};
BOOST_DESCRIBE_STRUCT(ClientState, (),
                      (phase, operation, asks, tries, believes, queued, begun, session))

/// The client of every protocol. It does one operation at a time and queues the others. It asks the
/// node that it considers right, follows redirects, and after a time-out tries the next node with
/// the same RequestId; the protocol must execute a repeated request only once (Raft dissertation
/// §6.3). It keeps the protocol's session and adds it to later requests. A deterministic state
/// machine: a driver reports events and executes the effects.
///
/// Redirects can lead the client back to the same few nodes for ever. When the order of the servers
/// gives a node its third turn, the client therefore goes to those that it has not asked yet.
///
/// Nodes know a client by an id, at first its own. If they have dropped its session, it goes on
/// under a new id. Transmit, current() and the driver's reports have the id that the nodes know;
/// all else keeps self().
class Client
{
public:
    struct Operation
    {
        std::uint32_t sequence = 0;
        PayloadPtr body{};
        NodeId only{}; ///< ask only this node; none: the one that the client considers right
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
    /// No answer in time. Another attempt follows, unless there is a Finish.
    struct TimedOut
    {
        RequestId request;
        NodeId silent;
        Duration waited;
    };
    /// A node has answered that the session is lost, and the client has taken a new id. It repeats
    /// the operation if that cannot execute it twice. Otherwise a Finish with Unknown follows.
    struct Renewed
    {
        RequestId request;
        NodeId by;
        NodeId was; ///< the id that the nodes knew
    };
    /// The last effect of an operation.
    struct Finish
    {
        RequestId request;
        Answer answer;
        NodeId by; ///< none if no node has answered
        PayloadPtr body; ///< nullptr if unknown
    };
    using Effect = std::variant<Begin, Transmit, TimedOut, Renewed, Finish>;
    using Effects = std::vector<Effect>;

    /// Without `newId`, each new id is so much above the previous one.
    static constexpr std::uint32_t idStride = 4096;

    /// The servers that take requests, in the order in which they are tried. `newId` gives an id
    /// that no other client has.
    Client(NodeId self, std::vector<NodeId> servers, ClientSettings settings, const Protocol&,
           std::function<NodeId()> newId = {});

    [[nodiscard]] NodeId self() const { return m_self; }

    /// The id by which the nodes know it now.
    [[nodiscard]] NodeId knownAs() const { return m_knownAs; }

    /// A server that has joined the cluster.
    void addServer(NodeId server) { m_servers.push_back(server); }

    /// Queues an operation; it begins at once if no other is under way.
    RequestId submit(Instant now, PayloadPtr body, NodeId only, EventId origin, Effects&);

    void onReply(Instant now, NodeId from, RequestId, Answer, const PayloadPtr& body, Effects&);

    /// The node cannot answer, because its connection is gone.
    void onUnreachable(Instant now, NodeId to, RequestId, Effects&);

    /// A Transmit has not left, so no node can have executed it.
    void onUnsent(RequestId);

    /// The network has made a copy of a Transmit.
    void onDuplicated(RequestId);

    /// Call this when due() is reached.
    void onDue(Instant now, Effects&);

    /// When it needs to be called: at a time-out or at the end of a pause.
    [[nodiscard]] std::optional<Instant> due() const { return m_due; }

    /// The number of operations that were submitted and have not finished.
    [[nodiscard]] std::size_t open() const { return m_queue.size() + (m_current ? 1 : 0); }

    [[nodiscard]] std::optional<RequestId> current() const;

    /// What a driver sends beside a Transmit: see Deadline.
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
        std::uint32_t copies = 0; ///< of the request under the present id that nodes may have got
        std::uint32_t renewals = 0;
    };

    /// The search for a node that serves. It begins with the first failed attempt, spans
    /// operations, and ends with an answer or when all servers were asked.
    struct Round
    {
        std::vector<NodeId> turns{}; ///< a server for each time that the order has chosen it
        std::vector<NodeId> asked{}; ///< those that have failed it, in any way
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
