#include "views/panels/timeline/canvas/folding.h"

#include "views/panels/timeline/timeline_renderer.h"

#include <algorithm>

namespace lightcone::panels::timeline {

Folding::Groups Folding::shownGroups(const RenderedTimeline* rendered) const
{
    return m_groups.empty() && rendered != nullptr && !rendered->isOverview ? rendered->foldedGroups
                                                                            : m_groups;
}

bool Folding::allowsAutomaticGroups() const
{
    return m_groupsAutomatically && m_groups.empty();
}

void Folding::group(std::vector<NodeId> members)
{
    for (auto& each : m_groups) {
        std::erase_if(each, [&](NodeId node) { return std::ranges::contains(members, node); });
    }
    m_groups.push_back(std::move(members));
    std::erase_if(m_groups, [](const auto& each) { return each.size() < 2; });
}

bool Folding::ungroup(NodeId lane, const RenderedTimeline* rendered)
{
    auto shown = shownGroups(rendered);
    if (std::erase_if(shown, [&](const auto& each) { return each.front() == lane; }) == 0) {
        return false;
    }
    m_groupsAutomatically = m_groupsAutomatically && !m_groups.empty();
    m_groups = std::move(shown);
    return true;
}

void Folding::toggleClients()
{
    m_clients = m_clients == render::ClientLaneMode::Together ? render::ClientLaneMode::Apart
                                                              : render::ClientLaneMode::Together;
}

void Folding::unfoldAll()
{
    reset();
    m_groupsAutomatically = false;
}

void Folding::reset()
{
    m_hiddenTypes.clear();
    m_groups.clear();
    m_groupsAutomatically = true;
}

} // namespace lightcone::panels::timeline
