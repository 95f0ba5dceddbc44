#pragma once

#include "engine/scenario/parser/plan.h"
#include "engine/search/find/scalar_fields.h"
#include "engine/sim/simulation.h"

#include <cstdint>
#include <string>
#include <vector>

namespace lightcone::search::find {

/// A coarse fingerprint of a cluster: roles, flags, and which node is ahead of which. Two states
/// have the same hash if they differ only by a permutation of the nodes, or only in the magnitude
/// of their numbers.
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
    /// One value for each member; equal for members of the same kind.
    std::vector<std::uint64_t> m_members;
};

} // namespace lightcone::search::find
