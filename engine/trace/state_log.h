#pragma once

#include "engine/trace/change_log.h"
#include "engine/trace/state_source.h"
#include "engine/trace/trace.h"

#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::trace {

/// Records the state changes that cannot be derived from the events, for runs that cannot be
/// executed again: programs, real systems and logs. Each change applies from its event on. One
/// thread writes a change before it publishes the event; LoggedStates reads from any thread.
class StateLog
{
public:
    /// Converts the stored bytes of a state into a value of the card's shape.
    using Decoder = std::function<describe::Value(BytesView, const describe::ShapePtr&)>;

    /// Without a decoder, states must be in the format of describe::encode().
    explicit StateLog(Decoder decoder = {})
        : m_decoder(std::move(decoder))
    {
    }

    /// Records a node's whole state. Empty bytes mean that the node has no state.
    void recordState(EventId event, NodeId node, Bytes bytes)
    {
        recordStatePart(event, node, 0, std::move(bytes));
    }

    /// Records one part of a node's state. The state is the concatenation of its parts, so
    /// unchanged parts need not be stored again.
    void recordStatePart(EventId, NodeId, std::size_t part, Bytes);
    void forgetStates();

    /// Records a change of a node's Life that has no event of its own.
    void recordLife(EventId, NodeId, Life);
    void recordFlight(EventId, EventId message, Instant due, bool held);
    void recordLink(EventId, const LinkState&);

    /// Replaces all links and rules.
    void recordNetwork(EventId, const std::vector<LinkState>&, std::vector<std::string> rules);
    void recordClients(EventId, std::vector<NodeId>);

    /// Declares that the whole run is known: no client will be replaced, and a message without a
    /// Deliver or Drop never arrives.
    void setComplete() { m_complete = true; }

    /// Returns the node's stored state at the event, and the event at which that state last
    /// changed.
    [[nodiscard]] std::pair<Bytes, EventId> stateAt(EventId, NodeId) const;

private:
    friend class LoggedStates;

    struct Arrival
    {
        EventId message{};
        Instant due{};
        bool held = false;
    };

    Decoder m_decoder;
    bool m_complete = false;
    mutable std::mutex m_mutex;
    std::map<NodeId, std::vector<ChangeLog<Bytes>>> m_states;
    std::multimap<EventId, std::pair<NodeId, Life>> m_lives;
    std::vector<std::pair<EventId, Arrival>> m_arrivals;
    std::map<std::pair<NodeId, NodeId>, ChangeLog<std::pair<bool, std::string>>> m_links;
    ChangeLog<bool> m_linkChanges;
    ChangeLog<std::vector<std::string>> m_rules;
    ChangeLog<std::vector<NodeId>> m_clients;
};

/// Provides the states at the events of a trace that may still grow. Each node's Life and steps,
/// and the messages in flight, come from the events; everything else comes from a StateLog. Traces
/// with the same events can share a log.
class LoggedStates : public StateSource
{
public:
    LoggedStates(TracePtr, std::shared_ptr<const StateLog>);

    [[nodiscard]] ClusterState at(EventId) const override;
    void replayChanges(EventId first, EventId last, StateRecorder&) const override;

    [[nodiscard]] std::vector<LinkState> linksAt(EventId) const;
    [[nodiscard]] const TracePtr& trace() const { return m_trace; }
    [[nodiscard]] const std::shared_ptr<const StateLog>& log() const { return m_log; }

private:
    struct Member
    {
        ChangeLog<Life> lives;
        std::vector<EventId> steps;
        Bytes kept; ///< the bytes from which `described` was decoded
        describe::Value described;
    };

    struct Message
    {
        EventId send;
        EventId end; ///< the Deliver or Drop; none while in flight
        std::size_t arrival = 0; ///< the message's latest Arrival in the log, from 1
    };

    /// Summarises consecutive messages, so that a block whose messages have all ended can be
    /// skipped.
    struct MessageBlock
    {
        std::uint32_t open = 0;
        EventId lastEnd{};
    };

    void indexUpTo(EventId last) const;
    [[nodiscard]] Message* messageOf(EventId send) const;
    [[nodiscard]] NodeState conditionAt(EventId, NodeId) const;
    [[nodiscard]] describe::Value describedAt(EventId, NodeId) const;
    [[nodiscard]] std::vector<InFlightMessage> flightsAt(EventId) const;
    void reportNode(EventId, NodeId, StateRecorder&) const;

    TracePtr m_trace;
    std::shared_ptr<const StateLog> m_log;

    // The index of the events read so far.
    mutable std::mutex m_mutex;
    mutable EventId m_indexed{};
    mutable std::map<NodeId, Member> m_members;
    mutable std::vector<Message> m_messages;
    mutable std::vector<MessageBlock> m_blocks;
    mutable std::vector<std::size_t>
        m_earlierArrivals; ///< for each Arrival, the same message's previous Arrival
};

/// Returns a node's Life after an event of this kind, or nullopt if the event does not change it.
std::optional<Life> lifeAfter(Kind);

} // namespace lightcone::trace
