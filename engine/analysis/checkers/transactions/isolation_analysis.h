#pragma once

#include "engine/analysis/checkers/transactions/cycles.h"
#include "engine/analysis/checkers/transactions/transactions.h"

#include <optional>
#include <string>
#include <vector>

namespace lightcone::analysis::checkers {

/// What the parts of judge() for transactions share.
struct IsolationAnalysis
{
    IsolationAnalysis(const TransactionHistory&, Isolation);

    const TransactionHistory& history;
    Isolation isolation;
    AnomalyReport findings{};
    DependencyGraph graph;
    Isolation violated = Isolation::None; ///< the weakest models that forbid what was found
    std::vector<bool> unread{}; ///< by version of a list: the longest read lacks it

    /// Counts an anomaly if the models forbid it. Returns whether report() should follow.
    bool countAnomaly(std::string_view name);

    /// The transactions are T1, T2, … in this order.
    void report(std::string_view name, std::string text, const std::vector<std::uint32_t>& involved,
                std::vector<AnomalyStep> steps);

    /// False for `nobody`.
    [[nodiscard]] bool endedAs(std::uint32_t transaction, history::OperationStatus) const;
    [[nodiscard]] std::uint32_t writerOf(std::uint32_t version) const
    {
        return history.versions()[version].writer;
    }
    [[nodiscard]] std::string keyText(std::uint32_t version) const;
    [[nodiscard]] std::string valueText(std::uint32_t version) const;

    /// "T1 wrote 3 to key 1", or "T1 appended 3 to key 1".
    [[nodiscard]] std::string describeWrite(std::string_view who, std::uint32_t version) const;

    /// "T1 read [1 2] from key 1"
    [[nodiscard]] std::string describeRead(std::string_view who,
                                           const TransactionHistory::Access&) const;
};

/// What single reads show: G1a, G1b, internal, future-read, lost-update and others.
void examineReads(IsolationAnalysis&);

/// A remark if a transaction read one write of another and missed a second, or if that is unknown.
std::optional<std::string> doubtAboutAtomicReads(const IsolationAnalysis&);

/// Finds the order of each key's versions, and adds the dependencies that follow to the graph.
void orderLists(IsolationAnalysis&);
void orderRegisters(IsolationAnalysis&);

} // namespace lightcone::analysis::checkers
