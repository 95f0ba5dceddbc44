#pragma once

#include "engine/analysis/requests/cause.h"

#include <string>
#include <string_view>
#include <vector>

/// A *stall* is an interval in which the protocol cannot serve some requests, for one reason. An
/// example is "no majority, from 9.2 s to 13.4 s". Faults explain a stall; they do not replace it.
namespace lightcone::analysis::stalls {

enum class StallKind : std::uint8_t {
    // The nodes' states show these kinds, whether or not a client sends a request.
    NoQuorum, ///< no running node reaches a quorum
    NoMember, ///< all members with one fixed role are down or paused
    NoLeader, ///< the latest leader is down, paused, deposed or cut off from its quorum
    // The critical paths of slow and failed requests show these kinds.
    Wait, ///< nodes were in one of the waits that a row of the card names
    NoResponse, ///< clients waited for a node that was down, paused or cut off from them
    Capacity, ///< requests were queued for a busy resource, or were shed
    SlowDisk, ///< nodes waited for their own slow disks
};

struct Stall
{
    StallKind kind = StallKind::Wait;
    /// The index into Pictures::stalls plus 1; 0 for a kind that has no row on the card.
    std::uint32_t row = 0;
    Instant from{};
    Instant to{};
    bool open = false;

    std::vector<NodeId> nodes{}; ///< the nodes that waited, or the former leader; sorted
    std::vector<NodeId> awaited{}; ///< the nodes that they waited for; sorted
    std::uint64_t quorum = 0; ///< for NoQuorum
    std::uint64_t voters = 0; ///< for NoQuorum
    std::vector<std::string> keys{}; ///< the keys that stayed locked; sorted
    /// True if the nodes' states show the stall, and not only the requests that it affected.
    bool isShownByStates = false;

    requests::CauseChain cause{}; ///< only root causes; empty if no fault is known
    /// The slow and failed requests that lost most of their time in this stall, as indices into
    /// RequestTracker::all(). A request belongs to at most one stall.
    std::vector<std::uint32_t> requests{};

    [[nodiscard]] bool hasSameReason(const Stall& other) const
    {
        return kind == other.kind && row == other.row;
    }

    /// Extends this stall by the interval, nodes, causes and requests of another one.
    void merge(const Stall&);

    friend bool operator==(const Stall&, const Stall&) = default;
};

/// Adds the root causes that blocked the waits of `from`. Keeps only the first few dozen.
void addRootCauses(requests::CauseChain& into, const requests::CauseChain& from);

/// Returns the name that JSON output uses, such as "noQuorum".
std::string_view toText(StallKind);

} // namespace lightcone::analysis::stalls
