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

/// What a search looks for, and a smaller run must show again: an invariant that breaks, or a line
/// that fails.
struct Symptom
{
    std::string what{}; ///< the invariant's name or the line's text
    bool isInvariant = true;
    std::string details{}; ///< with nodes and values
    Instant at{};
    bool afterRepairs = false; ///< the line asks for recovery, and counts only after `repairs`
    RepairPolicy repairs = RepairPolicy::All;

    [[nodiscard]] Anomaly anomaly() const { return isInvariant ? Anomaly::None : anomalyOf(what); }
    [[nodiscard]] bool isSameFailure(const Symptom& other) const
    {
        return what == other.what && isInvariant == other.isInvariant;
    }
};

/// A scenario that is being written, without comments. Each statement has one line of its own.
struct ScenarioDraft
{
    scenario::parser::ClusterLine cluster{};
    std::vector<scenario::parser::Line> lines{};

    /// Parses the text and appends it as a line at that time. Ignores a text with a syntax error.
    void add(const std::string& text, std::optional<Instant> at);

    /// Replaces a setting of the cluster line, or adds it.
    void set(const std::string& key, std::uint64_t value);
};

std::string textOf(const ScenarioDraft&);

/// Parses and prepares the text of a scenario.
Result<scenario::parser::PlanPtr> planOfText(const std::string&);

/// The line's act if it is of that kind, otherwise nullptr.
template <class Kind>
auto* actOfKind(auto& line)
{
    return std::get_if<Kind>(std::get_if<scenario::parser::Act>(&line.statement));
}

/// A run up to the first breach or to its end.
struct AttemptResult
{
    std::optional<Symptom> violation{};
    std::optional<std::size_t>
        stuckLine{}; ///< the line whose act could not be done; it ends the run
    std::size_t reached = 0; ///< the number of lines that were executed

    // For a breach that is a line:
    std::size_t line = 0; ///< the one that failed
    bool held = false; ///< the wanted line was judged, and did not fail
    std::set<std::size_t> unserved{}; ///< the requests that had no answer when it failed
};

/// Runs a scenario. If the wanted breach is a failing line, other breaches are ignored. If it is an
/// invariant, the run ends at the first violated invariant. Lines count as in Plan::lines.
AttemptResult runUntilViolation(const scenario::parser::PlanPtr&,
                                const Symptom* requested = nullptr);

struct DraftAttempt
{
    scenario::parser::PlanPtr plan{}; ///< nullptr if the draft is no scenario
    AttemptResult result{};
    std::size_t runCount = 0;

    [[nodiscard]] bool reproduces(const Symptom& requested) const
    {
        return result.violation && result.violation->isSameFailure(requested);
    }
};

/// Runs the draft. Lines that cannot be executed are removed from it, and it runs again.
DraftAttempt tryPossibleLines(ScenarioDraft&, const Symptom& requested);

/// A trial ends after this many events.
constexpr std::uint64_t maxAttemptEvents = 3'000'000;

} // namespace lightcone::search::find
