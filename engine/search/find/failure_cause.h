#pragma once

#include "engine/search/find/attempt.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace lightcone::search::find {

/// Why a line of a scenario fails. Many lines also fail in a cluster in which nothing happens, so
/// the failure alone does not show that a shorter draft tells the same story. The reason is found
/// by control runs: the draft without some acts or settings, in which the line holds.
///
/// Lines are recognised by `place.line`, which must differ for all lines of the draft.
class FailureCause
{
public:
    /// The attempt is that of the draft, and shows the breach.
    FailureCause(const ScenarioDraft&, const DraftAttempt&, Symptom);

    /// False if the line fails in every control run. Then nothing may be left out.
    [[nodiscard]] bool isKnown() const { return m_known; }

    /// Whether the draft still has each act and setting that caused the failure.
    [[nodiscard]] bool mayExplain(const ScenarioDraft&) const;

    /// Whether a draft that shows the breach does so for this reason. Adds its runs to `trials`.
    [[nodiscard]] bool explains(const ScenarioDraft&, const DraftAttempt&,
                                std::size_t& trials) const;

private:
    /// What a control run leaves out.
    struct ControlRun
    {
        enum class Omitted : std::uint8_t { Line, Setting, Faults, Acts };
        Omitted omitted = Omitted::Line;
        std::size_t line = 0;
        std::string setting{};
    };

    [[nodiscard]] bool holdsWithout(ScenarioDraft, const ControlRun&, std::size_t& trials) const;

    Symptom m_violation;
    bool m_known = true;
    std::vector<ControlRun> m_controls; ///< those in which the line holds
    std::vector<std::size_t> m_served; ///< the requests that got their answer
};

} // namespace lightcone::search::find
