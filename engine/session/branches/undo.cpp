#include "engine/session/branches/branch_tree.h"

#include <algorithm>
#include <utility>

/// No source runs backwards. Undo replaces a branch's source by one that ends before its last act,
/// and keeps the old one for redo.
namespace lightcone::session {

bool BranchTree::canUndo() const
{
    return m_current->source->acts() > 0 || (m_current->byEdit && !hasChildren(*m_current));
}

void BranchTree::undo()
{
    auto& track = current();
    const auto acts = track.source->acts();
    if ((acts == 0 || (track.byAct && acts == 1)) && !hasChildren(track)) {
        track.hidden = true;
        m_current = find(track.parent);
        m_current->undone.push_back({nullptr, track.id});
        return;
    }
    track.undone.push_back({std::exchange(track.source, track.source->beforeLastAct())});
    track.forkedAt = std::min(track.forkedAt, track.source->last());
}

void BranchTree::redo()
{
    auto& track = current();
    auto undone = std::move(track.undone.back());
    track.undone.pop_back();
    if (undone.source) {
        track.source = std::move(undone.source);
    } else {
        m_current = &*std::ranges::find(m_tracks, undone.child, &Track::id);
        m_current->hidden = false;
    }
}

void BranchTree::forgetUndone(Track& track)
{
    for (const auto& undone : std::exchange(track.undone, {})) {
        if (const auto child = std::ranges::find(m_tracks, undone.child, &Track::id);
            child != m_tracks.end()) {
            forgetUndone(*child);
            m_tracks.erase(child);
        }
    }
}

} // namespace lightcone::session
