#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/node/marks.h"

#include <memory>
#include <vector>

namespace lightcone::analysis::requests {

/// Faults, in order. A fault is known by its Act event, or by its own event if no act made it.
using FaultIds = std::vector<EventId>;

void addFaults(FaultIds& into, const FaultIds&);

/// Why something did not come, or came late.
struct RootCause
{
    enum class Kind : std::uint8_t {
        // Of `node`.
        Down,
        Paused,
        Rejoining, ///< it had a new disk, and had not caught up
        SlowDisk,
        Clock,
        Operator, ///< it followed a person's request, or a timer that a person fired
        Closed, ///< one of its connections
        // Of the messages from `node` to `peer`.
        Cut,
        Lost,
        Late,
        // Of the processor of `node`.
        SlowCpu,
        FullQueue,
    };

    Kind kind = Kind::Down;
    NodeId node{};
    NodeId peer{};
    EventId fault{}; ///< none if the run's own settings did it, or nobody knows
    EventId evidence{}; ///< the crash, the dropped message
    bool isIncidental = false; ///< it was met too, but did not hold up the waits of its cause

    /// Whether it makes things late, and loses nothing.
    [[nodiscard]] bool onlyDelays() const
    {
        return kind == Kind::Late || kind == Kind::SlowDisk || kind == Kind::SlowCpu;
    }

    [[nodiscard]] bool hasSameSource(const RootCause& other) const
    {
        return kind == other.kind && node == other.node && peer == other.peer
            && fault == other.fault;
    }
    friend bool operator==(const RootCause&, const RootCause&) = default;
};

/// The words of JSON: "slowDisk".
std::string_view toText(RootCause::Kind);

/// What a node or client waited for, or believed.
struct Wait
{
    node::MarkKind kind = node::MarkKind::Waits;
    NodeId node{};
    std::uint32_t row = 0; ///< of Pictures::waits, plus 1; 0: the card has no words for it
    std::uint32_t needed = 0;
    std::vector<NodeId> peers{}; ///< those that had not done their part
    std::uint64_t subject = 0; ///< the numbers of node::Subject
    std::uint64_t other = 0;
    EventId step{}; ///< that marked it

    friend bool operator==(const Wait& one, const Wait& another)
    {
        return one.step == another.step && one.row == another.row && one.peers == another.peers;
    }
};

/// A chain of waits, and the obstacles at its end. Several obstacles are a joint cause.
struct CauseChain
{
    std::vector<Wait> waits{}; ///< the outermost first; the middle of a long chain is left out
    std::vector<RootCause> rootCauses{}; ///< none: nothing is known to have gone wrong
    FaultIds faults{}; ///< those of the obstacles
    /// What was believed of other nodes at the end of the chain, one entry for each row. Also the
    /// words for what operators did in chains that are left out.
    std::vector<Wait> beliefs{};

    void add(const RootCause&);
    /// Whether it is the card's word for what an operator did.
    [[nodiscard]] bool isOperatorAction(const Wait&) const;
    friend bool operator==(const CauseChain&, const CauseChain&) = default;
};

/// nullptr: not known.
using CausePtr = std::shared_ptr<const CauseChain>;

CausePtr causeOf(const RootCause&);

/// The inner cause, which may be nullptr, with one more wait in front.
CausePtr prependWait(const Wait&, const CausePtr& inner);

/// A belief about other nodes takes the place of the chain that led to it.
CausePtr withBelief(const Wait& belief, const CausePtr& inner);

/// Both together, with the waits of the first that has obstacles.
CausePtr mergeCauses(const CausePtr&, const CausePtr&);

/// With the other one's further faults, as obstacles that stand aside.
CausePtr withIncidentalFaults(const CausePtr&, const CausePtr& other);

/// Only its obstacles; nullptr if it has none.
CausePtr withoutWaits(const CausePtr&);

inline bool hasRootCauses(const CausePtr& cause)
{
    return cause && !cause->rootCauses.empty();
}

/// The time that one set of faults has taken.
struct DelayShare
{
    CausePtr cause{}; ///< of its longest part
    Duration time{};
    Duration longest{};
    Instant to{}; ///< the end of its last part
};

/// Adds to the share with the same faults, and keeps the largest first. Its cause has obstacles.
void addShare(std::vector<DelayShare>&, const DelayShare&);

} // namespace lightcone::analysis::requests
