#include "engine/real/cluster/host/fixed/parameters.h"

#include "engine/real/cluster/host/status.h"
#include "engine/trace/formats/stored_settings.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::real::cluster {

namespace {

/// Returns true if the stored data follows a retired setting that today's steps cannot continue.
/// Without `countsOnce`, a saga's countermeasures stored too little to compensate it.
bool needsRetiredSteps(const FolderParameters& stored, const node::FixedParameter& retired)
{
    return retired.name == "countsOnce" && retired.value == "false"
        && std::ranges::any_of(stored.fixed, [](const node::FixedParameter& each) {
               return (each.name == "commutative" || each.name == "versionFile")
                   && each.value == "true";
           });
}

} // namespace

FolderParameters fixedParametersOf(const node::Protocol& protocol, const node::Setup& setup)
{
    return {node::rescueOf(protocol).fixedParameters(setup)};
}

std::string parameterText(const node::FixedParameter& fixed)
{
    return printable(fixed.part + (fixed.part.empty() ? "'" : " in '") + fixed.name + "'");
}

std::vector<ParameterChange> harmfulChanges(const node::Protocol& protocol, const node::Disk& disk,
                                            const FolderParameters& before,
                                            const FolderParameters& now)
{
    std::vector<ParameterChange> changes;
    for (const auto& old : before.fixed) {
        const auto found = std::ranges::find_if(now.fixed, [&](const auto& each) {
            return each.part == old.part && each.name == old.name;
        });
        const auto* requested = found != now.fixed.end() ? &*found : nullptr;
        const bool isRetired = trace::formats::isRetiredSetting(protocol.card().id, old.name);
        if (isRetired ? !needsRetiredSteps(before, old)
                      : requested != nullptr && requested->value == old.value) {
            continue;
        }
        ParameterChange change{node::rescueOf(protocol).reconfiguration(old, requested, disk),
                               isRetired};
        if (change.kind != node::Reconfiguration::Kind::Works) {
            const auto target =
                requested != nullptr ? '"' + printable(requested->value) + '"' : "nothing";
            change.text = isRetired
                ? fmt::format("this release, which has no {}={}, because {}", printable(old.name),
                              printable(old.value), change.text)
                : fmt::format("a change of {} from \"{}\" to {}, because {}", parameterText(old),
                              printable(old.value), target, change.text);
            changes.push_back(std::move(change));
        }
    }
    std::ranges::stable_sort(changes, std::greater(), &node::Reconfiguration::kind);
    return changes;
}

Result<void> checkParameters(Filesystem& files, const std::string& directory,
                             const node::Protocol& protocol, const node::Setup& setup,
                             const node::Disk& disk)
{
    const auto stored = storedParameters(files, directory);
    const auto footing = stored ? storedFooting(files, directory) : stored.error();
    if (!footing) {
        return footing.error();
    }
    auto requested = fixedParametersOf(protocol, setup);
    const auto& rescue = node::rescueOf(protocol);
    const auto isNew = [&](const node::FixedParameter& fixed) {
        return std::ranges::none_of(stored->fixed, [&](const auto& each) {
            return each.part == fixed.part && each.name == fixed.name;
        });
    };
    if (const auto why = std::ranges::any_of(requested.fixed, isNew)
            ? rescue.contradiction(setup, disk)
            : std::string();
        !why.empty() && harmfulChanges(protocol, disk, *stored, requested).empty()) {
        return fail(fmt::format(
            "{} was written with different parameters, because {}: restore the previous values",
            directory, printable(why)));
    }
    std::erase_if(requested.fixed,
                  [&](const auto& each) { return isNew(each) && !rescue.mayLearn(each, disk); });
    if (stored->fixed == requested.fixed) {
        return {};
    }
    const auto changes = harmfulChanges(protocol, disk, *stored, requested);
    if (changes.empty() || footing->value_or(FolderFooting{}).footing == node::Footing::Blank) {
        return saveParameters(files, directory, requested);
    }
    const auto& worst = changes.front();
    const auto* otherwise = worst.kind == node::Reconfiguration::Kind::Loses
        ? ", or stop all members and accept this with 'lightcone-node reconfigure'"
        : "; only a new cluster can use the new value";
    return fail(fmt::format("{} is incompatible with {}: {}{}", directory, worst.text,
                            worst.advice(), worst.isRetired ? "" : otherwise));
}

} // namespace lightcone::real::cluster
