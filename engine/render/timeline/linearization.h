#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"

#include <algorithm>
#include <optional>
#include <vector>

namespace lightcone::render {

/// When clients' operations took effect, as far as it is known. The timeline draws it on their
/// bars.
struct Linearization
{
    struct Point
    {
        EventId request;
        Instant at; ///< between request and reply
        EventId after{}; ///< the request before it in the order of its key; instants may be equal
    };
    /// An operation that no order can explain.
    struct ImpossibleOperation
    {
        EventId request;
        EventId reply;
    };

    std::vector<Point> points{}; ///< ordered by request
    std::vector<ImpossibleOperation> impossible{}; ///< ordered by request

    /// nullptr if the operation has none.
    [[nodiscard]] const Point* find(EventId request) const
    {
        const auto found = std::ranges::lower_bound(points, request, {}, &Point::request);
        return found != points.end() && found->request == request ? &*found : nullptr;
    }

    [[nodiscard]] std::optional<Instant> pointOf(EventId request) const
    {
        const auto* found = find(request);
        return found != nullptr ? std::optional(found->at) : std::nullopt;
    }

    /// The first impossible operation whose request lies within first … last; nullptr if there is
    /// none.
    [[nodiscard]] const ImpossibleOperation* impossibleIn(EventId first, EventId last) const
    {
        const auto found =
            std::ranges::lower_bound(impossible, first, {}, &ImpossibleOperation::request);
        return found != impossible.end() && found->request <= last ? &*found : nullptr;
    }

    /// The impossible operation that this event begins or ends; nullptr for others.
    [[nodiscard]] const ImpossibleOperation* impossibleAt(EventId event) const
    {
        const auto found = std::ranges::find_if(impossible, [&](const ImpossibleOperation& each) {
            return each.request == event || each.reply == event;
        });
        return found != impossible.end() ? &*found : nullptr;
    }
};

} // namespace lightcone::render
