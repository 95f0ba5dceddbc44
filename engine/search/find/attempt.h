#pragma once

#include "engine/core/time.h"
#include "engine/scenario/parser/plan.h"
#include "engine/scenario/parser/scenario.h"
#include "engine/search/find/anomaly.h"
#include "engine/search/find/budget.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace lightcone::search::find {

/// The failure that a search looks for, and that a shrunk run must reproduce: a violated invariant
/// or a failed line.
struct Symptom
{
    std::string what{}; ///< the invariant's name or the line's text
    bool isInvariant = true;
    std::string details{}; ///< an explanation that names nodes and values
    Instant at{};
    /// True if the line expects recovery, and so counts only after `repairs`.
    bool afterRepairs = false;
    RepairPolicy repairs = RepairPolicy::All;

    [[nodiscard]] Anomaly anomaly() const { return isInvariant ? Anomaly::None : anomalyOf(what); }
    [[nodiscard]] bool isSameFailure(const Symptom& other) const
    {
        return what == other.what && isInvariant == other.isInvariant;
    }
};

/// A scenario under construction, without comments. Each statement takes exactly one line.
struct ScenarioDraft
{
    scenario::parser::ClusterLine cluster{};
    std::vector<scenario::parser::Line> lines{};

    /// Parses the text and appends it as a line at the given time. Ignores a text with a syntax
    /// error.
    void add(const std::string& text, std::optional<Instant> at);

    /// Replaces a setting of the cluster line, or adds it.
    void set(const std::string& key, std::uint64_t value);
};

std::string textOf(const ScenarioDraft&);

/// Parses and prepares the text of a scenario.
Result<scenario::parser::PlanPtr> planOfText(const std::string&);

/// Returns the line's act if it has the type `Kind`, otherwise nullptr.
template <class Kind>
auto* actOfKind(auto& line)
{
    return std::get_if<Kind>(std::get_if<scenario::parser::Act>(&line.statement));
}

/// The result of running a scenario up to its first violation, or to its end.
struct AttemptResult
{
    std::optional<Symptom> violation{};
    std::optional<std::size_t>
        stuckLine{}; ///< the line whose act could not be executed, which ends the run
    std::size_t reached = 0; ///< the number of lines that were executed

    // If the violation is a failed line:
    std::size_t line = 0; ///< the line that failed
    bool held = false; ///< true if the requested line was checked and did not fail
    std::set<std::size_t> unserved{}; ///< the requests without a response when the line failed
};

/// Runs a scenario up to a violation. If `requested` is a failed line, other violations are
/// ignored. If it is an invariant, the run ends at the first violated invariant. Line numbers in
/// the result are indices into Plan::lines.
AttemptResult runUntilViolation(const scenario::parser::PlanPtr&,
                                const Symptom* requested = nullptr);

struct DraftAttempt
{
    scenario::parser::PlanPtr plan{}; ///< nullptr if the draft is not a valid scenario
    AttemptResult result{};
    std::size_t runCount = 0;

    [[nodiscard]] bool reproduces(const Symptom& requested) const
    {
        return result.violation && result.violation->isSameFailure(requested);
    }
};

/// Runs the draft. Removes the lines that cannot be executed from the draft, and runs it again.
DraftAttempt tryPossibleLines(ScenarioDraft&, const Symptom& requested);

/// An attempt ends after this many events.
constexpr std::uint64_t maxAttemptEvents = 3'000'000;

} // namespace lightcone::search::find
