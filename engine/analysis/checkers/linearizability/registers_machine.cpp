#include "engine/analysis/checkers/linearizability/registers_machine.h"

#include <algorithm>
#include <utility>

namespace lightcone::analysis::checkers {

RegistersMachine::RegistersMachine(std::vector<RegistersStep> steps,
                                   std::vector<std::uint32_t> registerOfFact,
                                   std::vector<std::uint32_t> initialFacts)
    : m_steps(std::move(steps))
    , m_registerOf(std::move(registerOfFact))
    , m_held(std::move(initialFacts))
    , m_readers(m_registerOf.size())
    , m_writers(m_registerOf.size())
{
    for (const auto& step : m_steps) {
        m_spans.push_back(step.span);
        auto& registers = m_registers.emplace_back();
        for (const auto* facts : {&step.reads, &step.writes}) {
            for (const auto fact : *facts) {
                registers.push_back(m_registerOf[fact]);
            }
        }
        std::ranges::sort(registers);
        registers.erase(std::unique(registers.begin(), registers.end()), registers.end());
        adjustCounts(step, 1);
    }
    for (std::uint32_t fact = 0; fact < m_registerOf.size(); ++fact) {
        const auto held = m_held[m_registerOf[fact]];
        m_lost += held != anything && held != fact && m_readers[fact] > 0 && m_writers[fact] == 0;
    }
    for (std::uint32_t reg = 0; reg < m_held.size(); ++reg) {
        m_state ^= visibleState(reg);
    }
}

/// Returns the fingerprint of a register. All values that no remaining operation reads share one
/// fingerprint.
Fingerprint RegistersMachine::visibleState(std::uint32_t reg) const
{
    constexpr auto beyondOtherKinds = std::uint64_t{1} << 48U;
    constexpr std::uint64_t unseen = std::uint64_t{1} << 40U;
    const auto held = m_held[reg];
    const bool matters = held == anything || m_readers[held] > 0;
    return Fingerprint::of(beyondOtherKinds + reg, matters ? held : unseen);
}

/// Adds the visible state of the step's registers to the fingerprint, or removes it.
void RegistersMachine::toggleVisibleState(const RegistersStep& step)
{
    for (const auto reg : m_registers[static_cast<std::size_t>(&step - m_steps.data())]) {
        m_state ^= visibleState(reg);
    }
}

void RegistersMachine::adjustCounts(const RegistersStep& step, std::uint32_t by)
{
    for (const auto fact : step.reads) {
        m_readers[fact] += by;
    }
    for (const auto fact : step.writes) {
        m_writers[fact] += by;
    }
}

void RegistersMachine::set(std::uint32_t reg, std::uint32_t fact)
{
    const auto before = std::exchange(m_held[reg], fact);
    m_changes.push_back({reg, before});
    if (before != fact && before != anything && m_readers[before] > 0 && m_writers[before] == 0) {
        ++m_lost;
    }
}

bool RegistersMachine::perform(std::uint32_t operation)
{
    const auto& step = m_steps[operation];
    const bool fits = std::ranges::all_of(step.reads, [&](std::uint32_t fact) {
        const auto held = m_held[m_registerOf[fact]];
        return held == fact || held == anything;
    });
    if (!fits || step.contradictsItself) {
        return false;
    }
    m_performed.push_back({operation, m_changes.size(), m_lost, m_learnt.size()});
    toggleVisibleState(step);
    adjustCounts(step, static_cast<std::uint32_t>(-1));
    for (const auto fact : step.reads) {
        if (m_held[m_registerOf[fact]] == anything) {
            m_learnt.push_back(fact);
            set(m_registerOf[fact], fact);
        }
    }
    for (const auto fact : step.writes) {
        set(m_registerOf[fact], fact);
    }
    toggleVisibleState(step);
    return true;
}

void RegistersMachine::undo()
{
    const auto last = m_performed.back();
    m_performed.pop_back();
    const auto& step = m_steps[last.operation];
    toggleVisibleState(step);
    while (m_changes.size() > last.firstChange) {
        m_held[m_changes.back().reg] = m_changes.back().before;
        m_changes.pop_back();
    }
    adjustCounts(step, 1);
    toggleVisibleState(step);
    m_lost = last.lost;
    m_learnt.resize(last.learnt);
}

bool RegistersMachine::isPure(std::uint32_t operation) const
{
    const auto& step = m_steps[operation];
    // A read of a register whose value is still unknown fixes that value, so it is not pure.
    return std::ranges::all_of(
               step.reads,
               [&](std::uint32_t fact) { return m_held[m_registerOf[fact]] != anything; })
        && std::ranges::all_of(step.writes, [&](std::uint32_t fact) {
               return std::ranges::find(step.reads, fact) != step.reads.end();
           });
}

bool RegistersMachine::conflicts(std::uint32_t one, std::uint32_t other) const
{
    return std::ranges::any_of(m_registers[one], [&](std::uint32_t reg) {
        return std::ranges::binary_search(m_registers[other], reg);
    });
}

Fingerprint RegistersMachine::effectOf(std::uint32_t operation) const
{
    Fingerprint effect;
    for (const auto fact : m_steps[operation].writes) {
        effect ^= Fingerprint::of(0, fact);
    }
    return effect;
}

} // namespace lightcone::analysis::checkers
