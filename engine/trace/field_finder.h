#pragma once

#include "engine/describe/piece.h"
#include "engine/describe/shape.h"

#include <vector>

namespace lightcone::trace {

/// A StateRecorder that is also this may get large states as records of only the fields it wants.
class FieldFilter
{
public:
    virtual ~FieldFilter() = default;
    [[nodiscard]] virtual bool wants(const describe::FieldShape&) const = 0;
};

/// Finds the fields in one version of a record's bytes after another. It does not read what is
/// known to be unchanged, so a long log before a field costs only its new entries.
class FieldFinder
{
public:
    /// Finds the first `count` fields; false if the bytes are damaged. Shape and count must be the
    /// same as before, unless `pieces` is empty.
    bool find(const describe::Shape&, std::size_t count, BytesView record, describe::Pieces pieces);

    [[nodiscard]] BytesView field(BytesView record, std::size_t index) const;

private:
    /// A field that is not a list counts as one element.
    struct Field
    {
        std::size_t begin = 0;
        std::size_t content = 0; ///< where its first element begins
        std::vector<std::size_t> ends{}; ///< of its elements, counted from `content`
    };
    std::vector<Field> m_fields;
};

} // namespace lightcone::trace
