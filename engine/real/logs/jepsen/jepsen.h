#pragma once

#include "engine/analysis/checkers/workloads/histories.h"
#include "engine/real/logs/importer.h"

namespace lightcone::real::logs {

/// Runs of Jepsen and Maelstrom: their folders, `history.edn`, `history.txt` or `jepsen.log`.
Fit recogniseJepsen(const Input&);
Result<std::vector<Run>> readJepsenRuns(const Job&);

/// What Maelstrom was asked for. Its log begins with its command line.
analysis::checkers::HistoryOptions askedOfMaelstrom(std::string_view log);

} // namespace lightcone::real::logs
