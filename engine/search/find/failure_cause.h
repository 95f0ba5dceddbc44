#pragma once

#include "engine/search/find/attempt.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace lightcone::search::find {

/// The reason why a line of a scenario fails. Many lines also fail in an idle cluster, so the
/// failure alone does not show that a shorter draft fails for the same reason. The reason is found
/// by control runs, which omit some acts or settings from the draft and check whether the line then
/// holds.
///
/// Lines are identified by `position.line`, which must be unique within the draft.
class FailureCause
{
public:
    /// The attempt must be a run of the draft that shows the violation.
    FailureCause(const ScenarioDraft&, const DraftAttempt&, Symptom);

    /// Returns false if the line fails in every control run. Shrinking must then remove nothing.
    [[nodiscard]] bool isKnown() const { return m_known; }

    /// Returns true if the draft still has every act and setting that caused the failure.
    [[nodiscard]] bool mayExplain(const ScenarioDraft&) const;

    /// Returns true if a draft that shows the violation fails for this reason. Adds the number of
    /// control runs to `trials`.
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
    std::vector<ControlRun> m_controls; ///< the control runs in which the line holds
    std::vector<std::size_t> m_served; ///< the requests that got a response
};

} // namespace lightcone::search::find
