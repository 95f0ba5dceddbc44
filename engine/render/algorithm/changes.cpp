#include "engine/render/algorithm/changes.h"

#include "engine/describe/diff.h"
#include "engine/describe/text.h"
#include "engine/render/algorithm/explanation.h"
#include "engine/render/drawing/meaning.h"
#include "engine/trace/duration_text.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>

namespace lightcone::render {
namespace {

constexpr std::size_t maxChangesOfField = 3;

/// Formats a real number, duration or instant with about three significant digits. Returns nullopt
/// for any other value.
std::optional<std::string> roundedText(const describe::Value& value)
{
    using describe::ShapeKind;
    switch (value.exists() ? value.kind() : ShapeKind::Optional) {
    case ShapeKind::Real:
        return std::abs(value.asReal()) >= 100
            ? fmt::format("{:.0f}", value.asReal())
            : fmt::format("{:.3g}", std::round(value.asReal() * 1000) / 1000);
    case ShapeKind::Duration:
        return trace::durationText(value.asDuration());
    case ShapeKind::Instant:
        return value.asInstant() == Instant::max()
            ? "∞"
            : trace::durationText(value.asInstant().time_since_epoch());
    default:
        return std::nullopt;
    }
}

std::string readableText(const describe::Value& value, const trace::RunInfo& about,
                         const Vocabulary& vocabulary)
{
    const auto text =
        roundedText(value.held()).value_or(valueDisplayText(value, about, vocabulary));
    return text.empty() ? vocabulary.translate("none") : text;
}

std::string changeText(const describe::Change& change, const trace::RunInfo& about,
                       const Vocabulary& vocabulary)
{
    const auto shown = [&](const describe::Value& value) {
        return readableText(value, about, vocabulary);
    };
    return !change.before.exists() ? "+ " + shown(change.after)
        : !change.after.exists()   ? "− " + shown(change.before)
                                   : shown(change.before) + " → " + shown(change.after);
}

bool isPlainValue(const describe::Value& value)
{
    return !value.held().exists() || value.held().kind() <= describe::ShapeKind::Optional;
}

/// Formats a short list or set of plain values, such as "[n1, n3]". Returns an empty string for any
/// other value.
std::string wholeList(const describe::Value& list, const trace::RunInfo& about,
                      const Vocabulary& vocabulary)
{
    using describe::ShapeKind;
    constexpr std::size_t longest = 40;
    if (!list.exists() || (list.kind() != ShapeKind::List && list.kind() != ShapeKind::Set)) {
        return {};
    }
    std::string text;
    for (const auto& each : list.children()) {
        if (!each.exists() || each.kind() > ShapeKind::Enum) {
            return {};
        }
        text += valueDisplayText(each, about, vocabulary)
            + (&each == &list.children().back() ? "" : ", ");
        if (text.size() > longest) {
            return {};
        }
    }
    return "[" + text + "]";
}

/// Selects the changes to show. If many changes all belong to one element, only the changes of its
/// enum fields are kept, because they say most. An example is "running → compensating".
std::vector<describe::Change> tellingChanges(std::vector<describe::Change> all)
{
    const auto elementOf = [](std::string_view path) { return trace::takeUpTo(path, "."); };
    std::vector<describe::Change> telling;
    for (const auto& change : all) {
        if (elementOf(change.path) != elementOf(all.front().path)) {
            return all;
        }
        if (change.after.exists() && change.after.kind() == describe::ShapeKind::Enum) {
            telling.push_back(change);
        }
    }
    return telling.empty() || all.size() <= maxChangesOfField ? all : telling;
}

std::vector<describe::FieldShape> fieldsByImportance(const describe::Value& record)
{
    auto fields = record.shape()->fields;
    std::stable_partition(fields.begin(), fields.end(), [](const auto& field) {
        return field.facet != describe::Facet::None && field.facet != describe::Facet::Detail;
    });
    return fields;
}

} // namespace

std::vector<FieldText> fieldsOf(const describe::Value& value, const describe::Value& before,
                                const trace::RunInfo& about, const Vocabulary& vocabulary)
{
    const auto& record = value.held(); // A message is one alternative of its protocol's variant.
    if (!record.exists() || record.kind() != describe::ShapeKind::Record) {
        return {};
    }
    std::vector<FieldText> texts;
    for (const auto& field : fieldsByImportance(record)) {
        const auto* now = record.find(field.name);
        const auto* old = before.exists() ? before.find(field.name) : nullptr;
        if (now == nullptr) {
            continue;
        }
        const bool isChanged = old != nullptr && !(*old == *now);
        auto text = isPlainValue(*now) || now->children().empty()
            ? readableText(*now, about, vocabulary)
            : describe::toText(*now, about.names());
        if (isChanged && isPlainValue(*old) && isPlainValue(*now)) {
            text.insert(0, readableText(*old, about, vocabulary) + " → ");
        }
        texts.push_back({field.name, std::move(text), isChanged});
    }
    return texts;
}

/// Rewrites a path from diff() for display. Node IDs that are map keys become node names. List
/// positions are left out, because diff() counts them from 0, and they would be mistaken for log
/// indexes.
std::string readablePath(const describe::Value& field, std::string_view path,
                         const trace::RunInfo& about)
{
    using describe::ShapeKind;
    std::string text;
    for (const auto* value = &field; !path.empty();) {
        const auto step = trace::takeUpTo(path, ".");
        const auto* shape =
            value != nullptr && value->held().exists() ? value->held().shape().get() : nullptr;
        const auto member = shape != nullptr && shape->key && shape->key->kind == ShapeKind::Node
            ? describe::plainNames().find(step)
            : std::nullopt;
        if (shape == nullptr || shape->kind != ShapeKind::List) {
            text += "." + (member ? about.nameOf(*member) : std::string(step));
        }
        value = shape != nullptr ? value->find(step) : nullptr;
    }
    return text;
}

std::vector<ExplanationText::Line> changesBetween(const describe::Value& before,
                                                  const describe::Value& after,
                                                  const trace::RunInfo& about,
                                                  const Vocabulary& vocabulary)
{
    constexpr std::size_t maxLines = 6;
    if (!before.exists() || !after.exists() || after.kind() != describe::ShapeKind::Record) {
        return {};
    }
    std::vector<ExplanationText::Line> lines;
    std::string others;
    for (const auto& field : fieldsByImportance(after)) {
        const auto* old = before.find(field.name);
        const auto* now = after.find(field.name);
        if (old == nullptr || now == nullptr || *old == *now) {
            continue;
        }
        const auto changes = tellingChanges(describe::diff(*old, *now));
        const auto sizes = std::pair(ValueFormatter(about, &before).textAt(field.name + ".size"),
                                     ValueFormatter(about, &after).textAt(field.name + ".size"));
        const auto lists =
            std::pair(wholeList(*old, about, vocabulary), wholeList(*now, about, vocabulary));
        if (lines.size() < maxLines && !lists.first.empty() && !lists.second.empty()) {
            lines.push_back({ExplanationText::Section::Changed, field.name,
                             lists.first + " → " + lists.second});
        } else if (lines.size() < maxLines && changes.size() <= maxChangesOfField) {
            for (const auto& change : changes) {
                const bool isReadable = field.facet == describe::Facet::Log
                    || field.facet == describe::Facet::Epoch
                    || (isPlainValue(*old) && isPlainValue(*now));
                lines.push_back({isReadable ? ExplanationText::Section::Changed
                                            : ExplanationText::Section::Structures,
                                 field.name + readablePath(*now, change.path, about),
                                 changeText(change, about, vocabulary)});
            }
        } else if (lines.size() < maxLines && sizes.first != sizes.second) {
            lines.push_back({ExplanationText::Section::Structures, "size(" + field.name + ")",
                             sizes.first.value_or("?") + " → " + sizes.second.value_or("?")});
        } else {
            others += (others.empty() ? "" : ", ") + field.name;
        }
    }
    if (!others.empty()) {
        lines.push_back({ExplanationText::Section::Structures, others});
    }
    std::ranges::stable_sort(lines, {}, &ExplanationText::Line::part);
    return lines;
}

} // namespace lightcone::render
