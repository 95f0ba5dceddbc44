#pragma once

#include "engine/core/bytes.h"
#include "engine/core/ids.h"
#include "engine/describe/shape.h"

#include <string_view>

namespace lightcone::describe {

/// Receives what skim() finds.
class SkimFinder
{
public:
    SkimFinder() = default;
    SkimFinder(const SkimFinder&) = delete;
    SkimFinder& operator=(const SkimFinder&) = delete;
    virtual ~SkimFinder() = default;

    virtual void request(RequestId) = 0;

    /// Receives the text or number in a field with Facet::Key. The view is valid only during the
    /// call.
    virtual void key(std::string_view) = 0;
};

/// Reads an encoded value and reports the request ids and keys in it, at any depth. Builds no
/// Value, so it is much faster than decodeValue().
void skim(const Shape&, ByteReader&, SkimFinder&);

/// Advances the reader past one encoded value.
void skip(const Shape&, ByteReader&);

/// Returns true if values of this shape can contain the id of a client request.
bool mayHoldRequests(const Shape&);

} // namespace lightcone::describe
