#pragma once

#include "engine/core/error.h"
#include "engine/core/ids.h"
#include "engine/scenario/parser/scenario.h"

#include <algorithm>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::real::programs {

/// What a challenge asks of a run.
struct Target
{
    enum class Of : std::uint8_t {
        Rules,
        Availability,
        Messages,
        MedianLatency,
        LongestLatency,
        // The further targets, which a TargetChecker judges.
        OwnCopy,
        Commits,
        Steps,
        WrittenValues,
        OwnWrites,
        Storage,
        Replication,
    };

    Of of = Of::Rules;
    std::int64_t below = 0; ///< messages per operation, or milliseconds; 0: it is only measured
    std::string text{};

    /// Whether it follows from the challenge's text, although Maelstrom neither checks nor measures
    /// it.
    [[nodiscard]] bool isFurther() const { return of >= Of::OwnCopy; }
};

/// The text of the first target, as recordings and JSON have it.
constexpr const char* storedChecksTarget = "keep every rule";

/// A target's text as people read it.
inline std::string shownTarget(const std::string& text)
{
    return text == storedChecksTarget ? "pass every check" : text;
}

/// One of the Gossip Glomers challenges by Fly.io and Kyle Kingsbury, with the settings of its
/// command.
struct Challenge
{
    std::string id; ///< "3c"
    std::string title;
    std::string text;
    std::vector<scenario::parser::Setting> settings; ///< of a cluster line
    std::string flags; ///< the same for `test`
    std::vector<Target> targets;
};

std::span<const Challenge> challenges();

/// The error lists the names.
Result<const Challenge*> findChallenge(std::string_view id);

struct TargetOutcome
{
    enum class Is : std::uint8_t { Open, Met, Missed, Measured, NotChecked };

    std::string target;
    Is is = Is::Open;
    std::string measured{}; ///< "23.2"
    EventId event{}; ///< where to look
    std::string brokenRule{}; ///< the first one, if the target is to pass every check
    bool isFurther = false; ///< `measured` is a sentence of evidence, and no figure
    friend bool operator==(const TargetOutcome&, const TargetOutcome&) = default;
};

/// Whether none is open, missed or not judged.
inline bool allMet(const std::vector<TargetOutcome>& outcomes)
{
    return std::ranges::all_of(outcomes, [](const TargetOutcome& each) {
        return each.is == TargetOutcome::Is::Met || each.is == TargetOutcome::Is::Measured;
    });
}

} // namespace lightcone::real::programs
