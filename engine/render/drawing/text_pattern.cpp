#include "engine/render/drawing/text_pattern.h"

namespace lightcone::render {

std::optional<std::string> rewriteByPattern(std::string_view text, std::string_view pattern,
                                            std::string_view replacement)
{
    constexpr std::string_view placeholder = "{}";
    constexpr auto none = std::string_view::npos;
    std::string result;
    for (auto at = pattern.find(placeholder); at != none; at = pattern.find(placeholder)) {
        if (!text.starts_with(pattern.substr(0, at))) {
            return std::nullopt;
        }
        text.remove_prefix(at);
        pattern.remove_prefix(at + placeholder.size());
        const auto length =
            pattern.empty() ? text.size() : text.find(pattern.substr(0, pattern.find(placeholder)));
        if (length == none) {
            return std::nullopt;
        }
        if (const auto target = replacement.find(placeholder); target != none) {
            result.append(replacement.substr(0, target)).append(text.substr(0, length));
            replacement.remove_prefix(target + placeholder.size());
        }
        text.remove_prefix(length);
    }
    return text == pattern ? std::optional(result.append(replacement)) : std::nullopt;
}

} // namespace lightcone::render
