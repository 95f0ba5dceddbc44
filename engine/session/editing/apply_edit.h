#pragma once

#include "engine/session/editing/run_editor.h"

namespace lightcone::session {

/// Returns true if the act, done in the past of a free simulation, edits the run and keeps its
/// length. Any other past act forks the run.
bool isEditInThePast(const faults::actions::Act&);

/// Returns the roundest time for a line that acts after an event of the branch, not before the
/// instant `shown` and not after the next step. Returns nullopt at the end of the branch.
std::optional<Instant> timeOfActAfter(const Branch&, EventId, Instant shown);

struct EditOptions
{
    std::string name; ///< the name of the Undo step, such as "Move the crash of n3"
    /// True if the edit continues the previous edit, as in typing. Both are then one Undo step.
    bool amends = false;
    /// True if the old run must stay as a branch, because it has work that the edit lacks.
    bool keepsOldBranch = false;
};

/// Replaces the run of the branch whose trace is `parent` by the edited run, as one Undo step. The
/// edited run becomes a new branch instead if the branch is not a free simulation, or has notes on
/// events that the edit changes. Earlier notes are kept in both cases. Snapshot::lastEdit reports
/// the edit. Returns false for a preview, or if the branch no longer exists.
bool applyEdit(Session&, const trace::TracePtr& parent, const EditedRun&, const EditOptions&);

} // namespace lightcone::session
