#include "engine/session/branches/branch_tree.h"

#include <algorithm>
#include <utility>

/// No source runs backwards. Undo replaces a branch's source by one that ends before its last act,
/// and keeps the old one for redo.
namespace lightcone::session {

bool BranchTree::canUndo() const
{
    return m_current->source->undoableActCount() > 0
        || (m_current->isCreatedByEdit && !hasChildren(*m_current));
}

void BranchTree::undo()
{
    auto& track = current();
    const auto acts = track.source->undoableActCount();
    if ((acts == 0 || (track.isCreatedByAct && acts == 1)) && !hasChildren(track)) {
        track.hidden = true;
        m_current = find(track.parent);
        m_current->redoStack.push_back({nullptr, track.id});
        return;
    }
    track.redoStack.push_back({std::exchange(track.source, track.source->beforeLastAct())});
    track.forkedAt = std::min(track.forkedAt, track.source->last());
}

void BranchTree::redo()
{
    auto& track = current();
    auto undone = std::move(track.redoStack.back());
    track.redoStack.pop_back();
    if (undone.source) {
        track.source = std::move(undone.source);
    } else {
        m_current = &*std::ranges::find(m_branches, undone.child, &BranchState::id);
        m_current->hidden = false;
    }
}

void BranchTree::clearRedoStack(BranchState& track)
{
    for (const auto& undone : std::exchange(track.redoStack, {})) {
        if (const auto child = std::ranges::find(m_branches, undone.child, &BranchState::id);
            child != m_branches.end()) {
            clearRedoStack(*child);
            m_branches.erase(child);
        }
    }
}

} // namespace lightcone::session
