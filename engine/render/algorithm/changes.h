#pragma once

#include "engine/describe/value.h"
#include "engine/render/drawing/vocabulary.h"
#include "engine/trace/trace.h"

#include <string>
#include <string_view>
#include <vector>

namespace lightcone::render {

/// Returns a path of describe::diff() within the value as users read it, with a dot before each
/// step: ".backends.b1.standing".
std::string readablePath(const describe::Value& field, std::string_view path,
                         const trace::RunInfo&);

/// A field of a node's state or of a message.
struct FieldText
{
    std::string name;
    std::string value; ///< "2", or "1 → 2" if the field has changed
    bool isChanged = false;
};

/// Returns the fields of a record, those with a facet first. `before` is the record before a step,
/// and need not exist.
std::vector<FieldText> fieldsOf(const describe::Value& record, const describe::Value& before,
                                const trace::RunInfo&, const Vocabulary&);

} // namespace lightcone::render
