#pragma once

#include "engine/analysis/checkers/workloads/histories.h"
#include "engine/real/logs/importer.h"

namespace lightcone::real::logs {

/// Recognises runs of Jepsen and Maelstrom: their folders, `history.edn`, `history.txt` or
/// `jepsen.log`.
FormatMatch recogniseJepsen(const InputFile&);
Result<std::vector<ImportedRun>> readJepsenRuns(const ImportJob&);

/// Returns the options that Maelstrom ran with, from the command line at the start of its log.
analysis::checkers::HistoryOptions maelstromOptionsOf(std::string_view log);

} // namespace lightcone::real::logs
