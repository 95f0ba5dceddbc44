#pragma once

#include "engine/analysis/checkers/verdict.h"
#include "engine/node/effects.h"
#include "engine/node/protocol.h"
#include "engine/real/systems/connection.h"
#include "engine/real/systems/decoder.h"
#include "engine/real/systems/observer.h"
#include "engine/real/systems/probe.h"
#include "engine/real/systems/service.h"
#include "engine/trace/event.h"

#include <any>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::real::systems {

/// Where a member lives. All ports are on 127.0.0.1, and stay the same when it restarts.
struct MemberSite
{
    node::Member member;
    std::uint16_t peerPort = 0; ///< where its process listens for other members
    std::uint16_t clientPort = 0; ///< and for our clients and probes, which meet no fault
    std::uint16_t proxyPort = 0; ///< what it announces, and what the others must dial
    std::filesystem::path folder{}; ///< exists, is private, and is its working directory
    std::vector<std::uint16_t> sparePorts{}; ///< SystemTraits::sparePorts of them
};

/// A cluster that we start.
struct ClusterLayout
{
    std::vector<MemberSite> sites; ///< of the members 1, 2, …
    describe::Value parameters; ///< for describe::fromValue<Parameters>()
    std::string secret{}; ///< random letters, for passwords. No event may contain it

    [[nodiscard]] const MemberSite& siteOf(NodeId id) const { return sites[id.value - 1]; }
};

/// How a member is started, and restarted.
struct LaunchSpec
{
    /// A name from SystemTraits::programs, then its arguments. Empty: the member is a Service.
    std::vector<std::string> command;

    std::map<std::string, std::string> files{}; ///< written to its folder before the first start
    std::vector<std::string> identities{}; ///< all that the probes' Resolve may get for it

    /// Commands of /bin/sh that run before the program, in the member's folder and as part of the
    /// member. They find SystemTraits::programs by name. The first that fails ends the member.
    std::string setupScript{};
};

/// A program that must be installed.
struct RequiredProgram
{
    std::string program; ///< "etcd"
    std::string package; ///< of Debian: "etcd-server"
    std::vector<std::string> substitutes{}; ///< programs that do as well, if it is missing

    /// Where to look after PATH. A step `*` stands for the highest version that has the program.
    std::vector<std::string> folders{};

    /// It must be of the first program's version, so it is looked for only in that one's folder.
    bool besideFirst = false;
};

enum class CutBehaviour : std::uint8_t {
    Lose, ///< whole messages; rules and `loss` work too
    HoldBack, ///< all bytes, until the link heals or a member closes the connection
};

struct Endpoint;
struct WatchPlan;

/// How people tell the system's own client where a cluster is.
struct ClientConventions
{
    std::string scheme{}; ///< "http"; empty if the system cannot be watched
    std::string tlsScheme{};
    bool hasSentinels = false; ///< members that have a password of their own, and several groups

    // The names of environment variables; empty if it has none.
    std::string addresses{};
    std::string caCertificate{};
    std::string certificate{};
    std::string key{};
    std::string user{}; ///< "name" or "name:password"
    std::string password{};

    bool hasResource = false; ///< a database or a page may follow the address: Contact::resource
    bool hasSockets = false; ///< an address may be the path of a Unix socket
    bool namesMembers = true; ///< its members name others, which can be asked too
    std::string plainScheme{}; ///< of an address that speaks another protocol than `scheme`
    std::string example{}; ///< of an address; empty: the scheme, 127.0.0.1 and the usual port
    std::string group{}; ///< what Contact::group names, as the title of a field; empty if nothing
    std::string groupHint{};

    // For a client with a syntax of its own: readEndpoints(), and what replaces `addresses`.
    Result<std::vector<Endpoint>> (*read)(std::string_view) = nullptr;
    std::string (*addressesIn)(const std::function<std::string(const std::string&)>&) = nullptr;

    /// Before the first poll: adds what else the client would take from its variables and files.
    Result<void> (*complete)(WatchPlan&, std::vector<Endpoint>&) = nullptr;
};

struct SystemTraits
{
    std::vector<RequiredProgram> programs;
    CutBehaviour cuts = CutBehaviour::HoldBack;
    bool onePort = false; ///< Site::peerPort and Site::clientPort are the same
    std::uint16_t defaultPort = 0; ///< for clients of a foreign cluster
    ClientConventions conventions{};
    std::vector<ClientConventions> forks{}; ///< their schemes and variables count too, after these
    bool refusesRoot = false; ///< if we are root, its programs run as the user `nobody`
    std::uint32_t sparePorts = 0; ///< for each member
};

/// One client's way to one member. It keeps its connection, and opens a new one after a failure.
class Client
{
public:
    /// Done: with a payload of the card's reply shape. Refused: it is certain that the request has
    /// no effect, now or later. Otherwise Unknown. Both with a node::Refusal that says why.
    using Done = std::function<void(node::Answer, node::PayloadPtr)>;

    Client() = default;
    Client(const Client&) = delete;
    Client& operator=(const Client&) = delete;
    virtual ~Client() = default;

