#include "engine/faults/actions/act.h"
#include "engine/faults/actions/setting_values.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace lightcone::faults::actions {

SetClock SetClock::parse(WordReader& words)
{
    constexpr std::string_view expected = "skew=DURATION or drift=FACTOR";
    SetClock act{words.readNodeReference()};
    for (const auto& setting : words.readSettings(expected)) {
        if (setting.key == "skew") {
            act.skew = words.durationOf(setting.value, setting.valuePosition);
        } else if (setting.key == "drift") {
            act.drift = forms::parseReal(words, setting, 0.01, 100.0, "a factor from 0.01 to 100");
        } else {
            words.throwError("expected " + std::string(expected) + ", found '" + setting.key + "'",
                             setting.position);
        }
    }
    if (!act.skew && !act.drift) {
        words.throwExpected(expected);
    }
    return act;
}

Verb SetClock::kind() const
{
    const bool resets =
        skew.value_or(Duration::zero()) == Duration::zero() && drift.value_or(1) == 1;
    return resets ? Verb::ResetClock : Verb::SetClock;
}

std::string SetClock::conditionText() const
{
    std::string text;
    if (skew) {
        text = (*skew < Duration::zero() ? "skew=" : "skew=+") + toScenarioText(*skew);
    }
    return drift ? text + (skew ? " " : "") + fmt::format("drift={}", *drift) : text;
}

std::string SetClock::narration() const
{
    std::vector<std::string> changes;
    if (skew) {
        changes.push_back(*skew == Duration::zero()
                              ? "is set right"
                              : fmt::format("is set {} {}",
                                            lightcone::toText(std::chrono::abs(*skew)),
                                            *skew > Duration::zero() ? "ahead" : "behind"));
    }
    if (drift) {
        changes.push_back(*drift == 1 ? "runs at the right speed"
                                      : fmt::format("runs at {} times the right speed", *drift));
    }
    return fmt::format("The clock of {} {}.", toText(node), fmt::join(changes, " and "));
}

} // namespace lightcone::faults::actions
