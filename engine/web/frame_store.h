#pragma once

#include "engine/render/drawing/drawing.h"

#include <cstdint>
#include <string>
#include <unordered_map>

namespace lightcone::web {

/// Stores many similar drawings compactly: each style, item and drawing is written only once.
/// README.md in this folder has the format.
class FrameStore
{
public:
    /// Adds a drawing and returns its number. Equal drawings get the same number.
    std::size_t add(const render::Drawing&);

    /// Returns the members "looks", "items" and "drawings" of a JSON object.
    [[nodiscard]] std::string json() const;

private:
    /// The elements of a JSON array, indexed by the hash of their content.
    struct Table
    {
        std::unordered_map<std::uint64_t, std::size_t> numbers;
        std::string json;

        template <class Write>
        std::size_t numberOf(std::uint64_t hash, Write write);
    };
    class Writer;

    Table m_styles;
    Table m_items;
    Table m_drawings;
    std::unordered_map<std::uint64_t, std::size_t> m_keys;
};

} // namespace lightcone::web
