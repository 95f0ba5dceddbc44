#pragma once

#include "engine/node/gap_tolerant.h"

#include <optional>
#include <string>
#include <utility>

namespace lightcone::node {

/// Wraps a checker that counts the effects of steps, and passes each step to the checker only once.
/// Otherwise a step that is observed twice would be counted twice.
template <class Checker>
class EachStepOnce
{
public:
    static constexpr bool needsWholeRun = NeedsWholeRun<Checker>;

    explicit EachStepOnce(Checker checker = Checker())
        : m_checker(std::move(checker))
    {
    }

    std::optional<std::string> observe(const Observation& observation)
    {
        if (observation.event == std::exchange(m_judged, observation.event)) {
            return std::nullopt;
        }
        return m_checker.observe(observation);
    }

    void afterGap()
        requires HasAfterGap<Checker>
    {
        m_checker.afterGap();
    }

    void addTo(Hasher& hasher) const
        requires HasFingerprint<Checker>
    {
        addFingerprint(hasher, m_checker);
    }

private:
    Checker m_checker;
    EventId m_judged{};
};

} // namespace lightcone::node
