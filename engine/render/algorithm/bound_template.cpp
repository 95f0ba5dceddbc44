#include "engine/render/algorithm/bound_template.h"

#include "engine/render/drawing/meaning.h"
#include "engine/render/drawing/staging.h"
#include "engine/trace/duration_text.h"

#include <algorithm>

namespace lightcone::render {
namespace {

/// Translates a pattern and fills in its named placeholders. With "{}", translate() would treat the
/// pattern as a template that unrelated texts could match.
std::string withNamedValues(std::string_view pattern,
                            const std::map<std::string_view, std::string>& values,
                            const Vocabulary& vocabulary)
{
    const auto translated = vocabulary.translate(pattern);
    std::string text;
    for (std::string_view rest = translated; !rest.empty();) {
        text += trace::takeUpTo(rest, "{");
        const auto value = values.find(trace::takeUpTo(rest, "}"));
        text += value != values.end() ? value->second : "";
    }
    return text;
}

class TemplateFormatter
{
public:
    enum class Lists : std::uint8_t { Compact, InProse };

    TemplateFormatter(const BoundTemplate& bound, const trace::RunInfo& about,
                      const Vocabulary& vocabulary, Lists lists)
        : m_bound(bound)
        , m_about(about)
        , m_vocabulary(vocabulary)
        , m_lists(lists)
    {
    }

    /// Returns the bound alternative in the reader's language. The template is translated before it
    /// is filled, because a user's value could make the text match another translation.
    [[nodiscard]] std::string translatedAlternative() const
    {
        const auto translation = m_vocabulary.translate(m_bound.pattern);
        const auto own = alternativesOf(m_bound.pattern);
        const auto translated = alternativesOf(translation);
        const auto& all = translated.size() == own.size() ? translated : own;
        return std::string(all[std::min(m_bound.alternative, all.size() - 1)]);
    }

    [[nodiscard]] std::string filled(std::string_view pattern) const
    {
        constexpr std::size_t longest = 1000;
        std::string text;
        while (!pattern.empty() && text.size() < longest) {
            text += trace::takeUpTo(pattern, "{");
            const auto name = trace::takeUpTo(pattern, "}");
            if (!name.empty() && !name.starts_with('?')) {
                const auto value = m_bound.values.find(name);
                text += value != m_bound.values.end() ? listText(value->second, name) : "?";
            }
        }
        return text;
    }

private:
    [[nodiscard]] std::string itemText(const describe::Value& item, std::string_view name) const
    {
        const auto& held = item.held();
        return name.starts_with('=') && held.exists() && held.kind() == describe::ShapeKind::Text
            ? m_vocabulary.translate(held.asText())
            : templateItemText(item, m_about, m_vocabulary);
    }

    [[nodiscard]] std::string listText(const TemplateValue& value, std::string_view name) const
    {
        std::vector<std::string> items;
        items.reserve(value.items.size());
        for (const auto& item : value.items) {
            items.push_back(itemText(item, name));
        }
        const bool repeats =
            items.size() > 1 && std::ranges::count(items, items[0]) == std::ssize(items);
        if (repeats && value.count == items.size()) {
            return items[0] + " "
                + fillPlaceholders(m_vocabulary.times, {std::to_string(value.count)});
        }
        const auto shown = repeats                           ? 1
            : value.count > items.size() && items.size() > 1 ? items.size() - 1
                                                             : items.size();
        std::string text;
        for (std::size_t i = 0; i < shown; ++i) {
            const auto& item = items[i];
            if (i == 0 || m_lists == Lists::Compact) {
                text += (i > 0 ? " " : "") + item;
            } else {
                text =
                    withNamedValues(i + 1 == value.count ? "{list} and {last}" : "{list}, {next}",
                                    {{"list", text}, {"next", item}, {"last", item}}, m_vocabulary);
            }
        }
        if (shown >= value.count) {
            return text;
        }
        const auto more = withThousandsSeparators(value.count - shown);
        return m_lists == Lists::Compact
            ? text + " (+" + more + ")"
            : withNamedValues("{list} and {number} more", {{"list", text}, {"number", more}},
                              m_vocabulary);
    }

