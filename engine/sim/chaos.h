#pragma once

#include "engine/core/dice.h"
#include "engine/core/time.h"
#include "engine/sim/actions.h"
#include "engine/sim/simulation.h"

#include <boost/describe.hpp>

#include <cstdint>
#include <optional>
#include <vector>

namespace lightcone::sim {

/// Which random faults may occur, how often, and how severe they are. The defaults are the faults
/// that a protocol for crashing nodes and asynchronous networks must tolerate, which excludes
/// forgetful disks. Bandwidth limits and closed connections are off by default, so that existing
/// seeds keep their runs.
struct ChaosSettings
{
    Duration gap = std::chrono::milliseconds(150); ///< the mean time between two faults
    bool crashes = true;
    bool pauses = true;
    bool cuts = true; ///< both two-way and one-way cuts
    bool partitions = true;
    bool losses = true;
    bool duplicates = true;
    bool reorders = true;
    bool latencies = true;
    bool delays = true; ///< a few messages of one type arrive long after later ones
    bool clocks = true;
    bool slowDisks = true;
    bool fullDisks = true;
    bool forgetfulDisks = false;
    bool bandwidths = false; ///< links get a bandwidth limit
    bool closes = false; ///< connections close
    double mostLoss = 0.3;
    double mostDuplicate = 0.3;
    double mostReorder = 0.5;
    Duration mostLatency = std::chrono::milliseconds(40);
    /// Long enough to span elections and view changes.
    Duration mostDelay = std::chrono::seconds(2);
    Duration mostSkew = std::chrono::milliseconds(200); ///< zero: clocks drift but never jump
    double mostDrift = 0.2; ///< a clock's rate lies between 1 - mostDrift and 1 + mostDrift
    double mostSlow = 200; ///< the max slowdown factor of a disk
    Bandwidth leastBandwidth = 2'000; ///< limits range from this value to 128 times as much
};
BOOST_DESCRIBE_STRUCT(ChaosSettings, (),
                      (gap, crashes, pauses, cuts, partitions, losses, duplicates, reorders,
                       latencies, delays, clocks, slowDisks, fullDisks, forgetfulDisks, mostLoss,
                       mostDuplicate, mostReorder, mostLatency, mostDelay, mostSkew, mostDrift,
                       mostSlow, bandwidths, closes, leastBandwidth))

/// Generates random faults for one simulation; the same Dice give the same faults. The generator
/// only proposes actions that are possible. The caller applies each action, and calls nextFault()
/// again when due() is reached.
class FaultGenerator
{
public:
    FaultGenerator(const ChaosSettings&, Dice, Instant begin);

    /// Returns the time of the next fault.
    [[nodiscard]] Instant due() const { return m_due; }

    /// Returns the next fault, and draws the time of the following fault.
    Action nextFault(const Simulation&);

    /// Returns the actions that restart all members, heal all links and repair all clocks and
    /// disks.
    [[nodiscard]] static std::vector<Action> repairActions(const Simulation&);

private:
    struct WeightedAction
    {
        std::uint32_t weight;
        Action action;
    };

    void addProcessFaults(const Simulation&, std::vector<WeightedAction>&);
    void addLinkFaults(const Simulation&, std::vector<WeightedAction>&);
    void addNetworkFaults(std::vector<WeightedAction>&);
    void addDelayFaults(const Simulation&, std::vector<WeightedAction>&);
    void addMachineFaults(const Simulation&, std::vector<WeightedAction>&);
    [[nodiscard]] NodeId randomMember(const Simulation&);
    [[nodiscard]] std::vector<std::vector<NodeId>> randomGroups(const Simulation&);

    ChaosSettings m_settings;
    Dice m_dice;
    Instant m_due;
};

} // namespace lightcone::sim
