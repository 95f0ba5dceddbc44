#pragma once

#include "engine/core/dice.h"
#include "engine/faults/links.h"
#include "engine/foreign/bodies.h"
#include "engine/foreign/journal.h"
#include "engine/foreign/message.h"
#include "engine/foreign/network.h"
#include "engine/foreign/process.h"
#include "engine/foreign/services.h"
#include "engine/trace/state.h"

#include <array>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace lightcone::foreign {

/// What a node has said about its state with a line LIGHTCONE_STATE {…}.
struct StateLine
{
    EventId event; ///< the step after which it holds
    NodeId node;
    boost::json::object state;
};

/// Programs as nodes, and the network between them. Every message passes through here and is
/// recorded.
class Cluster
{
public:
    /// A client has received a message.
    using ToClient = std::function<void(NodeId client, NodeId from, const Message&, EventId)>;

    Cluster(Program, std::uint32_t nodes, const Conditions&, const Dice&, Journal&, ToClient);

    /// Starts all programs.
    Result<void> start();

    /// Sends a message of a client to a node. It takes no time, as in Maelstrom: a distant client
    /// would only hide mistakes.
    void ask(NodeId client, NodeId node, boost::json::object body, RequestId, EventId cause);

    /// Passes messages on until that time or until something has happened.
    void turn(Instant until);

    // The cause is the act of the user.
    void crash(NodeId, EventId act);
    Result<void> restart(NodeId, EventId act);
    void pause(NodeId, EventId act);
    void resume(NodeId, EventId act);
    void apply(const faults::Partition& fault, EventId act) { changeLinks(fault, act); }
    void apply(const faults::HealAll& fault, EventId act) { changeLinks(fault, act); }

    /// Why the run cannot continue: a program has exited or has written an invalid message.
    [[nodiscard]] const std::optional<std::string>& problem() const { return m_problem; }

    [[nodiscard]] const std::vector<NodeId>& nodes() const { return m_ids; }
    [[nodiscard]] std::string nameOf(NodeId) const;
    [[nodiscard]] Bodies& bodies() { return m_bodies; }
    [[nodiscard]] const std::vector<StateLine>& states() const { return m_states; }

    /// The nodes and the services that were used, for the description of the run.
    [[nodiscard]] std::vector<node::Member> members() const;

private:
    struct Flight
    {
        std::shared_ptr<const Message> message;
        NodeId from;
        NodeId to;
        EventId event{}; ///< its Send or Duplicate
        trace::Channel channel = trace::Channel::Message;
        RequestId request{};
        Bodies::Body body{};
        bool lost = false;
    };
    struct OpenRequest
    {
        EventId event; ///< the Deliver of a message that wants an answer
        RequestId request;
    };
    struct Node
    {
        NodeId id;
        std::unique_ptr<Process> process{};
        trace::Life life = trace::Life::NotStarted;
        EventId step{};
        std::map<std::pair<NodeId, std::int64_t>, OpenRequest> asked{};
        std::vector<Flight> waiting{}; ///< while it is paused
        std::deque<std::string> lastNotes{};
        std::uint64_t notes = 0;
    };

    Result<void> boot(Node&, EventId cause);
    void leave(Message, NodeId from, NodeId to, EventId cause, RequestId);
    void launch(Flight, Duration after);
    void arrive(Flight);
    void serve(const Flight&);
    void drop(const Flight&, trace::DropReason);
    EventId record(const Flight&, trace::Kind, EventId cause, std::uint8_t detail);
    void deliverDue();
    void listen(Node&);
    void hear(Node&, const std::string& line);
    void note(Node&, const std::string& line);
    void ended(Node&, const Process::Ending&);
    void fail(std::string problem);
    [[nodiscard]] std::optional<NodeId> find(std::string_view name) const;
    [[nodiscard]] Node& nodeOf(NodeId id) { return m_nodes[id.value - 1]; }
    [[nodiscard]] bool isService(NodeId id) const
    {
        return !isClient(id) && id.value > m_nodes.size();
    }

    template <class Fault>
    void changeLinks(const Fault&, EventId act);

    Program m_program;
    Journal* m_journal;
    ToClient m_toClient;
    Keeper m_keeper; // before the programs
    std::vector<Node> m_nodes;
    std::vector<NodeId> m_ids;
    Network m_network;
    Services m_services;
    std::array<EventId, Services::names.size()> m_serviceSteps{}; ///< none: not used yet
    Bodies m_bodies;
    std::map<std::pair<Instant, std::uint64_t>, Flight> m_flights; ///< by due time
    std::uint64_t m_launched = 0;
    std::uint64_t m_bytes = 0; ///< of all messages so far
    std::vector<StateLine> m_states;
    std::optional<std::string> m_problem;
};

} // namespace lightcone::foreign
