#pragma once

#include "engine/core/bytes.h"
#include "engine/describe/shape.h"
#include "engine/trace/trace.h"

#include <optional>
#include <string>
#include <string_view>

namespace lightcone::trace::formats {

/// Encodes a RunInfo as an About block, and adds the types that it uses to the shape table.
/// For `creator`, see setCreator().
Bytes encodeAbout(const RunInfo&, describe::ShapeTable&, std::string_view creator = {});

struct DecodedAbout
{
    RunInfo about;
    describe::ShapeTable shapes;
    std::string creator;
};

/// Decodes an About block, skipping parts that a newer build added. Returns nullopt if the bytes
/// are invalid.
std::optional<DecodedAbout> decodeAbout(BytesView);

} // namespace lightcone::trace::formats
