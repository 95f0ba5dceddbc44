#pragma once

#include "engine/describe/value.h"
#include "engine/trace/state_source.h"
#include "engine/trace/trace.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::render {

/// Names one value in a node's state, by exactly one of `path`, `logIndex` and `read`.
struct ValueReference
{
    NodeId node{};
    std::string path{}; ///< as for Value::findPath(): "matchIndex.n3"
    std::uint64_t logIndex = 0; ///< an entry of the log with Facet::Log, counted as the log counts
    /// Returns a text that changes whenever the value does; see CellSource::read.
    std::function<std::string(const describe::Value& state)> read{};
};

/// Returns the reference for a path in the node's state. A position in the log moves with each
/// snapshot, so a path into the log becomes the index of its entry.
ValueReference referenceTo(const trace::NodeState&, const std::string& path);

/// What a reference has found in one state.
struct ValueSample
{
    describe::Value value{}; ///< does not exist if the state lacks the value
    std::string digest{}; ///< the result of ValueReference::read
    bool isCommitted = false; ///< for a log entry
    bool isInSnapshot = false; ///< for a log entry
    friend bool operator==(const ValueSample&, const ValueSample&) = default;
};

struct ValueChange
{
    EventId event{};
    ValueSample before{};
    ValueSample after{};
};

/// Finds all changes of a value, newest first. It compares the value after each of the node's
/// steps, so it also finds a change that a later step has reverted.
class ValueHistorySearch
{
public:
    ValueHistorySearch(trace::TracePtr, std::shared_ptr<const trace::StateSource>, ValueReference,
                       EventId last);

    /// Returns the changes in the next range of earlier events, newest first. The ranges grow, so
    /// that a recent change is found quickly and a whole run is read in few calls.
    std::vector<ValueChange> searchEarlier();

    /// Returns the number of events that have not been searched yet.
    [[nodiscard]] std::uint64_t remaining() const { return m_remaining; }

private:
    trace::TracePtr m_trace;
    std::shared_ptr<const trace::StateSource> m_states;
    ValueReference m_reference;
    std::uint64_t m_remaining;
    std::uint64_t m_rangeSize = 1024;
};

/// The events that triggered an event, each by one message. Other events may have been needed too:
/// a commit is triggered by the last acknowledgement, but needs a majority.
struct TriggerChain
{
    /// Steps, clients' events and acts, newest first, beginning with the given event.
    std::vector<EventId> events{};
    std::vector<EventId> messages{}; ///< the Send or Duplicate events between them
    /// True if the chain reaches a request, a timer, a fault or the start of a node.
    bool isComplete = false;
    bool hasGuesses = false; ///< true if the trace only guesses one of the links
};

TriggerChain triggerChainOf(const trace::Trace&, EventId);

} // namespace lightcone::render
