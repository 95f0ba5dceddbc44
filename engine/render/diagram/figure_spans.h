#pragma once

#include "engine/render/diagram/diagram.h"

namespace lightcone::render {

/// The steps up to which the arrows and rounds of a figure reach. A figure does not grow, so its
/// layout may use what happens later. For example, it draws a loss directly after the message's
/// step, unless a fault comes between the two.
struct FigureSpans
{
    /// By arrow: its target, or the step after which its short arrow is placed. An arrow without a
    /// source and without a target is not drawn, and has no last step.
    std::vector<std::optional<std::size_t>> lastStepOfArrow{};
    /// By round: the step that decides the round, or else the last step of the round's arrows.
    std::vector<std::size_t> lastStepOfRound{};
};

FigureSpans spansOf(const MessageDiagram&);

constexpr bool isLost(ArrowEnd end)
{
    return end == ArrowEnd::Lost || end == ArrowEnd::LostAtReceiver;
}

} // namespace lightcone::render
