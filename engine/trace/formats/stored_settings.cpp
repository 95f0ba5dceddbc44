#include "engine/trace/formats/stored_settings.h"

#include <algorithm>
#include <array>
#include <fmt/ranges.h>

namespace lightcone::trace::formats {
namespace {

/// The releases before this build, oldest first.
constexpr std::array<std::string_view, 8> pastReleases{"0.1", "0.2", "0.3", "0.4",
                                                       "0.5", "0.6", "0.7", "0.8"};

/// Files of later releases name their release.
constexpr std::string_view lastUnnamedRelease = "0.5";

struct SettingChange
{
    std::string_view owner; ///< a protocol, `simulatorOwner` or `loadOwner`
    std::string_view name;
    /// The default up to and including `lastRelease`. Both are empty for a retired setting.
    std::string_view formerDefault{};
    std::string_view lastRelease{};
};

// No protocol's id contains a space.
constexpr std::string_view simulatorOwner = "the simulator";
constexpr std::string_view loadOwner = "a load";

/// A change of a default adds a row, after any earlier row of that setting. So does the removal of
/// a setting.
constexpr SettingChange settingChanges[] = {
    {simulatorOwner, "oldRepairs"},
    {loadOwner, "values", "unique", "0.8"},

    {"load_balancer", retiredReleaseSetting},
    {"load_balancer", "keepsTurns"},
    {"load_balancer", "forgiveEvery", "0s", "0.2"},
    {"load_balancer", "passOnAfter", "0", "0.3"},

    {"partitioning", retiredReleaseSetting},
    {"partitioning", "cancelsMoves"},
    {"partitioning", "silentAfter", "0", "0.4"},
    {"partitioning", "loadMemory", "0", "0.4"},

    {"paxos", retiredReleaseSetting},
    {"paxos", "catchUpWindow", "0", "0.2"},
    {"paxos", "preVote", "false", "0.8"},

    {"raft", retiredReleaseSetting},
    {"raft", "checksNewMajority"},
    {"raft", "catchUpWindow", "0", "0.2"},

    {"replication", retiredReleaseSetting},
    {"replication", "admitsUnderLoad"},
    {"replication", "repeatsSeal"},
    {"replication", "countsUnacknowledged"},
    {"replication", "dropsDeaf"},
    {"replication", "avoidsDeadViews"},
    {"replication", "retiresOldDisk"},
    {"replication", "fallBack", "true", "0.2"},
    {"replication", "dropAfter", "0s", "0.2"},
    {"replication", "catchUpWindow", "0", "0.2"},
    {"replication", "minCopies", "1", "0.8"},

    {"saga", retiredReleaseSetting},
    {"saga", "countsOnce"},
    {"saga", "logsSettles"},

    {"two_phase_commit", retiredReleaseSetting},
    {"two_phase_commit", "checksGuesses"},
    {"two_phase_commit", "logsAborts", "false", "0.5"},
};

} // namespace

bool isRetiredSetting(std::string_view protocol, std::string_view name)
{
    return std::ranges::any_of(settingChanges, [&](const SettingChange& change) {
        return (change.owner == protocol || change.owner == simulatorOwner) && change.name == name
            && change.lastRelease.empty();
    });
}

std::string retiredSettingsNotice(std::span<const std::string> names)
{
    return names.empty()
        ? std::string()
        : fmt::format("settings that no longer exist are ignored: {}", fmt::join(names, ", "));
}

std::vector<FormerDefault> formerDefaultsOf(std::string_view protocol, std::string_view release)
{
    // A release that is not listed is this one or a later one, so no row applies.
    const std::span sinceRelease(
        std::ranges::find(pastReleases, release.empty() ? lastUnnamedRelease : release),
        pastReleases.end());
    std::vector<FormerDefault> defaults;
    for (const auto& change : settingChanges) {
        if (change.owner == protocol && std::ranges::contains(sinceRelease, change.lastRelease)
            && !std::ranges::contains(defaults, change.name, &FormerDefault::name)) {
            defaults.push_back({change.name, change.formerDefault});
        }
    }
    return defaults;
}

std::vector<FormerDefault> formerLoadDefaultsOf(std::string_view release)
{
    return formerDefaultsOf(loadOwner, release);
}

bool isFormerDefault(std::string_view protocol, FormerDefault setting)
{
    return std::ranges::any_of(settingChanges, [&](const SettingChange& change) {
        return change.owner == protocol && !change.lastRelease.empty()
            && FormerDefault{change.name, change.formerDefault} == setting;
    });
}

bool isFormerLoadDefault(FormerDefault setting)
{
    return isFormerDefault(loadOwner, setting);
}

} // namespace lightcone::trace::formats
