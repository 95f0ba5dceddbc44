#pragma once

#include "engine/analysis/history/history.h"

/// The types from analysis/history that the searches use.
namespace lightcone::analysis::checkers {

using history::Action;
using history::Datum;
using history::History;
using history::Operation;
using history::OperationStatus;
using history::SmallText;

} // namespace lightcone::analysis::checkers
