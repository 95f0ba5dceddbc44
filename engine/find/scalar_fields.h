#pragma once

#include "engine/describe/scalars.h"
#include "engine/node/node.h"

#include <cstdint>

namespace lightcone::find {

/// Reads the flags, enumerators and whole numbers of a node's state without describing them.
class ScalarFields
{
public:
    explicit ScalarFields(const node::Node& node)
        : m_state(node.object())
        , m_places(*m_state.layout, m_state.address)
    {
    }

    /// An enumerator is given by its position.
    [[nodiscard]] std::int64_t operator[](std::size_t field) const
    {
        using namespace describe::detail;
        const auto& layout = *m_state.layout->parts[field].layout;
        if (layout.kind == describe::ShapeKind::Int) {
            return loadSigned(layout, m_places[field]);
        }
        return static_cast<std::int64_t>(layout.kind == describe::ShapeKind::Enum
                                             ? loadIndex(layout, m_places[field])
                                             : loadUnsigned(layout, m_places[field]));
    }

private:
    describe::Object m_state;
    describe::detail::Places m_places;
};

} // namespace lightcone::find
