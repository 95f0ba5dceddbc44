#pragma once

#include "engine/describe/layout.h"
#include "engine/describe/shape.h"

#include <cstdint>
#include <optional>
#include <string>

namespace lightcone::describe {

/// Returns the shape of a type. The shape is created on first use.
const ShapePtr& shapeOf(const Layout&);

/// Returns an enumerator's index in its described list. Encoded bytes and Values store this index.
std::uint64_t indexOf(const Layout&, std::int64_t enumerator);

template <class T>
const ShapePtr& shapeOf()
{
    return shapeOf(layoutOf<T>());
}

template <DescribedEnum T>
std::uint64_t indexOf(T value)
{
    return indexOf(layoutOf<T>(), static_cast<std::int64_t>(value));
}

template <DescribedEnum T>
std::optional<T> enumeratorAt(std::uint64_t index)
{
    const auto enumerators = layoutOf<T>().enumerators;
    return index < enumerators.size() ? std::optional(static_cast<T>(enumerators[index].value))
                                      : std::nullopt;
}

/// Returns the enumerator's described name: "preCandidate".
template <DescribedEnum T>
std::string nameOf(T value)
{
    return shapeOf<T>()->enumerators[indexOf(value)].name;
}

} // namespace lightcone::describe
