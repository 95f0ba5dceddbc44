#pragma once

#include "engine/core/error.h"
#include "engine/core/progress.h"
#include "engine/trace/state_source.h"
#include "engine/trace/trace.h"

#include <functional>
#include <ostream>
#include <span>
#include <string_view>

namespace lightcone::trace::formats {

/// The part of a run that is exported.
struct ExportRange
{
    const Trace* trace = nullptr;
    const StateSource* states = nullptr; ///< if known; some formats show more with them
    EventId first{1};
    EventId last{}; ///< none: to the end
    std::function<bool(EventId, const Event&)> filter{}; ///< empty: all events
    Progress progress{};
    /// Called if the result has more characters than the other program reads by default.
    std::function<void(std::size_t written, std::size_t maximum)> onTooLong{};
};

/// An export format for another program. All formats stream: their memory does not grow with the
/// output.
struct ExportFormat
{
    std::string_view name; ///< the value of --to: "shiviz"
    std::string_view extension; ///< without a dot
    std::string_view text; ///< one sentence: which program reads it
    Result<void> (*write)(const ExportRange&, std::ostream&);
};

/// All export formats of this folder, by name.
std::span<const ExportFormat> formats();

/// nullptr when there is none of that name.
const ExportFormat* findFormat(std::string_view name);

} // namespace lightcone::trace::formats
