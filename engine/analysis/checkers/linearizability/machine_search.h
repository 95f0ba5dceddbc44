#pragma once

#include "engine/analysis/checkers/linearizability/call_list.h"
#include "engine/analysis/checkers/linearizability/machine.h"
#include "engine/analysis/checkers/linearizability/search_budget.h"
#include "engine/analysis/checkers/linearizability/visited_set.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

namespace lightcone::analysis::checkers {

/// Looks for an order of a machine's operations: Wing and Gong's search (1993) with Lowe's memory
/// of configurations (2017). These rules keep the search small and miss no order:
/// - an operation that changes nothing and may happen now happens now;
/// - an operation without end happens as late as it can: right before one with an end that depends
///   on it;
/// - of several operations without end that do the same, the earliest goes first.
class MachineSearch
{
public:
    MachineSearch(SequentialMachine&, SearchBudget&);

    SearchOutcome run();

    /// The order that was found, as indexes in the history.
    [[nodiscard]] std::vector<std::size_t> order() const;

private:
    static constexpr std::uint32_t none = 0xFFFFFFFF;

    struct SearchFrame
    {
        std::size_t performed; ///< the number of operations performed before
        std::size_t firstChoice; ///< its choices begin there in m_choices
    };

    void findEquivalentOperations();
    [[nodiscard]] bool isOpen(std::uint32_t operation) const;
    [[nodiscard]] std::uint32_t last() const;
    bool perform(std::uint32_t operation);
    bool canWait(std::uint32_t open, std::uint32_t next);
    void undo();
    bool performPureOperations();
    void collectChoices();
    [[nodiscard]] bool canAffectNext(std::uint32_t open,
                                     const std::vector<std::uint32_t>& next) const;
    bool markVisited();

    SequentialMachine& m_machine;
    SearchBudget& m_budget;
    CallList m_calls; ///< operations with an end, by their index in m_closed
    std::vector<std::uint32_t> m_closed;
    std::vector<std::uint32_t> m_indexInClosed; ///< by operation
    std::vector<std::uint32_t> m_open; ///< by time
    std::vector<std::uint32_t> m_twin; ///< by operation: an earlier one with the same effect
    std::vector<bool> m_isPerformed; ///< by operation
    std::vector<std::uint32_t> m_performed;
    std::size_t m_left = 0; ///< operations with an end
    Fingerprint m_set; ///< of the performed operations
    std::vector<SearchFrame> m_frames;
    std::vector<std::uint32_t> m_choices;
    VisitedSet m_visited;
    bool m_full = false;
};

} // namespace lightcone::analysis::checkers
