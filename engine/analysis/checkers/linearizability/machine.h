#pragma once

#include "engine/analysis/checkers/linearizability/fingerprint.h"

#include <cstdint>
#include <limits>
#include <vector>

namespace lightcone::analysis::checkers {

/// When an operation of a Machine happened.
struct OperationSpan
{
    static constexpr std::uint64_t never = std::numeric_limits<std::uint64_t>::max();

    std::uint64_t invoked = 0;
    std::uint64_t ended = never; ///< never: it may have happened at any later time, or not at all
    std::uint32_t operation = 0; ///< its index in the history
    [[nodiscard]] bool isOpen() const { return ended == never; }
};

/// A sequential object. A search performs operations on it, and takes them back, to find an order
/// that explains the answers. An operation is an index in spans().
class SequentialMachine
{
public:
    SequentialMachine() = default;
    SequentialMachine(const SequentialMachine&) = delete;
    SequentialMachine& operator=(const SequentialMachine&) = delete;
    virtual ~SequentialMachine() = default;

    [[nodiscard]] virtual const std::vector<OperationSpan>& spans() const = 0;

    /// Performs the operation. Returns false and changes nothing if its answer would differ.
    virtual bool perform(std::uint32_t operation) = 0;

    /// Takes back the last performed operation.
    virtual void undo() = 0;

    /// The fingerprint of the object's state. Two states may have the same one if no remaining
    /// operation can tell them apart.
    [[nodiscard]] virtual Fingerprint state() const = 0;

    /// Whether the operation changes nothing, now or later, if it can be performed.
    [[nodiscard]] virtual bool isPure(std::uint32_t operation) const = 0;

    /// Whether no order of the remaining operations can explain their answers. It may return false
    /// if that is not known.
    [[nodiscard]] virtual bool isDeadEnd() const = 0;

    /// Whether two operations concern the same part of the object. Others can be exchanged in the
    /// order.
    [[nodiscard]] virtual bool conflicts(std::uint32_t one, std::uint32_t other) const = 0;

    /// The effect of an operation without end. Operations with the same effect are interchangeable.
    [[nodiscard]] virtual Fingerprint effectOf(std::uint32_t operation) const = 0;
};

} // namespace lightcone::analysis::checkers
