#pragma once

#include "engine/describe/scalars.h"
#include "engine/node/node.h"

#include <cstddef>
#include <cstdint>

namespace lightcone::search::find {

/// Reads a flag, an enumerator or a whole number of a node's state without describing the state.
class ScalarField
{
public:
    /// For all nodes with the sample's protocol.
    ScalarField(const node::Node& sample, std::size_t index)
    {
        const auto state = sample.object();
        const describe::detail::Places places(*state.layout, state.address);
        m_layout = state.layout->parts[index].layout;
        m_offset = static_cast<const std::byte*>(places[index])
            - static_cast<const std::byte*>(state.address);
    }

    /// An enumerator is given by its position.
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
