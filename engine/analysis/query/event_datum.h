#pragma once

#include "engine/analysis/query/datum.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/describe/text.h"
#include "engine/trace/trace.h"

#include <string_view>

/// The values of an event that queries can use.
namespace lightcone::analysis::query {

/// "kind", "to", "note", …: engine/analysis/query/vocabulary.h lists them.
Datum attributeOf(const trace::Trace&, EventId, std::string_view name, const describe::NodeNames&);

/// A field of its message; without a path the message's type.
Datum messageField(const trace::Event&, std::string_view path);

/// Whether the message has that key, at any depth: a batch has those of all its entries.
bool hasKey(const trace::Event&, std::string_view key);

Datum timeDatum(Instant);

} // namespace lightcone::analysis::query
