#pragma once

#include "engine/session/editing/fault_edit.h"
#include "engine/session/replay/what_if.h"

#include <memory>
#include <string>
#include <vector>

namespace lightcone::session {

/// A scenario's text after an edit, and its run.
struct EditedRun
{
    std::string text{};
    RunPrefix run{}; ///< a preview has only its trace and its end
    EventId fork{}; ///< the last event that it shares with the old run; in a preview, the keyframe
    EventId fault{}; ///< the Act event of the changed or added fault
    std::size_t line = 0; ///< of that fault in `text`, from 1
    std::vector<SkippedAct> skipped{}; ///< the lines that have become comments
    std::shared_ptr<const trace::StateSource> states{}; ///< also of a preview
};

/// Whether RunEditor::of() is worth a try. Cheap.
bool isEditable(const Branch&);

/// Edits the faults of a simulated run by rewriting its scenario. It is immutable and cheap to
/// copy. Functions with a Progress simulate, so the window calls them on another thread.
class RunEditor
{
public:
    static Result<RunEditor> create(const RunPrefix&, const Progress& = {});

    /// In the order of their events.
    [[nodiscard]] const std::vector<EditableFault>& faults() const;

    /// The scenario as it was written, with each manual act as a line at its time.
    [[nodiscard]] std::string text() const;

    /// Simulates from the keyframe before the change to the end of the old run. The error says why
    /// the fault is impossible there, or that this was cancelled.
    [[nodiscard]] Result<EditedRun> preview(const FaultEdit&, const Progress& = {}) const;

    /// The same events with all their states, for addEditAsBranch().
    [[nodiscard]] Result<EditedRun> apply(const FaultEdit&, const Progress& = {}) const;

private:
    struct OriginalRun;
    std::shared_ptr<const OriginalRun> m_base;
};

/// Simulates a typed text to its last line. If no line waits or stops after its last act, it runs
/// at least as far as the old run. A text that names a program or a real system is an error.
Result<EditedRun> runEditedText(const RunPrefix& old, const std::string& text,
                                const Progress& = {});

/// Adds the run as a branch of the one with that trace, and switches to it. One undo() removes it.
/// With `amends`, it replaces that branch if that is an edit which holds no other work. False for a
/// preview, and if the session no longer has such a branch.
bool addEditAsBranch(Session&, const trace::TracePtr& parent, const EditedRun&,
                     const std::string& name, bool amends = false);

} // namespace lightcone::session
