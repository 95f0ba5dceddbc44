#pragma once

#include "engine/analysis/checkers/linearizability/operations.h"
#include "engine/analysis/checkers/linearizability/search_budget.h"
#include "engine/core/error.h"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::analysis::checkers {

/// A key and its initial value.
using InitialValue = std::pair<std::string, Datum>;

/// The operations on one independently checked object, and the search for their order.
class ObjectHistory
{
public:
    ObjectHistory() = default;
    ObjectHistory(const ObjectHistory&) = delete;
    ObjectHistory& operator=(const ObjectHistory&) = delete;
    virtual ~ObjectHistory() = default;

    /// Searches for an order that explains the responses up to the given position in the history.
    /// Operations that were running at that position count as unknown, unless they failed later.
    virtual SearchOutcome findOrder(std::uint64_t place) = 0;

    /// Returns the result of findOrder(), as indexes in the history's operations.
    [[nodiscard]] const std::vector<std::size_t>& order() const { return m_order; }

    /// Returns the values that the object could have had at the end of the operation, as far as
    /// they were searched. Changes order().
    virtual std::vector<Datum> possibleValuesAt(std::size_t operation) = 0;

    /// Returns the initial values that would make the object's history linearizable; empty if there
    /// are none.
    virtual std::vector<InitialValue> findPossibleStarts() = 0;

    static constexpr std::uint64_t everything = Operation::never;

protected:
    /// Runs a search, and keeps the order that it has found.
    SearchOutcome runSearch(auto& search)
    {
        const auto found = search.run();
        m_order = found == SearchOutcome::Order ? search.order() : std::vector<std::size_t>();
        return found;
    }

private:
    std::vector<std::size_t> m_order;
};

/// The indexes of one object's operations in the history. They must outlive the ObjectHistory.
using OperationIndices = std::vector<std::uint32_t>;

/// Creates the history of a register with read, write, compare-and-set and delete. A mutex is
/// modelled as a register that is locked or empty.
std::unique_ptr<ObjectHistory> makeRegisterHistory(const History&, const OperationIndices&,
                                                   SearchBudget&);

/// Creates the history of a text or list with append. Returns an error that names the operation if
/// a value is neither a text nor a list.
Result<std::unique_ptr<ObjectHistory>> makeTextHistory(const History&, const OperationIndices&,
                                                       SearchBudget&);

/// Creates the history of transactions on several registers.
std::unique_ptr<ObjectHistory> makeMultiRegisterHistory(const History&, const OperationIndices&,
                                                        SearchBudget&);

/// Splits transactions into groups without common registers. Each group comes with the names of its
/// registers. The error names the invalid transaction.
Result<std::vector<std::pair<std::string, OperationIndices>>>
independentGroupsOf(const History&, const OperationIndices&);

} // namespace lightcone::analysis::checkers
