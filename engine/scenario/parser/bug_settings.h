#pragma once

#include "engine/node/card.h"
#include "engine/scenario/parser/plan.h"
#include "engine/scenario/parser/scenario.h"

#include <optional>
#include <string>
#include <vector>

namespace lightcone::scenario::parser {

/// The card of the known mistake that the plan's cluster makes; nullptr if it makes none.
const node::MistakeCard* injectedBugOf(const Plan&);

enum class BugSettings : std::uint8_t {
    Necessary, ///< only the settings without which the mistake cannot act
    Helpful, ///< also those with which a search finds it sooner
};

/// The settings to add to a cluster line, from the card of the mistake that it names. Settings
/// that the line has win. A setting is left out if it is in force anyway, or if the protocol
/// refuses it beside the written ones. Empty if the line names no known mistake.
std::vector<Setting> settingsForBug(const ClusterLine&, BugSettings,
                                    Protocols known = node::catalog());

/// A sentence if the plan's settings keep its mistake from acting:
/// "the mistake weakQuorums cannot act with strategy=chain: it needs strategy=quorum".
std::optional<std::string> whyBugCannotTrigger(const Plan&);

} // namespace lightcone::scenario::parser
