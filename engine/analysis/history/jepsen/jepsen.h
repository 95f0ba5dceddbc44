#pragma once

#include "engine/analysis/history/history.h"
#include "engine/analysis/history/time_order.h"
#include "engine/core/error.h"
#include "engine/describe/text_source.h"

#include <ostream>
#include <string_view>
#include <vector>

namespace lightcone::analysis::history {

/// Reads a Jepsen history of registers and the like, in any form of readEntries(). A process has a
/// number or a name. The nemesis' lines become marks. Keys are `[key value]`, as Jepsen's
/// independent generator writes them, or `:key`. The history has the order of the lines; `times`
/// gets what `:time` says.
Result<History> readJepsen(describe::TextSource, std::vector<FileTimestamps>* times = nullptr);
Result<History> readJepsen(std::string_view text);

/// Writes the history as Jepsen does, one operation map in each line. A Cas or Delete that missed
/// is written as failed, with `:error` and `:found`, which readJepsen() understands.
void writeJepsen(std::ostream&, const History&);

} // namespace lightcone::analysis::history
