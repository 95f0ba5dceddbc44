#pragma once

#include "engine/render/drawing/staging.h"

#include <span>
#include <string_view>

/// A lesson's `rename word` finds a text of a picture by its English words. So that users' lessons
/// keep working, each text that is reworded gets a row in former_texts.inc.
namespace lightcone::render {

/// A text as an earlier release drew it, and as it is drawn now. Each {} stands for a value.
struct RewordedText
{
    std::string_view former;
    std::string_view current;
};

std::span<const RewordedText> rewordedTexts();

/// Returns the renames that do to the current texts what `rename word PATTERN REPLACEMENT` did to
/// the former ones. For example, "n1 gives no answer" → "silent" yields "n1 is unresponsive" →
/// "silent".
Renames renamesForCurrentTexts(std::string_view pattern, std::string_view replacement);

} // namespace lightcone::render
