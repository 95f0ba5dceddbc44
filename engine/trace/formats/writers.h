#pragma once

#include "engine/core/error.h"
#include "engine/trace/formats/format.h"

#include <ostream>

/// One function for each format. README.md in this folder describes them.
namespace lightcone::trace::formats {

Result<void> writeChrome(const ExportRange&, std::ostream&);
Result<void> writeCsv(const ExportRange&, std::ostream&);
Result<void> writeJson(const ExportRange&, std::ostream&);
Result<void> writeMermaid(const ExportRange&, std::ostream&);
Result<void> writeShiviz(const ExportRange&, std::ostream&);

/// Replaces characters that Mermaid would read as syntax by entities.
std::string mermaidText(const std::string&);

constexpr std::size_t maxMermaidCharacters = 50'000; ///< Mermaid's maxTextSize setting

} // namespace lightcone::trace::formats
