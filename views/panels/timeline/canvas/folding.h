#pragma once

#include "engine/render/timeline/timeline.h"

#include <utility>
#include <vector>

namespace lightcone::panels::timeline {

struct RenderedTimeline;

/// Which message types are hidden, and which nodes share a lane. Folded time is part of the
/// Viewport's scale.
class Folding
{
public:
    using Groups = std::vector<std::vector<NodeId>>;

    [[nodiscard]] const render::MessageTypes& hiddenTypes() const { return m_hiddenTypes; }
    void hideTypes(render::MessageTypes types) { m_hiddenTypes = std::move(types); }

    /// The groups that the user has made.
    [[nodiscard]] const Groups& groups() const { return m_groups; }

    /// Returns the user's groups or, without any, the groups that the renderer made for lack of
    /// room. `rendered` is the newest picture, or nullptr.
    [[nodiscard]] Groups shownGroups(const RenderedTimeline* rendered) const;

    /// Whether the renderer may group similar members when there are too many lanes.
    [[nodiscard]] bool allowsAutomaticGroups() const;

    /// Gives the members one lane. They leave their previous groups.
    void group(std::vector<NodeId> members);

    /// Dissolves the shown group whose first member is `lane`. Returns false if there is none.
    bool ungroup(NodeId lane, const RenderedTimeline* rendered);

    [[nodiscard]] render::ClientLaneMode clients() const { return m_clients; }

    /// Switches between one lane per client and a shared lane.
    void toggleClients();

    /// Shows all message types and gives each member a lane, also if there are many.
    void unfoldAll();

    /// Restores the defaults for a new run. The choice for the clients stays.
    void reset();

private:
    render::MessageTypes m_hiddenTypes;
    Groups m_groups;
    bool m_groupsAutomatically = true; ///< until the user unfolds an automatic group
    render::ClientLaneMode m_clients = render::ClientLaneMode::Together;
};

} // namespace lightcone::panels::timeline
