#pragma once

#include "engine/core/bytes.h"
#include "engine/describe/piece.h"

#include <vector>

namespace lightcone::trace::formats {

/// Appends a patch from `before` to `after`; small if they differ in few places. Format: the size
/// of the result as varint; then, until the result is complete: how many bytes to copy from the
/// current position in `before`, how many to skip there, and a text to insert.
void makePatch(BytesView before, BytesView after, Bytes& patch);

/// The same for a new version of which parts are known to be unchanged. Returns whether it differs
/// from `before`.
bool makePatch(BytesView before, describe::Pieces after, Bytes& patch);

/// Bytes that patches change in place. The longest unchanged range stays where it is.
class PatchedBytes
{
public:
    PatchedBytes() = default;
    explicit PatchedBytes(BytesView bytes)
        : m_buffer(bytes)
        , m_size(bytes.size())
    {
    }

    [[nodiscard]] BytesView view() const { return BytesView(m_buffer).substr(m_begin, m_size); }

    /// Returns how many bytes it wrote. If the patch does not fit, it fails the reader and changes
    /// nothing.
    std::size_t apply(ByteReader& patch);

    /// The last patch. Its fresh bytes lie in the reader's input.
    [[nodiscard]] describe::Pieces pieces() const { return m_pieces; }

private:
    void readPieces(ByteReader& patch);

    Bytes m_buffer;
    std::size_t m_begin = 0;
    std::size_t m_size = 0;
    std::vector<describe::Piece> m_pieces;
    Bytes m_around; ///< the new bytes before and after the range that stays
};

/// What the pieces say about the ends of both versions: the old one from byte `oldBegin`, and
/// `after`, which begins at byte `newBegin` of the new one.
void tailOf(describe::Pieces, std::size_t oldBegin, std::size_t newBegin, BytesView after,
            std::vector<describe::Piece>& tail);

} // namespace lightcone::trace::formats
