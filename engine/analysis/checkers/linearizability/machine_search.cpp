#include "engine/analysis/checkers/linearizability/machine_search.h"

#include <algorithm>
#include <map>
#include <utility>

namespace lightcone::analysis::checkers {

MachineSearch::MachineSearch(Machine& machine, Meter& meter)
    : m_machine(machine)
    , m_meter(meter)
    , m_visited(meter.memory())
{
    const auto& spans = machine.spans();
    m_indexInClosed.resize(spans.size());
    m_twin.resize(spans.size(), none);
    m_isPerformed.resize(spans.size());
    for (std::uint32_t i = 0; i < spans.size(); ++i) {
        m_indexInClosed[i] = static_cast<std::uint32_t>(m_closed.size());
        (spans[i].isOpen() ? m_open : m_closed).push_back(i);
    }
    std::ranges::sort(m_open, {}, [&](std::uint32_t each) { return spans[each].invoked; });
    findTwins();
    m_calls = Calls(m_closed, [&](std::uint32_t each) {
        return Calls::Times(spans[each].invoked, spans[each].ended);
    });
    m_left = m_closed.size();
}

void MachineSearch::findTwins()
{
    std::map<std::pair<std::uint64_t, std::uint64_t>, std::uint32_t> last;
    for (const auto each : m_open) {
        const auto effect = m_machine.effectOf(each);
        const auto [found, isFirst] = last.try_emplace({effect.high, effect.low}, each);
        if (!isFirst) {
            m_twin[each] = std::exchange(found->second, each);
        }
    }
}

bool MachineSearch::isOpen(std::uint32_t operation) const
{
    return m_machine.spans()[operation].isOpen();
}

std::uint32_t MachineSearch::last() const
{
    return m_performed.empty() ? none : m_performed.back();
}

/// Whether the last operation, `open`, can be moved after `next` or omitted without making the
/// order worse. `open` has no end.
bool MachineSearch::canWait(std::uint32_t open, std::uint32_t next)
{
    Fingerprint without;
    Fingerprint later;
    bool canBeLater = false;
    m_machine.takeBack();
    const bool possible = m_machine.perform(next);
    if (possible) {
        without = m_machine.state();
        // If two operations without end can be exchanged, the earlier one goes first.
        if ((!isOpen(next) || next < open) && m_machine.perform(open)) {
            canBeLater = true;
            later = m_machine.state();
            m_machine.takeBack();
        }
        m_machine.takeBack();
    }
    m_machine.perform(open);
    if (!possible || !m_machine.perform(next)) {
        return false;
    }
    const auto both = m_machine.state();
    m_machine.takeBack();
    return both == without || (canBeLater && both == later);
}

/// Adds one operation to the order. Returns false and changes nothing if it cannot stand there.
bool MachineSearch::perform(std::uint32_t operation)
{
    const auto before = last();
    if ((before != none && isOpen(before) && canWait(before, operation))
        || !m_machine.perform(operation)) {
        return false;
    }
    m_performed.push_back(operation);
    m_isPerformed[operation] = true;
    m_set ^= Fingerprint::of(1, operation);
    if (!isOpen(operation)) {
        m_calls.lift(m_indexInClosed[operation]);
        --m_left;
    }
    m_meter.step();
    return true;
}

void MachineSearch::takeBack()
{
    const auto operation = last();
    m_performed.pop_back();
    m_machine.takeBack();
    m_isPerformed[operation] = false;
    m_set ^= Fingerprint::of(1, operation);
    if (!isOpen(operation)) {
        m_calls.putBack(m_indexInClosed[operation]);
        ++m_left;
    }
}

/// Performs all operations that can happen now and change nothing. Returns whether an order is
/// still possible.
bool MachineSearch::settle()
{
    if (m_machine.isHopeless()) {
        return false;
    }
    for (auto node = m_calls.first(); Calls::isCall(node);) {
        const auto each = m_closed[Calls::operationOf(node)];
        const bool done = m_machine.isPure(each) && perform(each);
        node = done ? m_calls.first() : m_calls.after(node);
    }
    return !m_machine.isHopeless();
}

/// Whether `open`, an operation without end, can affect one of the `next` operations. The
/// operations without end that were performed right before must affect the same one.
bool MachineSearch::isOfUse(std::uint32_t open, const std::vector<std::uint32_t>& next) const
{
    return std::ranges::any_of(next, [&](std::uint32_t each) {
        if (!m_machine.doMeet(open, each)) {
            return false;
        }
        for (auto i = m_performed.size(); i-- > 0 && isOpen(m_performed[i]);) {
            if (!m_machine.doMeet(m_performed[i], each)) {
                return false;
            }
        }
        return true;
    });
}

/// Lists the possible next operations, the most likely last, because choices are taken from the
/// end.
void MachineSearch::choose()
{
    const auto& spans = m_machine.spans();
    std::vector<std::uint32_t> next;
    auto node = m_calls.first();
    for (; Calls::isCall(node); node = m_calls.after(node)) {
        next.push_back(m_closed[Calls::operationOf(node)]);
    }
    const auto firstEnd = spans[m_closed[Calls::operationOf(node)]].ended;
    for (auto open = m_open.rbegin(); open != m_open.rend(); ++open) {
        const auto twin = m_twin[*open];
        if (!m_isPerformed[*open] && spans[*open].invoked < firstEnd
            && (twin == none || m_isPerformed[twin]) && isOfUse(*open, next)) {
            m_choices.push_back(*open);
        }
    }
    std::ranges::sort(next, std::ranges::greater{},
                      [&](std::uint32_t each) { return spans[each].ended; });
    m_choices.insert(m_choices.end(), next.begin(), next.end());
}

/// Whether this configuration is new. A configuration right after an operation without end is not
/// remembered, because its successors depend on the preceding operations.
bool MachineSearch::isNew()
{
    if (isOpen(last())) {
        return true;
    }
    const auto answer = m_visited.add(m_set ^ m_machine.state());
    m_full = answer == VisitedSet::Answer::Full
        || m_choices.size() * sizeof(std::uint32_t) > m_meter.memory();
    return answer != VisitedSet::Answer::Known;
}

Found MachineSearch::run()
{
    const bool possible = settle();
    if (m_left == 0) {
        return Found::Order;
    }
    if (!possible) {
        return Found::None;
    }
    m_frames.push_back({m_performed.size(), 0});
    choose();
    while (!m_frames.empty()) {
        const auto frame = m_frames.back();
        while (m_performed.size() > frame.performed) {
            takeBack();
        }
        if (m_choices.size() == frame.firstChoice) {
            m_frames.pop_back();
            continue;
        }
        const auto choice = m_choices.back();
        m_choices.pop_back();
        const bool goesOn = perform(choice) && settle();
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
            m_frames.push_back({m_performed.size(), m_choices.size()});
            choose();
        }
    }
    return Found::None;
}

std::vector<std::size_t> MachineSearch::order() const
{
    std::vector<std::size_t> order;
    order.reserve(m_performed.size());
    for (const auto performed : m_performed) {
        order.push_back(m_machine.spans()[performed].operation);
    }
    return order;
}

} // namespace lightcone::analysis::checkers
