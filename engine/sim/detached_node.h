#pragma once

#include "engine/sim/simulation.h"

#include <optional>
#include <vector>

namespace lightcone::sim {

/// Equal for messages that their receiver cannot tell apart.
std::uint64_t fingerprintOf(const Packet&);

/// One member with its disk, clock and timers, or one client, apart from its world. A search keeps
/// each different site once, however many states of the cluster contain it.
class DetachedNode
{
public:
    /// Something that happens without a message.
    struct LocalEvent
    {
        Instant at{};
        Action action{};
    };

    DetachedNode(const Simulation&, Slot);

    [[nodiscard]] trace::Life life() const { return m_machine ? m_machine->life : trace::Life::Up; }
    [[nodiscard]] bool isIdleClient() const { return m_client && m_client->client.open() == 0; }

    /// The member as invariants see it. Empty for a client.
    [[nodiscard]] node::Sight sight() const;

    /// Its timers and the end of its sync. A healthy disk takes no time for forced writes.
    [[nodiscard]] std::vector<LocalEvent> localEvents() const;

    /// Equal for sites that react alike to every input. Event numbers do not count.
    [[nodiscard]] std::uint64_t fingerprint() const;

private:
    friend class DetachedNodeRunner;

    Slot m_slot;
    std::optional<Simulation::Machine> m_machine; ///< its timers are indexes in m_timers
    std::vector<Simulation::Timer> m_timers;
    RecoveryState m_recovery;
    std::optional<SimulatedClient> m_client;
};

/// Lets a site make one step, by the same code as in a whole world.
class DetachedNodeRunner
{
public:
    struct StepResult
    {
        DetachedNode detachedNode;
        std::vector<Packet> sent{};
        std::optional<node::Effects> effects{}; ///< if the protocol made a step
        bool restarted = false;
        std::optional<node::TimerId> timer{}; ///< see node::Observation
    };

    /// For the sites of this world.
    explicit DetachedNodeRunner(const Simulation&);

    /// The action must concern only this site. Returns nothing if the action is impossible.
    std::optional<StepResult> run(const DetachedNode&, Instant now, const Action&);
    std::optional<StepResult> run(const DetachedNode&, Instant now, Packet arriving);

private:
    void install(const DetachedNode&, Instant now);
    std::optional<StepResult> perform(Slot, const Action&);

    Simulation m_simulation;
};

} // namespace lightcone::sim
