#include "engine/render/drawing/vocabulary.h"

#include "engine/core/ascii.h"
#include "engine/describe/facet.h"
#include "engine/describe/shape.h"
#include "engine/language/plural.h"
#include "engine/render/drawing/staging.h"
#include "engine/render/drawing/text_pattern.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <optional>

namespace lightcone::render {

using describe::Facet;
using describe::ShapeKind;
using describe::Value;

namespace {

/// "{p1, p2}" becomes "p1, p2".
std::string withoutBraces(const std::string& text)
{
    const bool has = text.size() > 2
        && ((text.front() == '{' && text.back() == '}')
            || (text.front() == '[' && text.back() == ']'));
    return has ? text.substr(1, text.size() - 2) : text;
}

bool isContainer(const Value& value)
{
    return value.kind() == ShapeKind::List || value.kind() == ShapeKind::Set
        || value.kind() == ShapeKind::Map;
}

bool isEmpty(const Value& held)
{
    return !held.exists() || (held.kind() == ShapeKind::Bool && !held.asBool())
        || (held.kind() == ShapeKind::Node && !held.asNode())
        || (held.kind() == ShapeKind::Text && held.asText().empty())
        || (held.kind() == ShapeKind::UInt && held.asUInt() == 0)
        || (isContainer(held) && held.children().empty());
}

/// Summarises a field. A number or a node gets the field's name, as in "hints 3" or "voted for n1".
std::string fieldSummary(const std::string& name, const Value& held, Facet facet,
                         const describe::NodeNames& names, const Vocabulary& vocabulary)
{
    if (held.kind() == ShapeKind::Bool) {
        return vocabulary.displayName(name);
    }
    if (held.kind() == ShapeKind::UInt) {
        return vocabulary.displayName(name) + " " + withThousandsSeparators(held.asUInt());
    }
    if (facet == Facet::Peer) {
        auto relation = vocabulary.displayName(name);
        std::ranges::replace(relation, '-', ' ');
        return relation + " " + describe::brief(held, names);
    }
    if (facet == Facet::Level) {
        const auto size = held.children().size();
        return vocabulary.displayName(name) + " "
            + withThousandsSeparators(held.kind() == ShapeKind::Map ? size / 2 : size);
    }
    if (held.kind() == ShapeKind::Text) {
        return vocabulary.translate(held.asText());
    }
    return withoutBraces(describe::brief(held, names));
}

/// Formats a small map from keys to concurrent versions, such as "x=2  y=5|6". Returns an empty
/// string for any other value.
std::string versionsSummary(const Value& map, const describe::NodeNames& names)
{
    constexpr std::size_t maxKeys = 3;
    const auto& pairs = map.children();
    if (map.kind() != describe::ShapeKind::Map || pairs.size() > 2 * maxKeys) {
        return {};
    }
    std::string text;
    for (std::size_t i = 0; i + 1 < pairs.size(); i += 2) {
        std::string values;
        for (const auto& version : pairs[i + 1].children()) {
            if (const auto* content = version.findFacet(Facet::Content)) {
                values += (values.empty() ? "" : "|") + describe::brief(*content, names);
            }
        }
        if (values.empty() || pairs[i + 1].kind() != describe::ShapeKind::List) {
            return {};
        }
        text += (i > 0 ? "  " : "") + describe::brief(pairs[i], names) + "=" + values;
    }
    return text;
}

constexpr std::array translatedTexts{
    &Vocabulary::crashed,    &Vocabulary::restarted, &Vocabulary::paused,    &Vocabulary::resumed,
    &Vocabulary::cut,        &Vocabulary::healed,    &Vocabulary::isCrashed, &Vocabulary::isPaused,
    &Vocabulary::notStarted, &Vocabulary::clients,   &Vocabulary::waitsFor,  &Vocabulary::refused};

std::optional<std::string> rephrasedBy(const Staging& staging, std::string_view text)
{
    if (const auto whole = staging.phrases.find(text); whole != staging.phrases.end()) {
        return whole->second;
    }
    for (const auto& [old, now] : staging.phrases) {
        // A label can be translated twice, and must not be renamed twice. For example, if "copy {}"
        // is renamed to "copy of {}", the result matches the old pattern again.
        if (rewriteByPattern(now, old, now) && rewriteByPattern(text, now, now)) {
            return std::string(text);
        }
        if (auto found = rewriteByPattern(text, old, now)) {
            return found;
        }
    }
    return std::nullopt;
}

/// Replaces the nodes' original names with the lesson's names, or the reverse if `back` is true.
/// Only whole words are replaced.
std::string withNodeNames(std::string_view text, const Renames& names, bool back)
{
    const auto isLetter = [text](std::size_t at) {
        return at < text.size() && ascii::isAlnum(text[at]);
    };
    std::string result;
    for (std::size_t at = 0; at < text.size();) {
        const auto isHere = [&](const std::string& word) {
            return !word.empty() && text.substr(at).starts_with(word)
                && !isLetter(at + word.size());
        };
        const auto name = at > 0 && isLetter(at - 1)
            ? names.end()
            : std::ranges::find_if(names, [&](const auto& each) {
                  return isHere(each.second) || isHere(each.first);
              });
        if (name == names.end()) {
            result += text[at++];
        } else {
            result += back ? name->first : name->second;
            at += (isHere(name->second) ? name->second : name->first).size();
        }
    }
    return result;
}

} // namespace

Vocabulary Vocabulary::forLanguage(std::shared_ptr<const language::Phrases> phrases)
{
    Vocabulary vocabulary;
    vocabulary.phrases = std::move(phrases);
    for (const auto text : translatedTexts) {
        vocabulary.*text = vocabulary.translate(vocabulary.*text);
    }
    return vocabulary;
}

Vocabulary Vocabulary::withStaging(std::shared_ptr<const Staging> lesson) const
{
    auto words = *this;
    words.staging = std::move(lesson);
    const auto& renamed = stagingOf(words).phrases;
    static const Vocabulary english;
    for (const auto text : translatedTexts) {
        if (const auto found = renamed.find(english.*text); found != renamed.end()) {
            words.*text = found->second;
        }
    }
    return words;
}

std::string Vocabulary::translate(std::string_view text) const
{
    if (onRenamable) {
        onRenamable(text);
    }
    if (!staging) {
        return phrases ? (*phrases)(text) : std::string(text);
    }
    auto found = rephrasedBy(*staging, text);
    if (!found && phrases) {
        found = phrases->find(text);
    }
    // Retry with the original node names, because a pattern may not match a name with a space.
    if (!found && phrases) {
        found = phrases->find(withNodeNames(text, staging->nodeRenames, true));
    }
    return withNodeNames(found ? std::string_view(*found) : text, staging->nodeRenames, false);
}

std::string Vocabulary::counted(std::uint64_t count, std::string_view one,
                                std::string_view other) const
{
    return translate(
        fillPlaceholders(language::plural(count, one, other), {withThousandsSeparators(count)}));
}

std::string Vocabulary::displayName(std::string_view name) const
{
    if (onRenamable) {
        onRenamable(name);
    }
    const auto& lesson = stagingOf(*this);
    for (const auto* names : {&lesson.fieldNames, &lesson.roleNames, &lesson.phrases}) {
        if (const auto found = names->find(name); found != names->end()) {
            return found->second;
        }
    }
    auto translation = phrases ? phrases->find(name) : std::nullopt;
    return translation ? std::move(*translation) : hyphenatedName(name);
}

std::string Vocabulary::payloadSummary(const node::Payload& payload,
                                       const describe::NodeNames& names) const
{
    const auto value = payload.describe();
    // A payload loaded from a file has no C++ type, so a refusal is recognised by its name.
    const auto* reason = phrases && payload.name() == "Refusal" ? value.find("reason") : nullptr;
    if (reason != nullptr && reason->kind() == ShapeKind::Text) {
        if (const auto translation = phrases->find(reason->asText())) {
            return fillPlaceholders(refused, {*translation});
        }
    }
    return describe::brief(value, names);
}

std::string fillPlaceholders(std::string_view pattern,
                             std::initializer_list<std::string_view> names)
{
    std::string text;
    for (const auto name : names) {
        const auto hole = pattern.find("{}");
        if (hole == std::string_view::npos) {
            break;
        }
        text.append(pattern.substr(0, hole)).append(name);
        pattern.remove_prefix(hole + 2);
    }
    return text.append(pattern);
}

std::string fillNumbered(std::string_view pattern, std::initializer_list<std::string_view> values)
{
    std::string text;
    while (!pattern.empty()) {
        const bool isNumber = pattern.size() >= 3 && pattern[0] == '{' && pattern[2] == '}'
            && pattern[1] >= '1' && static_cast<std::size_t>(pattern[1] - '1') < values.size();
        text += isNumber ? *(values.begin() + (pattern[1] - '1')) : pattern.substr(0, 1);
        pattern.remove_prefix(isNumber ? 3 : 1);
    }
    return text;
}

std::string withThousandsSeparators(std::uint64_t number)
{
    auto text = std::to_string(number);
    for (auto place = static_cast<std::ptrdiff_t>(text.size()) - 3; place > 0; place -= 3) {
        text.insert(static_cast<std::size_t>(place), 1, ',');
    }
    return text;
}

std::string hyphenatedName(std::string_view name)
{
    std::string text;
    for (std::size_t i = 0; i < name.size(); ++i) {
        const char letter = name[i];
        const bool capital = letter >= 'A' && letter <= 'Z';
        if (capital && i > 0) {
            text += '-';
        }
        text += capital ? static_cast<char>(letter - 'A' + 'a') : letter;
    }
    return text;
}

std::string stateSummary(const Value& state, const describe::NodeNames& names,
                         const Vocabulary& vocabulary, const std::vector<std::string>& without)
{
    std::string text;
    const auto& fields = state.shape()->fields;
    for (std::size_t i = 0; i < fields.size() && i < state.children().size(); ++i) {
        const auto& value = state.children()[i];
        const auto& held = value.held();
        const auto facet = fields[i].facet;
        const bool isShownAsText = facet == Facet::Badge || facet == Facet::WaitingFor
            || facet == Facet::Peer || (facet == Facet::Level && isContainer(held));
        if (!isShownAsText || !stagingOf(vocabulary).showsField(fields[i].name)
            || value.isEmptyOptional() || isEmpty(held)
            || std::ranges::find(without, fields[i].name) != without.end()) {
            continue;
        }
        auto part = versionsSummary(held, names);
        if (part.empty()) {
            part = fieldSummary(fields[i].name, held, facet, names, vocabulary);
        }
        if (facet == Facet::WaitingFor) {
            part = fillPlaceholders(vocabulary.waitsFor, {part});
        }
        text += (text.empty() ? "" : " · ") + part;
    }
    return text;
}

} // namespace lightcone::render
