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
    std::string workload{}; ///< as Maelstrom names it; empty: the operations tell

    /// Without it, a recorded run keeps its own, and a file is judged as strict-serializable. But
    /// `:f :txn` on registers, whose values may repeat, is then searched for an order.
    std::optional<Isolation> isolation{};
};

/// The verdict on a history. It is good if it has no breach and is not undecided.
struct CheckedHistory
{
    std::string workload;
    std::optional<Isolation> isolation{}; ///< of transactions
    std::vector<node::InvariantCard> rules{};

    /// For a file, its "events" number the invocations and ends; see `lines`.
    WorkloadResult verdict{};
    std::size_t operations = 0;
    std::map<std::uint64_t, std::size_t> lines{}; ///< of the "events" that the verdict names
    bool assumed = false; ///< nothing named the model

    /// One for each rule. A broken one has its first breach.
    [[nodiscard]] std::vector<Verdict> verdicts() const;

    /// The worst of the verdicts. Answers of the right form alone do not make a history hold.
    [[nodiscard]] VerdictStatus status() const;

    /// For a history of transactions: says which model was assumed, and names the strongest that
    /// hold.
    [[nodiscard]] std::vector<std::string> describeModels() const;
};

/// The error names the known workloads.
Result<void> checkWorkloadName(std::string_view);

/// The workload of a history file, from its first operations. The error refuses a bank.
Result<std::string_view> workloadOf(describe::TextSource, const HistoryOptions&);

/// Judges a history file of any workload but linearizableWorkload. The error has the line of what
/// is wrong, or says that there is nothing to judge.
Result<CheckedHistory> checkHistoryText(std::string_view text, const HistoryOptions& = {});

/// Whether a history that is searched for an order has transactions. A beginning of it is enough.
bool hasRegisterTransactions(std::string_view text);

/// Which models hold for such a history, after the search has decided on strict-serializable. The
/// result has no rules.
CheckedHistory modelsAfterSearch(std::string_view text, VerdictStatus found);

/// Whether the run is one of hosted programs.
bool hasWorkload(const trace::RunInfo&);

/// Judges the requests and answers of such a run again.
Result<CheckedHistory> checkWorkloadRun(const trace::Trace&, const HistoryOptions& = {});

} // namespace lightcone::analysis::checkers
