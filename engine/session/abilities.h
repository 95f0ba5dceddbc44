#pragma once

namespace lightcone::session {

/// The operations that a branch supports. Views test these flags, never the type of the source. The
/// defaults describe a simulation.
struct Abilities
{
    bool grow = true; ///< true if the branch can continue at its end
    bool changePace = true; ///< true if new events can come faster or slower than real time
    bool fork = true; ///< true if a fork has the same kind of source; false if it is a simulation
    bool endProcesses = false; ///< true if a crash ends a real process
    bool simulate = true; ///< true if the simulator has the protocol, with clocks and disks
    bool writeScenario = true; ///< true if the branch's acts can be written as a scenario
    bool repeat = true; ///< true if that scenario reproduces the same events
    bool checkAtEnd = false; ///< true if `stop` heals the cluster and checks the run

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

/// The abilities of a simulation that continues a run of real nodes.
constexpr Abilities whatIfAbilities{.writeScenario = false, .repeat = false};

constexpr Abilities programAbilities{.changePace = false,
                                     .endProcesses = true,
                                     .simulate = false,
                                     .repeat = false,
                                     .checkAtEnd = true};

} // namespace lightcone::session
