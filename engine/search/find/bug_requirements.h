#pragma once

#include "engine/core/error.h"
#include "engine/scenario/parser/plan.h"
#include "engine/search/find/random/walk.h"
#include "engine/search/find/search.h"

namespace lightcone::search::find {

/// A search, extended by the requirements of the scenario's injected bug and by clients for the
/// added requests.
struct PreparedSearch
{
    SearchGoal goal;
    SearchContext context;
    BugRequirements needs{};
};

/// Adds the requirements of the injected bug, as far as the scenario's lines and the goal's query
/// still work with them. `written` is the context of the unchanged scenario.
Result<PreparedSearch> addBugRequirements(const SearchContext& written, SearchGoal);

} // namespace lightcone::search::find
