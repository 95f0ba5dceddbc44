#pragma once

#include "engine/real/logs/importer.h"
#include "engine/real/logs/json/json_tree.h"

#include <functional>

namespace lightcone::real::logs {

/// Receives one JSON document, and appends the parts that it cannot interpret to `unread`.
using JsonDocumentReader =
    std::function<void(Json document, std::uint32_t input, std::vector<Json>& unread)>;

/// Reads inputs that each hold one JSON document, or several in a row, and counts their lines.
/// Lines that are not JSON are skipped. A syntax error fails the import only if it is in the first
/// document.
Result<void> readJsonDocuments(const ImportJob&, RunBuilder&, const JsonDocumentReader&);

/// Finishes the builder, and returns its run as a list with one element.
Result<std::vector<ImportedRun>> finishSingleRun(RunBuilder&, const ImportJob&);

} // namespace lightcone::real::logs
