#include "engine/real/systems/watch/state_changes.h"

#include "engine/describe/text.h"

#include <fmt/format.h>

namespace lightcone::real::systems {

namespace {

/// Formats a value for a note, such as "NOSPACE, CORRUPT". Returns "none" for an empty value.
std::string changedValueText(const describe::Value& value, const describe::NodeNames& names)
{
    using describe::ShapeKind;
    if (value.isEmptyOptional()) {
        return "none";
    }
    const auto& held = value.held();
    std::string text;
    switch (held.kind()) {
    case ShapeKind::List:
    case ShapeKind::Set:
        for (const auto& each : held.children()) {
            text += (text.empty() ? "" : ", ") + changedValueText(each, names);
        }
        break;
    case ShapeKind::Text:
        text = held.asText();
        break;
    case ShapeKind::Bool:
        text = held.asBool() ? "yes" : "";
        break;
    case ShapeKind::Node:
        text = held.asNode() ? names.name(held.asNode()) : "";
        break;
    default:
        text = describe::toText(held, names);
    }
    return text.empty() ? "none" : text;
}

} // namespace

std::vector<std::string> describeStateChanges(const trace::RunInfo& about,
                                              const describe::Value& before,
                                              const describe::Value& after)
{
    using describe::Facet;
    using describe::ShapeKind;
    const auto names = about.names();
    const auto& fields = after.shape()->fields;
    std::vector<std::string> notes;
    for (std::size_t i = 0; i < fields.size(); ++i) {
        const auto& value = after.children()[i];
        const auto facet = fields[i].facet;
        // Skip badges that are numbers or durations, because they would cause a note at every poll.
        const bool isBadge =
            facet == Facet::Badge && !value.isNumber() && value.kind() != ShapeKind::Duration;
        if (!isBadge && facet != Facet::Role && facet != Facet::Epoch
            && value.kind() != ShapeKind::Node) {
            continue;
        }
        const auto words = changedValueText(value, names);
        if (before.exists() ? before.children()[i] != value : isBadge && words != "none") {
            notes.push_back(fmt::format("reports {}: {}", fields[i].name, words));
        }
    }
    return notes;
}

} // namespace lightcone::real::systems
