#pragma once

#include "engine/core/ids.h"
#include "engine/trace/explanation.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::analysis::checkers {

/// From the best to the worst.
enum class VerdictStatus : std::uint8_t {
    NotChecked,
    Holds,
    Suspect, ///< the evidence contradicts it, but something that was not seen could explain that
    Violated,
};

/// "not judged", "holds", "suspect", "broken".
std::string_view nameOf(VerdictStatus);

/// The result of any judge on one rule, with its evidence. Only holds() makes one that holds, and
/// only if something was examined.
class Verdict
{
public:
    /// Nothing was examined.
    Verdict() = default;

    /// examined: how many steps, operations or facts were put to the test. With none it is not
    /// judged, and `lacking` says why.
    static Verdict holds(std::uint64_t examined, std::string lacking = "nothing was examined");
    static Verdict violated(std::string how, EventId event = {});
    static Verdict suspect(std::string how, EventId event = {});

    /// Suspect: it would be broken in that way, but for the doubt.
    static Verdict suspectWithDoubt(std::string how, std::string_view doubt, EventId event = {});

    /// There was something to examine, but the judge could not.
    static Verdict notChecked(std::string why, EventId event = {});

    /// The same verdict about the rule with that name.
    [[nodiscard]] Verdict forRule(std::string_view name) &&;

    [[nodiscard]] VerdictStatus status() const { return m_status; }
    [[nodiscard]] bool isViolated() const { return m_status == VerdictStatus::Violated; }

    /// For one that holds; otherwise 0.
    [[nodiscard]] std::uint64_t examined() const { return m_examined; }

    /// It is not judged only because nothing bears on the rule.
    [[nodiscard]] bool isVacuous() const { return m_vacuous; }

    /// What was found, without a doubt about it.
    [[nodiscard]] const std::string& finding() const
    {
        return m_finding.empty() ? text : m_finding;
    }

    /// `text` and `values` in one sentence.
    [[nodiscard]] std::string sentence() const
    {
        return values.empty() ? text : text + ": " + values;
    }

    std::string rule; ///< an invariant's name, or the text of a line
    std::string text; ///< how it is broken or suspect, or why it is not judged
    std::string values; ///< for a query: the parts that decide it, and what they read
    EventId event; ///< shows the breach, or ends the judging
    EventId earlier; ///< the event that `event` contradicts or answers
    std::vector<NodeId> nodes; ///< that take part in the breach
    std::size_t line = 0; ///< of the scenario that states the rule; 0 for an invariant
    trace::Explanation explanation; ///< it has no steps if the text says all

private:
    Verdict(VerdictStatus, std::string why, EventId at);

    std::string m_finding; ///< only if it is doubted
    VerdictStatus m_status = VerdictStatus::NotChecked;
    std::uint64_t m_examined = 0;
    bool m_vacuous = true;
};

} // namespace lightcone::analysis::checkers
