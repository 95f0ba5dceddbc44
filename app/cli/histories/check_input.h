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
    std::string name{}; ///< of the file
    std::vector<analysis::history::FileTimestamps>
        times{}; ///< of a history file, in the order of its lines

    /// Instead of the history, for a workload that is not judged by a search for an order.
    std::optional<analysis::checkers::CheckedHistory> workloadResult{};

    /// The file, if it has transactions for which no model was named.
    std::string transactions{};

    [[nodiscard]] std::string processName(const analysis::history::Operation&) const;

    /// "lines 10 to 11", "events #10 to #19".
    [[nodiscard]] std::string locationText(const analysis::history::Operation&) const;
};

/// Reads a trace, runs a scenario or reads a history; "-" is the standard input.
CheckInput openCheckInput(const std::string& path, const Options&,
                          const analysis::checkers::HistoryOptions&);

/// Sets the initial values: "0" for every key, "x=0" for one key.
Result<void> setInitials(analysis::history::History&, const std::vector<std::string>& values);

/// The option that sets this initial value: "--initial x=0", or "--initial 0" without a key.
std::string initialOption(const std::string& key, const analysis::history::Datum& value);

} // namespace lightcone::cli
