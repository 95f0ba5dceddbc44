#include "engine/analysis/checkers/linearizability/object_history.h"
#include "engine/analysis/checkers/linearizability/search.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string_view>

namespace lightcone::analysis::checkers {

namespace {

/// Maps the values of one register to numbers.
class RegisterValues
{
public:
    int of(const Datum& datum)
    {
        if (!datum) {
            return RegisterMove::nothing;
        }
        const auto [place, added] = m_numbers.try_emplace(datum->view(), 0);
        if (added) {
            m_texts.push_back(place->first);
            place->second = static_cast<int>(m_texts.size()) - 1;
        }
        return place->second;
    }

    [[nodiscard]] Datum text(int number) const
    {
        return number == RegisterMove::nothing ? Datum()
                                               : m_texts[static_cast<std::size_t>(number)];
    }

private:
    std::map<std::string_view, int> m_numbers; ///< the history owns the strings
    std::vector<std::string_view> m_texts{{}};
};

class RegisterHistory final : public ObjectHistory
{
public:
    RegisterHistory(const History& history, const OperationIndices& places, SearchBudget& meter)
        : m_history(history)
        , m_indices(places)
        , m_budget(meter)
    {
        if (history.hasUnknownStart()) {
            m_initial = RegisterSearch::anything;
        } else if (!places.empty()) {
            const auto& first = history.operations()[places.front()];
            const auto& initial = history.initialOf(first.key);
            const bool mutex = first.action == Action::Acquire || first.action == Action::Release;
            m_initial = m_values.of(mutex && initial ? m_locked : initial);
        }
    }

    SearchOutcome findOrder(std::uint64_t place) override
    {
        return search(movesUpTo(place), m_initial);
    }

    /// Returns the values that the operation could legally have observed. Only recently written
    /// values are tried.
    std::vector<Datum> possibleValuesAt(std::size_t operation) override
    {
        const auto& culprit = m_history.operations()[operation];
        auto moves = movesUpTo(culprit.ended());
        const auto own = std::ranges::find(moves, operation, &RegisterMove::operation);
        if (own == moves.end() || own->guard != RegisterMove::Guard::Is) {
            return {};
        }
        auto asked = *own;
        const auto saw = asked.needs;
        asked.sets = RegisterMove::keeps;
        moves.erase(own);
        std::vector<Datum> could;
        for (const auto value : latest(moves)) {
            asked.needs = value;
            auto with = moves;
            with.push_back(asked);
            if (value != saw && search(std::move(with), m_initial) == SearchOutcome::Order) {
                could.push_back(m_values.text(value));
            }
        }
        std::ranges::sort(could);
        return could;
    }

    std::vector<InitialValue> findPossibleStarts() override
    {
        RegisterSearch search(movesUpTo(everything), RegisterSearch::anything, m_budget);
        if (search.run() != SearchOutcome::Order
            || search.requiredInitialValue() == RegisterMove::nothing) {
            return {};
        }
        const auto& key = m_history.operations()[m_indices.front()].key;
        return {{key.str(), m_values.text(search.requiredInitialValue())}};
    }

private:
    SearchOutcome search(std::vector<RegisterMove> moves, int initial)
    {
        RegisterSearch search(std::move(moves), initial, m_budget);
        return runSearch(search);
    }

    std::vector<RegisterMove> movesUpTo(std::uint64_t place)
    {
        std::vector<RegisterMove> moves;
        moves.reserve(m_indices.size());
        for (const auto each : m_indices) {
            const auto& operation = m_history.operations()[each];
            auto move = operation.invoked <= place ? moveOf(operation) : std::nullopt;
            if (!move) {
                continue;
            }
            move->operation = each;
            if (move->ended > place) {
                move->ended = RegisterMove::never;
                if (move->sets == RegisterMove::keeps) {
                    continue;
                }
            }
            moves.push_back(*move);
        }
        return moves;
    }

    /// Returns the operation's effect on the register, or nullopt if it has no effect.
    std::optional<RegisterMove> moveOf(const Operation& operation)
    {
        RegisterMove move;
        move.invoked = operation.invoked;
        move.ended = operation.ended();
        const auto needs = [&](int value) {
            move.guard = RegisterMove::Guard::Is;
            move.needs = value;
        };
        if (operation.ending == OperationStatus::Failed) {
            return std::nullopt;
        }
        if (operation.missed) {
            needs(m_values.of(operation.found));
            return move;
        }
        switch (operation.action) {
        case Action::Read:
            needs(m_values.of(operation.value));
            return operation.ending == OperationStatus::Ok ? std::optional(move) : std::nullopt;
        case Action::Write:
            move.sets = m_values.of(operation.value);
            return move;
        case Action::Cas:
            needs(m_values.of(operation.expected));
            move.sets = m_values.of(operation.value);
            return move;
        case Action::Delete:
            move.guard =
                operation.deleted ? RegisterMove::Guard::IsSomething : RegisterMove::Guard::Any;
            move.sets = RegisterMove::nothing;
            return move;
        case Action::Acquire:
            needs(RegisterMove::nothing);
            move.sets = m_values.of(m_locked);
            return move;
        case Action::Release:
            needs(m_values.of(m_locked));
            move.sets = RegisterMove::nothing;
            return move;
        case Action::Append:
        case Action::Transaction:
        case Action::Other:
            break;
        }
        return std::nullopt;
    }

    /// Returns up to 24 distinct values, the most recently written first. If there is room, the
    /// list also contains "no value".
    static std::vector<int> latest(std::vector<RegisterMove> moves)
    {
        constexpr std::size_t maximum = 24;
        std::ranges::sort(moves, std::ranges::greater{}, &RegisterMove::invoked);
        std::vector<int> values;
        for (const auto& move : moves) {
            if (values.size() == maximum) {
                return values;
            }
            if (move.sets != RegisterMove::keeps
                && std::ranges::find(values, move.sets) == values.end()) {
                values.push_back(move.sets);
            }
        }
        if (values.size() < maximum
            && std::ranges::find(values, RegisterMove::nothing) == values.end()) {
            values.push_back(RegisterMove::nothing);
        }
        return values;
    }

    const History& m_history;
    const OperationIndices& m_indices;
    SearchBudget& m_budget;
    const Datum m_locked{"locked"}; ///< the value of a locked mutex
    RegisterValues m_values;
    int m_initial = RegisterMove::nothing;
};

} // namespace

std::unique_ptr<ObjectHistory>
makeRegisterHistory(const History& history, const OperationIndices& places, SearchBudget& meter)
{
    return std::make_unique<RegisterHistory>(history, places, meter);
}

} // namespace lightcone::analysis::checkers
