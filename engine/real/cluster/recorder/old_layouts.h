#pragma once

#include "engine/describe/shape.h"

#include <string_view>

/// The layouts of the flight recordings of releases 0.2 to 0.8, which did not store their types.
/// These releases only appended parameters, state fields, enumerators and alternatives, so the
/// layouts of 0.8 describe all of them.
namespace lightcone::real::cluster {

/// The types, each after its parts. A definition is `record`, `variant` or `enum`, a name and the
/// members, and continues on indented lines. `#2` only distinguishes equal names. A member is
/// `name:type`, or a type's name alone. A type is a kind, a defined name, `optional.T`, `list.T`,
/// `set.T` or `map.K.V`.
extern const std::string_view oldLayoutsText;

/// Returns the type with that name, or nullptr. `Input` is the type of all inputs, and the id of a
/// shipped protocol names the record of its FlightLayout.
describe::ShapePtr oldLayoutOf(std::string_view name);

} // namespace lightcone::real::cluster
