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

/// An invariant or rule from a run's card, with its verdict.
struct Check
{
    node::InvariantCard card;
    Verdict verdict{};
    /// The Violation, or the Note that says why the rule is suspect or not checked.
    EventId recorded{};
    bool pending = false; ///< true if the rule is not checked yet, but may be later in the run
};

/// Returns the worst status, or NotChecked if there are no checks.
VerdictStatus worstStatusOf(const std::vector<Check>&);

/// Returns the event that records a verdict other than Holds. `rule` is the rule's index on the
/// card.
trace::Event verdictEvent(const Verdict&, std::uint16_t rule);

/// Returns the text that verdictEvent() stores for the verdict.
std::string recordedText(const Verdict&);

/// Returns the verdict that the event records, or nullopt for other events.
std::optional<Verdict> recordedVerdictOf(const trace::Event&);

/// Reconstructs the checks of a run from its events. A rule without a recorded verdict holds if the
/// run has something to examine: steps, the responses of a workload, or the lines of an imported
/// log.
class RecordedChecks
{
public:
    explicit RecordedChecks(const trace::RunInfo&);

    /// Reads the events up to `last`. For each rule, the first record with the worst status counts.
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

/// Returns the checks after the last event of a trace.
std::vector<Check> checksOf(const trace::Trace&);

} // namespace lightcone::analysis::checkers
