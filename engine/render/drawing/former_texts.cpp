#include "engine/render/drawing/former_texts.h"

#include "engine/render/drawing/text_pattern.h"

namespace lightcone::render {

std::span<const RewordedText> rewordedTexts()
{
    static constexpr RewordedText rows[] = {
#include "engine/render/drawing/former_texts.inc"
    };
    return rows;
}

Renames renamesForCurrentTexts(std::string_view pattern, std::string_view replacement)
{
    Renames renames;
    for (const auto& [former, current] : rewordedTexts()) {
        if (auto currentPattern = rewriteByPattern(pattern, former, current)) {
            // The pattern is the former text, perhaps with some of its values filled in.
            renames.try_emplace(std::move(*currentPattern), replacement);
        } else if (auto renamed = rewriteByPattern(former, pattern, replacement);
                   renamed && !rewriteByPattern(current, pattern, replacement)) {
            // A {} of the pattern covers words of the former text, as in "It was lost: {}".
            renames.try_emplace(std::string(current), std::move(*renamed));
        }
    }
    return renames;
}

} // namespace lightcone::render
