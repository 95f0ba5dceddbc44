#pragma once

#include "engine/core/bytes.h"
#include "engine/core/error.h"
#include "engine/core/ids.h"
#include "engine/node/card.h"
#include "engine/node/effects.h"
#include "engine/real/cluster/wire/inputs.h"

#include <boost/describe.hpp>
#include <boost/mp11/algorithm.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// The messages on the peer port, of peers and clients, and the greeting of every connection. The
/// README beside this file documents the bytes.
namespace lightcone::real::cluster {

/// The wire versions that this build speaks. A Hello offers a range; the newest common version is
/// used.
constexpr std::uint32_t oldestWire = 1;
constexpr std::uint32_t newestWire = 4;

/// The first version that has PeerReport, Roster and ChangeRoster.
constexpr std::uint32_t reportingWire = 2;

/// The first version that has AdjustLink.
constexpr std::uint32_t adjustingWire = 3;

/// The first version that has deadlines, ages of requests, and standstills.
constexpr std::uint32_t deadlineWire = 4;

/// The content of a frame. The numbers never change. An unknown kind closes the connection.
enum class FrameKind : std::uint8_t {
    Hello = 1, ///< the first frame of the side that connects
    Welcome = 2, ///< the first frame of the side that accepts, or Rejected
    Rejected = 3, ///< instead of Welcome; the connection then closes
    Ping = 4, ///< from either side after idle time; no body
    Pong = 5, ///< the immediate answer to a Ping; no body
    Goodbye = 6, ///< body: the reason as text; the connection then closes
    Message = 16, ///< a MessageHeader, then node::Payload::encode() of the protocol's Message
    Request = 17, ///< a RequestHeader, then the protocol's Request
    Reply = 18, ///< a ReplyHeader, then the body that its answer needs
    Report = 19, ///< a PeerReport; from wire 2 on
    Roster = 20, ///< a Roster; from wire 2 on
    TimedMessage = 21, ///< a Message with its timeLeft after the header; from wire 4 on
    TimedRequest = 22, ///< a Request with timeLeft, age and sincePrevious after the header
    Control = 32, ///< a message of control.h, on the control port only
};

/// What a connection is for.
enum class Purpose : std::uint8_t {
    Peer, ///< messages of a node to the node that it connects to; one direction only
    Client, ///< requests, answered by replies
    Control, ///< watching and injecting faults
};
BOOST_DESCRIBE_ENUM(Purpose, Peer, Client, Control)

/// Identifies the sender's cluster and data. It follows the other members of a Hello or a Welcome,
/// and is omitted when empty. Release 0.1.0 neither sends nor reads it.
struct SenderIdentity
{
    std::string clusterId{}; ///< drawn by `init`; empty: not known
    // Of a peer's data directory:
    std::string folder{}; ///< FolderIdentity::folder
    std::int64_t replaced = 0; ///< FolderIdentity::replaced
    std::uint64_t boot = 0; ///< a random number for each boot
    std::uint64_t durable = 0; ///< the number of its newest durable record when it booted
    std::uint64_t exchanged = 0; ///< messageShapes() of the protocol; 0: not known
    friend bool operator==(const SenderIdentity&, const SenderIdentity&) = default;
};
BOOST_DESCRIBE_STRUCT(SenderIdentity, (), (clusterId, folder, replaced, boot, durable, exchanged))

/// Which history a peer's data belongs to. It follows the SenderIdentity of a peer's Hello.
/// Releases 0.1 and 0.2 neither send nor read it.
struct Origin
{
    std::int64_t lineage = 0; ///< FolderFooting::lineage
    bool blank = false; ///< it has no data yet, and fits every lineage
    friend bool operator==(const Origin&, const Origin&) = default;
};
BOOST_DESCRIBE_STRUCT(Origin, (), (lineage, blank))

/// The first frame of a connection. A newer build may append members, which an older one ignores.
struct Hello
{
    std::uint32_t oldest = oldestWire;
    std::uint32_t newest = newestWire;
    Purpose purpose = Purpose::Peer;
    std::string software{}; ///< "lightcone 0.1.0", for logs
    std::string cluster{}; ///< the cluster's name; empty: any (not allowed for peers)
    std::string protocol{}; ///< "raft"; empty: any (not allowed for peers)
    std::uint64_t shapes = 0; ///< exchangedShapes() of the protocol; 0: unknown (not allowed for
                              ///< peers)
    NodeId from{}; ///< the peer's id; none for others
    NodeId to{}; ///< the node that it wants to reach; none: any
    std::uint64_t incarnation = 0; ///< for a peer: how often it has booted
    std::string token{}; ///< without TLS, where the port requires a token
    SenderIdentity belongs{};
    std::optional<Origin> origin{};

