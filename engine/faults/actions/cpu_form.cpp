#include "engine/faults/actions/act.h"
#include "engine/faults/actions/setting_values.h"

#include <fmt/format.h>

namespace lightcone::faults::actions {

SetCpu SetCpu::parse(WordReader& words)
{
    constexpr std::string_view expected = "slow=FACTOR, slow=DURATION or ok";
    SetCpu act{words.readNodeReference()};
    if (!words.takeIf("ok")) {
        const auto setting = words.readSetting(expected);
        if (setting.key != "slow") {
            words.throwError("expected " + std::string(expected) + ", found '" + setting.key + "'",
                             setting.position);
        } else if (const auto time = parseDuration(setting.value);
                   time && *time > Duration::zero()) {
            act.condition.time = *time;
        } else {
            act.condition.factor = forms::parseReal(words, setting, 1.0, 1e6,
                                                    "a duration or a factor from 1 to 1000000");
        }
    }
    words.expectEnd();
    return act;
}

Verb SetCpu::kind() const
{
    return condition == network::CpuCondition{} ? Verb::ResetCpu : Verb::SetCpu;
}

std::string SetCpu::conditionText() const
{
    const auto& [factor, time] = condition;
    return time != Duration::zero() ? "slow=" + toScenarioText(time)
        : factor != 1               ? fmt::format("slow={}", factor)
                                    : "ok";
}

std::string SetCpu::narration() const
{
    const auto& [factor, time] = condition;
    const auto cpu = "The processor of " + toText(node);
    return time != Duration::zero() ? cpu + " now takes " + lightcone::toText(time) + " for a step."
        : factor != 1               ? fmt::format("{} becomes {} times slower.", cpu, factor)
                                    : cpu + " is as fast as before.";
}

} // namespace lightcone::faults::actions
