#pragma once

#include "engine/core/dice.h"
#include "engine/node/card.h"
#include "engine/node/invariant.h"

#include <cstdint>
#include <string>
#include <vector>

namespace lightcone::find {

/// Notices the steps in which a node takes a leading role or changes a number of its state. A fault
/// right after such a step meets a decision that no other node knows yet. Random times rarely do.
class Trigger
{
public:
    /// Watches the role, and one other field that the dice choose.
    Trigger(const node::Card&, Dice&);

    /// Whether a fault is to follow this step.
    bool fires(const node::Observation&, Dice&);

private:
    struct Seen
    {
        std::uint64_t role = 0;
        std::uint64_t number = 0;
        bool known = false;
    };

    const describe::FieldShape* m_role = nullptr;
    const describe::FieldShape* m_number = nullptr;
    double m_chance = 0;
    bool m_leadersOnly = false;
    std::vector<Seen> m_seen; ///< for each member
};

} // namespace lightcone::find
