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

    /// An answer repeats the key, the written values and the steps of a transaction. Where nothing
    /// was read, it may also be a mere acknowledgement. The error names both lines.
    [[nodiscard]] Result<void> checkCompletion(const JepsenEntry& completion) const;
};

/// Pairs the invocations of clients with their completions.
class JepsenPairing
{
public:
    using Paired = Result<const JepsenOperation*>;

    /// The operation that the entry begins or ends, valid until the next call; nullptr for an
    /// `:info` between two operations. An invocation's map is moved into its operation. The error
    /// says how the entry does not fit the earlier ones of its process.
    Paired addEntry(JepsenEntry&);

    /// The same without errors. An invocation replaces the one that is under way, and what
    /// completes nothing gives nullptr.
    const JepsenOperation* addEntryUnchecked(JepsenEntry&);

    /// A number for the latest entry: its line, unless lines hold several.
    [[nodiscard]] std::uint64_t position() const { return m_position; }

private:
    struct Process
    {
        std::optional<std::size_t> number{};
        std::optional<JepsenOperation> open{};
        std::size_t retiredAt = 0; ///< the line after which it must not continue
    };

    std::map<std::string, Process> m_processes;
    JepsenOperation m_completed;
    std::size_t m_operationCount = 0;
    std::size_t m_processCount = 0;
    std::uint64_t m_position = 0;
};

} // namespace lightcone::analysis::history
