#pragma once

#include "engine/analysis/requests/fault_list.h"
#include "engine/session/editing/draft_line.h"
#include "engine/session/editing/fault_edit.h"
#include "engine/session/editing/repair_rules.h"
#include "engine/session/replay/what_if.h"

#include <functional>
#include <map>

namespace lightcone::session {

struct SimulationView;

/// The scenario of a run while it is being edited. README.md has the rules.
class ScenarioDraft
{
public:
    using Lines = DraftLines;

    static Result<ScenarioDraft> fromRun(const RunPrefix&, const SimulationView&, const Progress&);

    [[nodiscard]] const analysis::requests::FaultList& faults() const { return *m_faults; }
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

    /// Returns an error if the edited fault is a request that its node did not accept in the rerun.
    [[nodiscard]] Result<void> checkAccepted(const trace::Trace& rerun, EventId fault) const;

    /// Turns a statement into a marked comment, together with the lines that belong only to it.
    void commentOut(DraftLine&, const std::string& why);

    /// Rewrites the lines that would otherwise run at another time than DraftLine::begin.
    void keepTimes();

private:
    using Act = faults::actions::Act;
    using LineRef = Lines::iterator;

    /// A fault as an edit wants it.
    struct FaultShape
    {
        Act act{};
        Instant from{};
        std::optional<Instant> to{}; ///< of the first occurrence
        faults::actions::Repetition repetition{};
        bool isRecovered = true; ///< false if a node that its full disk has crashed stays down

        /// Returns true if an occurrence is active at some time in [begin, end].
        [[nodiscard]] bool overlaps(Instant begin, Instant end) const;
    };

    /// The lines of one occurrence of a fault.
    struct FaultLines
    {
        LineRef start;
        std::optional<LineRef> repair{}; ///< the written line that ends the fault and nothing else
        std::vector<LineRef> closes{}; ///< at the instant of a crash
        std::vector<LineRef> recoveries{}; ///< partial repairs, or the restart after a full disk

        [[nodiscard]] std::vector<LineRef> all() const;
    };

    /// The lines of a fault's later occurrences.
    struct LaterLines
    {
        std::vector<LineRef> lines{};
        faults::actions::Repetition repetition{}; ///< includes what the run has not reached
    };

    // draft_reading.cpp
    void readScript(const ScenarioRunner&, const SimulationView&);
    void readManualActs(const SimulationView&);
    Result<void> readTargets(const SimulationView&, const Progress&);
    void readRepairs();

    // draft.cpp
    void beginEditing();
    void indexLine(LineRef);
    void scheduleFrom(Instant);
    void pinFrom(Instant);
    void moveTo(LineRef, Instant);
    LineRef insert(const Act&, Instant, std::optional<LineRef> earlier = {});
    LineRef find(EventId key);
    FaultLines linesOf(LineRef start, EventId key);

    // draft_repetitions.cpp
    void splitRepetition(LineRef, const std::function<bool(const LaterOccurrence&)>& startsLine);
    LineRef separateOccurrence(EventId key);
    void separateFault(const faults::actions::Fault&);
    void pinRepetition(LineRef, Instant from);
    void dropLostRepeats(LineRef);
    LaterLines laterLinesOf(const faults::actions::Fault&);
    void repeat(LineRef, faults::actions::Repetition);

    // draft_faults.cpp
    Result<void> apply(const ChangeFault&);
    Result<void> apply(const DeleteFault&);
    Result<void> apply(const AddFault&);
    [[nodiscard]] Result<void> checkShape(const FaultShape&) const;
    void renumberFor(const Act& fault);
    void setAct(FaultLines&, const Act&);
    void setCloses(FaultLines&, bool closes);
    Result<void> place(FaultLines&, const FaultShape&, Duration recoveryTime = {});

    // draft_repairs.cpp
    Result<void> setEnd(FaultLines&, Instant to, bool repeats);
    void addRepair(const Act&, Instant);
    [[nodiscard]] bool touchesOtherFault(const Act& repair, Instant);
    Result<void> checkRequestIsAlone(const FaultShape&);
    void protectFromOtherRepairs(const FaultLines&, const FaultShape&);
    void narrowRepair(LineRef repair, const Act& edited);
    void replaceEndLines(const Act& fault);
    void nameRule(DraftLine&);
    void nameRemovedRules();

    trace::TracePtr m_trace;
    std::shared_ptr<const analysis::requests::FaultList> m_faults;
    std::shared_ptr<const RepairRules> m_rules;
    Instant m_end{};
    Instant m_changed = Instant::max(); ///< the run equals the original run before this instant
    bool m_leftScript = false;
    bool m_editsRequest = false; ///< true if the edited fault is a protocol's own fault
    Lines m_lines;
    std::vector<SkippedAct> m_skipped;

    // Only a draft that is being edited has these two indices, because a copy would break them.
    std::map<EventId, LineRef> m_byKey; ///< also by the events of DraftLine::repeats
    std::multimap<EventId, LineRef> m_repairs; ///< by each key of DraftLine::ended
};

} // namespace lightcone::session
