#pragma once

#include "engine/core/error.h"
#include "engine/node/card.h"

#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

/// Lets the shipped protocols behave as they did in earlier releases. Their parameter `release`
/// selects a release, such as "0.4". An empty value means this build.
namespace lightcone::node {

constexpr std::string_view releaseParameter = "release";

/// Returns all releases, oldest first. The last element is this build's release.
std::span<const std::string_view> knownReleases();

/// A change to a protocol's behaviour or defaults since release 0.2.
// NOLINTNEXTLINE(clang-analyzer-optin.performance.Padding): the order in which a row is read
struct StepChange
{
    enum class Undo : std::uint8_t {
        Settings, ///< `old` lists the settings that were the defaults before the change
        Code, ///< `old` is the name that the protocol's code passes to hasChange()
        /// Like Code, but adds a timer; inputs recorded by old nodes replay without that timer.
        NewInput,
        Impossible,
    };

    std::string_view protocol;
    std::string_view release; ///< the first release that has the change
    Undo undo;
    std::string_view old{};
    std::string_view when{}; ///< the settings under which the steps differ; empty: any
    bool keepsBehaviour = false; ///< true if the same parameters give the same steps as before

    std::uint32_t behaviour = 0; ///< Card::behaviour after the change; filled in automatically
};

/// Returns the protocol's changes, oldest first. Empty if the protocol has no parameter `release`.
std::vector<StepChange> stepChangesOf(const Card&);

/// Returns true if `release` includes the named change, so that the protocol takes the new steps.
bool hasChange(std::string_view release, std::string_view name);

/// Returns true if protocols of this release limit the bytes in flight, back off, and drop work
/// that no client waits for.
inline bool recoversFromOverload(std::string_view release)
{
    return release.empty() || hasChange(release, "recoversFromOverload");
}

/// Returns true if protocols of this release bound the messages in flight to a slow peer, and admit
/// no work that cannot finish in time.
inline bool toleratesSlowNodes(std::string_view release)
{
    return release.empty() || hasChange(release, "toleratesSlowNodes");
}

/// Returns true if nodes of this release limit or shed requests only on evidence of a queue.
inline bool shedsOnEvidence(std::string_view release)
{
    return release.empty() || hasChange(release, "shedsOnEvidence");
}

/// Returns the changes that were made after the given release.
std::vector<StepChange> changesSince(const Card&, std::string_view release);

/// Returns the earlier releases whose steps differ from those of the following release, newest
/// first.
std::vector<std::string_view> releasesWithOtherSteps(const Card&);

/// Returns the card for the parameter `release`, whose type is std::string.
ParameterCard releaseCard();

/// Returns true if the protocol has the parameter from releaseCard(). An unrelated parameter named
/// `release` does not count.
bool hasReleases(const Card&);

/// Checks that `release` is empty or a known release. The error lists the known releases.
Result<void> checkRelease(std::string_view release);

/// Returns the parameter's default in the given release: the card's default, unless a later release
/// changed it.
describe::Value defaultIn(const Card&, const ParameterCard&, std::string_view release);

} // namespace lightcone::node