    const BoundTemplate& m_bound;
    const trace::RunInfo& m_about;
    const Vocabulary& m_vocabulary;
    Lists m_lists;
};

} // namespace

TemplateValue TemplateValue::ofNumber(std::uint64_t number)
{
    return {{describe::Value::unsignedInteger(describe::shapeOfKind(describe::ShapeKind::UInt),
                                              number)}};
}

TemplateValue TemplateValue::ofText(std::string text)
{
    return {
        {describe::Value::text(describe::shapeOfKind(describe::ShapeKind::Text), std::move(text))}};
}

TemplateValue TemplateValue::ofNodes(const std::vector<NodeId>& nodes)
{
    TemplateValue value{.count = nodes.size()};
    for (std::size_t i = 0; i < std::min(nodes.size(), maxItems); ++i) {
        value.items.push_back(describe::Value::unsignedInteger(
            describe::shapeOfKind(describe::ShapeKind::Node), nodes[i].value));
    }
    return value;
}

std::string displayNameOf(const trace::RunInfo& about, NodeId id, const Vocabulary& vocabulary)
{
    const auto& names = stagingOf(vocabulary).nodeNames;
    const auto renamed = names.find(id);
    return renamed != names.end() ? renamed->second
        : id                      ? about.nameOf(id)
                                  : vocabulary.translate("none");
}

std::vector<std::string_view> alternativesOf(std::string_view pattern)
{
    std::vector alternatives{trace::takeUpTo(pattern, " | ")};
    while (!pattern.empty()) {
        alternatives.push_back(trace::takeUpTo(pattern, " | "));
    }
    return alternatives;
}

std::string templateItemText(const describe::Value& item, const trace::RunInfo& about,
                             const Vocabulary& vocabulary)
{
    using describe::ShapeKind;
    const auto& held = item.held();
    switch (held.exists() ? held.kind() : ShapeKind::Optional) {
    case ShapeKind::Node:
        return displayNameOf(about, held.asNode(), vocabulary);
    case ShapeKind::Int:
        return std::to_string(held.asInt());
    case ShapeKind::UInt:
        return std::to_string(held.asUInt());
    case ShapeKind::Instant:
        return trace::durationText(held.asInstant().time_since_epoch());
    default:
        return valueDisplayText(item, about, vocabulary);
    }
}

std::string labelTextOf(const BoundTemplate& bound, const trace::RunInfo& about,
                        const Vocabulary& vocabulary)
{
    const TemplateFormatter formatter(bound, about, vocabulary, TemplateFormatter::Lists::Compact);
    return formatter.filled(formatter.translatedAlternative());
}

std::string proseOf(const BoundTemplate& bound, const trace::RunInfo& about,
                    const Vocabulary& vocabulary)
{
    const TemplateFormatter formatter(bound, about, vocabulary, TemplateFormatter::Lists::InProse);
    return formatter.filled(formatter.translatedAlternative());
}

Narration narrationOf(const BoundTemplate& bound, const trace::RunInfo& about,
                      const Vocabulary& vocabulary)
{
    const TemplateFormatter formatter(bound, about, vocabulary, TemplateFormatter::Lists::InProse);
    // Split before filling in the values, because a user's value can contain a full stop.
    const auto pattern = formatter.translatedAlternative();
    const auto padded = pattern + " ";
    const std::string_view stop = padded.find("。") < padded.find(". ") ? "。" : ". ";
    const auto end = std::min(padded.find(stop), pattern.size());
    const std::string_view whole = pattern;
    return {formatter.filled(whole.substr(0, end)),
            formatter.filled(whole.substr(std::min(end + stop.size(), whole.size())))};
}

std::string joinedSentences(const std::string& first, const std::string& second)
{
    return first + (first.empty() || second.empty() || first.ends_with("。") ? "" : " ") + second;
}

std::string sentenceOfTitle(const std::string& title, const Vocabulary& vocabulary)
{
    return withNamedValues("{deed}.", {{"deed", title}}, vocabulary);
}

std::string titleWithSimilar(const std::string& title, std::uint64_t similar,
                             const Vocabulary& vocabulary)
{
    return similar == 0
        ? title
        : withNamedValues("{deed} (and {more} similar)",
                          {{"deed", title}, {"more", withThousandsSeparators(similar)}},
                          vocabulary);
}

} // namespace lightcone::render
