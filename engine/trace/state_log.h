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

/// What the events of a run do not say about its states, for runs that cannot be executed again:
/// programs, real systems and logs. Each change counts from its event on. One thread writes, before
/// it publishes that event; LoggedStates reads from any.
class StateLog
{
public:
    /// Turns what was kept into a value of the card's shape.
    using Decoder = std::function<describe::Value(BytesView, const describe::ShapePtr&)>;

    /// Without a decoder, states are as describe::encode() writes them.
    explicit StateLog(Decoder decoder = {})
        : m_decoder(std::move(decoder))
    {
    }

    /// A node's whole state; empty if it has none.
    void recordState(EventId event, NodeId node, Bytes bytes)
    {
        recordStatePart(event, node, 0, std::move(bytes));
    }

    /// A state is its parts in a row, so one that changes field by field costs only what changes.
    void recordStatePart(EventId, NodeId, std::size_t part, Bytes);
    void forgetStates();

    /// A change of life that is no event of its own.
    void recordLife(EventId, NodeId, Life);
    void recordFlight(EventId, EventId message, Instant due, bool held);
    void recordLink(EventId, const LinkState&);

    /// Replaces all links and rules.
    void recordNetwork(EventId, const std::vector<LinkState>&, std::vector<std::string> rules);
    void recordClients(EventId, std::vector<NodeId>);

    /// The whole run is known: no client is replaced, and a message without an end never arrives.
    void setComplete() { m_complete = true; }

    /// The node's state as it was kept, and the event of its newest change.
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

/// The states at the events of a trace that may still grow. Lives, steps and messages under way
/// come from the events, and the rest from the log. Traces with the same events can share a log.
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
        Bytes kept; ///< that `described` was made of
        describe::Value described;
    };

    struct Message
    {
        EventId send;
        EventId end; ///< none: not so far
        std::size_t arrival = 0; ///< its newest one in the log, from 1
    };

    /// Of consecutive messages, so that those that have all ended are skipped together.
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

    // What was read of the events so far.
    mutable std::mutex m_mutex;
    mutable EventId m_indexed{};
    mutable std::map<NodeId, Member> m_members;
    mutable std::vector<Message> m_messages;
    mutable std::vector<MessageBlock> m_blocks;
    mutable std::vector<std::size_t>
        m_earlierArrivals; ///< for each, the one before it of its message
};

/// The life of a node after an event of this kind; nothing if it stays as it was.
std::optional<Life> lifeAfter(Kind);

} // namespace lightcone::trace
