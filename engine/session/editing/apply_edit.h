#pragma once

#include "engine/session/editing/run_editor.h"

namespace lightcone::session {

struct EditOptions
{
    std::string name; ///< the name of the Undo step, such as "Move the crash of n3"
    /// True if the edit continues the previous edit, as in typing. Both are then one Undo step.
    bool amends = false;
    /// True if the old run must stay as a branch, because it has work that the edit lacks.
    bool keepsOldBranch = false;
};

/// Replaces the run of the branch whose trace is `parent` by the edited run, as one Undo step. If
/// that would orphan notes or unsaved acts, the edited run becomes a new branch instead. Returns
/// false for a preview, or if the branch no longer exists.
bool applyEdit(Session&, const trace::TracePtr& parent, const EditedRun&, const EditOptions&);

} // namespace lightcone::session
