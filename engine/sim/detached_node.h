#pragma once

#include "engine/sim/simulation.h"

#include <optional>
#include <vector>

namespace lightcone::sim {

/// Returns a hash that is equal for messages that their receiver cannot tell apart.
std::uint64_t fingerprintOf(const Packet&);

/// One member with its disk, clock and timers, or one client, taken out of its Simulation. A search
/// stores each distinct DetachedNode once, however many cluster states contain it.
class DetachedNode
{
public:
    /// An event that can happen without a message, such as a timer.
    struct LocalEvent
    {
        Instant at{};
        Action action{};
    };

    DetachedNode(const Simulation&, Slot);

    [[nodiscard]] trace::Life life() const { return m_machine ? m_machine->life : trace::Life::Up; }
    [[nodiscard]] bool isIdleClient() const { return m_client && m_client->client.open() == 0; }

    /// Returns the member as invariants see it. Empty for a client.
    [[nodiscard]] node::Sight sight() const;

    /// Returns the node's timers and the end of its disk sync. On a healthy disk, forced writes
    /// take no time.
    [[nodiscard]] std::vector<LocalEvent> localEvents() const;

    /// Returns a hash that is equal for nodes that react identically to every input. Event numbers
    /// are ignored.
    [[nodiscard]] std::uint64_t fingerprint() const;

private:
    friend class DetachedNodeRunner;

    Slot m_slot;
    std::optional<Simulation::Machine> m_machine; ///< its timers are indices into m_timers
    std::vector<Simulation::Timer> m_timers;
    RecoveryState m_recovery;
    std::optional<SimulatedClient> m_client;
};

/// Runs one step of a DetachedNode, with the same code as in a complete Simulation.
class DetachedNodeRunner
{
public:
    struct StepResult
    {
        DetachedNode detachedNode;
        std::vector<Packet> sent{};
        std::optional<node::Effects> effects{}; ///< set if the protocol made a step
        bool restarted = false;
        std::optional<node::TimerId> timer{}; ///< see node::Observation
    };

    /// Creates a runner for nodes that were detached from this simulation.
    explicit DetachedNodeRunner(const Simulation&);

    /// Applies an action, which must concern only this node. Returns nullopt if the action is
    /// impossible.
    std::optional<StepResult> run(const DetachedNode&, Instant now, const Action&);
    std::optional<StepResult> run(const DetachedNode&, Instant now, Packet arriving);

private:
    void install(const DetachedNode&, Instant now);
    std::optional<StepResult> perform(Slot, const Action&);

    Simulation m_simulation;
};

} // namespace lightcone::sim
