#pragma once

#include "engine/core/ids.h"

#include <algorithm>
#include <span>
#include <utility>
#include <vector>

namespace lightcone::trace {

/// The history of one variable. Each value applies from its event until the next change.
template <class Value>
class ChangeLog
{
public:
    using Change = std::pair<EventId, Value>;

    /// Records a change. Call this in event order. A second value for the same event replaces the
    /// first.
    void put(EventId event, Value value)
    {
        if (!m_changes.empty() && m_changes.back().first >= event) {
            m_changes.back().second = std::move(value);
        } else {
            m_changes.emplace_back(event, std::move(value));
        }
    }

    /// Returns the latest change at or before the event, or nullptr if there is none.
    [[nodiscard]] const Change* find(EventId event) const
    {
        const auto next = after(event);
        return next == m_changes.begin() ? nullptr : &*std::prev(next);
    }

    [[nodiscard]] Value at(EventId event, Value before = {}) const
    {
        const auto* change = find(event);
        return change != nullptr ? change->second : before;
    }

    /// Returns the changes in (before, last].
    [[nodiscard]] std::span<const Change> between(EventId before, EventId last) const
    {
        return {after(before), after(std::max(before, last))};
    }

private:
    [[nodiscard]] auto after(EventId event) const
    {
        return std::ranges::upper_bound(m_changes, event, {}, &Change::first);
    }

    std::vector<Change> m_changes;
};

} // namespace lightcone::trace
