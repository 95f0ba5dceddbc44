#include "engine/analysis/checkers/linearizability/search.h"
#include "engine/analysis/checkers/linearizability/subject.h"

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
            return Move::nothing;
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
        return number == Move::nothing ? Datum() : m_texts[static_cast<std::size_t>(number)];
    }

private:
    std::map<std::string_view, int> m_numbers; ///< the texts belong to the history
    std::vector<std::string_view> m_texts{{}};
};

class RegisterSubject final : public Subject
{
public:
    RegisterSubject(const History& history, const OperationIndices& places, Meter& meter)
        : m_history(history)
        , m_indices(places)
        , m_meter(meter)
    {
        if (history.beganBefore()) {
            m_initial = Search::anything;
        } else if (!places.empty()) {
            const auto& first = history.operations()[places.front()];
            const auto& initial = history.initialOf(first.key);
            const bool mutex = first.action == Action::Acquire || first.action == Action::Release;
            m_initial = m_values.of(mutex && initial ? m_locked : initial);
        }
    }

    Found findOrder(std::uint64_t place) override { return search(movesUpTo(place), m_initial); }

    /// Tries the values that were written recently.
    std::vector<Datum> couldHold(std::size_t operation) override
    {
        const auto& culprit = m_history.operations()[operation];
        auto moves = movesUpTo(culprit.ended());
        const auto own = std::ranges::find(moves, operation, &Move::operation);
        if (own == moves.end() || own->guard != Move::Guard::Is) {
            return {};
        }
        auto asked = *own;
        const auto saw = asked.needs;
        asked.sets = Move::keeps;
        moves.erase(own);
        std::vector<Datum> could;
        for (const auto value : latest(moves)) {
            asked.needs = value;
            auto with = moves;
            with.push_back(asked);
            if (value != saw && search(std::move(with), m_initial) == Found::Order) {
                could.push_back(m_values.text(value));
            }
        }
        std::ranges::sort(could);
        return could;
    }

    std::vector<Start> couldStart() override
    {
        Search search(movesUpTo(everything), Search::anything, m_meter);
        if (search.run() != Found::Order || search.begins() == Move::nothing) {
            return {};
        }
        const auto& key = m_history.operations()[m_indices.front()].key;
        return {{key.str(), m_values.text(search.begins())}};
    }

private:
    Found search(std::vector<Move> moves, int initial)
    {
        Search search(std::move(moves), initial, m_meter);
        return keepOrderOf(search);
    }

    std::vector<Move> movesUpTo(std::uint64_t place)
    {
        std::vector<Move> moves;
        moves.reserve(m_indices.size());
        for (const auto each : m_indices) {
            const auto& operation = m_history.operations()[each];
            auto move = operation.invoked <= place ? moveOf(operation) : std::nullopt;
            if (!move) {
                continue;
            }
            move->operation = each;
            if (move->ended > place) {
                move->ended = Move::never;
                if (move->sets == Move::keeps) {
                    continue;
                }
            }
            moves.push_back(*move);
        }
        return moves;
    }

    /// The effect of an operation on the register; nothing if it has none.
    std::optional<Move> moveOf(const Operation& operation)
    {
        Move move;
        move.invoked = operation.invoked;
        move.ended = operation.ended();
        const auto needs = [&](int value) {
            move.guard = Move::Guard::Is;
            move.needs = value;
        };
        if (operation.ending == Ending::Failed) {
            return std::nullopt;
        }
        if (operation.missed) {
            needs(m_values.of(operation.found));
            return move;
        }
        switch (operation.action) {
        case Action::Read:
            needs(m_values.of(operation.value));
            return operation.ending == Ending::Ok ? std::optional(move) : std::nullopt;
        case Action::Write:
            move.sets = m_values.of(operation.value);
            return move;
        case Action::Cas:
            needs(m_values.of(operation.expected));
            move.sets = m_values.of(operation.value);
            return move;
        case Action::Delete:
            move.guard = operation.deleted ? Move::Guard::IsSomething : Move::Guard::Any;
            move.sets = Move::nothing;
            return move;
        case Action::Acquire:
            needs(Move::nothing);
            move.sets = m_values.of(m_locked);
            return move;
        case Action::Release:
            needs(m_values.of(m_locked));
            move.sets = Move::nothing;
            return move;
        case Action::Append:
        case Action::Transaction:
        case Action::Other:
            break;
        }
        return std::nullopt;
    }

    /// The most recently written values, each once, and absence.
    static std::vector<int> latest(std::vector<Move> moves)
    {
        constexpr std::size_t maximum = 24;
        std::ranges::sort(moves, std::ranges::greater{}, &Move::invoked);
        std::vector<int> values;
        for (const auto& move : moves) {
            if (values.size() == maximum) {
                return values;
            }
            if (move.sets != Move::keeps && std::ranges::find(values, move.sets) == values.end()) {
                values.push_back(move.sets);
            }
        }
        if (values.size() < maximum && std::ranges::find(values, Move::nothing) == values.end()) {
            values.push_back(Move::nothing);
        }
        return values;
    }

    const History& m_history;
    const OperationIndices& m_indices;
    Meter& m_meter;
    const Datum m_locked{"locked"}; ///< the value of a locked mutex
    RegisterValues m_values;
    int m_initial = Move::nothing;
};

} // namespace

std::unique_ptr<Subject> registerSubject(const History& history, const OperationIndices& places, Meter& meter)
{
    return std::make_unique<RegisterSubject>(history, places, meter);
}

} // namespace lightcone::analysis::checkers
