#include "engine/trace/formats/rope.h"

#include <algorithm>
#include <bit>
#include <iterator>

namespace lightcone::trace::formats {

namespace {

/// A chunk may grow to twice this size before it is split.
constexpr std::size_t ropeChunk = std::size_t{32} << 10;

} // namespace

Rope::Rope(BytesView bytes)
    : m_chunks(1)
    , m_sums(1)
{
    replace(0, 0, bytes);
}

std::pair<std::size_t, std::size_t> Rope::find(std::size_t place) const
{
    std::size_t chunk = 0;
    for (auto step = std::bit_floor(m_sums.size()); step > 0; step /= 2) {
        if (chunk + step < m_sums.size() && m_sums[chunk + step - 1] <= place) {
            chunk += step;
            place -= m_sums[chunk - 1];
        }
    }
    return {chunk, place};
}

void Rope::replace(std::size_t from, std::size_t size, BytesView with)
{
    while (size > 0 || !with.empty()) {
        const auto [chunk, place] = find(from);
        const auto has = m_chunks[chunk].size();
        const auto gone = std::min(size, has - place);
        const bool fits = has - gone + with.size() <= 2 * ropeChunk;
        replaceIn(chunk, place, gone, fits ? with : BytesView());
        if (!fits) {
            split(chunk, place, with);
        }
        from += std::exchange(with, {}).size();
        size -= gone;
    }
}

void Rope::replaceIn(std::size_t chunk, std::size_t from, std::size_t size, BytesView with)
{
    auto& bytes = m_chunks[chunk];
    if (const auto needed = bytes.size() - size + with.size(); needed > bytes.capacity()) {
        // Grow by an eighth, because a string would double its capacity.
        Bytes larger;
        larger.reserve(needed + needed / 8);
        bytes.swap(larger.append(bytes));
    }
    if (bytes.replace(from, size, with).size() < bytes.capacity() / 2) {
        bytes.shrink_to_fit();
    }
    for (auto i = chunk; i < m_sums.size(); i |= i + 1) {
        m_sums[i] += with.size() - size;
    }
}

void Rope::split(std::size_t chunk, std::size_t place, BytesView inserted)
{
    const auto old = std::exchange(m_chunks[chunk], {});
    std::vector<Bytes> made;
    for (auto part : {BytesView(old).substr(0, place), inserted, BytesView(old).substr(place)}) {
        for (; !part.empty(); part.remove_prefix(made.back().size())) {
            made.emplace_back(part.substr(0, ropeChunk));
        }
    }
    m_chunks.insert(m_chunks.begin() + static_cast<std::ptrdiff_t>(chunk),
                    std::move_iterator(made.begin()), std::move_iterator(made.end()));
    std::erase_if(m_chunks, [](const Bytes& each) { return each.empty(); });
    m_sums.assign(m_chunks.size(), 0);
    for (std::size_t i = 0; i < m_sums.size(); ++i) {
        m_sums[i] += m_chunks[i].size();
        if (const auto above = i | (i + 1); above < m_sums.size()) {
            m_sums[above] += m_sums[i];
        }
    }
}

void Rope::appendTo(Bytes& out, std::size_t from, std::size_t size) const
{
    out.reserve(out.size() + size);
    while (size > 0) {
        const auto [chunk, place] = find(from);
        const auto part = BytesView(m_chunks[chunk]).substr(place, size);
        out.append(part);
        from += part.size();
        size -= part.size();
    }
}

} // namespace lightcone::trace::formats
