#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/node/marks.h"

#include <memory>
#include <vector>

namespace lightcone::analysis::requests {

/// A sorted list of faults. A fault is identified by its Act event, or by its own event if no
/// action caused it.
using FaultIds = std::vector<EventId>;

void addFaults(FaultIds& into, const FaultIds&);

/// The reason why a message or response was lost or delayed, such as a crashed node or a cut link.
struct RootCause
{
    enum class Kind : std::uint8_t {
        // These kinds apply to `node`.
        Down,
        Paused,
        Rejoining, ///< the node had a new disk, and had not caught up
        SlowDisk,
        Clock,
        Operator, ///< the node followed a user's request, or a timer that a user fired
        Closed, ///< one of the node's connections was closed
        // These kinds apply to the messages from `node` to `peer`.
        Cut,
        Lost,
        Late,
        // These kinds apply to the CPU of `node`.
        SlowCpu,
        FullQueue,
        Shed, ///< the node's admission control dropped the request
    };

    Kind kind = Kind::Down;
    NodeId node{};
    NodeId peer{};
    EventId fault{}; ///< none if the run's own settings are responsible, or the fault is unknown
    EventId evidence{}; ///< for example, the Crash or the Drop event
    /// True if the request also met this root cause, but it did not block the chain's waits.
    bool isIncidental = false;

    /// Returns true if the root cause only delays messages or writes, and loses nothing.
    [[nodiscard]] bool onlyDelays() const
    {
        return kind == Kind::Late || kind == Kind::SlowDisk || kind == Kind::SlowCpu;
    }

    /// Returns true if the node dropped a message that it had no capacity for.
    [[nodiscard]] bool isOverload() const { return kind == Kind::FullQueue || kind == Kind::Shed; }

    [[nodiscard]] bool hasSameSource(const RootCause& other) const
    {
        return kind == other.kind && node == other.node && peer == other.peer
            && fault == other.fault;
    }
    friend bool operator==(const RootCause&, const RootCause&) = default;
};

/// Returns the name that JSON output uses, such as "slowDisk".
std::string_view toText(RootCause::Kind);

/// What a node or client waited for, or believed.
struct Wait
{
    node::MarkKind kind = node::MarkKind::Waits;
    NodeId node{};
    /// The index into Pictures::waits plus 1; 0 if the card has no text for the wait.
    std::uint32_t row = 0;
    std::uint32_t needed = 0;
    std::vector<NodeId> peers{}; ///< the peers that had not yet done their part
    std::uint64_t subject = 0; ///< `subject` and `other` are node::Subject numbers
    std::uint64_t other = 0;
    EventId step{}; ///< the step that recorded the mark

    friend bool operator==(const Wait& one, const Wait& another)
    {
        return one.step == another.step && one.row == another.row && one.peers == another.peers;
    }
};

/// A chain of waits, and the root causes at its end. For example, a leader waited for a quorum,
/// because two followers were down. Several root causes form a joint cause.
struct CauseChain
{
    std::vector<Wait> waits{}; ///< outermost first; the middle of a long chain is omitted
    std::vector<RootCause> rootCauses{}; ///< empty if nothing is known to have gone wrong
    FaultIds faults{}; ///< the faults behind `rootCauses`
    /// What nodes believed about other nodes at the end of the chain, with one entry per Wait::row.
    /// Also holds the operator actions from omitted parts of the chain.
    std::vector<Wait> beliefs{};

    void add(const RootCause&);
    /// Returns true if the Wait is the card's description of an operator's action.
    [[nodiscard]] bool isOperatorAction(const Wait&) const;
    friend bool operator==(const CauseChain&, const CauseChain&) = default;
};

/// nullptr means that the cause is unknown.
using CausePtr = std::shared_ptr<const CauseChain>;

CausePtr causeOf(const RootCause&);

/// Returns a copy of `inner`, which may be nullptr, with the wait added in front.
CausePtr prependWait(const Wait&, const CausePtr& inner);

/// Returns a cause with the root causes of `inner`, in which a belief about other nodes replaces
/// the waits that led to that belief.
CausePtr withBelief(const Wait& belief, const CausePtr& inner);

/// Combines the root causes of two chains. The result keeps the waits of the first chain that has
/// root causes.
CausePtr mergeCauses(const CausePtr&, const CausePtr&);

/// Returns the first cause, with the additional faults of `other` added as incidental root causes.
CausePtr withIncidentalFaults(const CausePtr&, const CausePtr& other);

/// Returns a copy with only the root causes, or nullptr if there are none.
CausePtr withoutWaits(const CausePtr&);

inline bool hasRootCauses(const CausePtr& cause)
{
    return cause && !cause->rootCauses.empty();
}

/// The part of a request's latency that is attributed to one set of faults.
struct DelayShare
{
    CausePtr cause{}; ///< the cause of the share's longest segment
    Duration time{};
    Duration longest{};
    Instant to{}; ///< the end of the share's last segment
};

/// Merges a share into the entry with the same faults, and keeps the list sorted with the largest
/// share first. The share's cause must have root causes.
void addShare(std::vector<DelayShare>&, const DelayShare&);

} // namespace lightcone::analysis::requests
