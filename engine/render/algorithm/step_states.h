#pragma once

#include "engine/describe/value.h"
#include "engine/trace/state_source.h"
#include "engine/trace/trace.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

/// A node's state around one of its steps, and what the step has done to the node's log.
namespace lightcone::render {

/// The state of a node before and after one of its steps. An unknown state is nullptr.
struct StepStates
{
    const describe::Value* before = nullptr;
    const describe::Value* after = nullptr;
    const describe::Value* entry = nullptr; ///< the log entry that the step or its round is about
};

using StateFieldNames = std::set<std::string, std::less<>>;

/// Returns the state's fields with the facets Log, LogStart and Committed; none without a log.
StateFieldNames logFieldsOf(const trace::RunInfo&);

/// A step, and the fields of its node's state that a caller wants to read.
struct StepFields
{
    EventId step{};
    StateFieldNames fields{};
};

/// Calls `see` with the index and the states of each step, in one pass. The steps must be sorted
/// and distinct. Only the requested fields of the states exist, because describing a whole store
/// is slow.
void visitStepStates(const trace::Trace&, const trace::StateSource&, std::span<const StepFields>,
                     const std::function<void(std::size_t, StepStates)>& see);

/// The log in a node's state, which must outlive the view.
class LogView
{
public:
    /// `state` may be nullptr.
    explicit LogView(const describe::Value* state);

    /// Returns the field with the facet Log, or nullptr if the log is unknown.
    [[nodiscard]] const describe::Value* field() const { return m_field; }
    [[nodiscard]] std::uint64_t start() const { return m_start; }
    [[nodiscard]] std::uint64_t end() const; ///< the index after the last entry
    [[nodiscard]] std::optional<std::uint64_t> committed() const { return m_committed; }

    /// Returns nullptr for a hole, and for an index outside the log.
    [[nodiscard]] const describe::Value* at(std::uint64_t index) const;

private:
    const describe::Value* m_field = nullptr;
    std::uint64_t m_start = 1;
    std::optional<std::uint64_t> m_committed;
};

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

/// Compares the logs around a step. The changes are sorted by kind. An entry that the step appends
/// and also commits counts as appended.
std::vector<LogChange> logChangesOf(const trace::Trace&, EventId step, StepStates);

/// Returns the last change that is not an overwrite, or nullptr. A commit is thus preferred to an
/// append.
const LogChange* mainChangeOf(std::span<const LogChange>);

} // namespace lightcone::render
