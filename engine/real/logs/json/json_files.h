#pragma once

#include "engine/real/logs/importer.h"
#include "engine/real/logs/json/json_tree.h"

#include <functional>

namespace lightcone::real::logs {

/// Gets a document, and adds to `unread` the parts of it that mean nothing.
using JsonDocumentReader =
    std::function<void(Json document, std::uint32_t input, std::vector<Json>& unread)>;

/// Reads inputs that hold one JSON document each, or several in a row, and counts their lines. A
/// line that is no JSON is passed over; only if the first document has a mistake, that is the
/// error.
Result<void> readJsonDocuments(const ImportJob&, RunBuilder&, const JsonDocumentReader&);

/// The one run of a builder.
Result<std::vector<ImportedRun>> finishSingleRun(RunBuilder&, const ImportJob&);

} // namespace lightcone::real::logs
