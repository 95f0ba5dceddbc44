#pragma once

#include "engine/describe/shape.h"
#include "engine/node/payload.h"
#include "engine/real/programs/vocabulary.h"
#include "engine/trace/event.h"

#include <boost/json/object.hpp>

#include <array>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

namespace lightcone::real::programs {

/// Converts message bodies to payloads, and remembers the message types that have occurred.
class BodyRegistry
{
public:
    struct Body
    {
        node::PayloadPtr payload;
        std::uint16_t tag = 0; ///< the index of the body's type among the types of the channel
    };

    Body add(const boost::json::object& body, trace::Channel);

    /// Returns a variant shape whose alternatives are all types of the channel so far.
    [[nodiscard]] describe::ShapePtr typesOf(trace::Channel) const;

    /// Returns a counter that increases whenever typesOf() changes.
    [[nodiscard]] std::uint64_t version() const { return m_version; }

private:
    struct Type
    {
        std::string name;
        describe::ShapePtr shape; ///< fits all bodies of this type so far
        std::set<describe::ShapePtr> forms;
    };

    Type& typeOf(const boost::json::object& body, trace::Channel, std::uint16_t& place);

    ShapeInferrer m_shapes;
    std::uint64_t m_version = 0;
    std::array<std::vector<Type>, 3> m_types; ///< by channel
};

} // namespace lightcone::real::programs
