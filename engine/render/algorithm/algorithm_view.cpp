#include "engine/render/algorithm/algorithm_view.h"

#include <algorithm>

namespace lightcone::render {

std::optional<RuleControl> AlgorithmViewState::controlAt(Point point) const
{
    const auto found = std::find_if(controls.rbegin(), controls.rend(), [&](const auto& each) {
        return each.rect.width > 0 && each.rect.contains(point);
    });
    return found != controls.rend() ? std::optional(*found) : std::nullopt;
}

std::optional<RuleControl> AlgorithmViewState::focused() const
{
    const auto found = std::ranges::find(controls, focus, &RuleControl::key);
    return found != controls.end() ? std::optional(*found) : std::nullopt;
}

void AlgorithmViewState::activate(const RuleControl& control)
{
    const auto [row, kind] = control.key;
    if (kind == RuleControl::Kind::Scroll) {
        first = row;
        return;
    }
    focus = control.key;
    awaited = control.event;
    scrollTarget = row;
    if (kind == RuleControl::Kind::Group) {
        toggled = row;
    } else if (kind == RuleControl::Kind::Rule) {
        opened = opened == row ? std::nullopt : std::optional(row);
    }
}

void AlgorithmViewState::moveFocus(int by)
{
    std::vector<RuleControl::Key> keys;
    for (const auto& each : controls) {
        if (each.key.kind != RuleControl::Kind::Scroll) {
            keys.push_back(each.key);
        }
    }
    if (!keys.empty()) {
        const auto now = std::ranges::lower_bound(keys, focus) - keys.begin();
        focus = *(keys.begin() + std::clamp<std::ptrdiff_t>(now + by, 0, std::ssize(keys) - 1));
        scrollTarget = focus.row;
    }
}

void AlgorithmViewState::scroll(int rows)
{
    while (rows > 0 && first + 1 < isShown.size()) {
        rows -= isShown[++first] ? 1 : 0;
    }
    while (rows < 0 && first > 0) {
        rows += isShown[--first] ? 1 : 0;
    }
}

} // namespace lightcone::render
