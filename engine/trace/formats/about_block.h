#pragma once

#include "engine/core/bytes.h"
#include "engine/describe/shape.h"
#include "engine/trace/trace.h"

#include <optional>

namespace lightcone::trace::formats {

/// Encodes a trace's description as an About block, and adds the types that it uses to the table.
Bytes encodeAbout(const RunInfo&, describe::ShapeTable&);

struct DecodedAbout
{
    RunInfo about;
    describe::ShapeTable shapes;
};

/// Skips parts that a newer build added. Nothing if the bytes are not an About block.
std::optional<DecodedAbout> decodeAbout(BytesView);

} // namespace lightcone::trace::formats
