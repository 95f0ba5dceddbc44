#include "views/window/unsaved_work.h"

#include "engine/session/saving/saved_branches.h"

#include <algorithm>
#include <utility>

namespace lightcone::window {

namespace {

/// Returns the user's changes as text, or an empty string if no scenario can reproduce the run.
std::string workOf(const common::run::RunView& run)
{
    const auto text = run.session().toSessionText({});
    return text ? session::userChangesIn(*text) : std::string();
}

bool hasNotes(const common::run::RunView& run)
{
    return std::ranges::any_of(run.snapshot().branches, [](const auto& each) {
        return !UnsavedWork::notesOf(each).empty();
    });
}

} // namespace

std::vector<trace::Annotation> UnsavedWork::notesOf(const session::Branch& branch)
{
    return branch.trace->annotations().upTo(EventId(trace::Trace::maxEvents));
}

void UnsavedWork::resetForRun(const common::run::RunView& run)
{
    *this = {};
    m_work = workOf(run);
    for (const auto& branch : run.snapshot().branches) {
        m_recorded[branch.id] = {branch.abilities.fork ? branch.events : 0, notesOf(branch)};
    }
}

bool UnsavedWork::fitsInAScenario(const common::run::RunView& run)
{
    const auto& branches = run.snapshot().branches;
    return std::ranges::all_of(branches, [](const auto& each) { return each.abilities.repeat; })
        && std::ranges::any_of(branches, [](const auto& each) { return each.abilities.grow; });
}

bool UnsavedWork::hasUnsavedWork(const common::run::RunView& run, bool isLesson) const
{
    if (!run.trace()) {
        return false;
    }
    if (!fitsInAScenario(run)) {
        return !unsavedBranches(run).empty();
    }
    return (m_keeps || !isLesson ? mayHaveWork(run) : hasNotes(run)) && workOf(run) != m_work;
}

bool UnsavedWork::mayHaveWork(const common::run::RunView& run)
{
    // An undo after a save is also a change.
    return run.session().canUndo() || run.session().canRedo()
        || run.showsRealNodes() // real nodes have no undo history
        || run.snapshot().branches.size() > 1 || hasNotes(run);
}

std::vector<session::Branch> UnsavedWork::unsavedBranches(const common::run::RunView& run) const
{
    const auto& snapshot = run.snapshot();
    // If programs have only run their scenario, new events are not unsaved work, because the
    // scenario can be run again.
    // Real nodes have no undo history, so they may always have acts.
    const bool mayHaveActs = run.session().canUndo() || run.showsRealNodes();
    const bool onlyRan = run.abilities().grow && run.abilities().writeScenario
        && snapshot.branches.size() == 1 && (!mayHaveActs || workOf(run) == m_work);
    auto unsaved = snapshot.branches;
    std::erase_if(unsaved, [&](const session::Branch& branch) {
        const auto found = m_recorded.find(branch.id);
        return found != m_recorded.end() && found->second.notes == notesOf(branch)
            && (onlyRan || found->second.events == branch.events);
    });
    std::stable_partition(unsaved.begin(), unsaved.end(),
                          [&](const auto& each) { return each.id == snapshot.current; });
    return unsaved;
}

void UnsavedWork::markRecovered()
{
    *this = {};
    markWorthKeeping();
}

void UnsavedWork::markScenarioSaved(const std::string& text)
{
    m_work = session::userChangesIn(text);
    markWorthKeeping();
}

void UnsavedWork::markRecordingSaved(const common::run::RunView& run, const session::Branch& branch,
                                     std::vector<trace::Annotation> notes)
{
    m_recorded[branch.id] = {branch.events, std::move(notes)};
    if (run.snapshot().branches.size() == 1) {
        m_work = workOf(run);
    }
    markWorthKeeping();
}

} // namespace lightcone::window
