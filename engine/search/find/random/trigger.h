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

/// Detects the steps in which a node takes a leader role or changes a numeric state field. A fault
/// right after such a step hits a decision that no other node knows yet, which a randomly timed
/// fault rarely does.
class FaultTrigger
{
public:
    FaultTrigger(const node::Card&, Dice&);

    /// Returns true if a fault should follow this step.
    bool fires(const node::Observation&, Dice&);

private:
    void chooseField(Dice&);

    const describe::Shape* m_state;
    std::optional<std::size_t> m_role;
    std::vector<std::size_t> m_numbers;
    std::optional<std::size_t> m_field; ///< the field whose change triggers the next fault
    std::optional<ScalarField> m_reader; ///< reads m_field; set at the first step
    bool m_leadersOnly = false;
    double m_chance = 0;
    std::vector<std::optional<std::int64_t>> m_lastValues; ///< the field's value in each member
};

} // namespace lightcone::search::find
