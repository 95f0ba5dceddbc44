#pragma once

#include "engine/describe/scalars.h"
#include "engine/node/node.h"

#include <cstddef>
#include <cstdint>

namespace lightcone::search::find {

/// Reads a bool, enum or integer field directly from a node's state, without converting the state
/// to a describe::Value.
class ScalarField
{
public:
    /// The reader works for all nodes that run the same protocol as `sample`.
    ScalarField(const node::Node& sample, std::size_t index)
    {
        const auto state = sample.object();
        const describe::detail::Places places(*state.layout, state.address);
        m_layout = state.layout->parts[index].layout;
        m_offset = static_cast<const std::byte*>(places[index])
            - static_cast<const std::byte*>(state.address);
    }

    /// Returns the field's value; for an enum, the enumerator's index.
    [[nodiscard]] std::int64_t readFrom(describe::Object state) const
    {
        using namespace describe::detail;
        const auto* address = static_cast<const std::byte*>(state.address) + m_offset;
        if (m_layout->kind == describe::ShapeKind::Int) {
            return loadSigned(*m_layout, address);
        }
        return static_cast<std::int64_t>(m_layout->kind == describe::ShapeKind::Enum
                                             ? loadIndex(*m_layout, address)
                                             : loadUnsigned(*m_layout, address));
    }

private:
    const describe::Layout* m_layout = nullptr;
    std::ptrdiff_t m_offset = 0;
};

} // namespace lightcone::search::find
