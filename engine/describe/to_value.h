#pragma once

#include "engine/describe/shape_of.h"
#include "engine/describe/value.h"

#include <string_view>

namespace lightcone::describe {

Value toValue(const Layout&, const void* object);
Value fieldToValue(const Layout&, const void* record, std::string_view name);

template <class T>
Value toValue(const T& value)
{
    return toValue(layoutOf<T>(), &value);
}

/// Returns the field with the given described name as a Value. If the class has no such field, the
/// result's exists() is false.
template <DescribedClass T>
Value fieldToValue(const T& value, std::string_view name)
{
    return fieldToValue(layoutOf<T>(), &value, name);
}

} // namespace lightcone::describe
