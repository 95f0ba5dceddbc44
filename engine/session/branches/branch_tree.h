#pragma once

#include "engine/session/sources/source.h"

#include <cstdint>
#include <list>
#include <set>
#include <string>
#include <vector>

namespace lightcone::session {

/// The mutable state of a branch, owned by the session's thread.
struct BranchState
{
    /// What an undo has removed: the branch's previous source, or a whole child branch.
    struct RedoEntry
    {
        SourcePtr source{};
        BranchId child{};
    };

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
    /// True if an edit of the parent created the branch; an undo removes it.
    bool isCreatedByEdit = false;
    std::vector<RedoEntry> redoStack{};
    /// The acts, counted from 1, that are undone together with the preceding act.
    std::set<std::size_t> joinedActs{};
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

    // These functions apply to the current branch. See undo.cpp.
    [[nodiscard]] bool canUndo() const;
    [[nodiscard]] bool canRedo() const { return !m_current->redoStack.empty(); }
    void undo();
    void redo();
    void clearRedoStack(BranchState&);

private:
    std::list<BranchState> m_branches;
    BranchState* m_current = nullptr;
    std::uint32_t m_ids = 0;
};

} // namespace lightcone::session
