#pragma once

#include "engine/trace/card_evaluator.h"

namespace lightcone::real::systems {

/// Returns the arrows that the card of a watched system defines for this state: "n1>n2 n2>n3 ".
inline std::string arrowsIn(const trace::RunInfo& about, const trace::ClusterState& state)
{
    std::string arrows;
    for (const auto& line : about.card.pictures.lines) {
        for (const auto& from : state.nodes) {
            for (const auto& to : state.nodes) {
                if (trace::CardEvaluator(about, from).holds(line.from)
                    && trace::CardEvaluator(about, to).holdsForNode(line.to, from.id)) {
                    arrows += about.nameOf(from.id) + ">" + about.nameOf(to.id) + " ";
                }
            }
        }
    }
    return arrows;
}

} // namespace lightcone::real::systems
