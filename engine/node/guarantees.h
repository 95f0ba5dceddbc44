#pragma once

#include "engine/describe/from_value.h"
#include "engine/node/card.h"

#include <limits>
#include <string>
#include <utility>

namespace lightcone::node {

/// The strength of a guarantee that holds without any condition.
constexpr double unconditional = std::numeric_limits<double>::infinity();

/// Returns a GuaranteeCard whose function `strength` takes the protocol's own Parameters.
template <class Parameters, class Strength>
GuaranteeCard guarantee(std::string name, std::string risk, Strength strength)
{
    return {std::move(name), std::move(risk), [strength](const describe::Value& parameters) {
                return static_cast<double>(
                    strength(describe::fromValue<Parameters>(parameters).value()));
            }};
}

} // namespace lightcone::node
