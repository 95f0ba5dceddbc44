#pragma once

#include "engine/analysis/query/query.h"
#include "views/common/run/run_view.h"

#include <QString>

namespace lightcone::common::run {

/// Reads what the user has typed into *Find*: a query about events, or else words that the window
/// shows for an event, such as `x=1` or `RequestVote n5`. Returns an error only for an invalid text
/// with an operator of the query language. Requires a run with a trace.
Result<analysis::query::Query> searchQueryOf(const QString& typed, const RunView& run);

/// Returns true if searchQueryOf() reads the text as a query, so that it can be part of another.
bool isEventQuery(const QString& typed, const RunView& run);

/// Returns true if the text has the word, ignoring case. A word with a digit must stand alone, so
/// that `n1` is not found in `n12`, nor `x=1` in `max=1`. `k3=` is found in `k3=57`.
bool containsWord(const QString& text, const QString& word);

} // namespace lightcone::common::run
