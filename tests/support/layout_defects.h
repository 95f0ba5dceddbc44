#pragma once

#include "engine/render/drawing/fitting.h"

#include <fmt/format.h>
#include <string>
#include <vector>

namespace lightcone::render {

/// Whether a text sticks out of the cell or card that was drawn for it.
inline bool leavesItsBox(const Drawing& drawing, std::size_t place, const Rect& box)
{
    const auto& subject = drawing.items[place].hitTarget;
    for (auto i = place; i > 0 && drawing.items[i - 1].hitTarget == subject; --i) {
        const auto* rect = std::get_if<RectItem>(&drawing.items[i - 1].shape);
        if (subject.kind != HitTarget::Kind::None && rect != nullptr && rect->filled
            && rect->rect.height >= box.height && rect->rect.contains(box.centre())) {
            return box.x < rect->rect.x - 0.5
                || box.x + box.width > rect->rect.x + rect->rect.width + 0.5;
        }
    }
    return false;
}

/// Returns the defects that make a drawing hard to read: texts that overlap, are truncated, are
/// tiny, or leave their box.
inline std::vector<std::string> diagnosticsOf(const Drawing& drawing, const TextMeasure& measure)
{
    std::vector<std::string> diagnostics;
    std::vector<std::pair<Rect, const std::string*>> boxes;
    const auto whole = Rect{0, 0, drawing.width, drawing.height}.grown(0.5);
    for (std::size_t i = 0; i < drawing.items.size(); ++i) {
        const auto* text = std::get_if<TextItem>(&drawing.items[i].shape);
        if (text == nullptr || text->text.empty() || text->opacity <= 0) {
            continue;
        }
        const auto box = textBounds(measure, *text);
        if (text->text.find("…") != std::string::npos) {
            diagnostics.push_back(fmt::format("'{}' is cut", text->text));
        }
        if (text->size < 9.4) {
            diagnostics.push_back(
                fmt::format("'{}' is only {} pixels high", text->text, text->size));
        }
        if (!whole.contains({box.x, box.y})
            || !whole.contains({box.x + box.width, box.y + box.height})) {
            diagnostics.push_back(fmt::format("'{}' leaves the picture", text->text));
        }
        if (leavesItsBox(drawing, i, box)) {
            diagnostics.push_back(fmt::format("'{}' leaves its box", text->text));
        }
        for (const auto& [other, reported] : boxes) {
            if (other.overlaps(box.grown(-0.25))) {
                diagnostics.push_back(fmt::format("'{}' overlaps '{}'", text->text, *reported));
            }
        }
        boxes.emplace_back(box, &text->text);
    }
    for (const auto& item : drawing.items) {
        const auto* mark = std::get_if<IconItem>(&item.shape);
        for (const auto& [box, message] : boxes) {
            if (mark != nullptr && item.hitTarget.kind == HitTarget::Kind::Fault
                && box.overlaps(
                    Rect{mark->centre.x, mark->centre.y, 0, 0}.grown(mark->size / 2 - 3))) {
                diagnostics.push_back(fmt::format("a sign covers '{}'", *message));
            }
        }
    }
    return diagnostics;
}

/// All texts of a drawing, in their order.
inline std::vector<std::string> allTexts(const Drawing& drawing)
{
    std::vector<std::string> texts;
    for (const auto& item : drawing.items) {
        if (const auto* text = std::get_if<TextItem>(&item.shape)) {
            texts.push_back(text->text);
        }
    }
    return texts;
}

} // namespace lightcone::render
