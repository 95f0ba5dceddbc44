#pragma once

#include "engine/analysis/query/expression.h"
#include "engine/describe/shape.h"
#include "engine/describe/text.h"

#include <string>
#include <string_view>
#include <vector>

/// What is known about a value before evaluation, from the shapes of states and messages.
namespace lightcone::analysis::query {

/// Returns the type that values of a shape can be compared with, or Anything if the type is not
/// certain.
StaticType staticTypeOf(const describe::ShapePtr& shape);

/// Returns the shape at the end of a path through records and optionals, or nullptr if the shape is
/// not certain.
describe::ShapePtr shapeAt(describe::ShapePtr shape, std::string_view path);

/// Return the possible types of a shape's values, or of the values at a path through any
/// alternatives of the shape. typesAt() returns 0 if there is no such path.
TypeMask typesOf(const describe::ShapePtr& shape);
TypeMask typesAt(const describe::ShapePtr& shape, std::string_view path);
TypeMask typesOf(StaticType);

/// Returns the numeric types that values of the given types can count as. For example, a text may
/// hold a decimal number.
TypeMask numericTypesOf(TypeMask);

/// Returns the enum of a shape, looking through optionals, or nullptr if the shape is not an enum.
const describe::Shape* enumOf(const describe::ShapePtr& shape);

/// Returns a type's name for error messages: "a time such as 20ms".
std::string_view nameOf(StaticType sort);
std::string_view nameOf(TypeMask);

/// Replaces node names with node numbers wherever the path indexes a map by node, because states
/// store numbers.
std::string withNodeNumbers(const describe::ShapePtr& state, std::string_view path,
                            const describe::NodeNames& names);

/// Describes the first component of a path that does not exist.
struct PathError
{
    std::size_t offset = 0; ///< the component's offset in the path
    std::string message; ///< "expected index or term of 'log.2', found 'trem'"
};
PathError pathErrorOf(const describe::ShapePtr& shape, std::string_view path);

} // namespace lightcone::analysis::query
