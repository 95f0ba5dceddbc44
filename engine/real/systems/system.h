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

/// The ports and the folder of a member. All ports are on 127.0.0.1, and stay the same when the
/// member restarts.
struct MemberSite
{
    node::Member member;
    std::uint16_t peerPort = 0; ///< where the process listens for other members
    /// Where it listens for Lightcone's clients and probes, which no fault affects.
    std::uint16_t clientPort = 0;
    /// The port that the member announces, and that the others must dial.
    std::uint16_t proxyPort = 0;
    std::filesystem::path folder{}; ///< the member's private working directory; it already exists
    std::vector<std::uint16_t> sparePorts{}; ///< as many as SystemTraits::sparePorts

    /// Returns the path of a file in the folder, quoted for a shell.
    [[nodiscard]] std::string shellPathOf(std::string_view file) const;
};

/// A cluster that Lightcone starts.
struct ClusterLayout
{
    std::vector<MemberSite> sites; ///< for the members 1, 2, …
    describe::Value parameters; ///< for describe::fromValue<Parameters>()
    std::string secret{}; ///< random letters for passwords; no event may contain them

    [[nodiscard]] const MemberSite& siteOf(NodeId id) const { return sites[id.value - 1]; }
};

/// How a member is started, and restarted.
struct LaunchSpec
{
    /// A name from SystemTraits::programs, followed by its arguments. Empty if the member is a
    /// Service.
    std::vector<std::string> command;

    /// Written to the member's folder before the first start.
    std::map<std::string, std::string> files{};
    /// Every identity that a probe may pass to the MemberResolver for this member.
    std::vector<std::string> identities{};

    /// /bin/sh commands that run before the program, in the member's folder and as part of the
    /// member. They can call SystemTraits::programs by name. The first command that fails ends the
    /// member.
    std::string setupScript{};
};

/// A program that must be installed.
struct RequiredProgram
{
    std::string program; ///< "etcd"
    std::string package; ///< the Debian package: "etcd-server"
    std::vector<std::string> substitutes{}; ///< programs to use instead if `program` is missing

    /// The folders to search after PATH. A path component `*` stands for the highest version that
    /// has the program.
    std::vector<std::string> folders{};

    /// True if the program must have the same version as the first required program. It is then
    /// searched only in that program's folder.
    bool besideFirst = false;
};

enum class CutBehaviour : std::uint8_t {
    Lose, ///< a cut drops whole messages; rules and `loss` work too
    /// A cut holds back all bytes, until the link heals or a member closes the connection.
    HoldBack,
};

struct Endpoint;
struct WatchPlan;

/// How users tell the system's own client where a cluster is: URL schemes and environment
/// variables.
struct ClientConventions
{
    std::string scheme{}; ///< "http"; empty if the system cannot be watched
    std::string tlsScheme{};
    /// True if some members have their own password, and can monitor several groups.
    bool hasSentinels = false;

    // The names of the client's environment variables. A name is empty if the client has no such
    // variable.
    std::string addresses{};
    std::string caCertificate{};
    std::string certificate{};
    std::string key{};
    std::string user{}; ///< "name" or "name:password"
    std::string password{};

    /// True if a database or a page may follow the address; see ConnectionConfig::resource.
    bool hasResource = false;
    bool hasSockets = false; ///< true if an address may be the path of a Unix socket
    bool namesMembers = true; ///< true if members name other members, which can be polled too
    /// The scheme of an address that speaks another protocol than `scheme`.
    std::string plainScheme{};
    /// An example address; if empty, the scheme, 127.0.0.1 and the default port.
    std::string example{};
    /// The title of the form field for ConnectionConfig::group; empty if there are no groups.
    std::string group{};
    std::string groupHint{};

    // For a client with its own address syntax: `read` implements readEndpoints(), and
    // `addressesIn` replaces the variable `addresses`.
    Result<std::vector<Endpoint>> (*read)(std::string_view) = nullptr;
    std::string (*addressesIn)(const std::function<std::string(const std::string&)>&) = nullptr;

    /// Is called before the first poll. Adds the other settings that the client would take from its
    /// environment variables and files.
    Result<void> (*complete)(WatchPlan&, std::vector<Endpoint>&) = nullptr;
};

struct SystemTraits
{
    std::vector<RequiredProgram> programs;
    CutBehaviour cuts = CutBehaviour::HoldBack;
    bool onePort = false; ///< true if MemberSite::peerPort and MemberSite::clientPort are the same
    std::uint16_t defaultPort = 0; ///< the default client port of a watched cluster
    ClientConventions conventions{};
    /// The conventions of the system's forks, which apply after `conventions`.
    std::vector<ClientConventions> forks{};
    /// If true and Lightcone runs as root, the programs run as the user `nobody`.
    bool refusesRoot = false;
    std::uint32_t sparePorts = 0; ///< per member
};

/// One client's connection to one member. The client keeps the connection open, and reconnects
/// after a failure.
class Client
{
public:
    /// Receives the outcome of a request. Answer::Done comes with a payload of the card's reply
    /// shape. Answer::Refused means that the request certainly has no effect, now or later. Any
    /// other failure is Answer::Unknown. Both failures come with a node::Refusal that gives the
    /// reason.
    using Done = std::function<void(node::Answer, node::PayloadPtr)>;

