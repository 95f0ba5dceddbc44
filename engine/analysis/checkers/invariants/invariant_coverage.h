#pragma once

#include "engine/trace/trace.h"

#include <cstdint>
#include <string>
#include <vector>

namespace lightcone::analysis::checkers {

struct Check;

/// Counts the events that exercise each invariant, as listed in the card's `evidence` rows. An
/// invariant that no event has exercised is reported as not checked, rather than as holding.
class InvariantCoverage
{
public:
    /// Reads the events up to `last`. Starts over if the trace is a different one, or if `last` has
    /// decreased.
    void readEvents(const trace::Trace&, EventId last);

    /// Changes Holds to NotChecked for invariants that no event has exercised, and updates the
    /// examined counts. The checks must be in the order of the card.
    [[nodiscard]] std::vector<Check> markUntested(std::vector<Check>) const;

private:
    struct Rule
    {
        bool hasRows = false;
        bool applies = false; ///< true if the invariant applies with the run's parameters

        std::vector<std::string> events{}; ///< empty if every step exercises the invariant
    };

    void reset(const trace::RunInfo&);
    [[nodiscard]] std::uint64_t countOf(const std::string& name) const;

    const trace::Trace* m_trace = nullptr; ///< only compared, never dereferenced
    EventId m_last{};
    std::vector<Rule> m_rules;
    std::vector<std::pair<std::string, std::uint64_t>> m_delivered; ///< by message type
    std::vector<std::pair<std::string, std::uint64_t>> m_done; ///< by request type
};

} // namespace lightcone::analysis::checkers
