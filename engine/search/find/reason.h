#pragma once

#include "engine/search/find/trial.h"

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
class Reason
{
public:
    /// The attempt is that of the draft, and shows the breach.
    Reason(const Draft&, const Attempt&, Symptom);

    /// False if the line fails in every control run. Then nothing may be left out.
    [[nodiscard]] bool isKnown() const { return m_known; }

    /// Whether the draft still has each act and setting that caused the failure.
    [[nodiscard]] bool mayExplain(const Draft&) const;

    /// Whether a draft that shows the breach does so for this reason. Adds its runs to `trials`.
    [[nodiscard]] bool explains(const Draft&, const Attempt&, std::size_t& trials) const;

private:
    /// What a control run leaves out.
    struct Control
    {
        enum class Of : std::uint8_t { Line, Setting, Faults, Acts };
        Of of = Of::Line;
        std::size_t line = 0;
        std::string setting{};
    };

    [[nodiscard]] bool holdsWithout(Draft, const Control&, std::size_t& trials) const;

    Symptom m_violation;
    bool m_known = true;
    std::vector<Control> m_controls; ///< those in which the line holds
    std::vector<std::size_t> m_served; ///< the requests that got their answer
};

} // namespace lightcone::search::find
