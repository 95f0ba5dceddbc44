#include "engine/session/branches/branch_tree.h"

#include <algorithm>
#include <utility>

namespace lightcone::session {

Track& BranchTree::add(std::string name, SourcePtr source, const Track* parent, EventId forkedAt)
{
    const BranchId id(++m_ids);
    auto& track = m_tracks.emplace_back(
        Track{id, name.empty() ? "branch " + std::to_string(id.value) : std::move(name),
              std::move(source)});
    if (parent == nullptr) {
        m_current = &track;
    } else {
        track.parent = parent->id;
        track.forkedAt = forkedAt;
        track.scenarioRoot = parent->scenarioRoot;
    }
    return track;
}

void BranchTree::remove(Track& track)
{
    for (auto& each : m_tracks) {
        if (each.parent == track.id) {
            each.parent = track.parent;
            each.forkedAt = std::min(each.forkedAt, track.forkedAt);
        }
    }
    if (m_current == &track) {
        m_current = find(track.parent);
    }
    forgetUndone(track);
    m_tracks.remove_if([&](const Track& each) { return &each == &track; });
}

void BranchTree::detachForksOf(const Track& track)
{
    for (auto& each : m_tracks) {
        if (each.parent == track.id) {
            each.forkedAt = {};
        }
    }
}

bool BranchTree::hasChildren(const Track& track) const
{
    return std::ranges::any_of(
        m_tracks, [&](const Track& each) { return each.parent == track.id && !each.hidden; });
}

Track* BranchTree::find(BranchId id)
{
    const auto found = std::ranges::find(m_tracks, id, &Track::id);
    return found == m_tracks.end() || found->hidden ? nullptr : &*found;
}

} // namespace lightcone::session
