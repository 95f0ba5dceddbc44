#pragma once

#include "engine/describe/value.h"
#include "engine/trace/state_source.h"
#include "engine/trace/trace.h"

#include <cstdint>
#include <map>
#include <span>
#include <vector>

namespace lightcone::render {

/// What one step has done to consecutive entries of its node's log.
struct LogChange
{
    enum class Kind : std::uint8_t { Overwritten, Appended, Committed };
    Kind kind = Kind::Appended;
    std::uint64_t first = 0; ///< the index of the first entry
    std::uint64_t last = 0;
    describe::Value entry{}; ///< the last entry; for Overwritten, the entry that was removed
    bool isCommitted = false; ///< true if the entries are committed after the step
};

/// Finds the changes of logs by comparing the fields with the facets Log, LogStart and Committed
/// before and after a step. Each step is compared only once.
class LogChangeCache
{
public:
    /// Compares the states around these steps, which must be sorted.
    void read(const trace::Trace&, const trace::StateSource&, std::span<const EventId> steps);

    /// Returns the changes of a step; none if the step has not been read.
    [[nodiscard]] std::span<const LogChange> changesOf(EventId step) const;

private:
    std::map<EventId, std::vector<LogChange>> m_changes;
};

} // namespace lightcone::render
