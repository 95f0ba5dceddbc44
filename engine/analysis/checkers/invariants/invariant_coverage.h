#pragma once

#include "engine/trace/trace.h"

#include <cstdint>
#include <string>
#include <vector>

namespace lightcone::analysis::checkers {

struct Check;

/// Counts the events of a run that put each invariant to the test, as the card's rows of evidence
/// name them. An invariant that no event has tested does not hold: it is not judged.
class InvariantCoverage
{
public:
    /// Reads the events up to `last`. It starts over for another trace, or an earlier event.
    void readEvents(const trace::Trace&, EventId last);

    /// Corrects the verdicts that hold. The checks are in the order of the card.
    [[nodiscard]] std::vector<Check> markUntested(std::vector<Check>) const;

private:
    struct Rule
    {
        bool hasRows = false;
        bool applies = false; ///< with the run's parameters

        std::vector<std::string> events{}; ///< empty: every step tests it
    };

    void reset(const trace::RunInfo&);
    [[nodiscard]] std::uint64_t countOf(const std::string& name) const;

    const trace::Trace* m_trace = nullptr; ///< only to compare
    EventId m_last{};
    std::vector<Rule> m_rules;
    std::vector<std::pair<std::string, std::uint64_t>> m_delivered; ///< by type of message
    std::vector<std::pair<std::string, std::uint64_t>> m_done; ///< by type of request
};

} // namespace lightcone::analysis::checkers
