#include "engine/trace/formats/value_skipper.h"

#include "engine/describe/skim.h"

#include <algorithm>

namespace lightcone::trace::formats {

using describe::ShapeKind;

void ValueSkipper::applyPatch(describe::Pieces pieces)
{
    auto span = m_spans.begin();
    auto kept = span;
    std::size_t at = 0;
    for (const auto& piece : pieces) {
        at += piece.fresh.size();
        const auto end = piece.from + piece.size;
        for (; span != m_spans.end() && span->from < end; ++span) {
            if (span->from >= piece.from && span->from + span->size <= end) {
                span->from = at + span->from - piece.from;
                *kept++ = *span;
            }
        }
        at += piece.size;
    }
    m_spans.erase(kept, m_spans.end());
}

std::optional<std::size_t> ValueSkipper::endOf(const describe::Shape& shape,
                                               const PatchedBytes& bytes, std::size_t from)
{
    if (shape.kind == ShapeKind::Record) {
        std::optional at = from;
        for (std::size_t i = 0; at && i < shape.fields.size(); ++i) {
            at = endOf(*shape.fields[i].shape, bytes, *at);
        }
        return at;
    }
    if (!shape.of) {
        return decodeFrom(bytes, from, m_scratch,
                          [&](ByteReader& reader) { describe::skip(shape, reader); });
    }
    std::uint64_t count = 0;
    const auto first =
        decodeFrom(bytes, from, m_scratch, [&](ByteReader& reader) { count = reader.varint(); });
    return first && count <= bytes.size() - *first ? endOfElements(shape, bytes, *first, count)
                                                   : std::nullopt;
}

std::optional<std::size_t> ValueSkipper::endOfElements(const describe::Shape& shape,
                                                       const PatchedBytes& bytes, std::size_t from,
                                                       std::uint64_t count)
{
    constexpr std::size_t longestSpan = std::size_t{64} << 10;
    while (count > 0) {
        auto next = std::ranges::lower_bound(m_spans, from, {}, &ElementRange::from);
        for (; next != m_spans.end() && next->from == from && next->container == &shape
             && next->elements <= count;
             ++next) {
            from += next->size;
            count -= next->elements;
        }
        if (count == 0) {
            break;
        }
        const auto room =
            next != m_spans.end() && next->from > from ? next->from - from : longestSpan;
        ByteReader reader(bytes.read(m_scratch, from,
                                     std::min<std::uint64_t>({room, longestSpan, 1024 * count})));
        ElementRange span{from, 0, 0, &shape};
        for (; span.elements < count; ++span.elements, span.size = reader.position()) {
            if (shape.key) {
                describe::skip(*shape.key, reader);
            }
            describe::skip(*shape.of, reader);
            if (!reader.ok()) {
                break;
            }
        }
        if (span.elements == 0) {
            // A single element, such as a snapshot, is longer than the bytes that were read.
            auto end = shape.key ? endOf(*shape.key, bytes, from) : from;
            end = end ? endOf(*shape.of, bytes, *end) : end;
            if (!end) {
                return std::nullopt;
            }
            span = {from, *end - from, 1};
        } else if ((span.size >= longestSpan / 4 || span.size == room)
                   && (next == m_spans.end() || next->from > from)) {
            m_spans.insert(next, span);
        }
        from += span.size;
        count -= span.elements;
    }
    return from;
}

} // namespace lightcone::trace::formats
