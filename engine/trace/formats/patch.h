#pragma once

#include "engine/core/bytes.h"
#include "engine/describe/piece.h"
#include "engine/trace/formats/rope.h"

#include <optional>
#include <vector>

namespace lightcone::trace::formats {

/// Bytes that patches change in place. The longest unchanged range stays where it is. If a patch
/// would move much besides, they become a rope.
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

    /// At most so many bytes from there on. They may lie in `scratch`.
    [[nodiscard]] BytesView read(Bytes& scratch, std::size_t from = 0,
                                 std::size_t maximum = BytesView::npos) const;

    /// For a reader of all bytes after each patch. They stay in one piece from then on.
    BytesView view();

    /// Returns the size of the result without its longest unchanged range. If the patch does not
    /// fit, it fails the reader and changes nothing.
    std::size_t apply(ByteReader& patch);

    /// The last patch. Its fresh bytes lie in the reader's input.
    [[nodiscard]] describe::Pieces pieces() const { return m_pieces; }

private:
    std::size_t readPieces(ByteReader& patch);
    void moveAround(const describe::Piece& stays);
    [[nodiscard]] BytesView inBuffer() const { return BytesView(m_buffer).substr(m_begin, m_size); }

    Bytes m_buffer;
    std::size_t m_begin = 0;
    std::size_t m_size = 0;
    std::optional<Rope> m_rope; ///< instead of m_buffer
    bool m_isViewed = false;
    std::vector<describe::Piece> m_pieces;
    Bytes m_around; ///< the new bytes before and after the range that stays
};

/// Appends a patch from `before` to `after`; small if they differ in few places. Format: the size
/// of the result as varint; then, until the result is complete: how many bytes to copy from the
/// current position in `before`, how many to skip there, and a text to insert.
void makePatch(BytesView before, BytesView after, Bytes& patch);

/// The same for a new version of which parts are known to be unchanged. Returns whether it differs
/// from `before`.
bool makePatch(const PatchedBytes& before, describe::Pieces after, Bytes& patch);

/// What the last patch says about the ends of both versions: the old one from byte `oldBegin`, and
/// the new one from `newBegin`. The fresh bytes of the tail lie in `fresh`.
void tailOf(const PatchedBytes&, std::size_t oldBegin, std::size_t newBegin, Bytes& fresh,
            std::vector<describe::Piece>& tail);

} // namespace lightcone::trace::formats
