#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"

#include <algorithm>
#include <optional>
#include <vector>

namespace lightcone::render {

/// The instants at which clients' operations took effect, as far as they are known. The timeline
/// draws these points on the operations' bars.
struct Linearization
{
    struct Point
    {
        EventId request;
        Instant at; ///< between request and reply
        EventId after{}; ///< the preceding request in this key's order; instants may be equal
    };
    /// An operation that no order can explain.
    struct ImpossibleOperation
    {
        EventId request;
        EventId reply;
    };

    std::vector<Point> points{}; ///< ordered by request
    std::vector<ImpossibleOperation> impossible{}; ///< ordered by request

    /// Returns the operation's linearization point, or nullptr if it has none.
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

    /// Returns the first impossible operation whose request is in [first, last], or nullptr.
    [[nodiscard]] const ImpossibleOperation* impossibleIn(EventId first, EventId last) const
    {
        const auto found =
            std::ranges::lower_bound(impossible, first, {}, &ImpossibleOperation::request);
        return found != impossible.end() && found->request <= last ? &*found : nullptr;
    }

    /// Returns the impossible operation that this event begins or ends, or nullptr.
    [[nodiscard]] const ImpossibleOperation* impossibleAt(EventId event) const
    {
        const auto found = std::ranges::find_if(impossible, [&](const ImpossibleOperation& each) {
            return each.request == event || each.reply == event;
        });
        return found != impossible.end() ? &*found : nullptr;
    }
};

} // namespace lightcone::render
