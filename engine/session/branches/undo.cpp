#include "engine/session/branches/branch_tree.h"

#include <algorithm>
#include <utility>

/// Implements undo and redo. A source cannot run backwards, so undoing an act replaces the branch's
/// source by a source that ends before the act. Undoing an edit restores the source from before the
/// edit, with its undoable acts. In both cases the replaced source is kept for redo.
namespace lightcone::session {
namespace {

/// Returns the number of the first act that the next undo removes.
std::size_t firstActOfLastStep(const BranchState& track)
{
    auto first = track.source->undoableActCount();
    while (track.joinedActs.contains(first)) {
        --first;
    }
    return first;
}

} // namespace

void StoredRun::release()
{
    if (auto again = source ? source->rerun() : Rerun()) {
        rerun = std::move(again);
        source.reset();
    }
}

Result<void> StoredRun::load(const Progress& progress)
{
    if (!source) {
        auto again = rerun(progress);
        if (!again) {
            return again.error();
        }
        source = std::move(*again);
    }
    return {};
}

trace::TracePtr traceOf(Source& source)
{
    return source.view(nullptr)->trace;
}

void carrySharedNotes(Source& from, Source& to, EventId shared)
{
    const auto target = traceOf(to);
    for (const auto& each : target->annotations().upTo(shared)) {
        target->annotations().remove(each.event, each.to);
    }
    target->annotations().put(traceOf(from)->annotations().upTo(shared));
}

bool BranchTree::canUndo() const
{
    return m_current->source->undoableActCount() > 0 || !m_current->undoStack.empty()
        || undoRemovesBranch();
}

bool BranchTree::undoRemovesBranch() const
{
    const auto& track = *m_current;
    const auto acts = track.source->undoableActCount();
    return track.undoStack.empty()
        && (acts == 0 ? track.creatingEdit.has_value()
                      : track.isCreatedByAct && firstActOfLastStep(track) == 1)
        && !hasChildren(track);
}

HistoryStep BranchTree::undoStep() const
{
    const auto& track = *m_current;
    const auto acts = track.source->undoableActCount();
    if (acts == 0) {
        return !track.undoStack.empty() ? track.undoStack.back().step
            : undoRemovesBranch()       ? HistoryStep{track.creatingEdit.value_or(""), true}
                                        : HistoryStep{};
    }
    HistoryStep step;
    for (auto number = firstActOfLastStep(track); number <= acts; ++number) {
        step.lines.push_back(track.source->undoableActLine(number));
        step.name += (step.name.empty() ? "" : ", ") + step.lines.back();
    }
    return step;
}

HistoryStep BranchTree::redoStep() const
{
    return canRedo() ? m_current->redoStack.back().step : HistoryStep{};
}

Result<void> BranchTree::undo(const Progress& progress)
{
    auto& track = current();
    const auto step = undoStep();
    if (undoRemovesBranch()) {
        track.hidden = true;
        m_current = find(track.parent);
        m_current->redoStack.push_back({.step = step, .child = track.id});
    } else if (track.source->undoableActCount() > 0) {
        while (track.joinedActs.contains(track.source->undoableActCount())) {
            undoAct(step);
        }
        undoAct(step);
    } else {
        if (auto loaded = track.undoStack.back().run.load(progress); !loaded) {
            return loaded;
        }
        swapWithEdited(track.redoStack.emplace_back(std::move(track.undoStack.back())));
        track.undoStack.pop_back();
        releaseDistantRuns();
    }
    return {};
}

void BranchTree::undoAct(const HistoryStep& step)
{
    auto& track = current();
    track.redoStack.push_back({step, {std::exchange(track.source, track.source->beforeLastAct())}});
    track.forkedAt = std::min(track.forkedAt, track.source->last());
}

Result<void> BranchTree::redo(const Progress& progress)
{
    auto& track = current();
    auto& stack = track.redoStack;
    if (const auto child = stack.back().child) {
        stack.pop_back();
        m_current = &*std::ranges::find(m_branches, child, &BranchState::id);
        m_current->hidden = false;
        return {};
    }
    // Joined acts are redone together, so skip to the run that contains the last of them.
    auto index = stack.size() - 1;
    for (auto acts = track.source->undoableActCount() + 1;
         index > 0 && !stack[index].edited && !stack[index - 1].edited && !stack[index - 1].child
         && track.joinedActs.contains(acts + 1);
         ++acts) {
        --index;
    }
    if (auto loaded = stack[index].run.load(progress); !loaded) {
        return loaded;
    }
    auto entry = std::move(stack[index]);
    stack.resize(index);
    if (entry.edited) {
        swapWithEdited(track.undoStack.emplace_back(std::move(entry)));
        releaseDistantRuns();
    } else {
        track.source = std::move(entry.run.source);
    }
    return {};
}

void BranchTree::replaceRun(SourcePtr source, const std::string& name, EventId shared, bool amends)
{
    auto& track = current();
    clearRedoStack(track);
    HistoryEntry entry{{name, true}, {std::move(source)}, EditedParts{shared, track.scenarioRoot}};
    swapWithEdited(entry);
    if (amends && !track.undoStack.empty()) {
        auto& previous = *track.undoStack.back().edited;
        previous.shared = std::min(previous.shared, shared);
    } else if (!amends || !track.creatingEdit) {
        track.undoStack.push_back(std::move(entry));
        releaseDistantRuns();
    }
}

/// Swaps the current run with the entry's run, which is the run before an edit (for undo) or after
/// it (for redo).
void BranchTree::swapWithEdited(HistoryEntry& entry)
{
    auto& track = current();
    auto& parts = *entry.edited;
    carrySharedNotes(*track.source, *entry.run.source, parts.shared);
    std::swap(track.source, entry.run.source);
    std::swap(track.scenarioRoot, parts.scenarioRoot);
    std::swap(track.joinedActs, parts.joinedActs);
    for (auto& each : m_branches) {
        if (&each == &track || each.parent == track.id) {
            const auto point =
                parts.forkPoints.try_emplace(each.id, std::min(each.forkedAt, parts.shared)).first;
            std::swap(each.forkedAt, point->second);
        }
    }
}

/// Frees the events of all runs in the undo history, except for the runs that are one undo or one
/// redo away.
void BranchTree::releaseDistantRuns()
{
    for (auto* stack : {&m_current->undoStack, &m_current->redoStack}) {
        for (std::size_t i = 0; i + 1 < stack->size(); ++i) {
            (*stack)[i].run.release();
        }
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
