#pragma once

#include "engine/render/drawing/drawing.h"

#include <cstdint>
#include <string>
#include <unordered_map>

namespace lightcone::web {

/// Keeps many drawings that are much alike. Each look, item and drawing is written once. README.md
/// in this folder has the format.
class FrameStore
{
public:
    /// The number of the drawing; equal drawings have the same one.
    std::size_t add(const render::Drawing&);

    /// The members "looks", "items" and "drawings" of a JSON object.
    [[nodiscard]] std::string json() const;

private:
    /// The elements of a JSON array, found by the hash of what they stand for.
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
