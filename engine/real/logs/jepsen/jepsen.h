#pragma once

#include "engine/analysis/checkers/workloads/histories.h"
#include "engine/real/logs/importer.h"

namespace lightcone::real::logs {

/// Runs of Jepsen and Maelstrom: their folders, `history.edn`, `history.txt` or `jepsen.log`.
FormatMatch recogniseJepsen(const InputFile&);
Result<std::vector<ImportedRun>> readJepsenRuns(const ImportJob&);

/// What Maelstrom was asked for. Its log begins with its command line.
analysis::checkers::HistoryOptions maelstromOptionsOf(std::string_view log);

} // namespace lightcone::real::logs
