#include "engine/session/core/session_view.h"

#include "engine/session/saving/saved_branches.h"
#include "engine/session/saving/session_metadata.h"
#include "engine/session/stepping/stops.h"

#include <algorithm>

namespace lightcone::session {

SourceViewPtr SessionView::viewOf(BranchId branch) const
{
    const auto found = std::ranges::find(snapshot.branches, branch, &Branch::id);
    const auto place = static_cast<std::size_t>(found - snapshot.branches.begin());
    return place < views.size() ? views[place] : nullptr;
}

Result<std::string> SessionView::toSessionText(EventId shown) const
{
    const auto& branches = snapshot.branches;
    std::vector<SavedBranch> saved;
    for (const auto& branch : branches) {
        if (!branch.abilities.repeat) {
            return current()->scenario();
        }
        const auto view = viewOf(branch.id);
        auto text = view->scenario().value();
        if (!branch.unsimulated) {
            auto marks = readMetadata(text);
            marks.answers = view->answers.empty() ? marks.answers : view->answers;
            marks.joinedActs = joinedActsOf(branches, branch.id);
            if (const auto fork = branch.forkedAt;
                fork && fork <= view->last && !marks.steps.contains(fork)) {
                marks.events[fork] = anchorOf(*view->trace, fork);
            }
            text = withMetadata(text, marks);
        }
        const auto parent = std::ranges::find(branches, branch.parent, &Branch::id);
        const bool isCurrent = branch.id == snapshot.current;
        saved.push_back(
            {branch.name,
             parent == branches.end() ? 0 : static_cast<std::size_t>(parent - branches.begin()) + 1,
             branch.forkedAt, isCurrent,
             isCurrent ? withOpeningEvent(text, *view->trace, std::min(shown, view->last)) : text});
    }
    const bool onlyRecording = branches.size() == 1 && !branches.front().abilities.grow;
    return Result<std::string>(boost::system::in_place_value,
                               onlyRecording ? saved.front().scenario : sessionText(saved));
}

} // namespace lightcone::session
