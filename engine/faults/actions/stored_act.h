#pragma once

#include "engine/faults/actions/act.h"
#include "engine/trace/trace.h"

#include <optional>
#include <string>
#include <vector>

namespace lightcone::faults::actions {

/// What an Act event says. Files and the wire keep only its line.
struct StoredAct
{
    Verb verb = Verb::Other;

    /// The members that its line names, each once and in that order. A role or a query names none,
    /// and the words of a request count only if it is an operator's.
    std::vector<NodeId> nodes{};
    std::vector<std::string> regions{}; ///< that it names; their members are among `nodes`
    EventId message{}; ///< of an act on one message, if the line has its number
    network::LinkChange link{}; ///< what a link or network line sets
    std::string settings{}; ///< as written: "latency=50ms loss=20%", "skew=+1ns"
    std::string request{}; ///< without its client and its receiver: "slow 4"

    /// A request that needs an operator. Files do not say so: their protocol must be loaded.
    bool isOperatorRequest = false;
};

/// Verb::Other for an event that is no Act, and for a line that is not understood.
StoredAct actOf(const trace::RunInfo&, const trace::Event&);

/// The acts among the lines of a scenario, without those that a person added at an event.
std::vector<Act> scriptedActsOf(std::string_view scenario);

/// The whole act, without looking up its names. Nothing where actOf() has Verb::Other.
std::optional<Act> parseActEvent(const trace::Event&);

} // namespace lightcone::faults::actions
