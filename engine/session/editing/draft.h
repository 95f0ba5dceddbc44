#pragma once

#include "engine/session/editing/draft_line.h"
#include "engine/session/editing/fault_edit.h"
#include "engine/session/replay/what_if.h"

#include <map>

namespace lightcone::session {

struct SimulationView;

/// The scenario of a run while it is being edited. README.md has the rules.
class ScenarioDraft
{
public:
    using Lines = DraftLines;

    static Result<ScenarioDraft> fromRun(const RunPrefix&, const SimulationView&, const Progress&);

    [[nodiscard]] const std::vector<EditableFault>& faults() const { return m_faults; }
    [[nodiscard]] const std::vector<SkippedAct>& skipped() const { return m_skipped; }
    [[nodiscard]] std::string text() const { return textOf(m_lines); }

    /// Returns the end of the original run, or the time of its last manual act if that time was
    /// rounded up.
    [[nodiscard]] Instant end() const { return m_end; }

    /// Returns one draft line for each of Plan::lines.
    [[nodiscard]] std::vector<DraftLine*> scriptedLines();

    /// Returns the statement at a line number of text(), or nullptr.
    [[nodiscard]] DraftLine* lineAt(std::size_t number);

    /// Returns the line number of the edited fault in text(); 0 if there is none.
    [[nodiscard]] std::size_t editedLine() const { return editedLineOf(m_lines); }

    /// Replaces the event numbers of all manual acts by times, if that is possible for every such
    /// act.
    void convertEventsToTimes();

    Result<void> edit(const FaultEdit&);

    /// Turns a statement into a marked comment, together with a line that repairs only this
    /// statement.
    void commentOut(DraftLine&, const std::string& why);

    /// Rewrites the lines that would otherwise run at another time than DraftLine::begin.
    void keepTimes();

private:
    // draft_reading.cpp
    void readScript(const ScenarioRunner&, const SimulationView&);
    void readManualActs(const SimulationView&);
    Result<void> readTargets(const SimulationView&, const Progress&);
    void readFaults();
    [[nodiscard]] EditableFault faultOf(const DraftLine&) const;

    // draft.cpp
    void scheduleFrom(Instant);
    void pinFrom(Instant);
    void moveTo(Lines::iterator, Instant);
    Lines::iterator insert(const faults::actions::Act&, Instant);
    Lines::iterator find(EventId);
    Lines::iterator ownRepairOf(EventId fault);

    // draft_faults.cpp
    Result<void> apply(const ChangeFault&);
    Result<void> apply(const DeleteFault&);
    Result<void> apply(const AddFault&);
    Result<void> setEnd(Lines::iterator fault, std::optional<Instant>);
    void separateCuts(const DraftLine& fault, Instant to);
    void narrowRepairs(const DraftLine& fault, Instant to);
    void nameRule(DraftLine&);
    void nameRemovedRules();

    trace::TracePtr m_trace;
    Instant m_end{};
    Instant m_changed = Instant::max(); ///< the run equals the original run before this instant
    bool m_leftScript = false;
    Lines m_lines;
    std::vector<EditableFault> m_faults;
    std::map<EventId, EventId> m_repairs; ///< for each fault, the Act event that ended it, if any
    std::vector<SkippedAct> m_skipped;
};

/// Returns true for a fault that `heal` ends.
bool cutsLinks(const faults::actions::Act&);

/// Returns the Act event of the act whose last event is `last`.
EventId actEventBefore(const trace::Trace&, EventId last);

} // namespace lightcone::session
