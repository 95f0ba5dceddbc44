#include "engine/session/branches/branch_tree.h"

#include <algorithm>
#include <utility>

namespace lightcone::session {

BranchState& BranchTree::add(std::string name, SourcePtr source, const BranchState* parent,
                             EventId forkedAt)
{
    const BranchId id(++m_ids);
    auto& track = m_branches.emplace_back(
        BranchState{id, name.empty() ? "branch " + std::to_string(id.value) : std::move(name),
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

void BranchTree::remove(BranchState& track)
{
    for (auto& each : m_branches) {
        if (each.parent == track.id) {
            each.parent = track.parent;
            each.forkedAt = std::min(each.forkedAt, track.forkedAt);
        }
    }
    if (m_current == &track) {
        m_current = find(track.parent);
    }
    clearRedoStack(track);
    m_branches.remove_if([&](const BranchState& each) { return &each == &track; });
}

void BranchTree::detachForksOf(const BranchState& track)
{
    for (auto& each : m_branches) {
        if (each.parent == track.id) {
            each.forkedAt = {};
        }
    }
}

bool BranchTree::hasChildren(const BranchState& track) const
{
    return std::ranges::any_of(m_branches, [&](const BranchState& each) {
        return each.parent == track.id && !each.hidden;
    });
}

BranchState* BranchTree::find(BranchId id)
{
    const auto found = std::ranges::find(m_branches, id, &BranchState::id);
    return found == m_branches.end() || found->hidden ? nullptr : &*found;
}

} // namespace lightcone::session
