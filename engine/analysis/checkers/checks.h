#pragma once

#include "engine/analysis/checkers/invariants/invariant_coverage.h"
#include "engine/analysis/checkers/verdict.h"
#include "engine/node/card.h"
#include "engine/trace/trace.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::analysis::checkers {

/// A rule on a run's card, and the verdict on it.
struct Check
{
    node::InvariantCard card;
    Verdict verdict{};
    EventId recorded{}; ///< the Violation, or the Note that says why it is suspect or not judged
    bool pending = false; ///< it is not judged yet, but can be later in the run
};

/// The worst standing; NotChecked if there are no checks.
VerdictStatus worstStatusOf(const std::vector<Check>&);

/// The event that records a verdict that does not hold. rule: its place on the card.
trace::Event verdictEvent(const Verdict&, std::uint16_t rule);

/// The text of that event.
std::string recordedText(const Verdict&);

/// The verdict that an event records; nothing for other events.
std::optional<Verdict> recordedVerdictOf(const trace::Event&);

/// Reads the checks of a run from its events. A rule against which nothing is recorded holds if the
/// run has something to examine: steps, or for a workload answers, or for a log lines.
class RecordedChecks
{
public:
    explicit RecordedChecks(const trace::RunInfo&);

    /// Reads the events up to `last`. Of the worst records of a rule, the first counts.
    void readEvents(const trace::Trace&, EventId last);

    [[nodiscard]] std::vector<Check> checks() const;

private:
    void observe(EventId, const trace::Event&);

    InvariantCoverage m_coverage;
    EventId m_last{};
    std::vector<Check> m_checks;
    bool m_countsResponses;
    bool m_countsLines;
    std::uint64_t m_examined = 0;
};

/// The checks after the last event of a trace.
std::vector<Check> checksOf(const trace::Trace&);

} // namespace lightcone::analysis::checkers
