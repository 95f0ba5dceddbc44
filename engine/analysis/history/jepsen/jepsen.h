#pragma once

#include "engine/analysis/history/history.h"
#include "engine/analysis/history/time_order.h"
#include "engine/core/error.h"
#include "engine/describe/text_source.h"

#include <ostream>
#include <string_view>
#include <vector>

namespace lightcone::analysis::history {

/// Reads a Jepsen history of registers and similar objects, in any format that readEntries()
/// accepts. A process is a number or a name. The nemesis' entries become NemesisEvents. Keys are
/// given as `[key value]`, as Jepsen's independent generator writes them, or in `:key`. The history
/// is in line order; `times` receives the `:time` values.
Result<History> readJepsen(describe::TextSource, std::vector<FileTimestamps>* times = nullptr);
Result<History> readJepsen(std::string_view text);

/// Writes the history as Jepsen does, with one operation map per line. A Cas or Delete with
/// Operation::missed is written as failed, with `:error` and `:found`, which readJepsen()
/// understands.
void writeJepsen(std::ostream&, const History&);

} // namespace lightcone::analysis::history
