#pragma once

#include "engine/core/dice.h"
#include "engine/real/systems/proxy/plan.h"

#include <functional>
#include <vector>

namespace lightcone::real::systems {

/// Begins and ends faults in turn. The seed decides their kinds, places and times.
class FaultDrawer
{
public:
    /// cause: does a fault if it can be done, and returns whether it could. beginProcedure: no
    /// other fault is drawn until goOn().
    FaultDrawer(Loop&, RandomFaults, std::vector<NodeId>, const Dice&,
                std::function<bool(const sim::Action&)> cause,
                std::function<void(const std::string&)> beginProcedure = {});

    void begin();
    void goOn() { wait(); }

    /// Ends the present fault, and draws no other.
    void end();

private:
    void wait();
    void strike(RandomFaults::Kind);
    void repair();
    void cause(const sim::Action& fault, sim::Action mitigation);

    Loop* m_loop;
    RandomFaults m_plan;
    std::vector<NodeId> m_nodes;
    Dice m_dice;
    std::function<bool(const sim::Action&)> m_cause;
    std::function<void(const std::string&)> m_beginProcedure;
    Alarm m_alarm;
    Instant m_end{};
    bool m_struck = false;
    std::vector<sim::Action> m_repairs;
};

} // namespace lightcone::real::systems
