#pragma once

#include "engine/analysis/checkers/transactions/cycles.h"
#include "engine/analysis/checkers/transactions/transactions.h"

#include <optional>
#include <string>
#include <vector>

namespace lightcone::analysis::checkers {

/// The state that the phases of checkIsolation() share.
struct IsolationAnalysis
{
    IsolationAnalysis(const TransactionHistory&, Isolation);

    const TransactionHistory& history;
    Isolation isolation;
    AnomalyReport findings{};
    DependencyGraph graph;
    Isolation violated = Isolation::None; ///< the weakest models that forbid the anomalies found
    std::vector<bool> unread{}; ///< by version of a list: true if the longest read lacks it

    /// Counts an anomaly if the models forbid it. Returns true if the caller should then call
    /// report().
    bool countAnomaly(std::string_view name);

    /// Adds an anomaly to the findings. The `involved` transactions are labelled T1, T2, … in
    /// order.
    void report(std::string_view name, std::string text, const std::vector<std::uint32_t>& involved,
                std::vector<AnomalyStep> steps);

    /// Returns true if the transaction ended with that status; false for `nobody`.
    [[nodiscard]] bool endedAs(std::uint32_t transaction, history::OperationStatus) const;
    [[nodiscard]] std::uint32_t writerOf(std::uint32_t version) const
    {
        return history.versions()[version].writer;
    }
    [[nodiscard]] std::string keyText(std::uint32_t version) const;
    [[nodiscard]] std::string valueText(std::uint32_t version) const;

    /// Returns a text such as "T1 wrote 3 to key 1" or "T1 appended 3 to key 1".
    [[nodiscard]] std::string describeWrite(std::string_view who, std::uint32_t version) const;

    /// Returns a text such as "T1 read [1 2] from key 1".
    [[nodiscard]] std::string describeRead(std::string_view who,
                                           const TransactionHistory::Access&) const;
};

/// Finds the anomalies that single reads reveal: G1a, G1b, internal, future-read, lost-update and
/// others.
void examineReads(IsolationAnalysis&);

/// Searches for a fractured read, in which a transaction sees one write of another transaction but
/// misses a second. Returns a remark if there is one or the search gave up, and otherwise nullopt.
std::optional<std::string> doubtAboutAtomicReads(const IsolationAnalysis&);

/// Finds the order of each key's versions, and adds the resulting dependencies to the graph.
void orderLists(IsolationAnalysis&);
void orderRegisters(IsolationAnalysis&);

} // namespace lightcone::analysis::checkers
