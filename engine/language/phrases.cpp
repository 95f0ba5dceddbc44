#include "engine/language/phrases.h"

#include <algorithm>
#include <charconv>
#include <system_error>
#include <utility>

namespace lightcone::language {
namespace {

constexpr std::string_view anyText = "{}";
constexpr std::string_view singleWord = "{_}";
constexpr int deepest = 8; ///< the maximum nesting depth of templates

/// Returns the position of the first placeholder in the text, or npos.
std::size_t findWildcard(std::string_view text)
{
    return std::min(text.find(anyText), text.find(singleWord));
}

/// A placeholder in a translation, such as `{}`, `{2}` or `{2=}`.
struct Placeholder
{
    std::size_t begin = 0;
    std::size_t end = 0;
    std::size_t number = 0; ///< the 1-based argument number; 0 means the next argument
    bool translated = false;
};

std::optional<Placeholder> nextPlaceholder(std::string_view text, std::size_t from)
{
    for (auto at = text.find('{', from); at != std::string_view::npos;
         at = text.find('{', at + 1)) {
        Placeholder place{at, at + 1};
        const auto* begin = text.data() + place.end;
        const auto* end = text.data() + text.size();
        place.end +=
            static_cast<std::size_t>(std::from_chars(begin, end, place.number).ptr - begin);
        if (text.substr(place.end).starts_with('=')) {
            place.translated = true;
            ++place.end;
        }
        if (text.substr(place.end).starts_with('}')) {
            ++place.end;
            return place;
        }
    }
    return std::nullopt;
}

std::uint8_t firstByte(std::string_view text)
{
    return text.empty() ? std::uint8_t{0} : static_cast<std::uint8_t>(text.front());
}

} // namespace

Result<Phrases::Template> Phrases::templateOf(const Pair& pair, const std::string& file)
{
    Template phrase;
    phrase.text = pair.text;
    std::string_view rest = pair.text;
    for (auto at = findWildcard(rest); at != std::string_view::npos; at = findWildcard(rest)) {
        phrase.fixed.emplace_back(rest.substr(0, at));
        phrase.single.push_back(rest.substr(at).starts_with(singleWord));
        rest.remove_prefix(at + (phrase.single.back() ? singleWord : anyText).size());
        if (findWildcard(rest) == 0) {
            return Error{"expected text between two placeholders", file, pair.line, 1};
        }
    }
    phrase.fixed.emplace_back(rest);
    for (const auto& fixed : phrase.fixed) {
        phrase.length += fixed.size();
    }
    if (phrase.length == 0) {
        return Error{"expected text besides the placeholder", file, pair.line, 1};
    }
    std::vector<bool> used(phrase.fixed.size() - 1, false);
    std::size_t from = 0;
    std::size_t next = 0;
    while (const auto place = nextPlaceholder(pair.translation, from)) {
        const auto number = place->number == 0 ? next : place->number - 1;
        if (number >= used.size()) {
            return Error{"the translation uses placeholder " + std::to_string(number + 1)
                             + ", but the source text has only " + std::to_string(used.size()),
                         file, pair.line + 1, place->begin + 3};
        }
        used[number] = true;
        next = number + 1;
        phrase.parts.push_back(
            {pair.translation.substr(from, place->begin - from), number, place->translated});
        from = place->end;
    }
    phrase.parts.push_back({pair.translation.substr(from)});
    if (const auto missing = std::ranges::find(used, false); missing != used.end()) {
        return Error{"the translation is missing placeholder "
                         + std::to_string(missing - used.begin() + 1) + " of the source text",
                     file, pair.line + 1, 1};
    }
    return phrase;
}

Result<void> Phrases::add(std::string_view text, const std::string& file)
{
    auto pairs = parsePairs(text, file);
    if (!pairs) {
        return pairs.error();
    }
    for (auto& pair : *pairs) {
        if (findWildcard(pair.text) == std::string::npos) {
            m_texts.emplace(std::move(pair.text), std::move(pair.translation));
            continue;
        }
        auto phrase = templateOf(pair, file);
        if (!phrase) {
            return phrase.error();
        }
        if (std::ranges::find(m_templates, pair.text, &Template::text) == m_templates.end()) {
            m_templates.push_back(std::move(*phrase));
            sortIn(static_cast<std::uint32_t>(m_templates.size() - 1));
        }
    }
    return {};
}

/// Adds a template to the index by first byte, which lists longer templates first. A template that
/// starts with a placeholder can match any first byte, so it goes into every list.
void Phrases::sortIn(std::uint32_t number)
{
    const auto& phrase = m_templates[number];
    const auto longer = [this](std::uint32_t one, std::uint32_t other) {
        return m_templates[one].length > m_templates[other].length;
    };
    const auto into = [&](std::vector<std::uint32_t>& list) {
        list.insert(std::ranges::upper_bound(list, number, longer), number);
    };
    if (!phrase.fixed.front().empty()) {
        into(m_byFirst.at(firstByte(phrase.fixed.front())));
        return;
    }
    for (auto& list : m_byFirst) {
        into(list);
    }
}

/// Returns the substrings that match the template's placeholders, or nullopt if the template does
/// not match. Each placeholder matches as little as possible.
std::optional<std::vector<std::string_view>> Phrases::match(const Template& phrase,
                                                            std::string_view text)
{
    const auto& first = phrase.fixed.front();
    const auto& last = phrase.fixed.back();
    if (phrase.length > text.size() || !text.starts_with(first) || !text.ends_with(last)) {
        return std::nullopt;
    }
    std::vector<std::string_view> places;
    text.remove_prefix(first.size());
    text.remove_suffix(last.size());
    for (std::size_t i = 1; i + 1 < phrase.fixed.size(); ++i) {
        const auto at = text.find(phrase.fixed[i]);
        if (at == std::string_view::npos) {
            return std::nullopt;
        }
        places.push_back(text.substr(0, at));
        text.remove_prefix(at + phrase.fixed[i].size());
    }
    places.push_back(text);
    for (std::size_t i = 0; i < places.size(); ++i) {
        if (phrase.single[i] && places[i].find(' ') != std::string_view::npos) {
            return std::nullopt;
        }
    }
    return places;
}

std::optional<std::string> Phrases::find(std::string_view text, int depth) const
{
    if (const auto whole = m_texts.find(text); whole != m_texts.end()) {
        return whole->second;
    }
    for (const auto number : m_byFirst.at(firstByte(text))) {
        const auto& phrase = m_templates[number];
        const auto places = match(phrase, text);
        if (!places) {
            continue;
        }
        std::string translation;
        for (const auto& part : phrase.parts) {
            translation += part.before;
            if (!part.place) {
                continue;
            }
            const auto held = (*places)[*part.place];
            const auto inner =
                part.translated && depth < deepest ? find(held, depth + 1) : std::nullopt;
            translation += inner ? *inner : std::string(held);
        }
        return translation;
    }
    return std::nullopt;
}

std::optional<std::string> Phrases::find(std::string_view text) const
{
    return find(text, 1);
}

std::string Phrases::operator()(std::string_view text) const
{
    auto translation = find(text);
    return translation ? std::move(*translation) : std::string(text);
}

Phrases phrasesOf(const std::filesystem::path& scenarios, std::string_view protocol,
                  std::string_view language, std::vector<Error>& errors,
                  const std::filesystem::path& lessons)
{
    Phrases phrases;
    const auto add = [&](const std::filesystem::path& path) {
        if (const auto added = phrases.add(readText(path), path.string()); !added) {
            errors.push_back(added.error());
        }
    };
    const auto ending = "." + std::string(language) + ".txt";
    const auto folder = lessons.empty() ? scenarios / protocol : lessons;
    const auto own = folder / ("words" + ending);
    add(own);
    add(scenarios / ("words" + ending));
    std::vector<std::filesystem::path> others;
    std::error_code missing;
    for (const auto& entry : std::filesystem::directory_iterator(folder, missing)) {
        // Skip the translations of error messages, whose templates would match many other texts.
        // The folder contains that file if no protocol is given.
        const auto name = entry.path().filename().string();
        if (entry.path() != own && name != "errors" + ending && name.ends_with(ending)) {
            others.push_back(entry.path());
        }
    }
    std::ranges::sort(others);
    std::ranges::for_each(others, add);
    return phrases;
}

} // namespace lightcone::language
