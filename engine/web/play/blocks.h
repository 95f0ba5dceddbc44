#pragma once

#include "engine/render/drawing/drawing.h"

#include <optional>
#include <string>
#include <vector>

namespace lightcone::web {

/// A text or a control of a playable page. README.md in this folder lists the kinds.
struct UiBlock
{
    std::string_view kind;
    std::string text{};
    std::string input{}; ///< the input that the script sends back, followed by a control's value
    std::optional<bool> isOn{}; ///< for a switch
    bool isEnabled = true;
    std::string label{}; ///< for screen readers, if the text is a symbol
    std::string value{}; ///< of a field, a slider or a list; the percentage of a bar
    std::vector<std::pair<std::string, std::string>> options{}; ///< of a list: value and text
    std::string key{}; ///< the keyboard key that chooses the block
    render::ColorRole color = render::ColorRole::Text; ///< of a group's title
};

using UiBlocks = std::vector<UiBlock>;

/// Returns the blocks as JSON, except for paragraphs without a text.
std::string toJson(const UiBlocks&);

} // namespace lightcone::web
