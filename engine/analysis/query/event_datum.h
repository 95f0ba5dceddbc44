#pragma once

#include "engine/analysis/query/datum.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/describe/text.h"
#include "engine/trace/trace.h"

#include <string_view>

/// The values of an event that queries can use.
namespace lightcone::analysis::query {

/// Returns an attribute of the event, such as "kind", "to" or "note". vocabulary.h lists the
/// attributes.
Datum attributeOf(const trace::Trace&, EventId, std::string_view name, const describe::NodeNames&);

/// Returns a field of the event's message, or the message's type if the path is empty.
Datum messageField(const trace::Event&, std::string_view path);

/// Returns true if the message contains the key at any depth. A batch contains the keys of all its
/// entries.
bool hasKey(const trace::Event&, std::string_view key);

Datum timeDatum(Instant);

} // namespace lightcone::analysis::query