    Client() = default;
    Client(const Client&) = delete;
    Client& operator=(const Client&) = delete;
    virtual ~Client() = default;

    /// Sends the request at most once. Read `request` with node::payloadAs<Request>(); it lives
    /// until the response. Calls `done` once, in a later turn of the loop and within `timeout`,
    /// unless the client is destroyed first. Only one request runs at a time; `done` may begin the
    /// next.
    virtual void sendRequest(const node::Payload& request, Duration timeout, Done done) = 0;

    /// Sets the id of the request that the next sendRequest() sends.
    virtual void setNextRequestId(RequestId) { }

    /// Returns what the client knows about its last request besides the reply, for
    /// Checker::onResponse().
    [[nodiscard]] virtual std::any receipt() const { return {}; }
};

/// A random fault that is specific to one system and takes several actions, such as a failover.
class FaultProcedure
{
public:
    struct Member
    {
        bool isUp = false;
        /// Without its age; exists only while the member responds to polls.
        describe::Value state{};
    };

    FaultProcedure() = default;
    FaultProcedure(const FaultProcedure&) = delete;
    FaultProcedure& operator=(const FaultProcedure&) = delete;
    virtual ~FaultProcedure() = default;

    /// Is called after each round of polls, with the members indexed by id - 1. Returns the actions
    /// to perform now, as scenario lines. Returns nullopt when the procedure has ended and has left
    /// no fault behind.
    virtual std::optional<std::vector<std::string>> next(std::span<const Member>) = 0;
};

/// Checks the card's invariants. A checker receives every event in order: Start, Restart and Crash
/// of members; Send, Deliver and Drop; Request and Reply of clients; and Write of services. The
/// detail of a Send or a Deliver is a trace::Channel.
class Checker
{
public:
    Checker() = default;
    Checker(const Checker&) = delete;
    Checker& operator=(const Checker&) = delete;
    virtual ~Checker() = default;

    virtual void onEvent(EventId, const trace::Event&) = 0;

    /// The client pool calls this function after onEvent() of each Reply, with that client's
    /// Client::receipt().
    virtual void onResponse(EventId /*reply*/, const std::any& /*receipt*/) { }

    /// Receives the response to a poll. The member read its state after the event `asked`, and
    /// before any event later than `answered`.
    virtual void onPoll(NodeId, const MemberStatus&, EventId /*asked*/, EventId /*answered*/) { }

    /// Returns one verdict for each invariant, in the card's order. Is called a few times a second,
    /// and at the end of the run. A violation is final.
    [[nodiscard]] virtual std::vector<analysis::checkers::Verdict> verdicts() const = 0;
};

/// A write, as seen in a request or in an entry of a replicated log.
struct LoggedWrite
{
    std::optional<std::string> key; ///< nullopt if the write may change any key
    std::string effect; ///< the same for a request and its log entry
    /// For a log entry, its epoch and its index.
    std::pair<std::uint64_t, std::uint64_t> position{};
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
    /// The type of ServiceHost::recordWrite()'s records, if any.
    const describe::Layout* write = nullptr;
};

/// Parameters and State must be described structs, and the other types variants of described
/// structs.
template <class Parameters, class State, class Message, class Request, class Reply>
SystemTypes typesOf()
{
    return {describe::toValue(Parameters{}), &describe::layoutOf<State>(),
            &describe::layoutOf<Message>(),  &describe::layoutOf<Request>(),
            &describe::layoutOf<Reply>(),    &node::blankPayload<Request>};
}

/// A real system, such as etcd. Each system has one stateless object. System derives from
/// node::Protocol so that the scenario language can parse its settings, requests and loads, but the
/// simulator cannot run it.
class System : public node::Protocol
{
public:
    /// Completes the card from the types, as for a protocol, and adds the field `age` to its state.
    System(node::Card, const SystemTypes&, SystemTraits);

    [[nodiscard]] const SystemTraits& traits() const { return m_traits; }

    /// Returns a probe's state with the field `age` added. The result has the card's state shape.
    [[nodiscard]] describe::Value withAge(const describe::Value& state, Duration age) const;

    /// Returns the members, with the ids 1, 2, …. The parameters are within their ranges.
    [[nodiscard]] virtual Result<std::vector<node::Member>>
    members(const describe::Value& parameters) const = 0;

    [[nodiscard]] virtual LaunchSpec launchSpec(const ClusterLayout&, NodeId) const = 0;

    /// Returns the shell command with which a user connects to a member that runs a program. The
    /// window shows the command, so it must read a password from a file.
    [[nodiscard]] virtual std::string connectCommand(const MemberSite&) const { return {}; }

    /// Returns the LaunchSpec for a restart, or nullopt to keep the previous one. `newest` has the
    /// states of the members that respond, indexed by id - 1.
    [[nodiscard]] virtual std::optional<LaunchSpec>
    restartSpec(const ClusterLayout&, NodeId, std::span<const describe::Value> /*newest*/) const
    {
        return std::nullopt;
    }

