#pragma once

#include "engine/analysis/checkers/linearizability/machine.h"

#include <cstddef>
#include <cstdint>
#include <vector>

namespace lightcone::analysis::checkers {

/// A transaction on several registers. A fact is the number of a pair of a register and a value,
/// such as x = 3.
struct RegistersStep
{
    OperationSpan span{};
    std::vector<std::uint32_t> reads{}; ///< the facts read, one per register
    std::vector<std::uint32_t> writes{}; ///< the facts written, one per register
    bool contradictsItself = false; ///< true if no state can produce the transaction's reads
};

/// A SequentialMachine of several registers, which transactions read and write atomically.
class RegistersMachine final : public SequentialMachine
{
public:
    static constexpr std::uint32_t anything = 0xFFFFFFFF; ///< the register's value is unknown

    /// Open transactions (without an end) must not have known reads.
    RegistersMachine(std::vector<RegistersStep> steps, std::vector<std::uint32_t> registerOfFact,
                     std::vector<std::uint32_t> initialFacts);

    [[nodiscard]] const std::vector<OperationSpan>& spans() const override { return m_spans; }
    bool perform(std::uint32_t operation) override;
    void undo() override;
    [[nodiscard]] Fingerprint state() const override { return m_state; }
    [[nodiscard]] bool isPure(std::uint32_t operation) const override;
    [[nodiscard]] bool isDeadEnd() const override { return m_lost > 0; }
    [[nodiscard]] bool conflicts(std::uint32_t one, std::uint32_t other) const override;
    [[nodiscard]] Fingerprint effectOf(std::uint32_t operation) const override;

    /// Returns the facts that performed operations have read from registers whose value was
    /// unknown.
    [[nodiscard]] const std::vector<std::uint32_t>& learntFacts() const { return m_learnt; }

private:
    struct RegisterChange
    {
        std::uint32_t reg;
        std::uint32_t before;
    };

    struct UndoRecord
    {
        std::uint32_t operation;
        std::size_t firstChange;
        std::size_t lost;
        std::size_t learnt;
    };

    [[nodiscard]] Fingerprint visibleState(std::uint32_t reg) const;
    void toggleVisibleState(const RegistersStep&);
    void adjustCounts(const RegistersStep&, std::uint32_t by);
    void set(std::uint32_t reg, std::uint32_t fact);

    std::vector<RegistersStep> m_steps;
    std::vector<OperationSpan> m_spans;
    std::vector<std::vector<std::uint32_t>> m_registers; ///< by step, sorted
    std::vector<std::uint32_t> m_registerOf; ///< by fact
    std::vector<std::uint32_t> m_held; ///< by register: the current fact
    std::vector<std::uint32_t> m_readers; ///< by fact: remaining steps that read it
    std::vector<std::uint32_t> m_writers; ///< by fact: remaining steps that write it
    std::size_t m_lost = 0; ///< the number of facts that are needed but can no longer be written
    Fingerprint m_state;
    std::vector<RegisterChange> m_changes;
    std::vector<UndoRecord> m_performed;
    std::vector<std::uint32_t> m_learnt;
};

} // namespace lightcone::analysis::checkers
