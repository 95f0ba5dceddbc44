#pragma once

#include "engine/core/error.h"
#include "engine/real/programs/vocabulary.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::real::programs {

/// A fault that comes and goes during a run.
struct PeriodicFault
{
    enum class Kind : std::uint8_t { Partition, Crash, Pause };

    Kind kind = Kind::Partition;
    std::vector<std::vector<NodeId>> groups{}; ///< of a partition; empty: drawn each time
    NodeId node{}; ///< that crashes or pauses; none: drawn each time
};

/// Reads "random" or "{n1 n2} {n3}".
Result<PeriodicFault> readPartition(std::string_view text, std::uint32_t nodes,
                                    const ProgramNames& = {});

/// Reads "random" or "n2".
Result<PeriodicFault> readNodeFault(PeriodicFault::Kind, std::string_view text, std::uint32_t nodes,
                                    const ProgramNames& = {});

} // namespace lightcone::real::programs