    /// Creates the Service for each start of a member whose LaunchSpec::command is empty.
    [[nodiscard]] virtual Result<std::unique_ptr<Service>> service(ServiceHost&) const;

    /// Returns the Debian packages of the libraries that the system loads and cannot find.
    [[nodiscard]] virtual std::vector<std::string> missingLibraries() const { return {}; }

    /// Returns the names of the system's FaultProcedures for these parameters.
    [[nodiscard]] virtual std::vector<std::string> procedures(const describe::Value&) const
    {
        return {};
    }
    [[nodiscard]] virtual std::unique_ptr<FaultProcedure> procedure(const ClusterLayout&,
                                                                    std::string_view /*name*/) const
    {
        return nullptr;
    }

    /// Adapts the card's boards and field texts to a run that is only polled.
    virtual void adaptToWatching(node::Card&) const { }

    /// Returns a decoder for a connection that one member has dialled to the proxy of another. The
    /// layout outlives the decoder.
    [[nodiscard]] virtual std::unique_ptr<Decoder> decoder(const ClusterLayout&, NodeId dialler,
                                                           NodeId listener) const = 0;

    [[nodiscard]] virtual std::unique_ptr<Client> client(IoLoop&,
                                                         const ConnectionConfig&) const = 0;
    [[nodiscard]] virtual std::unique_ptr<Probe> probe(IoLoop&, const ConnectionConfig&,
                                                       MemberResolver) const = 0;

    // The client and the probe for a member that Lightcone has started. By default, they are
    // client() and probe() at the member's clientPort. The layout outlives both.
    [[nodiscard]] virtual std::unique_ptr<Client> clientAt(IoLoop&, const ClusterLayout&,
                                                           NodeId) const;
    [[nodiscard]] virtual std::unique_ptr<Probe> probeAt(IoLoop&, const ClusterLayout&, NodeId,
                                                         MemberResolver) const;

    /// Returns nullptr if the card has no invariants. The layout outlives the checker.
    [[nodiscard]] virtual std::unique_ptr<Checker> checker(const ClusterLayout&) const
    {
        return nullptr;
    }

    /// Returns nullptr if the polls provide the whole state. The layout outlives the observer.
    [[nodiscard]] virtual std::unique_ptr<MessageObserver> observer(const ClusterLayout&) const
    {
        return nullptr;
    }

    /// Completes a newly polled state with what only the other members know, such as the member's
    /// lag. `newest` has each member's newest completed state, without its age, indexed by id - 1.
    /// An unknown state does not exist().
    [[nodiscard]] virtual describe::Value
    completeState(const describe::Value& state, NodeId /*self*/,
                  std::span<const describe::Value> /*newest*/) const
    {
        return state;
    }

    /// Describes the peers of a member that a watch does not see. The result is empty if there are
    /// none. For `newest`, see completeState().
    [[nodiscard]] virtual std::string
    unwatchedPeers(NodeId, std::span<const describe::Value> /*newest*/) const
    {
        return {};
    }

    /// Returns the member to which the cluster directs a client that may choose. If it returns no
    /// member, acceptsRequests() decides. In `newest`, the state of a member that does not respond
    /// does not exist().
    [[nodiscard]] virtual NodeId entryPoint(std::span<const describe::Value> /*newest*/) const
    {
        return {};
    }

    /// Returns true if a client that may choose should use a member with this polled state.
    [[nodiscard]] virtual bool acceptsRequests(const describe::Value& /*state*/) const
    {
        return true;
    }

    /// Returns the writes in a request, or in the log entries of a message. An entry without a
    /// matching request comes from an outside client. If a system's messages do not show every
    /// write, it provides MemberStatus::changes.
    [[nodiscard]] virtual std::vector<LoggedWrite> writesIn(const node::Payload&) const
    {
        return {};
    }

    /// Returns true if a member may have sent `sent` because it received `received`, which is an
    /// earlier message or a client's request. `back` is true if `sent` goes to the sender of
    /// `received`. The newest such message becomes the guessed cause; if there is none, `sent` has
    /// no cause.
    [[nodiscard]] virtual bool mayCause(const node::Payload& /*received*/,
                                        const node::Payload& /*sent*/, bool /*back*/) const
    {
        return false;
    }

    [[nodiscard]] const node::Card& card() const final { return m_card; }
    [[nodiscard]] Result<node::SetupPtr> setup(const describe::Value& parameters) const final;

    /// Supports only requests.
    [[nodiscard]] Result<node::PayloadPtr> payload(node::PayloadRole,
                                                   const describe::Value&) const final;
    [[nodiscard]] Result<node::PayloadPtr> payload(node::PayloadRole, BytesView) const final;

private:
    // The nodes of a real system are not values, so these functions are not supported.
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

/// Returns the systems of this build: one for each folder NAME whose system.cpp defines `const
/// System& NAME::NAMESystem()`. CMake generates the list.
std::span<const System* const> allSystems();

/// Returns nullptr if no system has that id.
const System* findSystem(std::string_view id);

} // namespace lightcone::real::systems
