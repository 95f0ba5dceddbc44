#pragma once

#include "engine/render/drawing/meaning.h"

#include <cmath>
#include <string>
#include <string_view>

/// Helpers for boards that show what one node knows about another.
namespace lightcone::render {

/// Returns the value at a path whose segment "*" stands for `node`, as in "backends.*.share". In a
/// list, "*" stands for the element at index `place`. Returns nullptr if there is no such value.
inline const describe::Value* valueForNode(const describe::Value& state, std::string_view path,
                                           NodeId node, std::size_t place = 0)
{
    const auto star = path.find(".*");
    const auto* all = star != std::string_view::npos && state.exists()
        ? state.findPath(path.substr(0, star))
        : nullptr;
    if (all == nullptr || !all->held().exists()) {
        return nullptr;
    }
    const auto& list = elementsOf(all);
    const auto* one = all->held().kind() == describe::ShapeKind::Map ? entryFor(all, node)
        : place < list.size()                                        ? &list[place]
                                                                     : nullptr;
    const bool goesOn = one != nullptr && one->exists() && star + 3 < path.size();
    return goesOn ? one->findPath(path.substr(star + 3)) : one;
}

/// Returns the held value if it is of that kind, and nullptr otherwise.
inline const describe::Value* valueOfKind(const describe::Value* value, describe::ShapeKind kind)
{
    const bool is = value != nullptr && value->held().exists() && value->held().kind() == kind;
    return is ? &value->held() : nullptr;
}

/// Returns the value if it is a finite number, and 0 otherwise.
inline double numberOrZero(const describe::Value* value)
{
    const bool is = value != nullptr && value->held().exists() && value->held().isNumber();
    return is && std::isfinite(value->held().asReal()) ? value->held().asReal() : 0;
}

inline std::string percentText(double share)
{
    return std::to_string(std::lround(share * 100)) + " %";
}

} // namespace lightcone::render
