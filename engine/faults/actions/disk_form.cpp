#include "engine/faults/actions/act.h"
#include "engine/faults/actions/setting_values.h"

#include <fmt/format.h>

namespace lightcone::faults::actions {

SetDisk SetDisk::parse(WordReader& words)
{
    constexpr std::string_view expected =
        "slow=FACTOR, slow=DURATION, full, forgets=COUNT, replace, save, restore or ok";
    SetDisk act{words.readNodeReference()};
    if (words.takeIf("ok")) {
        act.state = DiskState::Ok;
    } else if (words.takeIf("full")) {
        act.state = DiskState::Full;
    } else if (words.takeIf("replace")) {
        act.state = DiskState::Replaced;
    } else if (words.takeIf("save")) {
        act.state = DiskState::Saved;
    } else if (words.takeIf("restore")) {
        act.state = DiskState::Restored;
    } else {
        const auto setting = words.readSetting(expected);
        if (setting.key == "forgets") {
            act.state = DiskState::Forgets;
            act.writes = forms::parseNumber<std::uint32_t>(words, setting,
                                                           "a number of writes from 0 to 100000");
        } else if (setting.key != "slow") {
            words.throwError("expected " + std::string(expected) + ", found '" + setting.key + "'",
                             setting.position);
        } else if (const auto latency = parseDuration(setting.value);
                   latency && *latency > Duration::zero()) {
            act.state = DiskState::Slow;
            act.latency = *latency;
        } else {
            act.state = DiskState::Slow;
            act.factor = forms::parseReal(words, setting, 1.0, 1e6,
                                          "a duration or a factor from 1 to 1000000");
        }
    }
    words.expectEnd();
    return act;
}

Verb SetDisk::kind() const
{
    return state == DiskState::Ok      ? Verb::ResetDisk
        : state == DiskState::Replaced ? Verb::ReplaceDisk
        : state == DiskState::Saved    ? Verb::SaveDisk
        : state == DiskState::Restored ? Verb::RestoreDisk
                                       : Verb::SetDisk;
}

std::string SetDisk::conditionText() const
{
    switch (state) {
    case DiskState::Ok:
        return "ok";
    case DiskState::Full:
        return "full";
    case DiskState::Forgets:
        return fmt::format("forgets={}", writes);
    case DiskState::Replaced:
        return "replace";
    case DiskState::Saved:
        return "save";
    case DiskState::Restored:
        return "restore";
    case DiskState::Slow:
        break;
    }
    return "slow="
        + (latency != Duration::zero() ? toScenarioText(latency) : fmt::format("{}", factor));
}

std::string SetDisk::narration() const
{
    const auto disk = "The disk of " + toText(node);
    switch (state) {
    case DiskState::Ok:
        return disk + " is well again.";
    case DiskState::Full:
        return disk + " is full.";
    case DiskState::Slow:
        return latency > Duration::zero()
            ? disk + " now takes " + lightcone::toText(latency) + " for a sync."
            : fmt::format("{} becomes {} times slower.", disk, factor);
    case DiskState::Replaced:
        return disk + " is replaced by an empty one.";
    case DiskState::Saved:
        return disk + " is saved.";
    case DiskState::Restored:
        return disk + " is restored from its saved copy.";
    case DiskState::Forgets:
        break;
    }
    return writes == 1 ? disk + " will lose its newest write in a crash."
                       : fmt::format("{} will lose its {} newest writes in a crash.", disk, writes);
}

} // namespace lightcone::faults::actions
