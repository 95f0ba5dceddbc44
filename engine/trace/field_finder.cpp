#include "engine/trace/field_finder.h"

#include "engine/describe/skim.h"

#include <algorithm>

namespace lightcone::trace {

namespace {

/// Returns how many bytes from offset `now` of the new version are an unchanged copy of the bytes
/// from offset `before` of the old version.
std::size_t keptBytes(describe::Pieces pieces, std::size_t before, std::size_t now)
{
    std::size_t at = 0;
    for (const auto& piece : pieces) {
        at += piece.fresh.size();
        if (now >= at && now < at + piece.size) {
            return piece.from + (now - at) == before ? at + piece.size - now : 0;
        }
        at += piece.size;
    }
    return 0;
}

} // namespace

bool FieldFinder::find(const describe::Shape& shape, std::size_t count, BytesView record,
                       describe::Pieces pieces)
{
    if (pieces.empty()) {
        m_fields.clear();
    }
    m_fields.resize(count);
    ByteReader reader(record);
    for (std::size_t i = 0; i < count && reader.ok(); ++i) {
        auto& field = m_fields[i];
        const auto& type = *shape.fields[i].shape;
        const bool isList = type.kind == describe::ShapeKind::List;
        field.begin = reader.position();
        const auto elements = isList ? reader.count() : 1;
        const auto kept = keptBytes(pieces, field.content, reader.position());
        field.content = reader.position();
        while (!field.ends.empty() && (field.ends.back() > kept || field.ends.size() > elements)) {
            field.ends.pop_back();
        }
        reader.raw(field.ends.empty() ? 0 : field.ends.back());
        while (field.ends.size() < elements && reader.ok()) {
            describe::skip(isList ? *type.of : type, reader);
            field.ends.push_back(reader.position() - field.content);
        }
    }
    if (!reader.ok()) {
        m_fields.clear();
    }
    return reader.ok();
}

BytesView FieldFinder::field(BytesView record, std::size_t index) const
{
    const auto& field = m_fields[index];
    const auto end = field.content + (field.ends.empty() ? 0 : field.ends.back());
    return record.substr(field.begin, end - field.begin);
}

} // namespace lightcone::trace
