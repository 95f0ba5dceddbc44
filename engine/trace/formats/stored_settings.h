#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

/// The table that migrates stored settings. Sessions, scenarios, experiments, traces, recordings
/// and the configuration of nodes are all read through it.
namespace lightcone::trace::formats {

/// The release that this build writes into a saved run.
constexpr std::string_view currentRelease = "0.9";

/// A setting as a scenario spells it.
struct FormerDefault
{
    std::string_view name;
    std::string_view value;
    friend bool operator==(const FormerDefault&, const FormerDefault&) = default;
};

/// Returns true if the protocol or the simulator once had the setting. A reader drops such a
/// setting, and shows retiredSettingsNotice().
bool isRetiredSetting(std::string_view protocol, std::string_view name);

/// Returns the one notice for all retired settings of a file, or an empty string without any.
std::string retiredSettingsNotice(std::span<const std::string> names);

/// Returns the protocol's parameters whose default was different in `release`, such as "0.5". A
/// saved run that does not set such a parameter ran with that value. An empty release stands for a
/// file that names none.
std::vector<FormerDefault> formerDefaultsOf(std::string_view protocol, std::string_view release);

/// Like formerDefaultsOf(), for the settings of a `load` line.
std::vector<FormerDefault> formerLoadDefaultsOf(std::string_view release);

/// Returns true if the setting's value was the protocol's default in some earlier release.
bool isFormerDefault(std::string_view protocol, FormerDefault);

/// Like isFormerDefault(), for a setting of a `load` line.
bool isFormerLoadDefault(FormerDefault);

/// The retired setting with which a run asked for the defaults of an earlier release.
constexpr std::string_view retiredReleaseSetting = "release";

} // namespace lightcone::trace::formats
