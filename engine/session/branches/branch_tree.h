#pragma once

#include "engine/session/sources/source.h"

#include <cstdint>
#include <list>
#include <set>
#include <string>
#include <vector>

namespace lightcone::session {

/// A branch as the session's thread has it.
struct BranchState
{
    /// What an undo has removed: the branch's earlier source, or a whole child.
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
    SourceViewPtr view{}; ///< as it was last published
    bool isCreatedByAct = false; ///< its first act has created it, so undoing that act removes it
    bool hidden = false; ///< removed by an undo, and kept for a redo
    bool isCreatedByEdit = false; ///< an edit of its parent has created it, so an undo removes it
    std::vector<RedoEntry> redoStack{};
    std::set<std::size_t> joinedActs{}; ///< counted from 1; each is undone with the act before it
};

/// The branches of a session, and which of them is current. It knows nothing of their sources but
/// the interface.
class BranchTree
{
public:
    /// The first branch has no parent, and is current until another one is.
    BranchState& add(std::string name, SourcePtr, const BranchState* parent = nullptr,
                     EventId forkedAt = {});

    /// Its children go to its parent, and so does the user if it is current. It is not the first.
    void remove(BranchState&);

    /// Its children share no event with it any more.
    void detachForksOf(const BranchState&);

    /// Hidden ones do not count.
    [[nodiscard]] bool hasChildren(const BranchState&) const;

    /// nullptr if there is no such branch, or if it is hidden.
    BranchState* find(BranchId);

    /// Parents come before their children. Hidden branches are included.
    std::list<BranchState>& all() { return m_branches; }

    BranchState& current() { return *m_current; }
    void setCurrent(BranchState& track) { m_current = &track; }

    // Of the current branch: undo.cpp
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
