#pragma once

#include "engine/analysis/checkers/workloads/workload_checker.h"
#include "engine/core/error.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string_view>
#include <vector>

namespace lightcone::analysis::checkers {

/// A Jepsen history as the requests and answers of Maelstrom's protocol. Each process is a node.
/// An "event" has the number of its line, unless lines hold several.
struct HistoryFile
{
    std::vector<WorkloadOperation> operations; ///< in the order of their beginning
    ProgramNames names;
};

Result<HistoryFile> readHistoryFile(std::string_view text, std::string_view workload);

} // namespace lightcone::analysis::checkers
