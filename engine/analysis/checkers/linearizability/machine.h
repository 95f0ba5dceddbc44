#pragma once

#include "engine/analysis/checkers/linearizability/fingerprint.h"

#include <cstdint>
#include <limits>
#include <vector>

namespace lightcone::analysis::checkers {

/// The interval of one operation on a SequentialMachine.
struct OperationSpan
{
    static constexpr std::uint64_t never = std::numeric_limits<std::uint64_t>::max();

    std::uint64_t invoked = 0;
    /// `never` for an open operation, which may take effect at any later time, or not at all.
    std::uint64_t ended = never;
    std::uint32_t operation = 0; ///< the index in the history
    [[nodiscard]] bool isOpen() const { return ended == never; }
};

/// A sequential object. A search performs and undoes operations on the object to find an order that
/// explains the responses. Operations are identified by their index in spans().
class SequentialMachine
{
public:
    SequentialMachine() = default;
    SequentialMachine(const SequentialMachine&) = delete;
    SequentialMachine& operator=(const SequentialMachine&) = delete;
    virtual ~SequentialMachine() = default;

    [[nodiscard]] virtual const std::vector<OperationSpan>& spans() const = 0;

    /// Performs the operation. Returns false and changes nothing if the result would differ from
    /// the recorded response.
    virtual bool perform(std::uint32_t operation) = 0;

    /// Undoes the last performed operation.
    virtual void undo() = 0;

    /// Returns the fingerprint of the object's state. Two states may share a fingerprint if no
    /// remaining operation can distinguish them.
    [[nodiscard]] virtual Fingerprint state() const = 0;

    /// Returns true if the operation never changes the state, whenever it is performed.
    [[nodiscard]] virtual bool isPure(std::uint32_t operation) const = 0;

    /// Returns true if no order of the remaining operations can explain their responses. May return
    /// false if the machine cannot tell.
    [[nodiscard]] virtual bool isDeadEnd() const = 0;

    /// Returns true if two operations access the same part of the object. Operations that do not
    /// conflict can be swapped in the order.
    [[nodiscard]] virtual bool conflicts(std::uint32_t one, std::uint32_t other) const = 0;

    /// Returns a fingerprint of an open operation's effect. Operations with the same effect are
    /// interchangeable.
    [[nodiscard]] virtual Fingerprint effectOf(std::uint32_t operation) const = 0;
};

} // namespace lightcone::analysis::checkers
