#pragma once

#include "engine/session/replay/past_acts.h"
#include "engine/session/replay/skipped_act.h"

#include <cstdint>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

namespace lightcone::session {

/// The run in which past acts are done again. What-ifs keep all its states; mitigations keep only
/// its events.
class ReplayedRun
{
public:
    virtual ~ReplayedRun() = default;

    [[nodiscard]] virtual const ScenarioRunner& run() const = 0;
    [[nodiscard]] virtual RunOutput output() const = 0;

    /// Executes the next step. Returns an error if the run has become too large.
    virtual Result<void> advance() = 0;
    virtual void waitUntil(Instant) = 0;
    virtual Result<void> intervene(scenario::parser::PlannedLine) = 0;
};

/// Which node an act hits in the replay.
enum class TargetPolicy : std::uint8_t {
    /// The same node. A what-if shares its past with the original run, and changes only one thing.
    SameNodes,
    /// The node with the same role; see NodeMapping. Mitigations need this, because other settings
    /// and seeds elect other leaders. A request to a role still goes to that role.
    SameRoles,
};

/// What becomes of an act that is impossible in the replay.
enum class ImpossibleActPolicy : std::uint8_t {
    /// The act is skipped and reported, as is an act that has lost its effect. What-ifs expect such
    /// acts, because they omit faults.
    Skip,
    /// The replay fails, because a setting that avoids the fault is no mitigation. Only a repair is
    /// skipped, because it can be needless: a full disk crashes a node only if the node writes.
    Fail,
};

/// How ReplayOptions::seed changes the randomness of the replay.
enum class SeedPolicy : std::uint8_t {
    /// A seed other than 0 takes effect just before the first act, because a what-if shares its
    /// past. Later `reseed` acts are omitted, because they would make all seeds equal again.
    ReseedAtFirstAct,
    /// The seed is added to that of each `reseed` act. A mitigation starts with another seed.
    AddToEachSeed,
};

struct ReplayOptions
{
    PositionPolicy positions = PositionPolicy::WithoutActs; ///< as passed to readPastActs()
    TargetPolicy targets = TargetPolicy::SameNodes;
    ImpossibleActPolicy impossibleActs = ImpossibleActPolicy::Skip;
    SeedPolicy seeds = SeedPolicy::ReseedAtFirstAct;
    std::uint64_t seed = 0;

    /// The Act events to omit. Omitting a fault also omits its joined acts, and a repair that ends
    /// only this fault.
    std::set<EventId> omitted{};
    /// For TargetPolicy::SameRoles: nodes whose faults move on by one node for each `seed`.
    std::vector<std::string> rotatedNodes{};

    Instant end{};
    /// The position at which the replay ends within its last instant; nullopt: after all events.
    std::optional<std::uint64_t> endPosition{};
};

/// Does the acts again at their times, and continues to the end. `original` describes their run.
/// Faults that began before the first act must have the same events in both runs.
Result<std::vector<SkippedAct>> replayActs(std::span<const PastAct>, const trace::RunInfo& original,
                                           ReplayedRun&, const ReplayOptions&, const Progress&);

} // namespace lightcone::session
