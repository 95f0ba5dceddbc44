#pragma once

#include "engine/import/importer.h"

namespace lightcone::importing {

/// Runs of Jepsen and Maelstrom: their folders, `history.edn`, `history.txt` or `jepsen.log`.
Fit recogniseJepsen(const Input&);
Result<std::vector<Run>> readJepsenRuns(const Job&);

} // namespace lightcone::importing
