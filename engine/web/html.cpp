#include "engine/web/html.h"

#include "engine/core/ascii.h"
#include "engine/core/check.h"
#include "engine/describe/printable.h"
#include "engine/render/drawing/palette.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <vector>
#include <zlib.h>

namespace lightcone::web {

namespace {

using render::ColorRole;

/// Returns the CSS variables for a colour scheme. Every colour role has a variable by number, and
/// some roles also have a variable by name.
Result<std::string> coloursOf(const std::filesystem::path& resources, render::ColorScheme shade)
{
    const auto file = resources / "theme" / "tokens.json";
    const auto palette = render::Palette::read(language::readText(file), shade);
    if (!palette) {
        return Error{palette.error().message, file.string()};
    }
    std::string css =
        shade == render::ColorScheme::Dark ? "color-scheme:dark;" : "color-scheme:light;";
    for (std::size_t i = 0; i < render::colorRoleCount; ++i) {
        const auto rgb = palette->colors.at(i);
        css += fmt::format("--i{}:#{:02X}{:02X}{:02X};", i, rgb.red, rgb.green, rgb.blue);
    }
    constexpr std::array named{
        std::pair("ground", ColorRole::Background), std::pair("panel", ColorRole::Panel),
        std::pair("line", ColorRole::Line),         std::pair("text", ColorRole::Text),
        std::pair("muted", ColorRole::Muted),       std::pair("faint", ColorRole::Faint),
        std::pair("cursor", ColorRole::Cursor),     std::pair("calm", ColorRole::Calm),
        std::pair("good", ColorRole::Good),         std::pair("bad", ColorRole::Bad)};
    for (const auto& [name, color] : named) {
        css += fmt::format("--{}:var(--i{});", name, static_cast<int>(color));
    }
    return Result<std::string>(boost::system::in_place_value, std::move(css));
}

} // namespace

std::string escaped(std::string_view text)
{
    std::string out;
    for (const char c : describe::printable(text)) {
        if (std::string_view("&<>\"'").find(c) == std::string_view::npos) {
            out += c;
        } else {
            out += fmt::format("&#{};", static_cast<int>(c));
        }
    }
    return out;
}

std::string element(std::string_view tag, std::string_view text, std::string_view attributes)
{
    return text.empty() ? "" : fmt::format("<{0}{1}>{2}</{0}>\n", tag, attributes, escaped(text));
}

std::string hrefOf(std::string_view path)
{
    std::string out;
    for (const char c : path) {
        const auto byte = static_cast<unsigned char>(c);
        const bool plain =
            ascii::isAlnum(c) || std::string_view("/._-").find(c) != std::string_view::npos;
        out += plain ? std::string(1, c) : fmt::format("%{:02X}", byte);
    }
    return out;
}

namespace {

std::vector<Bytef> compressed(std::string_view bytes)
{
    const std::vector<Bytef> plain(bytes.begin(), bytes.end());
    auto size = compressBound(plain.size());
    std::vector<Bytef> small(size);
    check(compress(small.data(), &size, plain.data(), plain.size()) == Z_OK, "room to compress");
    small.resize(size);
    return small;
}

} // namespace

std::string compressToBase85(std::string_view bytes)
{
    const auto small = compressed(bytes);
    std::string out;
    for (std::size_t at = 0; at < small.size(); at += 4) {
        const auto count = std::min<std::size_t>(small.size() - at, 4);
        std::uint32_t group = 0;
        for (std::size_t i = 0; i < 4; ++i) {
            group = group << 8U | (i < count ? small[at + i] : 0U);
        }
        std::string digits(5, ' ');
        for (auto digit = digits.rbegin(); digit != digits.rend(); ++digit, group /= 85) {
            *digit = static_cast<char>('(' + group % 85);
        }
        out.append(digits, 0, count + 1);
    }
    std::ranges::replace(out, '<', '!');
    std::ranges::replace(out, '\\', '#');
    return out;
}

std::string compressToBase64(std::string_view bytes)
{
    const auto small = compressed(bytes);
    const auto size = small.size();
    constexpr std::string_view digits =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    std::string out;
    for (std::size_t at = 0; at < size; at += 3) {
        const auto count = std::min<std::size_t>(size - at, 3);
        std::uint32_t group = 0;
        for (std::size_t i = 0; i < 3; ++i) {
            group = group << 8U | (i < count ? small[at + i] : 0U);
        }
        for (std::size_t i = 0; i < 4; ++i) {
            out += i <= count ? digits[(group >> (18 - 6 * i)) & 63U] : '=';
        }
    }
    return out;
}

Result<std::string> webFile(const std::filesystem::path& resources, const std::string& name)
{
    const auto file = resources / "web" / name;
    auto text = language::readText(file);
    if (text.empty()) {
        return Error{"cannot read this web page resource", file.string()};
    }
    return Result<std::string>(boost::system::in_place_value, std::move(text));
}

Result<std::string> scriptElement(const std::filesystem::path& resources, const std::string& name,
                                  bool isEarly)
{
    const auto script = webFile(resources, name);
    if (!script) {
        return script.error();
    }
    return Result<std::string>(
        boost::system::in_place_value,
        fmt::format("<script type=\"module\"{}>\n{}</script>\n", isEarly ? " async" : "", *script));
}

Result<std::string> html(const HtmlDocument& document, const PageTranslations& translations,
                         const std::filesystem::path& resources)
{
    const auto style = webFile(resources, "page.css");
    const auto light = coloursOf(resources, render::ColorScheme::Light);
    const auto dark = coloursOf(resources, render::ColorScheme::Dark);
    const auto more = document.plays ? webFile(resources, "play.css") : style;
    for (const auto* part : {&style, &more, &light, &dark}) {
        if (!*part) {
            return part->error();
        }
    }
    const auto allowed = !document.plays ? ""
        : document.loadsEngine           ? " 'wasm-unsafe-eval' 'self' file:; worker-src blob:"
                                         : " 'wasm-unsafe-eval'; worker-src blob:";
    auto language = translations.language;
    std::ranges::replace(language, '_', '-');
    return Result<std::string>(
        boost::system::in_place_value,
        fmt::format(R"(<!DOCTYPE html>
<html lang="{0}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'{7}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="generator" content="Lightcone">
<meta name="description" content="{2}">
<title>{1}</title>
<style>
:root {{ {3} }}
:root[data-shade="dark"] {{ {4} }}
@media (prefers-color-scheme: dark) {{ :root:not([data-shade]) {{ {4} }} }}
{5}</style>
</head>
{6}
</html>
)",
                    language, escaped(document.title), escaped(document.description), *light, *dark,
                    document.plays ? *style + *more : *style, document.body, allowed));
}

} // namespace lightcone::web
