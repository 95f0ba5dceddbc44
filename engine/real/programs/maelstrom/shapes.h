#pragma once

#include "engine/describe/value.h"

#include <boost/json/object.hpp>
#include <boost/json/value.hpp>

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <unordered_map>

namespace lightcone::real::programs {

/// Infers shapes for JSON values, which have no declared types. Equal types have the same shape.
/// The number and size of shapes are limited; values beyond the limits are shown as JSON text.
class ShapeInferrer
{
public:
    ShapeInferrer();

    [[nodiscard]] describe::ShapePtr infer(const boost::json::value&);

    /// Returns a record shape with the object's members, except "type", which is the record's name.
    [[nodiscard]] describe::ShapePtr record(std::string_view name, const boost::json::object&);

    /// Returns a record shape that holds a whole object as one JSON text.
    [[nodiscard]] describe::ShapePtr opaqueRecord(std::string_view name);

    /// Returns a shape that fits the values of both shapes.
    [[nodiscard]] describe::ShapePtr join(const describe::ShapePtr&, const describe::ShapePtr&);

    /// Converts a JSON value. The shape must be the one inferred for the value, or a join that
    /// includes it.
    [[nodiscard]] describe::Value value(const boost::json::value&, const describe::ShapePtr&) const;
    [[nodiscard]] describe::Value value(const boost::json::object&,
                                        const describe::ShapePtr&) const;

    /// Returns the size of the shape with all nested shapes expanded.
    [[nodiscard]] std::uint64_t partsOf(const describe::ShapePtr& shape) const
    {
        return m_parts.at(shape.get());
    }

private:
    [[nodiscard]] describe::ShapePtr intern(describe::Shape);
    [[nodiscard]] describe::ShapePtr any(const boost::json::value&, unsigned depth);
    [[nodiscard]] describe::ShapePtr object(const boost::json::object&, unsigned depth);
    [[nodiscard]] describe::ShapePtr container(describe::ShapeKind, const describe::ShapePtr& of);
    [[nodiscard]] describe::ShapePtr optional(const describe::ShapePtr&);
    [[nodiscard]] describe::ShapePtr joinRecords(const describe::Shape&, const describe::Shape&);

    std::map<std::string, describe::ShapePtr> m_known;
    /// Only for look-ups, never iterated.
    std::unordered_map<const describe::Shape*, std::uint64_t> m_parts;
    /// The shape of values without a common type, which are shown as JSON text.
    describe::ShapePtr m_json;
    describe::ShapePtr m_nothing; ///< the shape of the elements of an empty list
    describe::ShapePtr m_null;
    describe::ShapePtr m_empty; ///< the shape of {}
};

} // namespace lightcone::real::programs
