#pragma once

#include "engine/faults/actions/fault.h"
#include "engine/session/editing/fault_edit.h"
#include "engine/session/replay/what_if.h"

#include <memory>
#include <span>
#include <string>
#include <vector>

namespace lightcone::session {

/// A scenario's text after an edit, and its run.
struct EditedRun
{
    std::string text{};
    RunPrefix run{}; ///< for a preview, only the trace and the end are set
    EventId fork{}; ///< the last event shared with the original run; for a preview, the keyframe
    EventId fault{}; ///< the Act event of the changed or added fault
    std::size_t line = 0; ///< the fault's line number in `text`, from 1
    std::vector<SkippedAct> skipped{}; ///< the lines that have become comments
    std::shared_ptr<const trace::StateSource> states{}; ///< also set for a preview
};

/// Returns true if RunEditor::create() may succeed for the branch. This test is cheap.
bool isEditable(const Branch&);

/// Edits the faults of a simulated run by rewriting its scenario. A RunEditor is immutable and
/// cheap to copy. The functions that take a Progress run a simulation, so the window calls them on
/// another thread.
class RunEditor
{
public:
    static Result<RunEditor> create(const RunPrefix&, const Progress& = {});

    /// Returns the run's faults, as RequestModel::faults() lists them.
    [[nodiscard]] std::span<const faults::actions::Fault> faults() const;

    /// Returns the scenario as written, plus a timed line for each manual act.
    [[nodiscard]] std::string text() const;

    /// Simulates from the keyframe before the change to the end of the original run. Returns an
    /// error if the fault is impossible at its new position, or if cancelled.
    [[nodiscard]] Result<EditedRun> preview(const FaultEdit&, const Progress& = {}) const;

    /// Produces the same events as preview(), with all their states, for applyEdit().
    [[nodiscard]] Result<EditedRun> apply(const FaultEdit&, const Progress& = {}) const;

private:
    struct OriginalRun;
    std::shared_ptr<const OriginalRun> m_base;
};

/// Simulates a scenario that the user has typed, up to its last line. The run is at least as long
/// as `old`, unless it stops, or the user has changed its waits and it ends with one. Returns an
/// error if the text names a program or a real system.
Result<EditedRun> runEditedText(const RunPrefix& old, const std::string& text,
                                const Progress& = {});

} // namespace lightcone::session
