#pragma once

#include "engine/core/dice.h"
#include "engine/node/card.h"
#include "engine/node/invariant.h"
#include "engine/search/find/scalar_fields.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::search::find {

/// Notices the steps in which a node takes a leading role or changes a number of its state. A fault
/// right after such a step meets a decision that no other node knows yet. Random times rarely do.
class FaultTrigger
{
public:
    FaultTrigger(const node::Card&, Dice&);

    /// Whether a fault is to follow this step.
    bool fires(const node::Observation&, Dice&);

private:
    void chooseField(Dice&);

    const describe::Shape* m_state;
    std::optional<std::size_t> m_role;
    std::vector<std::size_t> m_numbers;
    std::optional<std::size_t> m_field; ///< the next fault waits for a change in this one
    std::optional<ScalarField> m_reader; ///< of m_field, from the first step on
    bool m_leadersOnly = false;
    double m_chance = 0;
    std::vector<std::optional<std::int64_t>> m_lastValues; ///< the field's value in each member
};

} // namespace lightcone::search::find
