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

/// A requirement that a run must meet to pass a challenge.
struct ChallengeTarget
{
    enum class Kind : std::uint8_t {
        Rules,
        Availability,
        Messages,
        MedianLatency,
        LongestLatency,
        // The extra targets, which a TargetChecker checks.
        OwnCopy,
        Commits,
        Steps,
        WrittenValues,
        OwnWrites,
        Storage,
        Replication,
    };

    Kind kind = Kind::Rules;
    /// The limit, in messages per operation or milliseconds; if 0, the value is only measured.
    std::int64_t below = 0;
    std::string text{};

    /// Returns true if the target follows from the challenge's text, but Maelstrom neither checks
    /// nor measures it.
    [[nodiscard]] bool isExtra() const { return kind >= Kind::OwnCopy; }
};

/// The text of the first target, as stored in recordings and JSON.
constexpr const char* storedChecksTarget = "keep every rule";

/// Returns a target's text as it is shown to users.
inline std::string targetDisplayText(const std::string& text)
{
    return text == storedChecksTarget ? "pass every check" : text;
}

/// One of the Gossip Glomers challenges by Fly.io and Kyle Kingsbury, with the settings of its
/// Maelstrom command.
struct Challenge
{
    std::string id; ///< "3c"
    std::string title;
    std::string text;
    std::vector<scenario::parser::Setting> settings; ///< as the settings of a cluster line
    std::string flags; ///< the same settings as flags of the subcommand `test`
    std::vector<ChallengeTarget> targets;
};

std::span<const Challenge> challenges();

/// Returns the challenge with this id. The error lists the valid ids.
Result<const Challenge*> findChallenge(std::string_view id);

struct TargetOutcome
{
    enum class Status : std::uint8_t { Open, Met, Missed, Measured, NotChecked };

    std::string target;
    Status status = Status::Open;
    std::string measured{}; ///< "23.2"
    EventId event{}; ///< the event to show as evidence
    std::string violatedRule{}; ///< the first violated rule, if the target is to pass every check
    bool isExtra = false; ///< if true, `measured` is a sentence of evidence, not a number
    friend bool operator==(const TargetOutcome&, const TargetOutcome&) = default;
};

/// Returns true if every target is met. A target that is only measured counts as met.
inline bool allMet(const std::vector<TargetOutcome>& outcomes)
{
    return std::ranges::all_of(outcomes, [](const TargetOutcome& each) {
        return each.status == TargetOutcome::Status::Met
            || each.status == TargetOutcome::Status::Measured;
    });
}

} // namespace lightcone::real::programs
