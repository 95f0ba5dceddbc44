#pragma once

#include "engine/core/dice.h"
#include "engine/real/programs/vocabulary.h"
#include "engine/real/programs/world/cluster.h"
#include "engine/real/programs/world/periodic_faults.h"
#include "engine/real/support/hosting/partitions.h"

#include <functional>
#include <optional>
#include <set>
#include <vector>

namespace lightcone::real::programs {

enum class NemesisFault : std::uint8_t { Partition, Kill, Pause };

/// Records the fault as an action, and injects it.
using FaultInjector = std::function<void(const sim::Action&)>;

struct ProgramSettings;

/// Injects and ends the faults that come from the settings and not from scenario lines. The
/// periodic faults share one schedule: the cluster is healthy for one interval, faulty for the
/// next, and so on. Each fault of --nemesis has its own schedule, whose phases last up to two
/// intervals. These partitions are the same as Maelstrom's, and kills and pauses choose their nodes
/// as Jepsen does.
class Nemesis
{
public:
    /// The settings must outlive this object. `dice` is the run's random number generator.
    Nemesis(const ProgramSettings&, const Dice& dice, const ProgramCluster&, const Journal&,
            FaultInjector);

    /// Starts the schedules. A partition of --nemesis begins at once. A kill or a pause can hit all
    /// nodes, so it begins later, after the clients have had some time.
    void begin();

    [[nodiscard]] Instant due() const;
    void processDue();

    /// Ends all schedules, and repairs only the periodic faults.
    void end();

private:
    struct Schedule
    {
        std::optional<NemesisFault> fault; ///< nullopt for the schedule of the periodic faults
        Dice dice;
        Instant due = Instant::max();
        bool active = false;
        std::vector<sim::Action> repairs{};
    };

    void injectFault(Schedule&);
    void injectFault(Schedule&, const PeriodicFault&);
    void stopNode(Schedule&, NodeId, bool kills);
    void repair(Schedule&);

    const ProgramSettings* m_settings;
    const ProgramCluster* m_cluster;
    const Journal* m_journal;
    FaultInjector m_cause;
    std::vector<Schedule> m_schedules;
    Instant m_askingEnd{};
};

} // namespace lightcone::real::programs
