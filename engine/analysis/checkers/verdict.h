#pragma once

#include "engine/core/ids.h"
#include "engine/trace/explanation.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::analysis::checkers {

/// Ordered by increasing severity.
enum class VerdictStatus : std::uint8_t {
    NotChecked,
    Holds,
    /// The evidence contradicts the rule, but something unobserved could explain the evidence.
    Suspect,
    Violated,
};

/// Returns "not judged", "holds", "suspect" or "broken".
std::string_view nameOf(VerdictStatus);

/// The result of checking one rule, with its evidence. All checkers use this type. Only holds()
/// creates a verdict with the status Holds, and only if something was examined.
class Verdict
{
public:
    /// Creates a vacuous verdict: nothing was examined.
    Verdict() = default;

    /// `examined` is the number of steps, operations or facts that exercised the rule. If it is
    /// zero, the status is NotChecked, with `lacking` as the reason.
    static Verdict holds(std::uint64_t examined, std::string lacking = "nothing was examined");
    static Verdict violated(std::string how, EventId event = {});
    static Verdict suspect(std::string how, EventId event = {});

    /// Creates a Suspect verdict with the text "<how>, but <doubt>". `how` describes the apparent
    /// violation, and `doubt` says why it is not certain.
    static Verdict suspectWithDoubt(std::string how, std::string_view doubt, EventId event = {});

    /// Creates a verdict for a rule that the checker could not decide, although there was something
    /// to examine.
    static Verdict notChecked(std::string why, EventId event = {});

    /// Returns this verdict with `rule` set to the name.
    [[nodiscard]] Verdict forRule(std::string_view name) &&;

    [[nodiscard]] VerdictStatus status() const { return m_status; }
    [[nodiscard]] bool isViolated() const { return m_status == VerdictStatus::Violated; }

    /// Returns how many items were examined if the rule holds, and otherwise 0.
    [[nodiscard]] std::uint64_t examined() const { return m_examined; }

    /// Returns true if the status is NotChecked only because nothing exercised the rule.
    [[nodiscard]] bool isVacuous() const { return m_vacuous; }

    /// Returns `text` without the doubt that suspectWithDoubt() appends.
    [[nodiscard]] const std::string& finding() const
    {
        return m_finding.empty() ? text : m_finding;
    }

    /// Returns `text` and `values` as one sentence.
    [[nodiscard]] std::string sentence() const
    {
        return values.empty() ? text : text + ": " + values;
    }

    std::string rule; ///< an invariant's name, or the text of a scenario line
    std::string text; ///< how the rule is violated or suspect, or why it is not checked
    std::string values; ///< for a query: the parts that decide the result, and their values
    EventId event; ///< the event that shows the violation, or at which checking stopped
    EventId earlier; ///< the event that `event` contradicts or responds to
    std::vector<NodeId> nodes; ///< the nodes involved in the violation
    std::size_t line = 0; ///< the scenario line that states the rule; 0 for an invariant
    trace::Explanation explanation; ///< has no steps if `text` is sufficient

private:
    Verdict(VerdictStatus, std::string why, EventId at);

    std::string m_finding; ///< set only by suspectWithDoubt()
    VerdictStatus m_status = VerdictStatus::NotChecked;
    std::uint64_t m_examined = 0;
    bool m_vacuous = true;
};

} // namespace lightcone::analysis::checkers
