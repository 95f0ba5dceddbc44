#include "engine/trace/formats/format.h"

#include "engine/trace/formats/writers.h"

#include <algorithm>
#include <array>

namespace lightcone::trace::formats {

std::span<const ExportFormat> formats()
{
    static constexpr std::array all{
        ExportFormat{"chrome", "json",
                     "Chrome trace for Perfetto: a process per node, arrows for messages.",
                     writeChrome},
        ExportFormat{"csv", "csv", "A row per event for spreadsheets (RFC 4180).", writeCsv},
        ExportFormat{"json", "json",
                     "The complete trace, in a documented and stable format for scripts.",
                     writeJson},
        ExportFormat{"mermaid", "mmd", "A sequence diagram for documents.", writeMermaid},
        ExportFormat{"shiviz", "log", "A log with vector clocks for ShiViz, in its default format.",
                     writeShiviz},
    };
    return all;
}

const ExportFormat* findFormat(std::string_view name)
{
    const auto all = formats();
    const auto found = std::find_if(
        all.begin(), all.end(), [&](const ExportFormat& format) { return format.name == name; });
    return found != all.end() ? &*found : nullptr;
}

} // namespace lightcone::trace::formats
