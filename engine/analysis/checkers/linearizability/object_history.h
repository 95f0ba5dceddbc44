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

/// An initial value: a key and its value.
using InitialValue = std::pair<std::string, Datum>;

/// The operations on one object that is judged alone, and the search for their order.
class ObjectHistory
{
public:
    ObjectHistory() = default;
    ObjectHistory(const ObjectHistory&) = delete;
    ObjectHistory& operator=(const ObjectHistory&) = delete;
    virtual ~ObjectHistory() = default;

    /// Searches an order that explains the answers up to that position of the history. Operations
    /// that were running there count as unknown, except those that failed later.
    virtual SearchOutcome findOrder(std::uint64_t place) = 0;

    /// The result of look(), as indexes in the history's operations.
    [[nodiscard]] const std::vector<std::size_t>& order() const { return m_order; }

    /// The values that the object could have had at the end of that operation, as far as they were
    /// searched. Changes order().
    virtual std::vector<Datum> possibleValuesAt(std::size_t operation) = 0;

    /// The initial value of the object that would explain everything; nothing if there is none.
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

/// The indexes of one object's operations in its history, which must outlive the subject.
using OperationIndices = std::vector<std::uint32_t>;

/// A register: read, write, compare-and-set, delete. A mutex is a register that is locked or empty.
std::unique_ptr<ObjectHistory> makeRegisterHistory(const History&, const OperationIndices&,
                                                   SearchBudget&);

/// A text or a list with append. The error names the operation whose value is neither.
Result<std::unique_ptr<ObjectHistory>> makeTextHistory(const History&, const OperationIndices&,
                                                       SearchBudget&);

/// Transactions on registers.
std::unique_ptr<ObjectHistory> makeMultiRegisterHistory(const History&, const OperationIndices&,
                                                        SearchBudget&);

/// Splits transactions into groups without common registers. Each group comes with the names of its
/// registers. The error names the invalid transaction.
Result<std::vector<std::pair<std::string, OperationIndices>>>
independentGroupsOf(const History&, const OperationIndices&);

} // namespace lightcone::analysis::checkers
