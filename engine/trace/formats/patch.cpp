#include "engine/trace/formats/patch.h"

#include <algorithm>
#include <array>
#include <cstring>
#include <optional>
#include <utility>

namespace lightcone::trace::formats {

namespace {

std::size_t commonPrefix(BytesView a, BytesView b)
{
    const auto maximum = std::min(a.size(), b.size());
    std::size_t size = 0;
    while (size + 8 <= maximum && std::memcmp(a.data() + size, b.data() + size, 8) == 0) {
        size += 8;
    }
    while (size < maximum && a[size] == b[size]) {
        ++size;
    }
    return size;
}

std::size_t commonSuffix(BytesView a, BytesView b)
{
    const auto maximum = std::min(a.size(), b.size());
    const char* endA = a.data() + a.size();
    const char* endB = b.data() + b.size();
    std::size_t size = 0;
    while (size + 8 <= maximum && std::memcmp(endA - size - 8, endB - size - 8, 8) == 0) {
        size += 8;
    }
    while (size < maximum && *(endA - size - 1) == *(endB - size - 1)) {
        ++size;
    }
    return size;
}

struct Hunk
{
    std::size_t skip = 0;
    std::size_t insert = 0;
};

/// This many equal bytes are taken as a real match, not a coincidence.
constexpr std::size_t sure = 12;
constexpr std::size_t nearby = 24;
constexpr std::size_t farOff = 256;

/// Returns the smallest edit after which `before` and `after` match again, such as a changed number
/// or an added or removed element. Returns nullopt if they do not match again nearby.
std::optional<Hunk> smallEdit(BytesView before, BytesView after)
{
    const auto alike = [&](std::size_t skip, std::size_t insert) {
        return skip + sure <= before.size() && insert + sure <= after.size()
            && std::memcmp(before.data() + skip, after.data() + insert, sure) == 0;
    };
    for (std::size_t size = 1; size <= nearby; ++size) {
        for (std::size_t skip = 0; skip <= size; ++skip) {
            if (alike(skip, size - skip)) {
                return Hunk{skip, size - skip};
            }
        }
    }
    for (std::size_t size = nearby + 1; size <= farOff; ++size) {
        if (alike(size, 0)) {
            return Hunk{size, 0};
        }
        if (alike(0, size)) {
            return Hunk{0, size};
        }
    }
    return std::nullopt;
}

class PatchWriter
{
public:
    PatchWriter(Bytes& patch, std::size_t size)
        : m_patch(&patch)
        , m_writer(patch)
        , m_left(size)
    {
        m_writer.varint(size);
    }

    void copy(std::size_t size) { m_copy += size; }

    void replace(BytesView before, BytesView after)
    {
        auto suffix = std::string_view::npos;
        while (true) {
            const auto same = commonPrefix(before, after);
            copy(same);
            before.remove_prefix(same);
            after.remove_prefix(same);
            if (before.empty() && after.empty()) {
                return;
            }
            if (suffix == std::string_view::npos) {
                suffix = commonSuffix(before, after);
            }
            const auto tail = std::min({suffix, before.size(), after.size()});
            Hunk hunk{before.size() - tail, after.size() - tail};
            if (hunk.skip > 2 * sure && hunk.insert > 2 * sure) {
                hunk = smallEdit(before, after).value_or(hunk);
            }
            write(hunk.skip, after.substr(0, hunk.insert));
            m_differs = true;
            before.remove_prefix(hunk.skip);
            after.remove_prefix(hunk.insert);
        }
    }

    /// Returns whether anything differed.
    bool finish()
    {
        write(0, {});
        return m_differs;
    }

private:
    void write(std::size_t skip, BytesView insert)
    {
        if (m_left > 0) {
            if (insert.size() > m_patch->capacity()) {
                // Reserve some spare capacity, or appending the next byte would double the large
                // buffer.
                m_patch->reserve(m_patch->size() + insert.size() + insert.size() / 16 + farOff);
            }
            m_writer.varint(m_copy);
            m_writer.varint(skip);
            m_writer.text(insert);
            m_left -= std::exchange(m_copy, 0) + insert.size();
        }
    }

