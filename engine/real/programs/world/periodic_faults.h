#pragma once

#include "engine/core/error.h"
#include "engine/real/programs/vocabulary.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::real::programs {

/// A fault that is injected and repaired repeatedly during a run.
struct PeriodicFault
{
    enum class Kind : std::uint8_t { Partition, Crash, Pause };

    Kind kind = Kind::Partition;
    /// The sides of a partition; if empty, chosen at random each time.
    std::vector<std::vector<NodeId>> groups{};
    NodeId node{}; ///< the node to crash or pause; if none, chosen at random each time
};

/// Parses "random" or "{n1 n2} {n3}".
Result<PeriodicFault> readPartition(std::string_view text, std::uint32_t nodes,
                                    const ProgramNames& = {});

/// Parses "random" or "n2".
Result<PeriodicFault> readNodeFault(PeriodicFault::Kind, std::string_view text, std::uint32_t nodes,
                                    const ProgramNames& = {});

} // namespace lightcone::real::programs
