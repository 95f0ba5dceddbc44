#include "engine/analysis/checkers/linearizability/search.h"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

namespace lightcone::analysis::checkers {

namespace {

/// The kinds of parts in a configuration's fingerprint; see Fingerprint::of().
enum ConfigurationPart : std::uint64_t { Closed, Held, Classes };

} // namespace

RegisterSearch::RegisterSearch(std::vector<RegisterMove> moves, int initial, SearchBudget& meter)
    : m_held(initial)
    , m_left(0)
    , m_visited(meter.memoryLimit())
    , m_budget(meter)
{
    classifyMoves(std::move(moves));
    m_calls = CallList(m_closed, [](const RegisterMove& move) {
        return CallList::Times(move.invoked, move.ended);
    });
    m_left = m_closed.size();
}

void RegisterSearch::classifyMoves(std::vector<RegisterMove> moves)
{
    std::ranges::sort(moves, {}, [](const RegisterMove& move) {
        return std::tuple(move.invoked, move.operation);
    });
    int maximum = std::max(0, m_held);
    for (const auto& move : moves) {
        maximum = std::max({maximum, move.needs, move.sets});
    }
    const auto values = static_cast<std::size_t>(maximum) + 1;
    m_readers.resize(values);
    m_setters.resize(values);
    m_neededByOpen.resize(values);
    m_closed.reserve(static_cast<std::size_t>(std::ranges::count_if(
        moves, [](const RegisterMove& move) { return move.ended != RegisterMove::never; })));
    std::map<std::tuple<RegisterMove::Guard, int, int>, std::int32_t> known;
    for (const auto& move : moves) {
        if (move.sets != RegisterMove::keeps) {
            ++m_setters[static_cast<std::size_t>(move.sets)];
        }
        m_blindMatters = m_blindMatters || move.guard == RegisterMove::Guard::IsSomething;
        const bool needs = move.guard == RegisterMove::Guard::Is;
        if (move.ended != RegisterMove::never) {
            m_readers[static_cast<std::size_t>(move.needs)] += needs ? 1 : 0;
            m_closed.push_back(move);
            continue;
        }
        if (needs) {
            m_neededByOpen[static_cast<std::size_t>(move.needs)] = true;
        }
        const auto [place, added] = known.try_emplace({move.guard, move.needs, move.sets},
                                                      static_cast<std::int32_t>(m_classes.size()));
        if (added) {
            m_classes.push_back({move, {}});
            m_classesBySet.emplace(move.sets, place->second);
        }
        m_classes[static_cast<std::size_t>(place->second)].moves.push_back(
            static_cast<std::uint32_t>(m_open.size()));
        m_open.push_back(move);
    }
    m_used.resize(m_classes.size());
    m_fingerprinted.resize(m_classes.size());
}

const RegisterMove& RegisterSearch::moveOf(Choice choice) const
{
    return choice.ofClass < 0 ? m_closed[choice.move] : m_open[choice.move];
}

bool RegisterSearch::legal(const RegisterMove& move, int held)
{
    switch (move.guard) {
    case RegisterMove::Guard::Any:
        return true;
    case RegisterMove::Guard::Is:
        return held == move.needs || held == anything;
    case RegisterMove::Guard::IsSomething:
        return held != RegisterMove::nothing;
    }
    return false;
}

/// Returns whether no remaining move depends on this value.
bool RegisterSearch::isNeverRead(int value) const
{
    const auto place = static_cast<std::size_t>(value);
    return value >= 0 && !m_blindMatters && m_readers[place] == 0 && !m_neededByOpen[place];
}

bool RegisterSearch::isUnreadWrite(const RegisterMove& move) const
{
    return move.guard == RegisterMove::Guard::Any && isNeverRead(move.sets);
}

std::uint32_t& RegisterSearch::usedOf(std::int32_t ofClass)
{
    return m_used[static_cast<std::size_t>(ofClass)];
}

/// Updates the fingerprint with the number of a class's moves that are in the order. That number is
/// ignored once no remaining move needs the value that the class writes.
void RegisterSearch::fingerprintClass(std::int32_t ofClass)
{
    const auto place = static_cast<std::size_t>(ofClass);
    const auto used = isNeverRead(m_classes[place].move.sets) ? 0 : m_used[place];
    if (m_fingerprinted[place] != used) {
        const auto part = [&](std::uint32_t count) {
            return count == 0 ? Fingerprint() : Fingerprint::of(Classes + place, count);
        };
        m_configuration ^= part(m_fingerprinted[place]) ^ part(used);
        m_fingerprinted[place] = used;
    }
}

void RegisterSearch::changeReaders(const RegisterMove& move, int by)
{
    if (move.guard != RegisterMove::Guard::Is) {
        return;
    }
    auto& readers = m_readers[static_cast<std::size_t>(move.needs)];
    const auto before = readers;
    readers += static_cast<std::uint32_t>(by);
    if (before == 0 || readers == 0) {
        const auto [from, to] = m_classesBySet.equal_range(move.needs);
        for (auto place = from; place != to; ++place) {
            fingerprintClass(place->second);
        }
    }
}

bool RegisterSearch::isAvailable(std::int32_t ofClass, std::uint64_t before) const
{
    const auto& moves = m_classes[static_cast<std::size_t>(ofClass)].moves;
    const auto used = m_used[static_cast<std::size_t>(ofClass)];
    return used < moves.size() && m_open[moves[used]].invoked < before;
}

/// Applies the chosen move. Before a write, first applies the available writes whose values are
/// never read. Their position does not matter, so the search need not branch on them.
bool RegisterSearch::applyChoice(Choice choice)
{
    const auto& move = moveOf(choice);
    const auto before = m_held;
    const auto made = m_made.size();
    if (move.guard != RegisterMove::Guard::Any || move.sets == RegisterMove::keeps
        || m_owed != none) {
        return applyMove(choice);
    }
    if (!applyUnreadWrites(choice) || !applyMove(choice)) {
        return false;
    }
    if (choice.ofClass >= 0) {
        m_owed = m_made.size() == made + 1 ? before : unseen;
    }
    return true;
}

bool RegisterSearch::applyUnreadWrites(Choice but)
{
    for (auto node = m_calls.first(); CallList::isCall(node);) {
        const auto each = CallList::operationOf(node);
        if ((but.ofClass < 0 && each == but.move) || !isUnreadWrite(m_closed[each])) {
            node = m_calls.after(node);
            continue;
        }
        if (!applyMove({each, -1})) {
            return false;
        }
        node = m_calls.first();
    }
    return true;
}

/// Appends one move to the order. Returns false if that cannot lead to a linearization. Even then
/// the move may have been appended, so the caller must backtrack with undoTo().
bool RegisterSearch::applyMove(Choice choice)
{
    const auto& move = moveOf(choice);
    if (!legal(move, m_held) || (m_owed != none && legal(move, m_owed))) {
        return false;
    }
    m_made.push_back({choice.move, choice.ofClass, m_held, m_owed});
    if (choice.ofClass < 0) {
        m_calls.remove(choice.move);
        m_configuration ^= Fingerprint::of(Closed, choice.move);
        --m_left;
        changeReaders(move, -1);
    } else {
        ++usedOf(choice.ofClass);
        fingerprintClass(choice.ofClass);
    }
    auto next = m_held;
    if (move.sets != RegisterMove::keeps) {
        --m_setters[static_cast<std::size_t>(move.sets)];
        next = move.sets;
    } else if (move.guard == RegisterMove::Guard::Is) {
        next = move.needs;
    }
    const auto held = static_cast<std::size_t>(m_held);
    const bool loses = m_held >= 0 && next != m_held && m_readers[held] > 0 && m_setters[held] == 0;
    m_owed = choice.ofClass < 0 ? none : m_held;
    m_held = next;
    return m_budget.step() && !loses;
}

void RegisterSearch::undoTo(std::size_t made)
{
    while (m_made.size() > made) {
        const auto last = m_made.back();
        m_made.pop_back();
        const auto& move = moveOf({last.move, last.ofClass});
        if (last.ofClass < 0) {
            m_calls.restore(last.move);
            m_configuration ^= Fingerprint::of(Closed, last.move);
            ++m_left;
            changeReaders(move, 1);
        } else {
            --usedOf(last.ofClass);
            fingerprintClass(last.ofClass);
        }
        if (move.sets != RegisterMove::keeps) {
            ++m_setters[static_cast<std::size_t>(move.sets)];
        }
        m_held = last.held;
        m_owed = last.owed;
    }
}

/// Applies all moves that can happen now and leave the register unchanged, such as reads. Returns
/// false if the search limit is reached.
bool RegisterSearch::applyPureMoves()
{
    for (auto node = m_calls.first(); CallList::isCall(node);) {
        const auto each = CallList::operationOf(node);
        const auto& move = m_closed[each];
        const bool same = move.sets == RegisterMove::keeps || move.sets == move.needs;
        if (move.guard != RegisterMove::Guard::Is || !same || m_held != move.needs) {
            node = m_calls.after(node);
            continue;
        }
        if (!applyMove({each, -1})) {
            return false;
        }
        node = m_calls.first();
    }
    return true;
}

/// Pushes the moves that can come next onto the stack of choices. The most promising move is pushed
/// last, so it is tried first.
void RegisterSearch::collectChoices()
{
    std::vector<std::uint32_t> candidates;
    auto node = m_calls.first();
    for (; CallList::isCall(node); node = m_calls.after(node)) {
        candidates.push_back(CallList::operationOf(node));
    }
    const auto firstToEnd = CallList::operationOf(node);
    const auto& first = m_closed[firstToEnd];
    const auto begin = static_cast<std::ptrdiff_t>(m_choices.size());
    for (const auto each : candidates) {
        const auto& move = m_closed[each];
        const bool mayWait = each != firstToEnd && isUnreadWrite(move);
        if (!mayWait && legal(move, m_held) && (m_owed == none || !legal(move, m_owed))) {
            m_choices.push_back({each, -1});
        }
    }
    collectOpenChoices(first, candidates);
    const bool stuck = first.guard == RegisterMove::Guard::Is && !legal(first, m_held);
    const auto rank = [&](const Choice& choice) {
        const auto& move = moveOf(choice);
        const bool helps = stuck && move.sets == first.needs;
        const bool isFirst = choice.ofClass < 0 && choice.move == firstToEnd;
        const int kind = isFirst ? 0 : (helps ? 1 : 3) + (choice.ofClass < 0 ? 0 : 1);
        return std::tuple(kind, move.ended, move.invoked);
    };
    std::ranges::sort(m_choices.begin() + begin, m_choices.end(), std::ranges::greater{}, rank);
}

/// Adds the incomplete moves that produce a value which a candidate needs, either directly or
/// through a chain of other incomplete moves.
void RegisterSearch::collectOpenChoices(const RegisterMove& first,
                                        const std::vector<std::uint32_t>& candidates)
{
    if (m_classes.empty() || m_held == anything) {
        return;
    }
    std::vector<int> needed;
    std::set<int> seen;
    const bool hides = m_owed == none && std::ranges::any_of(candidates, [&](std::uint32_t each) {
                           return isUnreadWrite(m_closed[each]);
                       });
    // Writing the current value again is only useful for overwriting a write that nobody reads.
    if (!hides) {
        seen.insert(m_held);
    }
    const auto need = [&](int value) {
        if (seen.insert(value).second) {
            needed.push_back(value);
        }
    };
    for (const auto each : candidates) {
        const auto& move = m_closed[each];
        if (move.guard == RegisterMove::Guard::Is) {
            need(move.needs);
        } else if (move.guard == RegisterMove::Guard::IsSomething
                   && m_held == RegisterMove::nothing) {
            for (const auto& known : m_classes) {
                need(known.move.sets);
            }
        }
    }
    while (!needed.empty()) {
        const auto value = needed.back();
        needed.pop_back();
        const auto [from, to] = m_classesBySet.equal_range(value);
        for (auto place = from; place != to; ++place) {
            const auto& known = m_classes[static_cast<std::size_t>(place->second)];
            const bool idle = value == m_held && known.move.guard != RegisterMove::Guard::Any;
            if (!isAvailable(place->second, first.ended)) {
                continue;
            }
            const bool may = legal(known.move, m_held);
            if (known.move.guard == RegisterMove::Guard::Is && (!may || hides)) {
                need(known.move.needs);
            }
            if (may && !idle && (m_owed == none || !legal(known.move, m_owed))) {
                m_choices.push_back({known.moves[usedOf(place->second)], place->second});
            }
        }
    }
}

/// Records the current configuration, and returns whether it is new.
bool RegisterSearch::markVisited()
{
    const auto held = static_cast<std::uint32_t>(isNeverRead(m_held) ? unseen : m_held);
    const auto owed = static_cast<std::uint32_t>(m_owed);
    const auto both = std::uint64_t{held} << 32U | owed;
    const auto answer = m_visited.add(m_configuration ^ Fingerprint::of(Held, both));
    m_full = m_full || answer == VisitedSet::AddResult::Full
        || m_choices.size() * sizeof(Choice) > m_budget.memoryLimit();
    return answer != VisitedSet::AddResult::Known;
}

SearchOutcome RegisterSearch::run()
{
    if (!applyPureMoves()) {
        return SearchOutcome::LimitReached;
    }
    if (m_left == 0) {
        return SearchOutcome::Order;
    }
    m_frames.push_back({m_made.size(), 0});
    collectChoices();
    while (!m_frames.empty()) {
        const auto frame = m_frames.back();
        undoTo(frame.made);
        if (m_choices.size() == frame.firstChoice) {
            m_frames.pop_back();
            continue;
        }
        const auto choice = m_choices.back();
        m_choices.pop_back();
        const bool goesOn = applyChoice(choice) && applyPureMoves();
        if (m_budget.exhausted()) {
            return SearchOutcome::LimitReached;
        }
        if (goesOn && m_left == 0) {
            return SearchOutcome::Order;
        }
        const bool isFirst = goesOn && markVisited();
        if (m_full) {
            m_budget.setOutOfMemory();
            return SearchOutcome::LimitReached;
        }
        if (isFirst) {
            m_frames.push_back({m_made.size(), m_choices.size()});
            collectChoices();
        }
    }
    return SearchOutcome::None;
}

std::vector<std::size_t> RegisterSearch::order() const
{
    std::vector<std::size_t> order;
    order.reserve(m_made.size());
    for (const auto& made : m_made) {
        order.push_back(moveOf({made.move, made.ofClass}).operation);
    }
    return order;
}

int RegisterSearch::requiredInitialValue() const
{
    for (const auto& made : m_made) {
        const auto& move = moveOf({made.move, made.ofClass});
        if (move.guard == RegisterMove::Guard::Is) {
            return move.needs;
        }
        if (move.sets != RegisterMove::keeps) {
            break;
        }
    }
    return RegisterMove::nothing;
}

} // namespace lightcone::analysis::checkers
