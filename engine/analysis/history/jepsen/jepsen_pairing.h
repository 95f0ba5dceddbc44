#pragma once

#include "engine/analysis/history/jepsen/jepsen_entries.h"

#include <map>
#include <optional>
#include <string>

namespace lightcone::analysis::history {

/// An operation of a Jepsen history. Operations and processes count from 0, in the order of their
/// first invocation.
struct JepsenOperation
{
    std::size_t index = 0;
    std::size_t process = 0;
    JepsenEntry invocation{};

    /// Checks that a completion matches the invocation. The completion must repeat the key, the
    /// written values and the steps of a transaction; if nothing was read, a plain acknowledgement
    /// is also accepted. The error names both lines.
    [[nodiscard]] Result<void> checkCompletion(const JepsenEntry& completion) const;
};

/// Pairs the invocations of clients with their completions.
class JepsenPairing
{
public:
    using Paired = Result<const JepsenOperation*>;

    /// Returns the operation that the entry begins or ends, valid until the next call, or nullptr
    /// for an `:info` between two operations. An invocation's map is moved into the operation.
    /// Returns an error if the entry conflicts with earlier entries of its process.
    Paired addEntry(JepsenEntry&);

    /// Like addEntry(), but never fails. An invocation replaces the pending operation of its
    /// process, and a completion without an invocation returns nullptr.
    const JepsenOperation* addEntryUnchecked(JepsenEntry&);

    /// Returns a unique number for the latest entry: its line number, unless lines hold several
    /// entries.
    [[nodiscard]] std::uint64_t position() const { return m_position; }

private:
    struct Process
    {
        std::optional<std::size_t> number{};
        std::optional<JepsenOperation> open{};
        std::size_t retiredAt = 0; ///< the line of the `:info` that retired the process, or 0
    };

    std::map<std::string, Process> m_processes;
    JepsenOperation m_completed;
    std::size_t m_operationCount = 0;
    std::size_t m_processCount = 0;
    std::uint64_t m_position = 0;
};

} // namespace lightcone::analysis::history
