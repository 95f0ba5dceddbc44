#pragma once

#include "engine/render/topology/topology_card.h"

#include <optional>
#include <string>

namespace lightcone::render {

/// What the picture says about a member, whether the member is a disc or a card. A text is empty if
/// the node has no such value, or if a lesson hides the value.
struct NodeTexts
{
    std::string name{};
    std::string epoch{}; ///< "term 3"
    std::optional<std::uint64_t> epochNumber{}; ///< nullopt also while a question covers the epoch
    /// The role, or the reason why the node is not running.
    std::string role{};
    ColorRole roleColor = ColorRole::Muted;
    describe::Tone tone = describe::Tone::Neutral; ///< neutral while a question covers the role
    bool isRoleCovered = false;
    std::string fact{};
    ColorRole factColor = ColorRole::Text;
    bool isFactWrapped = false; ///< true for a summary of the state, which may take several lines
    bool isSilent = false; ///< true for a real node that has stopped reporting
    bool isDown = false;
    const trace::ArmedTimer* timer = nullptr; ///< the next timer that is worth showing

    [[nodiscard]] bool hasPlainRole() const
    {
        return tone == describe::Tone::Neutral || tone == describe::Tone::Calm;
    }
};

/// The result points into the node's state.
NodeTexts textsOfNode(const CardContext&, const trace::NodeState&);

} // namespace lightcone::render
