#pragma once

#include "engine/describe/layout.h"
#include "engine/describe/value.h"

#include <optional>
#include <utility>

namespace lightcone::describe {

/// Assigns a described value to the object. An error names the path of the part that does not fit,
/// and leaves the object partly assigned.
std::optional<Error> assign(const Value&, const Layout&, void* object);

template <class T>
std::optional<Error> assign(const Value& value, T& object)
{
    return assign(value, layoutOf<T>(), &object);
}

/// Converts a described value to its type; fields and alternatives match by name. Missing fields
/// keep their defaults, and unknown ones are ignored. The error contains the path.
template <class T>
Result<T> fromValue(const Value& value)
{
    T out{};
    if (auto wrong = assign(value, out)) {
        return std::move(*wrong);
    }
    // Constructed in place, because a text would also convert to an Error.
    return Result<T>(boost::system::in_place_value, std::move(out));
}

} // namespace lightcone::describe
