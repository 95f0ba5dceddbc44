#pragma once

#include "engine/node/card.h"
#include "engine/scenario/parser/plan.h"
#include "engine/scenario/parser/scenario.h"

#include <optional>
#include <string>
#include <vector>

namespace lightcone::scenario::parser {

/// Returns the card of the bug that the plan injects, or nullptr if it injects none.
const node::MistakeCard* injectedBugOf(const Plan&);

enum class BugSettings : std::uint8_t {
    Necessary, ///< only the settings without which the bug cannot trigger
    Helpful, ///< also the settings with which a search finds the bug sooner
};

/// Returns the settings to add to a cluster line, taken from the card of its injected bug. The
/// line's own settings take precedence. A setting is omitted if it is already in effect, or if the
/// protocol rejects it in combination with the line's settings. The result is empty if the line
/// injects no bug.
std::vector<Setting> settingsForBug(const ClusterLine&, BugSettings,
                                    Protocols known = node::catalog());

/// Returns a sentence if the plan's settings prevent its injected bug from triggering; for example,
/// weakQuorums needs strategy=quorum, but the plan has strategy=chain.
std::optional<std::string> whyBugCannotTrigger(const Plan&);

} // namespace lightcone::scenario::parser