    /// request: for node::payloadAs<Request>(); it lives until the answer. Sends it at most once.
    /// Calls `done` once, in a later turn of the loop and within `patience`, unless the client is
    /// destroyed. One request at a time; `done` may begin the next.
    virtual void sendRequest(const node::Payload& request, Duration timeout, Done done) = 0;

    /// Names the request of the next ask().
    virtual void setNextRequestId(RequestId) { }

    /// What it knows of its last request besides the reply, for Checker::answered().
    [[nodiscard]] virtual std::any receipt() const { return {}; }
};

/// A random fault that only one system has, and that takes several acts, such as a failover.
class FaultProcedure
{
public:
    struct Member
    {
        bool isUp = false;
        describe::Value state{}; ///< without its age; exists only while it answers its polls
    };

    FaultProcedure() = default;
    FaultProcedure(const FaultProcedure&) = delete;
    FaultProcedure& operator=(const FaultProcedure&) = delete;
    virtual ~FaultProcedure() = default;

    /// Called after each round of polls, with the members at id - 1. Returns the acts to perform
    /// now, as lines of a scenario; nothing when it has ended and has left no fault behind.
    virtual std::optional<std::vector<std::string>> next(std::span<const Member>) = 0;
};

/// Judges the card's invariants. It sees every event in order: Start, Restart and Crash of members;
/// Send, Deliver and Drop, whose detail is a trace::Channel except for Drop; Request and Reply of
/// clients; Write of services.
class Checker
{
public:
    Checker() = default;
    Checker(const Checker&) = delete;
    Checker& operator=(const Checker&) = delete;
    virtual ~Checker() = default;

    virtual void onEvent(EventId, const trace::Event&) = 0;

    /// The client pool calls it after see() of each Reply, with that client's Client::receipt().
    virtual void onResponse(EventId /*reply*/, const std::any& /*receipt*/) { }

    /// The answer to a poll. The member has read its state after the event `asked`, and before any
    /// event after `answered`.
    virtual void onPoll(NodeId, const MemberStatus&, EventId /*asked*/, EventId /*answered*/) { }

    /// One for each invariant of the card, in its order. Asked a few times a second, and at the
    /// end. Broken is final.
    [[nodiscard]] virtual std::vector<analysis::checkers::Verdict> verdicts() const = 0;
};

/// A write, as a request or an entry of a replicated log shows it.
struct LoggedWrite
{
    std::optional<std::string> key; ///< none: it may change any key
    std::string effect; ///< equal for a request and its entry
    std::pair<std::uint64_t, std::uint64_t> position{}; ///< of an entry: its epoch and its index
};

/// The types of a system, for System's constructor.
struct SystemTypes
{
    describe::Value parameters;
    const describe::Layout* state;
    const describe::Layout* message;
    const describe::Layout* request;
    const describe::Layout* reply;
    node::BlankPayload (*blankRequest)();
    const describe::Layout* write = nullptr; ///< of ServiceHost::wrote(), if that is used
};

/// Parameters and State are described structs, the others variants of such.
template <class Parameters, class State, class Message, class Request, class Reply>
SystemTypes typesOf()
{
    return {describe::toValue(Parameters{}), &describe::layoutOf<State>(),
            &describe::layoutOf<Message>(),  &describe::layoutOf<Request>(),
            &describe::layoutOf<Reply>(),    &node::blankPayload<Request>};
}

/// A real system. There is one object of each, without state. It is a node::Protocol so that the
/// scenario language can read its settings, requests and loads; the simulator cannot run it.
class System : public node::Protocol
{
public:
    /// Completes the card from the types, as for a protocol, and adds the field `age` to its state.
    System(node::Card, const SystemTypes&, SystemTraits);

    [[nodiscard]] const SystemTraits& traits() const { return m_traits; }

    /// A probe's state with its age, which is a value of the card's state shape.
    [[nodiscard]] describe::Value withAge(const describe::Value& state, Duration age) const;

    /// With the ids 1, 2, …. The parameters are inside their ranges.
    [[nodiscard]] virtual Result<std::vector<node::Member>>
    members(const describe::Value& parameters) const = 0;

    [[nodiscard]] virtual LaunchSpec launchSpec(const ClusterLayout&, NodeId) const = 0;

    /// For a restart. `newest` has the states of the members that answer, at id - 1. Nothing: as
    /// before.
    [[nodiscard]] virtual std::optional<LaunchSpec>
    restartSpec(const ClusterLayout&, NodeId, std::span<const describe::Value> /*newest*/) const
    {
        return std::nullopt;
    }

    /// For each start of a member whose launch has no words.
    [[nodiscard]] virtual Result<std::unique_ptr<Service>> service(ServiceHost&) const;

    /// The Debian packages of libraries that it loads and cannot find.
    [[nodiscard]] virtual std::vector<std::string> missingLibraries() const { return {}; }

