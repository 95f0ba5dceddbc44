#pragma once

#include "engine/core/error.h"
#include "engine/node/card.h"

#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

/// How the shipped protocols take the steps of earlier releases. Their parameter `release` names
/// one, such as "0.4". Empty means this build.
namespace lightcone::node {

constexpr std::string_view releaseParameter = "release";

/// Oldest first. The last one is this build's.
std::span<const std::string_view> knownReleases();

/// A change of a protocol's steps or defaults since release 0.2.
// NOLINTNEXTLINE(clang-analyzer-optin.performance.Padding): the order in which a row is read
struct StepChange
{
    enum class Undo : std::uint8_t {
        Settings, ///< `old` has the defaults of earlier releases
        Code, ///< `old` is the name for which the protocol's code asks hasChange()
        NewInput, ///< like Code, for a new timer. Recorded inputs of old nodes repeat without it
        Impossible,
    };

    std::string_view protocol;
    std::string_view release; ///< the first that has the change
    Undo undo;
    std::string_view old{};
    std::string_view when{}; ///< the settings under which steps differ; empty: any
    bool keepsBehaviour = false; ///< the same parameters give the same steps as before

    std::uint32_t behaviour = 0; ///< Card::behaviour after the change; filled in
};

/// Oldest first. Empty if the protocol has no parameter `release`.
std::vector<StepChange> stepChangesOf(const Card&);

/// Whether a protocol with this value of `release` takes the new steps of the named change.
bool hasChange(std::string_view release, std::string_view name);

/// Whether it bounds the bytes under way, backs off, and drops work that nobody waits for.
inline bool recoversFromOverload(std::string_view release)
{
    return release.empty() || hasChange(release, "recoversFromOverload");
}

/// The changes that this release lacks.
std::vector<StepChange> changesSince(const Card&, std::string_view release);

/// The earlier releases whose steps differ from those of the next one, newest first.
std::vector<std::string_view> releasesWithOtherSteps(const Card&);

/// The card of the parameter `release`, which is a std::string.
ParameterCard releaseCard();

/// Whether the protocol has that parameter. Another parameter of the same name does not count.
bool hasReleases(const Card&);

/// The error lists the releases.
Result<void> checkRelease(std::string_view release);

/// The card's default of a parameter, or the value that it had in that release.
describe::Value defaultIn(const Card&, const ParameterCard&, std::string_view release);

} // namespace lightcone::node
