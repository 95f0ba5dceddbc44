#pragma once

#include "engine/faults/actions/act.h"
#include "engine/trace/trace.h"

#include <optional>
#include <string>
#include <vector>

namespace lightcone::faults::actions {

/// The parsed content of an Act event. Files and the wire store only the event's scenario line.
struct StoredAct
{
    Verb verb = Verb::Other;

    /// The members that the line names, in order and without duplicates. A role or a query names no
    /// member. Names in a request's body count only for an operator's request.
    std::vector<NodeId> nodes{};
    std::vector<std::string> regions{}; ///< the named regions; their members are in `nodes`
    EventId message{}; ///< the affected message, if the line gives its number
    network::LinkChange link{}; ///< what a link or network line sets
    std::string settings{}; ///< as written: "latency=50ms loss=20%", "skew=+1ns"
    std::string request{}; ///< the request's body, without client and receiver: "slow 4"

    /// True for a request that needs an operator. Files do not store this, so for a file the flag
    /// is only set if the protocol is loaded.
    bool isOperatorRequest = false;
};

/// Parses an Act event. The verb is Verb::Other if the event is not an Act, or if its line cannot
/// be parsed.
StoredAct actOf(const trace::RunInfo&, const trace::Event&);

/// Returns the actions in a scenario's text, except for those that a user added at an event (`at
/// #812 …`).
std::vector<Act> scriptedActsOf(std::string_view scenario);

/// A scenario line with `every`.
struct RepeatedAct
{
    Act act{};
    Repetition repetition{};
};

/// Returns the lines with `every` in a scenario's text.
std::vector<RepeatedAct> repeatedActsOf(std::string_view scenario);

/// Parses an Act event into a complete Act, without resolving names. Returns nullopt where actOf()
/// returns Verb::Other.
std::optional<Act> parseActEvent(const trace::Event&);

} // namespace lightcone::faults::actions
