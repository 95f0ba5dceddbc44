#pragma once

#include "engine/describe/piece.h"
#include "engine/describe/shape.h"

#include <vector>

namespace lightcone::trace {

/// An optional second interface of a StateRecorder. A source may then pass a large state as a
/// record of only the fields that wants() accepts.
class FieldFilter
{
public:
    virtual ~FieldFilter() = default;
    [[nodiscard]] virtual bool wants(const describe::FieldShape&) const = 0;
};

/// Locates the fields in successive versions of an encoded record. Bytes that are known to be
/// unchanged are skipped, so a long log in front of a field costs only its new entries.
class FieldFinder
{
public:
    /// Locates the first `count` fields. Returns false if the bytes are damaged. The shape and
    /// `count` must be the same as in the previous call, unless `pieces` is empty.
    bool find(const describe::Shape&, std::size_t count, BytesView record, describe::Pieces pieces);

    [[nodiscard]] BytesView field(BytesView record, std::size_t index) const;

private:
    /// The position of a field in the record. A field that is not a list counts as one element.
    struct Field
    {
        std::size_t begin = 0;
        std::size_t content = 0; ///< the offset of the first element
        std::vector<std::size_t> ends{}; ///< the end of each element, relative to `content`
    };
    std::vector<Field> m_fields;
};

} // namespace lightcone::trace
