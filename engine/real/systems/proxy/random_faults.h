#pragma once

#include "engine/core/dice.h"
#include "engine/real/systems/proxy/plan.h"

#include <functional>
#include <vector>

namespace lightcone::real::systems {

/// Injects and repairs random faults in turn. The seed determines their kinds, targets and times.
class RandomFaultInjector
{
public:
    /// `cause` injects a fault if possible, and returns whether it did. After a call of
    /// `beginProcedure`, no other fault is chosen until resume().
    RandomFaultInjector(IoLoop&, RandomFaults, std::vector<NodeId>, const Dice&,
                        std::function<bool(const sim::Action&)> cause,
                        std::function<void(const std::string&)> beginProcedure = {});

    void begin();
    void resume() { scheduleNext(); }

    /// Ends the current fault, and injects no more faults.
    void end();

private:
    void scheduleNext();
    void injectFault(RandomFaults::Kind);
    void repair();
    void applyFault(const sim::Action& fault, sim::Action mitigation);

    IoLoop* m_loop;
    RandomFaults m_plan;
    std::vector<NodeId> m_nodes;
    Dice m_dice;
    std::function<bool(const sim::Action&)> m_cause;
    std::function<void(const std::string&)> m_beginProcedure;
    OneShotTimer m_alarm;
    Instant m_end{};
    bool m_hasFault = false;
    std::vector<sim::Action> m_repairs;
};

} // namespace lightcone::real::systems
