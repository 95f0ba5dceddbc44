#pragma once

#include "engine/analysis/query/query.h"
#include "engine/core/error.h"
#include "engine/node/catalog.h"
#include "engine/node/protocol.h"
#include "engine/scenario/parser/scenario.h"
#include "engine/sim/settings.h"
#include "engine/trace/trace.h"

#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::scenario::parser {

/// A line whose names and queries were checked for the plan's protocol.
struct PlannedLine
{
    Line line;
    std::string text{}; ///< in canonical form, without its `at`
    std::optional<analysis::query::Query> query{}; ///< for until, expect and a question's `when`
    std::vector<std::optional<analysis::query::Query>>
        about{}; ///< for say and ask: each focus target's query, about events or each node
    std::optional<std::size_t> invariant{}; ///< for `expect broken` with a name
    std::string warning{}; ///< about a word that is valid, but probably unintended
    /// For a request with `for`: the request that ends the fault.
    std::optional<faults::actions::Request> repair{};
};

/// Maps each name that a `let` line defines to the name of its node.
using NamedNodes = std::map<std::string, std::string>;

/// Where the run of a saved session first differs from the run that was saved.
struct SavedRunDifference
{
    std::string release; ///< the release that saved the session; empty if the session names none
    EventId from{}; ///< the first different event of today's run lies in [from, to]
    EventId to{};
};

/// A scenario bound to its protocol, completely checked and ready to run.
struct Plan
{
    Scenario scenario; ///< with the overrides applied to the cluster line
    /// Nullptr, like `setup`, if the nodes are users' programs.
    const node::Protocol* protocol = nullptr;
    node::SetupPtr setup{};
    sim::Settings settings{};
    trace::RunInfo about{};
    std::vector<PlannedLine> lines{}; ///< in order
    std::vector<PlannedLine> interventions{}; ///< the interventions (`at #N` lines), by event
    NamedNodes provisionalNames{}; ///< the `let` names used to check lines before the run
    /// Tells the user about retired settings, and that a saved session no longer repeats exactly.
    std::string notice{};
    std::optional<SavedRunDifference> difference{};
};

/// Replaces the protocol's name in the cluster line if the nodes are users' programs. preparePlan()
/// rejects it.
constexpr std::string_view programCluster = "program";

using Protocols = std::span<const node::Protocol* const>;
using PlanPtr = std::shared_ptr<const Plan>;

/// Resolves the protocol, its parameters, and the nodes, requests, messages and queries of every
/// line. Overrides replace or add settings of the cluster line (--seed, --set). An error gives the
/// file, line and column, and the allowed names.
Result<PlanPtr> preparePlan(Scenario, const std::vector<Setting>& overrides = {},
                            Protocols known = node::catalog());

/// Checks one more line against a plan, for example one that a user enters while the plan runs.
Result<PlannedLine> planLine(const Plan&, Line);

/// Parses a line that must be an act, and checks it like planLine().
Result<PlannedLine> readAct(const Plan&, std::string_view text);

/// Returns the scenario's text with the overridden cluster line.
std::string textOf(const Scenario&, bool withInterventions);

/// Returns an error unless the protocol reports the acknowledged writes that it loses.
Result<void> checkWatchesWrites(const Plan&);

} // namespace lightcone::scenario::parser
