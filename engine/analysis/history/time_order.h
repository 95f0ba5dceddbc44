#pragma once

#include "engine/analysis/history/history.h"

#include <limits>
#include <optional>
#include <string>
#include <vector>

/// A history file orders its operations in two ways, which can disagree: by line and by timestamp.
namespace lightcone::analysis::history {

/// The timestamps of an operation as given in its file, in any unit. A missing timestamp is NaN.
struct FileTimestamps
{
    double began = std::numeric_limits<double>::quiet_NaN();
    double ended = std::numeric_limits<double>::quiet_NaN();
};

/// Two operations on one key that are ordered differently by line and by timestamp: one ends before
/// the other begins in only one of the two orders.
struct OrderDisagreement
{
    /// Ordered by increasing severity. A recorder that takes the timestamp shortly before writing
    /// the line can cause the first two kinds, but never Opposite.
    enum class Kind : std::uint8_t { OnlyByLines, OnlyByTime, Opposite };

    Kind kind = Kind::OnlyByLines;
    std::string sentence;
    std::size_t line = 0;
};

/// Returns the first disagreement of the most severe kind, if any. `times` has one entry per
/// operation.
std::optional<OrderDisagreement> disagreementOf(const History&,
                                                const std::vector<FileTimestamps>& times);

/// Returns a history with the same operations ordered by timestamp, followed by the nemesis events,
/// and without initial values. Equal timestamps keep their line order, as do the operations of one
/// process. A missing timestamp is taken to be as early, or as late, as the process allows.
History inTimeOrder(const History&, std::vector<FileTimestamps> times);

} // namespace lightcone::analysis::history
