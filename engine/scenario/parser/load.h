#pragma once

#include "engine/core/error.h"
#include "engine/describe/text.h"
#include "engine/node/protocol.h"
#include "engine/node/workload.h"
#include "engine/scenario/parser/scenario.h"
#include "engine/sim/actions.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::scenario::parser {

struct Plan;

/// Returns the action of a `load` line: clients that send requests repeatedly. The line has its own
/// Dice to choose request kinds and keys. An error names the setting and the expected value.
Result<sim::Action> loadOf(const Load&, const Plan&);

/// The real cluster that a load goes to.
struct LoadTarget
{
    const node::Protocol& protocol;
    const describe::NodeNames& names;
    node::SetupPtr setup{}; ///< nullptr if the parameters are unknown, as they are to a client
    /// True if this program has started the nodes, so that they hold no data of the user.
    bool isOwn = false;
    /// The beginning of the keys, if the caller chooses them.
    std::optional<std::string> keyPrefix{};
    /// The mix of a load that names no requests; empty: the protocol's first request.
    std::string defaultMix{};
    /// How the user names requests, for an error message.
    std::string_view mixSyntax = "load mix=";
};

/// Parses the settings of a load on real nodes. Without a rate, each client sends as soon as it
/// gets a response. An error has no source position.
///
/// Unless the nodes are this program's own, the load uses keys that begin with
/// describe::generatedKeyPrefix, and it is refused if a request that the user did not name could
/// change other data.
Result<node::LoadPlan> liveLoadOf(const std::vector<Setting>&, const LoadTarget&);

} // namespace lightcone::scenario::parser
