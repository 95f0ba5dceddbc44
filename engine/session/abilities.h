#pragma once

namespace lightcone::session {

/// What a branch can do. Views ask this, and never what its source is. The defaults are those of a
/// simulation.
struct Abilities
{
    bool grow = true; ///< it can go on at its end
    bool changePace = true; ///< its new events can come faster or slower than in real time
    bool fork = true; ///< a fork has the same source; otherwise it is a simulation
    bool endProcesses = false; ///< a crash ends a real process
    bool simulate = true; ///< the simulator has its protocol, with clocks and disks
    bool writeScenario = true; ///< a scenario can hold its acts
    bool repeat = true; ///< that scenario gives the same events again
    bool checkAtEnd = false; ///< `stop` heals the cluster and judges the run

    friend bool operator==(const Abilities&, const Abilities&) = default;
};

constexpr Abilities recordingAbilities(bool hasScenario)
{
    return {.grow = false, .writeScenario = hasScenario, .repeat = hasScenario};
}

constexpr Abilities realNodeAbilities{.changePace = false,
                                      .fork = false,
                                      .endProcesses = true,
                                      .writeScenario = false,
                                      .repeat = false};

/// Of a simulation that continues a run of real nodes.
constexpr Abilities whatIfAbilities{.writeScenario = false, .repeat = false};

constexpr Abilities programAbilities{.changePace = false,
                                     .endProcesses = true,
                                     .simulate = false,
                                     .repeat = false,
                                     .checkAtEnd = true};

} // namespace lightcone::session
