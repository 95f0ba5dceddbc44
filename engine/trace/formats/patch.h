#pragma once

#include "engine/core/bytes.h"
#include "engine/describe/piece.h"
#include "engine/trace/formats/rope.h"

#include <optional>
#include <vector>

namespace lightcone::trace::formats {

/// A byte buffer that is patched in place. The longest unchanged range is not moved. If a patch
/// would still move many bytes, the buffer is converted to a Rope.
class PatchedBytes
{
public:
    PatchedBytes() = default;
    explicit PatchedBytes(BytesView bytes)
        : m_buffer(bytes)
        , m_size(bytes.size())
    {
    }

    [[nodiscard]] std::size_t size() const { return m_size; }

    /// Returns at most `maximum` bytes, starting at `from`. The result may point into `scratch`.
    [[nodiscard]] BytesView read(Bytes& scratch, std::size_t from = 0,
                                 std::size_t maximum = BytesView::npos) const;

    /// Returns all bytes, for callers that read the whole buffer after each patch. From then on the
    /// buffer stays contiguous, and never becomes a Rope.
    BytesView view();

    /// Applies a patch, and returns the size of the result minus its longest unchanged range. If
    /// the patch does not fit, fails the reader and changes nothing.
    std::size_t apply(ByteReader& patch);

    /// Returns the pieces of the last patch. Their `fresh` bytes point into the input of that
    /// patch's reader.
    [[nodiscard]] describe::Pieces pieces() const { return m_pieces; }

private:
    std::size_t readPieces(ByteReader& patch);
    void moveAround(const describe::Piece& stays);
    [[nodiscard]] BytesView inBuffer() const { return BytesView(m_buffer).substr(m_begin, m_size); }

    Bytes m_buffer;
    std::size_t m_begin = 0;
    std::size_t m_size = 0;
    std::optional<Rope> m_rope; ///< if set, replaces m_buffer
    bool m_isViewed = false;
    std::vector<describe::Piece> m_pieces;
    Bytes m_around; ///< the new bytes before and after the longest unchanged range
};

/// Appends a patch from `before` to `after`. The patch is small if the two differ in few places.
/// Format: the size of the result as a varint; then, until the result is complete: how many bytes
/// to copy from the current position in `before`, how many to skip there, and a text to insert.
void makePatch(BytesView before, BytesView after, Bytes& patch);

/// Like the overload above, for a new version in which some ranges are known to be unchanged.
/// Returns true if `after` differs from `before`.
bool makePatch(const PatchedBytes& before, describe::Pieces after, Bytes& patch);

/// Restricts the last patch to the tails of both versions: the old version from byte `oldBegin`,
/// and the new version from byte `newBegin`. The resulting pieces are stored in `tail`, and their
/// new bytes point into `fresh`.
void tailOf(const PatchedBytes&, std::size_t oldBegin, std::size_t newBegin, Bytes& fresh,
            std::vector<describe::Piece>& tail);

} // namespace lightcone::trace::formats
