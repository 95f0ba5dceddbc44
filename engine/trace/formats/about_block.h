#pragma once

#include "engine/core/bytes.h"
#include "engine/describe/shape.h"
#include "engine/trace/trace.h"

#include <optional>

namespace lightcone::trace::formats {

/// Encodes a RunInfo as an About block, and adds the types that it uses to the shape table.
Bytes encodeAbout(const RunInfo&, describe::ShapeTable&);

struct DecodedAbout
{
    RunInfo about;
    describe::ShapeTable shapes;
};

/// Decodes an About block, skipping parts that a newer build added. Returns nullopt if the bytes
/// are invalid.
std::optional<DecodedAbout> decodeAbout(BytesView);

} // namespace lightcone::trace::formats
