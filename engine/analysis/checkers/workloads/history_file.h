#pragma once

#include "engine/analysis/checkers/workloads/workload_checker.h"
#include "engine/core/error.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string_view>
#include <vector>

namespace lightcone::analysis::checkers {

/// A Jepsen history, converted to the requests and responses of Maelstrom's protocol. Each process
/// becomes a node. Event ids are line numbers, unless a line holds several entries.
struct HistoryFile
{
    std::vector<WorkloadOperation> operations; ///< in order of invocation
    ProgramNames names;
};

Result<HistoryFile> readHistoryFile(std::string_view text, std::string_view workload);

} // namespace lightcone::analysis::checkers
