#include "engine/analysis/checkers/linearizability/machine_search.h"

#include <algorithm>
#include <map>
#include <utility>

namespace lightcone::analysis::checkers {

MachineSearch::MachineSearch(SequentialMachine& machine, SearchBudget& meter)
    : m_machine(machine)
    , m_budget(meter)
    , m_visited(meter.memoryLimit())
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
    findEquivalentOperations();
    m_calls = CallList(m_closed, [&](std::uint32_t each) {
        return CallList::Times(spans[each].invoked, spans[each].ended);
    });
    m_left = m_closed.size();
}

void MachineSearch::findEquivalentOperations()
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

/// Returns whether `open`, the last operation of the order, could instead follow `next` or be
/// omitted, with the same resulting state. `open` is an operation that never completed.
bool MachineSearch::canWait(std::uint32_t open, std::uint32_t next)
{
    Fingerprint without;
    Fingerprint later;
    bool canBeLater = false;
    m_machine.undo();
    const bool possible = m_machine.perform(next);
    if (possible) {
        without = m_machine.state();
        // If two incomplete operations commute, only the order with the earlier one first is tried.
        if ((!isOpen(next) || next < open) && m_machine.perform(open)) {
            canBeLater = true;
            later = m_machine.state();
            m_machine.undo();
        }
        m_machine.undo();
    }
    m_machine.perform(open);
    if (!possible || !m_machine.perform(next)) {
        return false;
    }
    const auto both = m_machine.state();
    m_machine.undo();
    return both == without || (canBeLater && both == later);
}

/// Appends an operation to the order. Returns false and changes nothing if the operation is illegal
/// there, or if that order is redundant (see canWait()).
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
        m_calls.remove(m_indexInClosed[operation]);
        --m_left;
    }
    m_budget.step();
    return true;
}

void MachineSearch::undo()
{
    const auto operation = last();
    m_performed.pop_back();
    m_machine.undo();
    m_isPerformed[operation] = false;
    m_set ^= Fingerprint::of(1, operation);
    if (!isOpen(operation)) {
        m_calls.restore(m_indexInClosed[operation]);
        ++m_left;
    }
}

/// Performs all operations that can happen now and leave the state unchanged, such as reads.
/// Returns whether a linearization is still possible.
bool MachineSearch::performPureOperations()
{
    if (m_machine.isDeadEnd()) {
        return false;
    }
    for (auto node = m_calls.first(); CallList::isCall(node);) {
        const auto each = m_closed[CallList::operationOf(node)];
        const bool done = m_machine.isPure(each) && perform(each);
        node = done ? m_calls.first() : m_calls.after(node);
    }
    return !m_machine.isDeadEnd();
}

/// Returns whether the incomplete operation `open` can affect one of the `next` operations. Any
/// incomplete operations at the end of the current order must also affect that operation.
bool MachineSearch::canAffectNext(std::uint32_t open, const std::vector<std::uint32_t>& next) const
{
    return std::ranges::any_of(next, [&](std::uint32_t each) {
        if (!m_machine.conflicts(open, each)) {
            return false;
        }
        for (auto i = m_performed.size(); i-- > 0 && isOpen(m_performed[i]);) {
            if (!m_machine.conflicts(m_performed[i], each)) {
                return false;
            }
        }
        return true;
    });
}

/// Pushes the operations that can come next onto the stack of choices. The most promising operation
/// is pushed last, so it is tried first.
void MachineSearch::collectChoices()
{
    const auto& spans = m_machine.spans();
    std::vector<std::uint32_t> next;
    auto node = m_calls.first();
    for (; CallList::isCall(node); node = m_calls.after(node)) {
        next.push_back(m_closed[CallList::operationOf(node)]);
    }
    const auto firstEnd = spans[m_closed[CallList::operationOf(node)]].ended;
    for (auto open = m_open.rbegin(); open != m_open.rend(); ++open) {
        const auto twin = m_twin[*open];
        if (!m_isPerformed[*open] && spans[*open].invoked < firstEnd
            && (twin == none || m_isPerformed[twin]) && canAffectNext(*open, next)) {
            m_choices.push_back(*open);
        }
    }
    std::ranges::sort(next, std::ranges::greater{},
                      [&](std::uint32_t each) { return spans[each].ended; });
    m_choices.insert(m_choices.end(), next.begin(), next.end());
}

/// Records the current configuration, and returns whether it is new. A configuration right after an
/// incomplete operation is not recorded, because its successors depend on the preceding operations.
bool MachineSearch::markVisited()
{
    if (isOpen(last())) {
        return true;
    }
    const auto answer = m_visited.add(m_set ^ m_machine.state());
    m_full = answer == VisitedSet::AddResult::Full
        || m_choices.size() * sizeof(std::uint32_t) > m_budget.memoryLimit();
    return answer != VisitedSet::AddResult::Known;
}

SearchOutcome MachineSearch::run()
{
    const bool possible = performPureOperations();
    if (m_left == 0) {
        return SearchOutcome::Order;
    }
    if (!possible) {
        return SearchOutcome::None;
    }
    m_frames.push_back({m_performed.size(), 0});
    collectChoices();
    while (!m_frames.empty()) {
        const auto frame = m_frames.back();
        while (m_performed.size() > frame.performed) {
            undo();
        }
        if (m_choices.size() == frame.firstChoice) {
            m_frames.pop_back();
            continue;
        }
        const auto choice = m_choices.back();
        m_choices.pop_back();
        const bool goesOn = perform(choice) && performPureOperations();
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
            m_frames.push_back({m_performed.size(), m_choices.size()});
            collectChoices();
        }
    }
    return SearchOutcome::None;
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
