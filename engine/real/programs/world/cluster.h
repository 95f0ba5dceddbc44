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

/// The client that initialises the nodes. Its messages have no latency and are not affected by
/// faults.
constexpr NodeId setupClient = clientId(1);

/// Callbacks for the lines of a run in progress. Each callback may be empty.
struct LineListener
{
    std::function<void(std::string_view line)> sent{};
    std::function<void(std::string_view line)> received{};
    std::function<void(std::string_view node, std::string_view line)> noted{}; ///< on stderr
};

/// Runs programs as nodes, and simulates the network between them. Every message passes through
/// this class and is recorded.
class ProgramCluster
{
public:
    /// Is called when a client receives a message.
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

    /// Returns when the next message arrives, or Instant::max() if no message is in flight.
    [[nodiscard]] Instant due() const
    {
        return m_agenda.empty() ? Instant::max() : m_agenda.begin()->first;
    }
    void deliverNext();

    // Handlers for a program's output and exit.
    void handleStdout(NodeId, const std::string& line);
    void handleStderr(NodeId, const std::string& line);
    void handleExit(NodeId, const std::string& how); ///< "with exit status 1"

    /// Lets other messages reach a restarted node. Call it when the node has responded to init.
    void admit(NodeId);

    /// While enabled, messages from other nodes and services are held back at their receivers.
    void holdMessages(bool);

    /// Returns why the fault cannot be injected now, or nullopt if it can.
    [[nodiscard]] std::optional<std::string> whyNot(const sim::Action&) const;

    /// Injects a fault that whyNot() allows. `act` is the user's action, which becomes the cause.
    void apply(const sim::Action&, EventId act);

    /// Ends the run with a problem. `where` is the event to show as evidence.
    void fail(std::string problem, EventId where = {});
    [[nodiscard]] EventId problemAt() const { return m_problemAt; }

    /// Stops all programs, without recording an event.
    void close();

    /// Returns why the run cannot continue: a program has exited or has written an invalid message.
    [[nodiscard]] const std::optional<std::string>& problem() const { return m_problem; }

    /// Returns nullopt while a fault is active. Otherwise returns a number that changes with every
    /// fault.
    [[nodiscard]] std::optional<std::uint64_t> faultFreeVersion() const;

    /// Returns true if any node has been crashed or paused.
    [[nodiscard]] bool hasStoppedNodes() const { return m_hasStoppedNodes; }

    /// Returns the mean time by which messages between nodes arrived later than they were due.
    [[nodiscard]] Duration lateness() const;

    [[nodiscard]] const support::process::Program& program() const { return m_program; }
    [[nodiscard]] const ProgramNames& names() const { return m_names; }
    [[nodiscard]] const std::vector<NodeId>& nodes() const { return m_ids; }
    [[nodiscard]] std::string nameOf(NodeId) const;
    [[nodiscard]] std::optional<NodeId> find(std::string_view name) const;
    [[nodiscard]] BodyRegistry& bodies() { return m_bodies; }
    [[nodiscard]] SchemaChecker& schemas() { return m_schemas; }
    [[nodiscard]] const ReportedStates& states() const { return m_states; }
    [[nodiscard]] const std::shared_ptr<trace::StateLog>& log() const { return m_states.log(); }
    [[nodiscard]] const faults::network::Network& network() const { return m_network; }
    [[nodiscard]] trace::Life lifeOf(NodeId id) const { return m_nodes[id.value - 1].life; }
    [[nodiscard]] EventId startOf(NodeId id) const { return m_nodes[id.value - 1].start; }
    [[nodiscard]] EventId stepOf(NodeId id) const { return m_nodes[id.value - 1].step; }

    /// Returns nullptr while the node is down.
    [[nodiscard]] support::process::Process* processOf(NodeId id) const
    {
        return m_nodes[id.value - 1].process.get();
    }

    /// Returns a counter that increases whenever members(), the message types or the state's shape
    /// change.
    [[nodiscard]] std::uint64_t version() const { return m_version + m_bodies.version(); }

    /// Returns the nodes and the services that were used, for the description of the run.
    [[nodiscard]] std::vector<node::Member> members() const;

private:
    struct InFlightMessage
    {
        std::shared_ptr<const Message> message;
        NodeId from;
        NodeId to;
        EventId event{}; ///< the message's Send or Duplicate event
        trace::Channel channel = trace::Channel::Message;
        RequestId request{};
        BodyRegistry::Body body{};
        std::optional<trace::DropReason> lost{};
        std::uint32_t heldBy = 0; ///< the id of the network rule that holds the message
        Instant due{};
        bool waits = false; ///< true if the message waits for a paused or starting receiver; see
                            ///< also holdMessages()
    };
    struct OpenRequest
    {
        EventId event; ///< the Deliver event of a message that expects a response
        RequestId request;
    };
    struct Node
    {
        NodeId id;
        std::unique_ptr<support::process::Process> process{};
        trace::Life life = trace::Life::NotStarted;
        EventId step{};
        std::map<std::pair<NodeId, std::int64_t>, OpenRequest> asked{};
        EventId start{}; ///< the node's newest Start or Restart event
        bool starting = false; ///< true from a restart until admit()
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
    /// None for a service that has not been used yet.
    std::array<EventId, MaelstromServices::names.size()> m_serviceSteps{};
    BodyRegistry m_bodies;
    SchemaChecker m_schemas;
    std::map<EventId, InFlightMessage> m_flights;
    /// The messages in flight that are not held back.
    std::set<std::pair<Instant, EventId>> m_agenda;
    std::uint64_t m_bytes = 0; ///< the total size of all lines so far
    std::uint64_t m_version = 0;
    std::uint64_t m_messages = 0;
    std::uint64_t m_faults = 0; ///< how often a fault was injected or ended
    bool m_hasStoppedNodes = false;
    bool m_holdsMessages = false;
    std::int64_t m_arrivals = 0;
    Duration m_lateness{}; ///< the sum over all arrivals
    ReportedStates m_states;
    EventId m_problemAt{};
    std::optional<std::string> m_problem;
};

} // namespace lightcone::real::programs
