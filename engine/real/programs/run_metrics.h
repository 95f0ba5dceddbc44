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

/// The metrics of a run, as Maelstrom defines them.
struct RunMetrics
{
    std::uint64_t operations = 0; ///< the operations that clients began, including the final reads
    std::uint64_t succeeded = 0;
    std::uint64_t serverMessages = 0; ///< messages among nodes and services, including lost ones
    std::uint64_t allMessages = 0; ///< including the messages of clients
    std::optional<StableLatencies> stable{}; ///< only for broadcast and g-set

    /// Operations per second, over the time in which clients sent requests.
    double requestedRate = 0;
    double achievedRate = 0;

    /// The mean time by which messages were delivered later than they were due. It grows on a busy
    /// machine.
    Duration lateness{};

    /// Returns Maelstrom's :net :servers :msgs-per-op, which the challenges limit.
    [[nodiscard]] double messagesPerOperation() const { return perOperation(serverMessages, 0); }
    [[nodiscard]] double allMessagesPerOperation() const { return perOperation(allMessages, 0); }

    /// Returns Maelstrom's :ok-fraction, from 0 to 1.
    [[nodiscard]] double availability() const { return perOperation(succeeded, 1); }

private:
    [[nodiscard]] double perOperation(std::uint64_t count, double ifNone) const
    {
        return operations == 0 ? ifNone
                               : static_cast<double>(count) / static_cast<double>(operations);
    }
};

/// Formats a fraction as a percentage, such as "99.9%". Never rounds up to 100%.
std::string percentageText(double);

} // namespace lightcone::real::programs
