#pragma once

#include "engine/core/error.h"
#include "engine/scenario/parser/plan.h"
#include "engine/search/find/random/walk.h"
#include "engine/search/find/search.h"

namespace lightcone::search::find {

/// A search with what the scenario's known mistake needs, and with clients for added requests.
struct CompletedSearch
{
    Search goal;
    SearchContext context;
    MistakeNeeds needs{};
};

/// Adds only what the scenario's lines and the question still work with. The context is that of
/// the scenario as it is written.
Result<CompletedSearch> completed(const SearchContext& written, Search);

} // namespace lightcone::search::find
