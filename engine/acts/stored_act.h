#pragma once

#include "engine/faults/link_model.h"
#include "engine/trace/trace.h"

#include <cstdint>
#include <string>
#include <vector>

namespace lightcone::acts {

enum class Verb : std::uint8_t {
    Crash,
    Restart,
    Start,
    Pause,
    Resume,
    Isolate,
    Cut,
    Heal, ///< one link, those of a node, or all
    Close,
    Partition,
    ChangeLink,
    ResetLink,
    ChangeNetwork,
    ResetNetwork,
    DeliverMessage,
    DropMessage,
    DuplicateMessage,
    DelayMessage,
    Pick, ///< a message or a timer comes next, when it is due
    FireTimer,
    AddRule,
    RemoveRule,
    SetClock,
    SetDisk,
    ReplaceDisk,
    Request,
    Load, ///< also its end
    Other,
};

/// What an Act event says. Files and the wire keep only its line.
struct StoredAct
{
    Verb verb = Verb::Other;

    /// The members that its line names, in that order. A role or a query names none.
    std::vector<NodeId> nodes{};
    EventId message{}; ///< of an act on one message, if the line has its number
    faults::LinkChange link{}; ///< what a link or network line sets
    std::string settings{}; ///< as written: "latency=50ms loss=20%", "skew=+1ns"
    std::string request{}; ///< without its client and its receiver: "slow 4"

    /// A request that needs an operator. Files do not say so: their protocol must be loaded.
    bool isOfOperator = false;
};

/// Verb::Other for an event that is no Act, and for a line that is not understood.
StoredAct actOf(const trace::About&, const trace::Event&);

} // namespace lightcone::acts
