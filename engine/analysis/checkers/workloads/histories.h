#pragma once

#include "engine/analysis/checkers/transactions/anomaly.h"
#include "engine/analysis/checkers/verdict.h"
#include "engine/analysis/checkers/workloads/workload_checker.h"
#include "engine/core/error.h"
#include "engine/describe/text_source.h"
#include "engine/trace/trace.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::analysis::checkers {

struct HistoryOptions
{
    std::string workload{}; ///< Maelstrom's name; if empty, inferred from the operations

    /// The consistency models to check. By default, a recorded run uses its own models, and a file
    /// is checked as strict-serializable. The exception is a file with `:f :txn` on registers,
    /// whose values may repeat: by default it goes to the linearizability search.
    std::optional<Isolation> isolation{};
};

/// The result of checking a history. The history passes if it has no violation and is not
/// undecided.
struct CheckedHistory
{
    std::string workload;
    std::optional<Isolation> isolation{}; ///< only for transactions
    std::vector<node::InvariantCard> rules{};

    /// For a file, the event ids in this result number the invocations and completions; see
    /// `lines`.
    WorkloadResult verdict{};
    std::size_t operations = 0;
    /// The file's line for each event id in `verdict`.
    std::map<std::uint64_t, std::size_t> lines{};
    bool assumed = false; ///< true if no model was specified, so the default was used

    /// Returns one verdict per rule. A violated rule reports its first violation.
    [[nodiscard]] std::vector<Verdict> verdicts() const;

    /// Returns the worst status of verdicts(). Well-formed responses alone do not make a history
    /// hold.
    [[nodiscard]] VerdictStatus status() const;

    /// For a history of transactions, returns sentences that name the assumed model and the
    /// strongest models that hold.
    [[nodiscard]] std::vector<std::string> describeModels() const;
};

/// Returns an error that lists the known workloads if the name is unknown.
Result<void> checkWorkloadName(std::string_view);

/// Detects the workload of a history file from its first operations. Returns an error for the
/// unsupported bank workload.
Result<std::string_view> workloadOf(describe::TextSource, const HistoryOptions&);

/// Checks a history file of any workload except linearizableWorkload. An error gives the line of
/// the problem, or says that there is nothing to check.
Result<CheckedHistory> checkHistoryText(std::string_view text, const HistoryOptions& = {});

/// Returns true if a history for the linearizability search contains transactions. The beginning of
/// the file is sufficient.
bool hasRegisterTransactions(std::string_view text);

/// Returns the models that hold for a history of register transactions. `found` is the
/// linearizability search's result, which decides strict-serializable. The result has no rules.
CheckedHistory modelsAfterSearch(std::string_view text, VerdictStatus found);

/// Returns true if the run consists of hosted programs with a known workload.
bool hasWorkload(const trace::RunInfo&);

/// Checks the recorded requests and responses of a run for which hasWorkload() is true.
Result<CheckedHistory> checkWorkloadRun(const trace::Trace&, const HistoryOptions& = {});

} // namespace lightcone::analysis::checkers
