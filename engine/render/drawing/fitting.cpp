#include "engine/render/drawing/fitting.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <string_view>
#include <utility>

namespace lightcone::render {

namespace {

/// Returns the length in bytes of the UTF-8 character that begins at byte `at`.
std::size_t lengthOf(const std::string& text, std::size_t at)
{
    std::size_t end = at + 1;
    while (end < text.size() && (static_cast<unsigned char>(text[end]) & 0xC0U) == 0x80U) {
        ++end;
    }
    return end - at;
}

bool joinsNumberAndUnit(std::string_view text, std::size_t blank)
{
    const auto rest = text.substr(blank + 1);
    const auto unit = rest.substr(0, rest.find_first_not_of("abcdefghijklmnopqrstuvwxyz"));
    return blank > 0 && text[blank - 1] >= '0' && text[blank - 1] <= '9'
        && (unit == "s" || unit == "ms" || unit == "min");
}

/// Splits a text into the pieces between possible line breaks: words with their trailing space, and
/// single Chinese characters. Closing punctuation stays with the preceding piece.
std::vector<std::string> partsOf(const std::string& text)
{
    constexpr std::array<std::string_view, 8> closing{"。", "，", "、", "：",
                                                      "；", "）", "？", "！"};
    std::vector<std::string> parts;
    bool open = false;
    for (std::size_t at = 0; at < text.size();) {
        const auto letter = text.substr(at, lengthOf(text, at));
        at += letter.size();
        const bool wide = letter.size() >= 3;
        const bool closes = std::ranges::find(closing, letter) != closing.end();
        if (parts.empty() || (!closes && (wide || !open))) {
            parts.emplace_back();
        }
        parts.back() += letter;
        open = !wide && (letter != " " || joinsNumberAndUnit(text, at - 1));
    }
    return parts;
}

} // namespace

namespace {

/// Returns true if the mark joins a number and one word, as in "reports 1: blue". Neither half
/// means anything alone.
bool joinsPair(std::string_view text, std::size_t place, std::string_view mark)
{
    const auto before = text.substr(0, place);
    const auto number = before.substr(before.rfind(' ') + 1);
    const auto after = text.substr(place + mark.size());
    return (mark == ": " || mark == "：") && !number.empty()
        && number.find_first_not_of("0123456789") == std::string_view::npos
        && !after.substr(0, after.find(", ")).contains(' ');
}

} // namespace

std::string shortForm(const std::string& text)
{
    auto end = text.size();
    for (const std::string_view mark : {", ", ": ", "，", "："}) {
        if (const auto place = text.find(mark); place < end && !joinsPair(text, place, mark)) {
            end = place;
        }
    }
    // A cut inside a list keeps the list's end: "transact [write a 1, …]".
    const auto kept = text.substr(0, end);
    const bool isInList =
        end < text.size() && std::ranges::count(kept, '[') > std::ranges::count(kept, ']');
    return isInList ? kept + ", …]" : kept;
}

std::string elideText(const TextMeasure& measure, const std::string& text, Typeface face,
                      double size, double room)
{
    if (measure.width(text, face, size) <= room) {
        return text;
    }
    const auto continuesCharacter = [&](std::size_t at) {
        return at < text.size() && (static_cast<unsigned char>(text[at]) & 0xC0U) == 0x80U;
    };
    std::vector<std::size_t> ends;
    for (std::size_t end = 1; end <= text.size(); ++end) {
        if (!continuesCharacter(end)) {
            ends.push_back(end);
        }
    }
    const auto cutAt = [&](std::size_t end) { return text.substr(0, end) + "…"; };
    const auto tooWide = std::ranges::partition_point(
        ends, [&](std::size_t end) { return measure.width(cutAt(end), face, size) <= room; });
    return tooWide == ends.begin() ? std::string() : cutAt(*std::prev(tooWide));
}

TextItem fitText(const TextMeasure& measure, TextItem item, double room, double minimum)
{
    const auto width = [&] { return measure.width(item.text, item.face, item.size); };
    if (width() <= room) {
        return item;
    }
    // Prefer a slightly smaller font to a shortened text.
    if (item.size - 1 >= minimum && measure.width(item.text, item.face, item.size - 1) <= room) {
        item.size -= 1;
        return item;
    }
    item.text = shortForm(item.text);
    for (auto kept = item.text;
         measure.width(item.text, item.face, minimum) > room && kept.contains(' ');) {
        kept.resize(kept.rfind(' '));
        item.text = kept + " …";
    }
    while (item.size - 0.5 >= minimum && width() > room) {
        item.size -= 0.5;
    }
    item.text = elideText(measure, item.text, item.face, item.size, room);
    return item;
}

std::vector<std::string> wrapText(const TextMeasure& measure, const std::string& text,
                                  Typeface face, double size, double room)
{
    std::vector<std::string> lines;
    std::string line;
    for (const auto& part : partsOf(text)) {
        const auto longer = line + part;
        const auto end = longer.find_last_not_of(' ');
        const auto seen = end == std::string::npos ? std::string() : longer.substr(0, end + 1);
        if (!line.empty() && measure.width(seen, face, size) > room) {
            lines.push_back(line.substr(0, line.find_last_not_of(' ') + 1));
            line = part;
        } else {
            line = longer;
        }
    }
    if (!line.empty()) {
        lines.push_back(line.substr(0, line.find_last_not_of(' ') + 1));
    }
    return lines;
}

Rect textBounds(const TextMeasure& measure, const TextItem& item)
{
    const double width = measure.width(item.text, item.face, item.size);
    const double before = item.align == Align::Left ? 0 : item.align == Align::Centre ? 0.5 : 1;
    return {item.at.x - before * width, item.at.y - 0.8 * item.size, width, item.size};
}

} // namespace lightcone::render