    /// The newest boots of a peer's disk, an encoded faults::disk_guard::Ancestry. It follows the
    /// Origin. Releases up to 0.5 neither send nor read it.
    Bytes ancestry{};
};
BOOST_DESCRIBE_STRUCT(Hello, (),
                      (oldest, newest, purpose, software, cluster, protocol, shapes, from, to,
                       incarnation, token))

/// A member of the cluster and its addresses.
struct MemberAddress
{
    NodeId id{};
    std::string name{}; ///< "n1"
    std::string peer{}; ///< "127.0.0.1:7101", for peers and clients
    std::string control{}; ///< "127.0.0.1:7201"; empty: not known
    bool takesRequests = true;
    friend bool operator==(const MemberAddress&, const MemberAddress&) = default;
};
BOOST_DESCRIBE_STRUCT(MemberAddress, (), (id, name, peer, control, takesRequests))

/// What a node tells a peer in its Welcome. Releases up to 0.3 neither send nor read it.
struct PeerStatus
{
    bool hasData = true; ///< it has all that it ever confirmed, and takes part
    bool leads = false;
    friend bool operator==(const PeerStatus&, const PeerStatus&) = default;
};
BOOST_DESCRIBE_STRUCT(PeerStatus, (), (hasData, leads))

/// Accepts a Hello. A newer build may append members.
struct Welcome
{
    std::uint32_t version = newestWire; ///< the version that both sides use from now on
    std::string software{};
    std::string cluster{};
    std::string protocol{};
    std::uint64_t shapes = 0; ///< exchangedShapes(); on the control port watchedShapes()
    NodeId node{};
    std::uint64_t incarnation = 0;
    std::vector<MemberAddress> members{};
    SenderIdentity belongs{}; ///< `clusterId`, `boot` and `exchanged` only

