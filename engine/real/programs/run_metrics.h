#pragma once

#include "engine/core/time.h"
#include "engine/real/programs/vocabulary.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::real::programs {

using analysis::checkers::quantilesOf;
using analysis::checkers::StableLatencies;

/// What a run has cost and achieved, as Maelstrom defines it.
struct RunMetrics
{
    std::uint64_t operations = 0; ///< that clients began, with the last reads
    std::uint64_t succeeded = 0;
    std::uint64_t serverMessages = 0; ///< between nodes and services, lost ones too
    std::uint64_t allMessages = 0; ///< with those of clients
    std::optional<StableLatencies> stable{}; ///< of broadcast and g-set

    double requestedRate = 0; ///< operations a second, over the time in which clients asked
    double achievedRate = 0;

    /// How much later than due messages were delivered, on average. It grows on a busy machine.
    Duration lateness{};

    /// Maelstrom's :net :servers :msgs-per-op, which the challenges limit.
    [[nodiscard]] double messagesPerOperation() const { return perOperation(serverMessages, 0); }
    [[nodiscard]] double allMessagesPerOperation() const { return perOperation(allMessages, 0); }

    /// Maelstrom's :ok-fraction, from 0 to 1.
    [[nodiscard]] double availability() const { return perOperation(succeeded, 1); }

private:
    [[nodiscard]] double perOperation(std::uint64_t count, double ifNone) const
    {
        return operations == 0 ? ifNone
                               : static_cast<double>(count) / static_cast<double>(operations);
    }
};

/// A share as a percentage that is 100% only if nothing is missing: "99.9%".
std::string percentageText(double);

} // namespace lightcone::real::programs
