#pragma once

#include "app/cli/arguments.h"
#include "engine/analysis/checkers/workloads/histories.h"
#include "engine/analysis/history/history.h"
#include "engine/analysis/history/time_order.h"
#include "engine/trace/trace.h"

#include <string>
#include <vector>

namespace lightcone::cli {

/// A history to check, with functions that describe its operations for the report.
struct CheckInput
{
    analysis::history::History history;
    trace::TracePtr trace{}; ///< nullptr if the input is a history file
    bool damaged = false;
    std::string name{}; ///< the file's name
    std::vector<analysis::history::FileTimestamps> times{}; ///< of a history file, in line order

    /// Replaces `history` for a workload that is not checked by searching for an order.
    std::optional<analysis::checkers::CheckedHistory> workloadResult{};

    /// The file, if it has transactions for which no consistency model was named.
    std::string transactions{};

    [[nodiscard]] std::string processName(const analysis::history::Operation&) const;

    /// Returns where an operation is in the input: "lines 10 to 11", "events #10 to #19".
    [[nodiscard]] std::string locationText(const analysis::history::Operation&) const;
};

/// Reads a trace, runs a scenario or reads a history; "-" is the standard input.
CheckInput openCheckInput(const std::string& path, const Options&,
                          const analysis::checkers::HistoryOptions&);

/// Sets the initial values: "0" for every key, "x=0" for one key.
Result<void> setInitials(analysis::history::History&, const std::vector<std::string>& values);

/// Returns the option that sets this initial value: "--initial x=0", or "--initial 0" without a
/// key.
std::string initialOption(const std::string& key, const analysis::history::Datum& value);

} // namespace lightcone::cli