    /// The round trip that the node's time-outs are made for; 0: not known. It follows `belongs`.
    Duration roundTrip{};
    std::optional<PeerStatus> presence{}; ///< follows `roundTrip`
};
BOOST_DESCRIBE_STRUCT(Welcome, (),
                      (version, software, cluster, protocol, shapes, node, incarnation, members))

enum class Rejection : std::uint8_t {
    Malformed, ///< not a Hello
    Version, ///< no version in common
    Cluster, ///< another cluster
    Protocol, ///< another protocol
    Build, ///< the same protocol with other shapes
    Node, ///< not the node that was wanted, or an id that is unknown or belongs to another node
    Role, ///< the role of the certificate does not allow this
    Token, ///< no token, or the wrong one
    Busy, ///< too many connections
    Purpose, ///< not allowed on this port
    Stopping, ///< the node is about to stop
    Data, ///< the peer has lost data that it had before
    Duplicate, ///< another process runs as this member
    Removed, ///< an operator has removed this member
};
BOOST_DESCRIBE_ENUM(Rejection, Malformed, Version, Cluster, Protocol, Build, Node, Role, Token,
                    Busy, Purpose, Stopping, Data, Duplicate, Removed)

/// Rejects a Hello.
struct Rejected
{
    Rejection code = Rejection::Malformed;
    std::string reason{}; ///< one sentence
};
BOOST_DESCRIBE_STRUCT(Rejected, (), (code, reason))

/// What a node tells its peers about its disk: before each message that follows a commit, and
/// several times a second.
struct PeerReport
{
    std::uint64_t durable = 0; ///< the number of its newest durable record
    bool diskFull = false; ///< the cluster must refuse writes
    bool logFull = false; ///< the cluster must refuse reads too, because some protocols log them
    friend bool operator==(const PeerReport&, const PeerReport&) = default;
};
BOOST_DESCRIBE_STRUCT(PeerReport, (), (durable, diskFull, logFull))

/// The members that operators have added and removed. Both lists only grow, so two rosters merge
/// in any order.
struct Roster
{
    std::vector<MemberAddress> added{}; ///< by id
    std::vector<NodeId> removed{}; ///< by id
    friend bool operator==(const Roster&, const Roster&) = default;
};
BOOST_DESCRIBE_STRUCT(Roster, (), (added, removed))

/// Why a node has refused a request without asking its protocol, or in place of its answer.
enum class RefusalCause : std::uint8_t {
    Other,
    DiskFull, ///< says nothing about earlier attempts of the same request
    LargeAnswer, ///< the request was executed
};

/// The wire has only a refusal's text, so that begins with the cause. Only these two know how.
std::string refusalText(RefusalCause, std::string_view details);
RefusalCause causeOfRefusal(std::string_view text);

/// Precedes a message. The connection's Hello gives the sender and its incarnation.
struct MessageHeader
{
    std::uint64_t step = 0; ///< MessageName::step
    std::uint32_t index = 0; ///< MessageName::index
    HybridTime time{}; ///< the sender's time when the message left
    Duration timeLeft{}; ///< see node::Deadline; only in a TimedMessage
};
BOOST_DESCRIBE_STRUCT(MessageHeader, (), (step, index, time))

/// Precedes a request. One connection carries the operations of any number of clients.
struct RequestHeader
{
    RequestId request{}; ///< client: a random id from firstClient on. Retries use the same id
    // Only in a TimedRequest; zero means unknown:
    Duration timeLeft{}; ///< see node::Deadline
    Duration age{}; ///< since the client began the operation
    Duration sincePrevious{}; ///< since the connection's previous request, or else its Welcome
};
BOOST_DESCRIBE_STRUCT(RequestHeader, (), (request))

/// Precedes the body of a reply: the protocol's Reply for Done, node::Redirect for Redirected,
/// node::Refusal for Refused. Unknown is never sent; a client concludes it from a time-out.
struct ReplyHeader
{
    RequestId request{};
    node::Answer answer = node::Answer::Done;
    std::string address{}; ///< for Redirected: the peer port of the node to ask, if it is known
};
BOOST_DESCRIBE_STRUCT(ReplyHeader, (), (request, answer, address))

/// Each request passes through these types.
template <class T>
constexpr bool hasCompiledCodec(describe::Tag<T>)
{
    using Types = boost::mp11::mp_list<PeerReport, MessageHeader, RequestHeader, ReplyHeader>;
    return boost::mp11::mp_contains<Types, T>::value;
}

/// The fingerprint of messages, requests and replies alone.
std::uint64_t messageShapes(const node::Card&);

/// The fingerprint that peers and clients of release 0.1.0 compare. Builds with the same value
/// understand each other's messages, requests and replies; their private state may differ.
std::uint64_t exchangedShapes(const node::Card&);

/// The fingerprint that an explorer compares. Builds with the same value also have the same state
/// and writes, and take the same steps.
std::uint64_t watchedShapes(const node::Card&);

// Encoding of frame bodies. Input comes from other machines: an Error says what is wrong with it.
Bytes toBody(const Hello&);
Bytes toBody(const Welcome&);
Bytes toBody(const Rejected&);
Result<Hello> readHello(BytesView body);
Result<Welcome> readWelcome(BytesView body);
Result<Rejected> readRejected(BytesView body);
Result<Roster> readRoster(BytesView body);

/// A header and the remaining bytes of the decoded body.
template <class Header>
struct HeaderAndBody
{
    Header header{};
    BytesView rest{};
};
Result<HeaderAndBody<PeerReport>>
readReport(BytesView body); ///< the rest: a DataReport, or nothing
Result<HeaderAndBody<MessageHeader>> readMessage(BytesView body, FrameKind = FrameKind::Message);
Result<HeaderAndBody<RequestHeader>> readRequest(BytesView body, FrameKind = FrameKind::Request);
Result<HeaderAndBody<ReplyHeader>> readReply(BytesView body);
void append(const ReplyHeader&, Bytes& out);

// These leave out the durations that the wire's version lacks, and return the kind of the frame.
FrameKind append(const MessageHeader&, Bytes& out, std::uint32_t wire = newestWire);
FrameKind append(const RequestHeader&, Bytes& out, std::uint32_t wire = newestWire);

} // namespace lightcone::real::cluster
