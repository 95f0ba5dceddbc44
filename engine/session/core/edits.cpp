/// Decides whether an edited run replaces the run of its branch, or becomes a new branch.
#include "engine/session/core/session_core.h"
#include "engine/session/saving/saved_branches.h"

#include <algorithm>
#include <utility>

namespace lightcone::session {
namespace {

bool runsLesson(const SourceView& view)
{
    const auto narrates = [](const scenario::parser::Line& line) {
        return std::holds_alternative<scenario::parser::Say>(line.statement)
            || std::holds_alternative<scenario::parser::Ask>(line.statement);
    };
    return view.plan
        && (view.plan->scenario.stage || std::ranges::any_of(view.plan->scenario.lines, narrates));
}

/// Returns true if both runs have the same cluster line and neither is a lesson. The views can then
/// keep their state for the nodes and the lesson.
bool continuesScenario(const SourceView& before, const SourceView& after)
{
    return before.plan && before.plan->scenario.cluster == after.plan->scenario.cluster
        && !runsLesson(before) && !runsLesson(after);
}

} // namespace

/// Returns true for a simulation that is not part of a lesson. A variant of a lesson may have no
/// narration, so the session's first branch is checked too.
bool SessionCore::isFreeSimulation(const Abilities& can, const SourceView& own,
                                   const SourceView& first)
{
    return can.grow && can.repeat && !runsLesson(own) && !runsLesson(first);
}

void SessionCore::addEdit(SourcePtr made, const trace::TracePtr& parent, RunEdit edit)
{
    auto& all = m_branches.all();
    const auto found = std::ranges::find_if(all, [&](const BranchState& each) {
        return !each.hidden && traceOf(*each.source) == parent;
    });
    if (found == all.end()) {
        m_problem = "The run changed before the edit was finished";
        return;
    }
    auto& from = *found;
    const auto before = from.source->view(nullptr);
    const auto after = made->view(nullptr);
    const auto& notes = parent->annotations();
    const bool orphansNotes = notes.upTo(before->last).size() > notes.upTo(edit.shared).size();
    const bool keepsOld = orphansNotes || edit.keepsOldBranch;
    const bool isFree =
        isFreeSimulation(from.source->abilities(), *before, *all.front().source->view(nullptr))
        && !runsLesson(*after);
    const bool amends = edit.amends && !keepsOld && from.source->undoableActCount() == 0;
    const bool hasOwnScenario = !continuesScenario(*before, *after);
    replaceNotes(*after->trace, notes.upTo(edit.shared));
    m_lastEdit = std::make_shared<const EditReport>(
        EditReport{std::move(edit.skipped), isFree && orphansNotes});

    if (isFree && !keepsOld) {
        changeBranch([&] {
            m_branches.setCurrent(from);
            m_branches.replaceRun(std::move(made), edit.name, edit.shared, amends);
            from.scenarioRoot = hasOwnScenario ? m_branches.unusedId() : from.scenarioRoot;
        });
        return;
    }
    const bool replacesParent =
        amends && from.creatingEdit && from.undoStack.empty() && !m_branches.hasChildren(from);
    m_branches.clearRedoStack(from);
    auto& track = m_branches.add(edit.name, std::move(made), &from, edit.shared);
    track.creatingEdit = edit.name;
    track.scenarioRoot = hasOwnScenario ? track.id : track.scenarioRoot;
    changeBranch([&] { m_branches.setCurrent(track); });
    if (replacesParent) {
        m_branches.remove(from);
    }
}

} // namespace lightcone::session
