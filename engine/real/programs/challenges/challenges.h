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
struct ChallengeTarget
{
    enum class Kind : std::uint8_t {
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

    Kind kind = Kind::Rules;
    std::int64_t below = 0; ///< messages per operation, or milliseconds; 0: it is only measured
    std::string text{};

    /// Whether it follows from the challenge's text, although Maelstrom neither checks nor measures
    /// it.
    [[nodiscard]] bool isExtra() const { return kind >= Kind::OwnCopy; }
};

/// The text of the first target, as recordings and JSON have it.
constexpr const char* storedChecksTarget = "keep every rule";

/// A target's text as people read it.
inline std::string targetDisplayText(const std::string& text)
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
    std::vector<ChallengeTarget> targets;
};

std::span<const Challenge> challenges();

/// The error lists the names.
Result<const Challenge*> findChallenge(std::string_view id);

struct TargetOutcome
{
    enum class Status : std::uint8_t { Open, Met, Missed, Measured, NotChecked };

    std::string target;
    Status status = Status::Open;
    std::string measured{}; ///< "23.2"
    EventId event{}; ///< where to look
    std::string violatedRule{}; ///< the first one, if the target is to pass every check
    bool isExtra = false; ///< `measured` is a sentence of evidence, and no figure
    friend bool operator==(const TargetOutcome&, const TargetOutcome&) = default;
};

/// Whether none is open, missed or not judged.
inline bool allMet(const std::vector<TargetOutcome>& outcomes)
{
    return std::ranges::all_of(outcomes, [](const TargetOutcome& each) {
        return each.status == TargetOutcome::Status::Met
            || each.status == TargetOutcome::Status::Measured;
    });
}

} // namespace lightcone::real::programs
