#pragma once

#include "engine/analysis/history/history.h"

#include <limits>
#include <optional>
#include <string>
#include <vector>

/// A history file orders its operations twice: by its lines and by its times.
namespace lightcone::analysis::history {

/// The times of an operation as its file has them, in any unit. NaN where it has none.
struct FileTimestamps
{
    double began = std::numeric_limits<double>::quiet_NaN();
    double ended = std::numeric_limits<double>::quiet_NaN();
};

/// Two operations on one key, of which one ends before the other begins in only one of the orders.
struct OrderDisagreement
{
    /// From the least grave one. A recorder that takes the time shortly before it writes the line
    /// causes the first two, but never opposite orders.
    enum class Kind : std::uint8_t { OnlyByLines, OnlyByTime, Opposite };

    Kind kind = Kind::OnlyByLines;
    std::string sentence;
    std::size_t line = 0;
};

/// The first of the gravest disagreements. `times` has an entry for each operation.
std::optional<OrderDisagreement> disagreementOf(const History&,
                                                const std::vector<FileTimestamps>& times);

/// The same operations in the order of their times, then the marks; no initial values. Equal times
/// keep the order of the lines, and so do the operations of one process. A missing time is as
/// early, or as late, as its process allows.
History inTimeOrder(const History&, std::vector<FileTimestamps> times);

} // namespace lightcone::analysis::history
