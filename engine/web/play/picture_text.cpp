#include "engine/web/play/picture_text.h"

#include "engine/describe/printable.h"
#include "engine/lessons/attempt_formatter.h"
#include "engine/render/drawing/label.h"
#include "engine/render/drawing/staging.h"
#include "engine/web/scenes/primitives.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <set>

namespace lightcone::web {

namespace {

using render::HitTarget;

constexpr std::size_t maxDescribedParts = 40;
constexpr std::size_t maxDescribedMessages = 8;

void addNumber(std::string& json, std::int64_t number)
{
    const fmt::format_int digits(number);
    json += ',';
    json.append(digits.data(), digits.size());
}

void addPrimitive(std::string& json, const Primitive& each, double opacity)
{
    json.append(json.empty() ? "[\"" : ",[\"").append(each.tag).append("\",");
    json += each.text ? jsonText(each.text->text) : "\"\"";
    const auto fill = each.fill.value_or(render::Fill{.opacity = 0});
    const auto stroke = each.stroke.value_or(render::Stroke{.opacity = 0});
    addNumber(json, static_cast<int>(fill.color));
    addNumber(json, scaled(fill.opacity * opacity, 100));
    addNumber(json, static_cast<int>(stroke.color));
    addNumber(json, scaled(stroke.opacity * opacity, 100));
    addNumber(json, scaled(each.text ? each.text->size : stroke.width, 10));
    addNumber(json, each.text ? static_cast<int>(each.text->face) : static_cast<int>(stroke.dash));
    for (const double value : each.coordinates) {
        addNumber(json, scaled(value, 10));
    }
    if (each.text) {
        addNumber(json, static_cast<int>(each.text->align));
        addNumber(json, each.text->struck ? 1 : 0);
    }
    json += ']';
}

std::string messageDescription(const trace::Trace& trace, EventId id,
                               const render::Vocabulary& vocabulary)
{
    const auto& event = trace[id];
    return fmt::format("{} → {} {}",
                       lessons::nodeDisplayName(trace.about(), event.node, vocabulary),
                       lessons::nodeDisplayName(trace.about(), event.peer, vocabulary),
                       render::labelOf(trace, id, vocabulary).text);
}

/// Returns the drawing's texts in groups. Texts are grouped by their node, and texts without a node
/// by their line.
std::vector<std::string> textsByPart(const render::Drawing& drawing)
{
    std::vector<std::pair<std::int64_t, std::string>> parts;
    for (const auto& item : drawing.items) {
        const auto* text = std::get_if<render::TextItem>(&item.shape);
        if (text == nullptr || text->text.empty()
            || item.hitTarget.kind == HitTarget::Kind::Flight) {
            continue;
        }
        const auto key = item.hitTarget.node ? -static_cast<std::int64_t>(item.hitTarget.node.value)
                                             : scaled(text->at.y, 0.1);
        const auto part =
            std::ranges::find(parts, key, [](const auto& each) { return each.first; });
        if (part == parts.end()) {
            parts.emplace_back(key, text->text);
        } else {
            part->second += ", " + text->text;
        }
    }
    std::vector<std::string> texts;
    for (auto& part : parts) {
        texts.push_back(std::move(part.second));
    }
    return texts;
}

} // namespace

std::string jsonText(std::string_view text)
{
    std::string json = "\"";
    while (!text.empty()) {
        const auto line = text.substr(0, text.find('\n'));
        text.remove_prefix(std::min(line.size() + 1, text.size()));
        for (const char c : describe::printableLine(line)) {
            json += c == '"' || c == '\\' ? "\\" : "";
            json += static_cast<unsigned char>(c) < ' ' ? ' ' : c;
        }
        json += text.empty() ? "" : "\\n";
    }
    return json + '"';
}

std::string shapesAsJson(const render::Drawing& drawing)
{
    std::string json;
    for (const auto& item : drawing.items) {
        for (const auto& each : primitivesOf(item.shape)) {
            addPrimitive(json, each, item.dimmed ? dimmedShare : 1);
        }
    }
    return "[" + json + "]";
}

std::string descriptionOf(const render::Drawing& drawing, bool isTimeline,
                          const trace::Trace& trace, const trace::ClusterState& state,
                          const render::Vocabulary& vocabulary)
{
    auto parts = isTimeline ? std::vector<std::string>() : textsByPart(drawing);
    std::set<EventId> messages;
    bool hasLinks = false;
    for (const auto& item : drawing.items) {
        const auto kind = item.hitTarget.kind;
        hasLinks = hasLinks || kind == HitTarget::Kind::Link || kind == HitTarget::Kind::Wall;
        if ((kind == HitTarget::Kind::Flight || kind == HitTarget::Kind::Message)
            && item.hitTarget.event) {
            messages.insert(item.hitTarget.event);
        }
    }
    for (const auto& link : state.links) {
        if (hasLinks && link.cut) {
            parts.push_back(render::fillPlaceholders(
                vocabulary.cut,
                {lessons::nodeDisplayName(trace.about(), link.from, vocabulary),
                 lessons::nodeDisplayName(trace.about(), link.to, vocabulary)}));
        }
    }
    parts.resize(std::min(parts.size(), maxDescribedParts));
    while (messages.size() > maxDescribedMessages) {
        messages.erase(messages.begin());
    }
    for (const auto id : messages) {
        parts.push_back(messageDescription(trace, id, vocabulary));
    }
    if (parts.empty()) {
        parts = textsByPart(drawing);
    }
    return fmt::to_string(fmt::join(parts, "; "));
}

} // namespace lightcone::web
