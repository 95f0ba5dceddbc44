#include "engine/render/drawing/palette.h"

#include <boost/json.hpp>

#include <charconv>
#include <optional>
#include <string>

namespace lightcone::render {

namespace {

constexpr std::array<std::string_view, 14> tokenNames{
    "ground",   "panel",  "raised", "line", "text", "muted",  "faint",
    "selected", "cursor", "calm",   "good", "bad",  "strong", "busy"};

std::optional<Rgb> parseColour(std::string_view text)
{
    if (text.size() != 7 || text[0] != '#') {
        return std::nullopt;
    }
    std::uint32_t number = 0;
    const auto [end, error] =
        std::from_chars(text.data() + 1, text.data() + text.size(), number, 16);
    if (error != std::errc() || end != text.data() + text.size()) {
        return std::nullopt;
    }
    return Rgb{static_cast<std::uint8_t>(number >> 16), static_cast<std::uint8_t>(number >> 8),
               static_cast<std::uint8_t>(number)};
}

} // namespace

Result<Palette> Palette::read(std::string_view tokens, ColorScheme shade)
{
    boost::system::error_code problem;
    const auto document = boost::json::parse(tokens, problem);
    if (problem) {
        return fail("the theme is not valid JSON: " + problem.message());
    }
    const std::string name = shade == ColorScheme::Dark ? "dark" : "light";
    const auto* object = document.if_object();
    const auto* set = object != nullptr ? object->if_contains(name) : nullptr;
    if (set == nullptr || !set->is_object()) {
        return fail("the theme has no colour set named \"" + name + "\"");
    }
    Palette palette;
    for (std::size_t i = 0; i < tokenNames.size(); ++i) {
        const auto* value = set->get_object().if_contains(tokenNames[i]);
        const auto* text = value != nullptr ? value->if_string() : nullptr;
        const auto colour = text != nullptr ? parseColour(*text) : std::nullopt;
        if (!colour) {
            return fail("the colour " + name + "." + std::string(tokenNames[i])
                        + " is missing or invalid: expected a value such as #0F131A");
        }
        palette.colors[i] = *colour;
    }
    const auto* owners = set->get_object().if_contains("owners");
    const auto* list = owners != nullptr ? owners->if_array() : nullptr;
    for (std::size_t i = 0; i < ownerColorCount; ++i) {
        const auto* text = list != nullptr && i < list->size() ? (*list)[i].if_string() : nullptr;
        const auto colour = text != nullptr ? parseColour(*text) : std::nullopt;
        if (!colour) {
            return fail("the colour " + name + ".owners[" + std::to_string(i)
                        + "] is missing or invalid: expected a value such as #0F131A");
        }
        palette.colors[static_cast<std::size_t>(ColorRole::Owner0) + i] = *colour;
    }
    if (shade == ColorScheme::Paper) {
        palette.colors[static_cast<std::size_t>(ColorRole::Background)] = {255, 255, 255};
    }
    return palette;
}

} // namespace lightcone::render
