#pragma once

#include "engine/session/sources/source.h"

#include <cstdint>
#include <list>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace lightcone::session {

/// A run that an undo or a redo can bring back.
struct StoredRun
{
    SourcePtr source{}; ///< nullptr after release()
    Rerun rerun{};

    /// Frees the run's events, if the run can be simulated again.
    void release();

    /// Simulates the run if it was released.
    Result<void> load(const Progress&);
};

/// The parts of a branch that an edit replaces together with its run.
struct EditedParts
{
    EventId shared{}; ///< the last event that the runs before and after the edit have in common
    BranchId scenarioRoot{};
    std::set<std::size_t> joinedActs{};
    /// The values of BranchState::forkedAt, for the branch and for its children.
    std::map<BranchId, EventId> forkPoints{};
};

/// What an edit or an undo has removed from a branch: its previous run, or a whole child branch.
struct HistoryEntry
{
    HistoryStep step{};
    StoredRun run{};
    std::optional<EditedParts> edited{}; ///< set if an edit lies between this run and the next
    BranchId child{};
};

/// The mutable state of a branch, owned by the session's thread.
struct BranchState
{
    BranchId id;
    std::string name;
    SourcePtr source;
    BranchId parent{};
    EventId forkedAt{};
    BranchId scenarioRoot{};
    SourceViewPtr view{}; ///< the view that was published last
    /// True if the branch's first act created it; undoing that act removes the branch.
    bool isCreatedByAct = false;
    bool hidden = false; ///< true if an undo removed the branch, which is kept for a redo
    /// The name of the edit of the parent that created the branch, if any. An undo removes such a
    /// branch.
    std::optional<std::string> creatingEdit{};
    /// The runs before each edit, oldest first. Each run knows the acts that preceded its edit.
    std::vector<HistoryEntry> undoStack{};
    std::vector<HistoryEntry> redoStack{};
    /// The acts, counted from 1, that are undone together with the preceding act.
    std::set<std::size_t> joinedActs{};
    /// The joined acts before forkedAt, from a saved session. The parent may not be simulated yet.
    std::vector<EventId> inheritedJoinedActs{};
};

/// The branches of a session, and which branch is current. The tree uses sources only through the
/// Source interface.
class BranchTree
{
public:
    /// Adds a branch. The first branch has no parent, and is initially the current branch.
    BranchState& add(std::string name, SourcePtr, const BranchState* parent = nullptr,
                     EventId forkedAt = {});

    /// Removes a branch other than the first. Its parent adopts its children, and becomes current
    /// if the removed branch was current.
    void remove(BranchState&);

    /// Records that the branch's children no longer share any event with it.
    void detachForksOf(const BranchState&);

    /// Hidden children do not count.
    [[nodiscard]] bool hasChildren(const BranchState&) const;

    /// Returns nullptr if the branch does not exist or is hidden.
    BranchState* find(BranchId);

    /// Parents come before their children. Hidden branches are included.
    std::list<BranchState>& all() { return m_branches; }

    BranchState& current() { return *m_current; }
    void setCurrent(BranchState& track) { m_current = &track; }

    /// Returns an id that no branch has, for the scenarioRoot of a run with another cluster.
    BranchId unusedId() { return BranchId(++m_ids); }

    // These functions apply to the current branch. See undo.cpp.
    [[nodiscard]] bool canUndo() const;
    [[nodiscard]] bool canRedo() const { return !m_current->redoStack.empty(); }
    [[nodiscard]] HistoryStep undoStep() const;
    [[nodiscard]] HistoryStep redoStep() const;

    /// Returns true if the next undo hides the branch, and makes its parent current.
    [[nodiscard]] bool undoRemovesBranch() const;

    /// Both treat joined acts as one step. After an error, the branch has a valid run of its
    /// history.
    Result<void> undo(const Progress&);
    Result<void> redo(const Progress&);

    /// Replaces the run by an edited run that shares the events up to `shared`. With `amends`, the
    /// edit joins the previous edit's step.
    void replaceRun(SourcePtr, const std::string& name, EventId shared, bool amends);

    void clearRedoStack(BranchState&);

private:
    void undoAct(const HistoryStep&);
    void swapWithEdited(HistoryEntry&);
    void releaseDistantRuns();

    std::list<BranchState> m_branches;
    BranchState* m_current = nullptr;
    std::uint32_t m_ids = 0;
};

/// Returns the trace of a source, which also holds the source's notes.
trace::TracePtr traceOf(Source&);

/// Gives `to` the notes that `from` has on the events up to `shared`, instead of its own.
void carrySharedNotes(Source& from, Source& to, EventId shared);

} // namespace lightcone::session
