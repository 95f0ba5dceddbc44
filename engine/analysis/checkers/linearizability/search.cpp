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

Search::Search(std::vector<Move> moves, int initial, Meter& meter)
    : m_held(initial)
    , m_left(0)
    , m_visited(meter.memory())
    , m_meter(meter)
{
    sort(std::move(moves));
    m_calls =
        Calls(m_closed, [](const Move& move) { return Calls::Times(move.invoked, move.ended); });
    m_left = m_closed.size();
}

void Search::sort(std::vector<Move> moves)
{
    std::ranges::sort(moves, {},
                      [](const Move& move) { return std::tuple(move.invoked, move.operation); });
    int maximum = std::max(0, m_held);
    for (const auto& move : moves) {
        maximum = std::max({maximum, move.needs, move.sets});
    }
    const auto values = static_cast<std::size_t>(maximum) + 1;
    m_readers.resize(values);
    m_setters.resize(values);
    m_neededByOpen.resize(values);
    m_closed.reserve(static_cast<std::size_t>(
        std::ranges::count_if(moves, [](const Move& move) { return move.ended != Move::never; })));
    std::map<std::tuple<Move::Guard, int, int>, std::int32_t> known;
    for (const auto& move : moves) {
        if (move.sets != Move::keeps) {
            ++m_setters[static_cast<std::size_t>(move.sets)];
        }
        m_blindMatters = m_blindMatters || move.guard == Move::Guard::IsSomething;
        const bool needs = move.guard == Move::Guard::Is;
        if (move.ended != Move::never) {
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
    m_minded.resize(m_classes.size());
}

const Move& Search::moveOf(Choice choice) const
{
    return choice.ofClass < 0 ? m_closed[choice.move] : m_open[choice.move];
}

bool Search::legal(const Move& move, int held)
{
    switch (move.guard) {
    case Move::Guard::Any:
        return true;
    case Move::Guard::Is:
        return held == move.needs || held == anything;
    case Move::Guard::IsSomething:
        return held != Move::nothing;
    }
    return false;
}

/// Whether no remaining move needs this value.
bool Search::isUnseen(int value) const
{
    const auto place = static_cast<std::size_t>(value);
    return value >= 0 && !m_blindMatters && m_readers[place] == 0 && !m_neededByOpen[place];
}

bool Search::isBlind(const Move& move) const
{
    return move.guard == Move::Guard::Any && isUnseen(move.sets);
}

std::uint32_t& Search::usedOf(std::int32_t ofClass)
{
    return m_used[static_cast<std::size_t>(ofClass)];
}

/// Records how many moves of a class are in the order. The count is ignored once no remaining move
/// needs their value.
void Search::mind(std::int32_t ofClass)
{
    const auto place = static_cast<std::size_t>(ofClass);
    const auto used = isUnseen(m_classes[place].move.sets) ? 0 : m_used[place];
    if (m_minded[place] != used) {
        const auto part = [&](std::uint32_t count) {
            return count == 0 ? Fingerprint() : Fingerprint::of(Classes + place, count);
        };
        m_configuration ^= part(m_minded[place]) ^ part(used);
        m_minded[place] = used;
    }
}

void Search::changeReaders(const Move& move, int by)
{
    if (move.guard != Move::Guard::Is) {
        return;
    }
    auto& readers = m_readers[static_cast<std::size_t>(move.needs)];
    const auto before = readers;
    readers += static_cast<std::uint32_t>(by);
    if (before == 0 || readers == 0) {
        const auto [from, to] = m_classesBySet.equal_range(move.needs);
        for (auto place = from; place != to; ++place) {
            mind(place->second);
        }
    }
}

bool Search::isAvailable(std::int32_t ofClass, std::uint64_t before) const
{
    const auto& moves = m_classes[static_cast<std::size_t>(ofClass)].moves;
    const auto used = m_used[static_cast<std::size_t>(ofClass)];
    return used < moves.size() && m_open[moves[used]].invoked < before;
}

/// Before a write, also makes the writes whose values are never read. Their position does not
/// matter, so the search need not branch on them.
bool Search::make(Choice choice)
{
    const auto& move = moveOf(choice);
    const auto before = m_held;
    const auto made = m_made.size();
    if (move.guard != Move::Guard::Any || move.sets == Move::keeps || m_owed != none) {
        return makeOne(choice);
    }
    if (!bundleBlind(choice) || !makeOne(choice)) {
        return false;
    }
    if (choice.ofClass >= 0) {
        m_owed = m_made.size() == made + 1 ? before : unseen;
    }
    return true;
}

bool Search::bundleBlind(Choice but)
{
    for (auto node = m_calls.first(); Calls::isCall(node);) {
        const auto each = Calls::operationOf(node);
        if ((but.ofClass < 0 && each == but.move) || !isBlind(m_closed[each])) {
            node = m_calls.after(node);
            continue;
        }
        if (!makeOne({each, -1})) {
            return false;
        }
        node = m_calls.first();
    }
    return true;
}

/// Adds one move to the order. Returns false if that cannot lead to an order; the move must be
/// taken back in any case.
bool Search::makeOne(Choice choice)
{
    const auto& move = moveOf(choice);
    if (!legal(move, m_held) || (m_owed != none && legal(move, m_owed))) {
        return false;
    }
    m_made.push_back({choice.move, choice.ofClass, m_held, m_owed});
    if (choice.ofClass < 0) {
        m_calls.lift(choice.move);
        m_configuration ^= Fingerprint::of(Closed, choice.move);
        --m_left;
        changeReaders(move, -1);
    } else {
        ++usedOf(choice.ofClass);
        mind(choice.ofClass);
    }
    auto next = m_held;
    if (move.sets != Move::keeps) {
        --m_setters[static_cast<std::size_t>(move.sets)];
        next = move.sets;
    } else if (move.guard == Move::Guard::Is) {
        next = move.needs;
    }
    const auto held = static_cast<std::size_t>(m_held);
    const bool loses = m_held >= 0 && next != m_held && m_readers[held] > 0 && m_setters[held] == 0;
    m_owed = choice.ofClass < 0 ? none : m_held;
    m_held = next;
    return m_meter.step() && !loses;
}

void Search::takeBack(std::size_t made)
{
    while (m_made.size() > made) {
        const auto last = m_made.back();
        m_made.pop_back();
        const auto& move = moveOf({last.move, last.ofClass});
        if (last.ofClass < 0) {
            m_calls.putBack(last.move);
            m_configuration ^= Fingerprint::of(Closed, last.move);
            ++m_left;
            changeReaders(move, 1);
        } else {
            --usedOf(last.ofClass);
            mind(last.ofClass);
        }
        if (move.sets != Move::keeps) {
            ++m_setters[static_cast<std::size_t>(move.sets)];
        }
        m_held = last.held;
        m_owed = last.owed;
    }
}

/// Makes all moves that can happen now and change nothing. Returns false if the limit is reached.
bool Search::settle()
{
    for (auto node = m_calls.first(); Calls::isCall(node);) {
        const auto each = Calls::operationOf(node);
        const auto& move = m_closed[each];
        const bool same = move.sets == Move::keeps || move.sets == move.needs;
        if (move.guard != Move::Guard::Is || !same || m_held != move.needs) {
            node = m_calls.after(node);
            continue;
        }
        if (!makeOne({each, -1})) {
            return false;
        }
        node = m_calls.first();
    }
    return true;
}

/// Lists the possible next moves, the most likely last, because choices are taken from the end.
void Search::choose()
{
    std::vector<std::uint32_t> candidates;
    auto node = m_calls.first();
    for (; Calls::isCall(node); node = m_calls.after(node)) {
        candidates.push_back(Calls::operationOf(node));
    }
    const auto firstToEnd = Calls::operationOf(node);
    const auto& first = m_closed[firstToEnd];
    const auto begin = static_cast<std::ptrdiff_t>(m_choices.size());
    for (const auto each : candidates) {
        const auto& move = m_closed[each];
        const bool mayWait = each != firstToEnd && isBlind(move);
        if (!mayWait && legal(move, m_held) && (m_owed == none || !legal(move, m_owed))) {
            m_choices.push_back({each, -1});
        }
    }
    chooseOpen(first, candidates);
    const bool stuck = first.guard == Move::Guard::Is && !legal(first, m_held);
    const auto rank = [&](const Choice& choice) {
        const auto& move = moveOf(choice);
        const bool helps = stuck && move.sets == first.needs;
        const bool isFirst = choice.ofClass < 0 && choice.move == firstToEnd;
        const int kind = isFirst ? 0 : (helps ? 1 : 3) + (choice.ofClass < 0 ? 0 : 1);
        return std::tuple(kind, move.ended, move.invoked);
    };
    std::ranges::sort(m_choices.begin() + begin, m_choices.end(), std::ranges::greater{}, rank);
}

/// The moves without end that lead to a value which a candidate needs, directly or through others.
void Search::chooseOpen(const Move& first, const std::vector<std::uint32_t>& candidates)
{
    if (m_classes.empty() || m_held == anything) {
        return;
    }
    std::vector<int> needed;
    std::set<int> seen;
    const bool hides = m_owed == none && std::ranges::any_of(candidates, [&](std::uint32_t each) {
                           return isBlind(m_closed[each]);
                       });
    // Writing the current value again is only useful to hide another write.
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
        if (move.guard == Move::Guard::Is) {
            need(move.needs);
        } else if (move.guard == Move::Guard::IsSomething && m_held == Move::nothing) {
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
            const bool idle = value == m_held && known.move.guard != Move::Guard::Any;
            if (!isAvailable(place->second, first.ended)) {
                continue;
            }
            const bool may = legal(known.move, m_held);
            if (known.move.guard == Move::Guard::Is && (!may || hides)) {
                need(known.move.needs);
            }
            if (may && !idle && (m_owed == none || !legal(known.move, m_owed))) {
                m_choices.push_back({known.moves[usedOf(place->second)], place->second});
            }
        }
    }
}

/// Whether this configuration is new.
bool Search::isNew()
{
    const auto held = static_cast<std::uint32_t>(isUnseen(m_held) ? unseen : m_held);
    const auto owed = static_cast<std::uint32_t>(m_owed);
    const auto both = std::uint64_t{held} << 32U | owed;
    const auto answer = m_visited.add(m_configuration ^ Fingerprint::of(Held, both));
    m_full = m_full || answer == VisitedSet::Answer::Full
        || m_choices.size() * sizeof(Choice) > m_meter.memory();
    return answer != VisitedSet::Answer::Known;
}

Found Search::run()
{
    if (!settle()) {
        return Found::GaveUp;
    }
    if (m_left == 0) {
        return Found::Order;
    }
    m_frames.push_back({m_made.size(), 0});
    choose();
    while (!m_frames.empty()) {
        const auto frame = m_frames.back();
        takeBack(frame.made);
        if (m_choices.size() == frame.firstChoice) {
            m_frames.pop_back();
            continue;
        }
        const auto choice = m_choices.back();
        m_choices.pop_back();
        const bool goesOn = make(choice) && settle();
        if (m_meter.exhausted()) {
            return Found::GaveUp;
        }
        if (goesOn && m_left == 0) {
            return Found::Order;
        }
        const bool isFirst = goesOn && isNew();
        if (m_full) {
            m_meter.lackMemory();
            return Found::GaveUp;
        }
        if (isFirst) {
            m_frames.push_back({m_made.size(), m_choices.size()});
            choose();
        }
    }
    return Found::None;
}

std::vector<std::size_t> Search::order() const
{
    std::vector<std::size_t> order;
    order.reserve(m_made.size());
    for (const auto& made : m_made) {
        order.push_back(moveOf({made.move, made.ofClass}).operation);
    }
    return order;
}

int Search::begins() const
{
    for (const auto& made : m_made) {
        const auto& move = moveOf({made.move, made.ofClass});
        if (move.guard == Move::Guard::Is) {
            return move.needs;
        }
        if (move.sets != Move::keeps) {
            break;
        }
    }
    return Move::nothing;
}

} // namespace lightcone::analysis::checkers
