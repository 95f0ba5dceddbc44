#pragma once

#include "engine/core/error.h"
#include "engine/core/progress.h"
#include "engine/trace/state_source.h"
#include "engine/trace/trace.h"

#include <functional>
#include <ostream>
#include <span>
#include <string>
#include <string_view>

namespace lightcone::trace::formats {

/// The part of a run that is exported.
struct ExportRange
{
    const Trace* trace = nullptr;
    /// Optional; some formats show more if they have the states.
    const StateSource* states = nullptr;
    EventId first{1};
    EventId last{}; ///< none: to the end
    std::function<bool(EventId, const Event&)> filter{}; ///< empty: all events
    Progress progress{};
    /// Called if the output has more characters than the target program reads by default.
    std::function<void(std::size_t written, std::size_t maximum)> onTooLong{};
    /// Returns an event's label for a format that people read, or an empty text to get the
    /// format's own. May be empty.
    std::function<std::string(EventId)> labelOf{};
    /// Returns what a step or a sync has achieved, or an empty text. Such a title replaces the
    /// step's notes. May be empty.
    std::function<std::string(EventId)> titleOf{};
};

/// An export format for another program. All formats stream: their memory does not grow with the
/// output.
struct ExportFormat
{
    std::string_view name; ///< the value of --to: "shiviz"
    std::string_view extension; ///< without a dot
    std::string_view text; ///< one sentence that says which program reads the format
    Result<void> (*write)(const ExportRange&, std::ostream&);
};

/// Returns all export formats of this folder, ordered by name.
std::span<const ExportFormat> formats();

/// Returns nullptr if no format has that name.
const ExportFormat* findFormat(std::string_view name);

} // namespace lightcone::trace::formats