    /// The names of its own random faults with these parameters.
    [[nodiscard]] virtual std::vector<std::string> procedures(const describe::Value&) const
    {
        return {};
    }
    [[nodiscard]] virtual std::unique_ptr<FaultProcedure> procedure(const ClusterLayout&,
                                                                    std::string_view /*name*/) const
    {
        return nullptr;
    }

    /// Adapts the card to a run that is only polled: its boards, and the words of its fields.
    virtual void adaptToWatching(node::Card&) const { }

    /// For a connection that one member has dialled to the proxy of another. The layout outlives
    /// it.
    [[nodiscard]] virtual std::unique_ptr<Decoder> decoder(const ClusterLayout&, NodeId dialler,
                                                           NodeId listener) const = 0;

    [[nodiscard]] virtual std::unique_ptr<Client> client(IoLoop&,
                                                         const ConnectionConfig&) const = 0;
    [[nodiscard]] virtual std::unique_ptr<Probe> probe(IoLoop&, const ConnectionConfig&,
                                                       MemberResolver) const = 0;

    // For a member that we have started: by default, client() and probe() at its clientPort. The
    // layout outlives them.
    [[nodiscard]] virtual std::unique_ptr<Client> clientAt(IoLoop&, const ClusterLayout&,
                                                           NodeId) const;
    [[nodiscard]] virtual std::unique_ptr<Probe> probeAt(IoLoop&, const ClusterLayout&, NodeId,
                                                         MemberResolver) const;

    /// nullptr if the card has no invariants. The layout outlives it.
    [[nodiscard]] virtual std::unique_ptr<Checker> checker(const ClusterLayout&) const
    {
        return nullptr;
    }

    /// nullptr if the polls tell the whole state. The layout outlives it.
    [[nodiscard]] virtual std::unique_ptr<MessageObserver> observer(const ClusterLayout&) const
    {
        return nullptr;
    }

    /// Completes a fresh reading with what only the others know, such as its lag. `newest` has each
    /// member's newest completed state, without its age, at id - 1; one that is unknown does not
    /// exist.
    [[nodiscard]] virtual describe::Value
    completeState(const describe::Value& state, NodeId /*self*/,
                  std::span<const describe::Value> /*newest*/) const
    {
        return state;
    }

    /// What a watch does not see of that member's peers; empty if nothing. `newest`: as above.
    [[nodiscard]] virtual std::string
    unwatchedPeers(NodeId, std::span<const describe::Value> /*newest*/) const
    {
        return {};
    }

    /// Whom the cluster names to a client that may choose; none leaves it to serves(). In `newest`,
    /// the states of members that do not answer do not exist either.
    [[nodiscard]] virtual NodeId entryPoint(std::span<const describe::Value> /*newest*/) const
    {
        return {};
    }

    /// Whether a client that may choose should ask a member with this polled state.
    [[nodiscard]] virtual bool acceptsRequests(const describe::Value& /*state*/) const
    {
        return true;
    }

    /// The writes in a request, or in the entries of a message. An entry without a request is
    /// another client's. A system whose messages do not show each write has Reading::changes.
    [[nodiscard]] virtual std::vector<LoggedWrite> writesIn(const node::Payload&) const
    {
        return {};
    }

    /// Whether a member may have sent a message because of an earlier one, or a client's request,
    /// that it has received. `back`: it goes to the sender of that one. The newest that fits
    /// becomes the cause, as a guess; without one the message has no cause.
    [[nodiscard]] virtual bool mayCause(const node::Payload& /*received*/,
                                        const node::Payload& /*sent*/, bool /*back*/) const
    {
        return false;
    }

    [[nodiscard]] const node::Card& card() const final { return m_card; }
    [[nodiscard]] Result<node::SetupPtr> setup(const describe::Value& parameters) const final;

    /// Only for requests.
    [[nodiscard]] Result<node::PayloadPtr> payload(node::PayloadRole,
                                                   const describe::Value&) const final;
    [[nodiscard]] Result<node::PayloadPtr> payload(node::PayloadRole, BytesView) const final;

private:
    // A real system has no nodes that are values.
    [[nodiscard]] std::unique_ptr<node::Node> makeNode(NodeId, const node::SetupPtr&) const final;
    [[nodiscard]] std::unique_ptr<node::Disk> makeDisk() const final;
    [[nodiscard]] std::vector<std::unique_ptr<node::Invariant>>
    invariants(const node::SetupPtr&) const final;
    [[nodiscard]] Result<std::unique_ptr<node::Node>>
    restoreNode(NodeId, const node::SetupPtr&, const describe::Value&) const final;
    [[nodiscard]] Result<std::unique_ptr<node::Disk>>
    restoreDisk(const describe::Value&) const final;
    [[nodiscard]] Result<std::unique_ptr<node::Disk>> disk(BytesView) const final;

    node::Card m_card;
    SystemTraits m_traits;
    node::BlankPayload (*m_blankRequest)();
};

/// The systems of this build: one for each folder NAME whose system.cpp defines
/// `const System& NAME::NAMESystem()`. CMake writes the list.
std::span<const System* const> allSystems();

/// nullptr if there is none with that id.
const System* findSystem(std::string_view id);

} // namespace lightcone::real::systems
