#pragma once

#include "engine/scenario/parser/plan.h"
#include "engine/search/find/scalar_fields.h"
#include "engine/sim/simulation.h"

#include <cstdint>
#include <string>
#include <vector>

namespace lightcone::search::find {

/// A coarse fingerprint of a cluster: roles, flags, and which node is ahead of which. Two states in
/// which the nodes have only swapped their places are equal, and so are two that differ only in how
/// large the numbers are.
class StateHash
{
public:
    explicit StateHash(const scenario::parser::Plan&);

    [[nodiscard]] std::uint64_t operator()(const sim::Simulation&) const;

private:
    struct Field
    {
        ScalarField value;
        bool isNumber = false;
    };
    std::vector<Field> m_fields;
    std::vector<std::uint64_t> m_members; ///< equal for members of the same kind
};

} // namespace lightcone::search::find
