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

/// Searches for a valid order of a machine's operations, using Wing and Gong's search (1993) with
/// Lowe's memoisation of configurations (2017). An operation is open if it has no end, and closed
/// otherwise. These rules prune the search without missing an order:
/// - an operation that changes nothing is performed as soon as possible;
/// - an open operation is delayed until right before a closed operation that depends on it;
/// - among open operations with the same effect, the earliest goes first.
class MachineSearch
{
public:
    MachineSearch(SequentialMachine&, SearchBudget&);

    SearchOutcome run();

    /// Returns the order that was found, as indexes in the history.
    [[nodiscard]] std::vector<std::size_t> order() const;

private:
    static constexpr std::uint32_t none = 0xFFFFFFFF;

    struct SearchFrame
    {
        std::size_t performed; ///< the number of operations performed before this frame
        std::size_t firstChoice; ///< where the frame's choices begin in m_choices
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
    CallList m_calls; ///< the closed operations, by their index in m_closed
    std::vector<std::uint32_t> m_closed;
    std::vector<std::uint32_t> m_indexInClosed; ///< by operation
    std::vector<std::uint32_t> m_open; ///< sorted by time
    std::vector<std::uint32_t> m_twin; ///< by operation: an earlier operation with the same effect
    std::vector<bool> m_isPerformed; ///< by operation
    std::vector<std::uint32_t> m_performed;
    std::size_t m_left = 0; ///< the number of closed operations left to perform
    Fingerprint m_set; ///< the set of performed operations
    std::vector<SearchFrame> m_frames;
    std::vector<std::uint32_t> m_choices;
    VisitedSet m_visited;
    bool m_full = false;
};

} // namespace lightcone::analysis::checkers
