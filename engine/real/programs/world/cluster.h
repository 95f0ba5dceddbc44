#pragma once

#include "engine/core/dice.h"
#include "engine/faults/network/network.h"
#include "engine/real/programs/maelstrom/bodies.h"
#include "engine/real/programs/maelstrom/message.h"
#include "engine/real/programs/maelstrom/schemas.h"
#include "engine/real/programs/maelstrom/services.h"
#include "engine/real/programs/vocabulary.h"
#include "engine/real/programs/world/reported_states.h"
#include "engine/real/support/process/process.h"
#include "engine/sim/actions.h"
#include "engine/trace/state.h"

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace lightcone::real::programs {

/// The client that prepares the nodes. Its messages take no time and meet no fault.
constexpr NodeId setupClient = clientId(1);

/// Follows the lines of a run while it goes on. Each function may be empty.
struct LineListener
{
    std::function<void(std::string_view line)> sent{};
    std::function<void(std::string_view line)> received{};
    std::function<void(std::string_view node, std::string_view line)> noted{}; ///< on stderr
};

/// Programs as nodes, and the network between them. Every message passes through here and is
/// recorded.
class ProgramCluster
{
public:
    /// A client has received a message.
    using ToClient = std::function<void(NodeId client, NodeId from, const Message&, EventId)>;

    ProgramCluster(support::process::Program, std::uint32_t nodes, ProgramNames,
                   const sim::LinkModel&, const Dice&, bool asMaelstrom,
                   const support::process::Watchdog&, Journal&, ToClient);

    void setListener(LineListener listener) { m_listener = std::move(listener); }

    /// Starts all programs.
    void start();

    /// Sends a message of a client to a node.
    void sendFromClient(NodeId client, NodeId node, boost::json::object body, RequestId,
                        EventId cause);

    /// When the next message arrives; Instant::max() if none is on its way.
    [[nodiscard]] Instant due() const
    {
        return m_agenda.empty() ? Instant::max() : m_agenda.begin()->first;
    }
    void deliverNext();

    // What a program has done.
    void handleStdout(NodeId, const std::string& line); ///< on stdout
    void handleStderr(NodeId, const std::string& line); ///< on stderr
    void handleExit(NodeId, const std::string& how); ///< "with exit status 1"

    /// A restarted node has answered init, so other messages may reach it.
    void admit(NodeId);

    /// While it is on, messages from other nodes and services wait before their receivers.
    void holdMessages(bool);

    /// Why the fault cannot be caused now; nothing if it can.
    [[nodiscard]] std::optional<std::string> whyNot(const sim::Action&) const;

    /// Causes a fault that whyNot() allows. The cause is the act of the user.
    void apply(const sim::Action&, EventId act);

    /// Ends the run. `where`: the event to look at.
    void fail(std::string problem, EventId where = {});
    [[nodiscard]] EventId problemAt() const { return m_problemAt; }

    /// Ends all programs, without an event.
    void close();

    /// Why the run cannot continue: a program has exited or has written an invalid message.
    [[nodiscard]] const std::optional<std::string>& problem() const { return m_problem; }

    /// Nothing while a fault lasts; otherwise a number that every fault changes.
    [[nodiscard]] std::optional<std::uint64_t> faultFreeVersion() const;

    /// Whether any node has been crashed or paused.
    [[nodiscard]] bool hasStoppedNodes() const { return m_hasStoppedNodes; }

    /// How much later than due messages between nodes have arrived, on average.
    [[nodiscard]] Duration lateness() const;

    [[nodiscard]] const support::process::Program& program() const { return m_program; }
    [[nodiscard]] const ProgramNames& names() const { return m_names; }
    [[nodiscard]] const std::vector<NodeId>& nodes() const { return m_ids; }
    [[nodiscard]] std::string nameOf(NodeId) const;
    [[nodiscard]] BodyRegistry& bodies() { return m_bodies; }
    [[nodiscard]] SchemaChecker& schemas() { return m_schemas; }
    [[nodiscard]] const ReportedStates& states() const { return m_states; }
    [[nodiscard]] const std::shared_ptr<trace::StateLog>& log() const { return m_states.log(); }
    [[nodiscard]] const faults::network::Network& network() const { return m_network; }
    [[nodiscard]] trace::Life lifeOf(NodeId id) const { return m_nodes[id.value - 1].life; }
    [[nodiscard]] EventId startOf(NodeId id) const { return m_nodes[id.value - 1].start; }
    [[nodiscard]] EventId stepOf(NodeId id) const { return m_nodes[id.value - 1].step; }

    /// nullptr while the node is down.
    [[nodiscard]] support::process::Process* processOf(NodeId id) const
    {
        return m_nodes[id.value - 1].process.get();
    }

    /// Grows whenever members(), the types of messages or the shape of states change.
    [[nodiscard]] std::uint64_t version() const { return m_version + m_bodies.version(); }

    /// The nodes and the services that were used, for the description of the run.
    [[nodiscard]] std::vector<node::Member> members() const;

private:
    struct InFlightMessage
    {
        std::shared_ptr<const Message> message;
        NodeId from;
        NodeId to;
        EventId event{}; ///< its Send or Duplicate
        trace::Channel channel = trace::Channel::Message;
        RequestId request{};
        BodyRegistry::Body body{};
        std::optional<trace::DropReason> lost{};
        std::uint32_t heldBy = 0; ///< the id of a rule
        Instant due{};
        bool waits =
            false; ///< for its receiver, which is paused or starting; see also holdMessages()
    };
    struct OpenRequest
    {
        EventId event; ///< the Deliver of a message that wants an answer
        RequestId request;
    };
    struct Node
    {
        NodeId id;
        std::unique_ptr<support::process::Process> process{};
        trace::Life life = trace::Life::NotStarted;
        EventId step{};
        std::map<std::pair<NodeId, std::int64_t>, OpenRequest> asked{};
        EventId start{}; ///< its newest Start or Restart
        bool starting = false; ///< restarted, and not admitted yet
        support::hosting::StderrTail stderrTail{};
        std::uint64_t notes = 0;
    };

    struct FaultApplier;

    void boot(Node&, EventId cause);
    void sendMessage(Message, NodeId from, NodeId to, EventId cause, RequestId);
    void scheduleDelivery(InFlightMessage, Duration after);
    void deliver(InFlightMessage);
    void deliverToService(const InFlightMessage&);
    void drop(const InFlightMessage&, trace::DropReason);
    EventId record(const InFlightMessage&, trace::Kind, EventId cause, std::uint8_t detail);
    InFlightMessage takeInFlight(EventId message);
    void release(const std::function<bool(const InFlightMessage&)>&);
    void releaseTo(NodeId);
    [[nodiscard]] std::string whyUnknown(std::string_view field, std::string_view name) const;
    void countBytes(std::size_t bytes);
    [[nodiscard]] std::optional<NodeId> find(std::string_view name) const;
    [[nodiscard]] Node& nodeOf(NodeId id) { return m_nodes[id.value - 1]; }
    [[nodiscard]] bool isService(NodeId id) const
    {
        return !isClient(id) && id.value > m_nodes.size();
    }

    support::process::Program m_program;
    ProgramNames m_names;
    LineListener m_listener;
    Journal* m_journal;
    ToClient m_toClient;
    const support::process::Watchdog* m_watchdog;
    std::vector<Node> m_nodes;
    std::vector<NodeId> m_ids;
    faults::network::Network m_network;
    MaelstromServices m_services;
    std::array<EventId, MaelstromServices::names.size()> m_serviceSteps{}; ///< none: not used yet
    BodyRegistry m_bodies;
    SchemaChecker m_schemas;
    std::map<EventId, InFlightMessage> m_flights;
    std::set<std::pair<Instant, EventId>> m_agenda; ///< the flights that nothing holds back
    std::uint64_t m_bytes = 0; ///< of all lines so far
    std::uint64_t m_version = 0;
    std::uint64_t m_messages = 0;
    std::uint64_t m_faults = 0; ///< that were caused or ended
    bool m_hasStoppedNodes = false;
    bool m_holdsMessages = false;
    std::int64_t m_arrivals = 0;
    Duration m_lateness{}; ///< of all arrivals together
    ReportedStates m_states;
    EventId m_problemAt{};
    std::optional<std::string> m_problem;
};

} // namespace lightcone::real::programs
