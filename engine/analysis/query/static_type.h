#pragma once

#include "engine/analysis/query/expression.h"
#include "engine/describe/shape.h"
#include "engine/describe/text.h"

#include <string>
#include <string_view>
#include <vector>

/// What is known about a value before evaluation, from the shapes of states and messages.
namespace lightcone::analysis::query {

/// What values of a shape can be compared with; Anything if that is not certain.
StaticType staticTypeOf(const describe::ShapePtr& shape);

/// The shape at the end of a path through records and optionals, if it is certain.
describe::ShapePtr shapeAt(describe::ShapePtr shape, std::string_view path);

/// The types of the values of a shape, or of those at the end of a path through any alternatives.
/// 0: there is no such path.
TypeMask typesOf(const describe::ShapePtr& shape);
TypeMask typesAt(const describe::ShapePtr& shape, std::string_view path);
TypeMask typesOf(StaticType);

/// The types of the numbers that these values can count as: a text may be a decimal number.
TypeMask numericTypesOf(TypeMask);

/// The enum of a shape, through optionals; nullptr if it is none.
const describe::Shape* enumOf(const describe::ShapePtr& shape);

/// For error messages: "a time such as 20ms".
std::string_view nameOf(StaticType sort);
std::string_view nameOf(TypeMask);

/// Replaces names of nodes by numbers in steps into maps by node, because states contain numbers.
std::string withNodeNumbers(const describe::ShapePtr& state, std::string_view path,
                            const describe::NodeNames& names);

/// The first step of a path that does not exist.
struct PathError
{
    std::size_t offset = 0; ///< in the path
    std::string message; ///< "expected index or term of 'log.2', found 'trem'"
};
PathError pathErrorOf(const describe::ShapePtr& shape, std::string_view path);

} // namespace lightcone::analysis::query
