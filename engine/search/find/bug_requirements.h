#pragma once

#include "engine/core/error.h"
#include "engine/scenario/parser/plan.h"
#include "engine/search/find/random/walk.h"
#include "engine/search/find/search.h"

namespace lightcone::search::find {

/// A search with what the scenario's known mistake needs, and with clients for added requests.
struct PreparedSearch
{
    SearchGoal goal;
    SearchContext context;
    BugRequirements needs{};
};

/// Adds only what the scenario's lines and the question still work with. The context is that of
/// the scenario as it is written.
Result<PreparedSearch> addBugRequirements(const SearchContext& written, SearchGoal);

} // namespace lightcone::search::find