    Bytes* m_patch;
    ByteWriter m_writer;
    /// The number of bytes of the result that remain to be written. A reader stops once the result
    /// is complete, so the writer must stop too.
    std::size_t m_left;
    std::size_t m_copy = 0;
    bool m_differs = false;
};

} // namespace

void makePatch(BytesView before, BytesView after, Bytes& patch)
{
    makePatch(PatchedBytes(before), std::array{describe::Piece{after}}, patch);
}

bool makePatch(const PatchedBytes& before, describe::Pieces after, Bytes& patch)
{
    std::size_t size = 0;
    for (const auto& piece : after) {
        size += piece.fresh.size() + piece.size;
    }
    PatchWriter writer(patch, size);
    Bytes scratch;
    std::size_t at = 0;
    for (const auto& piece : after) {
        const auto from = &piece == &after.back() && piece.size == 0 ? before.size() : piece.from;
        writer.replace(before.read(scratch, at, from - at), piece.fresh);
        writer.copy(piece.size);
        at = from + piece.size;
    }
    writer.replace(before.read(scratch, at), {});
    return writer.finish();
}

BytesView PatchedBytes::read(Bytes& scratch, std::size_t from, std::size_t maximum) const
{
    if (!m_rope) {
        return inBuffer().substr(from, maximum);
    }
    scratch.clear();
    m_rope->appendTo(scratch, from, std::min(maximum, m_size - from));
    return scratch;
}

BytesView PatchedBytes::view()
{
    if (m_rope) {
        m_rope->appendTo(m_buffer, 0, m_size);
        m_rope.reset();
    }
    m_isViewed = true;
    return inBuffer();
}

/// Parses the patch into m_pieces, and returns the size of the patched bytes.
std::size_t PatchedBytes::readPieces(ByteReader& patch)
{
    m_pieces.assign(1, {});
    const auto size = patch.varint();
    std::size_t made = 0;
    while (patch.ok() && made < size) {
        const auto copy = patch.varint();
        const auto skip = patch.varint();
        const auto insert = patch.text();
        const auto at = m_pieces.back().from;
        if (copy > m_size - at || skip > m_size - at - copy || copy + skip + insert.size() == 0) {
            break;
        }
        m_pieces.back().size = copy;
        m_pieces.push_back({insert, at + copy + skip});
        made += copy + insert.size();
    }
    if (made != size) {
        patch.fail();
    }
    return made;
}

std::size_t PatchedBytes::apply(ByteReader& patch)
{
    constexpr std::size_t maxMoved = std::size_t{128} << 10;
    const auto size = readPieces(patch);
    if (!patch.ok()) {
        return 0;
    }
    const auto& stays = *std::ranges::max_element(m_pieces, {}, &describe::Piece::size);
    if (!m_rope && !m_isViewed && size - stays.size > maxMoved) {
        m_rope.emplace(inBuffer());
        Bytes().swap(m_buffer);
        m_begin = 0;
    }
    if (m_rope) {
        std::size_t made = 0;
        std::size_t passed = 0; // the offset reached in the old bytes
        for (const auto& piece : m_pieces) {
            m_rope->replace(made, piece.from - passed, piece.fresh);
            made += piece.fresh.size() + piece.size;
            passed = piece.from + piece.size;
        }
        m_rope->replace(made, m_size - passed, {});
        m_size = size;
    } else {
        moveAround(stays);
    }
    return size - stays.size;
}

void PatchedBytes::moveAround(const describe::Piece& stays)
{
    m_around.clear();
    std::size_t front = 0;
    for (const auto& piece : m_pieces) {
        m_around.append(piece.fresh);
        if (&piece == &stays) {
            front = m_around.size();
        } else {
            m_around.append(inBuffer().substr(piece.from, piece.size));
        }
    }
    const auto back = m_around.size() - front;
    auto place = m_begin + stays.from;
    m_size = m_around.size() + stays.size;
    if (front > place || place + stays.size + back > m_buffer.size()) {
        const auto room = m_size / 4 + 64; // the spare bytes on each side
        Bytes larger(m_size + 2 * room, '\0');
        m_buffer.copy(larger.data() + room + front, stays.size, place);
        m_buffer.swap(larger);
        place = room + front;
    }
    m_begin = place - front;
    m_around.copy(m_buffer.data() + m_begin, front);
    m_around.copy(m_buffer.data() + place + stays.size, back, front);
}

void tailOf(const PatchedBytes& bytes, std::size_t oldBegin, std::size_t newBegin, Bytes& fresh,
            std::vector<describe::Piece>& tail)
{
    auto maximum = oldBegin;
    for (const auto& piece : bytes.pieces()) {
        maximum += piece.fresh.size();
    }
    fresh.clear();
    // Prevent reallocation, so that the views into `fresh` stay valid.
    fresh.reserve(maximum);
    tail.clear();
    Bytes scratch;
    std::size_t at = 0; // the offset in the new version
    auto reported = newBegin;
    const auto freshUpTo = [&](std::size_t end) {
        const auto begin = fresh.size();
        return BytesView(fresh.append(bytes.read(scratch, reported, end - reported))).substr(begin);
    };
    for (const auto& piece : bytes.pieces()) {
        at += piece.fresh.size();
        const auto cut =
            std::max(oldBegin - std::min(oldBegin, piece.from), newBegin - std::min(newBegin, at));
        if (cut < piece.size) {
            tail.push_back({freshUpTo(at + cut), piece.from + cut - oldBegin, piece.size - cut});
            reported = at + piece.size;
        }
        at += piece.size;
    }
    tail.push_back(
        {freshUpTo(bytes.size()), tail.empty() ? 0 : tail.back().from + tail.back().size});
}

} // namespace lightcone::trace::formats
