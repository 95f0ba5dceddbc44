#pragma once

#include "engine/session/editing/fault_edit.h"
#include "engine/session/replay/what_if.h"

#include <algorithm>
#include <list>
#include <map>

namespace lightcone::session {

struct SimulationView;

/// A statement of a scenario with what it did in a run, or the text between two statements.
struct DraftLine
{
    std::string text{}; ///< whole physical lines
    std::optional<scenario::parser::Line> line{};
    std::string comment{}; ///< the comment lines right above it, which move with it
    Instant begin = Instant::max(); ///< max: not known
    Instant end = Instant::max(); ///< later than `begin` only for `run` and `until`
    EventId event{}; ///< its Act event
    std::optional<faults::actions::Act> pinned{}; ///< its act with the names of what it hit
    std::string obsolete{}; ///< why the run has left it out
    bool lostRepair = false; ///< the run has left out the end of its `for`
    bool needsTime = false; ///< it gets an `at` even if it is no act
    bool isEdited = false;

    template <class T>
    [[nodiscard]] const T* as() const
    {
        return line ? std::get_if<T>(&line->statement) : nullptr;
    }
    [[nodiscard]] bool isManual() const
    {
        return line && line->when && line->when->kind == scenario::parser::LineTiming::Kind::Event;
    }
    [[nodiscard]] bool isScripted() const { return line && !isManual(); }
    [[nodiscard]] bool waits() const
    {
        return as<scenario::parser::RunFor>() != nullptr
            || as<scenario::parser::Until>() != nullptr;
    }

    void setTime(std::optional<Instant>);
    void setLength(std::optional<Duration>);
    void setStatement(scenario::parser::Statement);
};

/// The text of a run while it is being edited. README.md has the rules.
class ScenarioDraft
{
public:
    using Lines = std::list<DraftLine>;

    static Result<ScenarioDraft> fromRun(const RunPrefix&, const SimulationView&, const Progress&);

    [[nodiscard]] const std::vector<EditableFault>& faults() const { return m_faults; }
    [[nodiscard]] const std::vector<SkippedAct>& skipped() const { return m_skipped; }
    [[nodiscard]] std::string text() const;

    /// The old run's end, or the time of its last manual act if that was rounded up.
    [[nodiscard]] Instant end() const { return m_end; }

    /// One for each of Plan::lines.
    [[nodiscard]] std::vector<DraftLine*> scriptedLines();

    /// The statement at a line of text(), or nullptr.
    [[nodiscard]] DraftLine* lineAt(std::size_t number);

    /// The number of the edited fault's line in text(); 0 if there is none.
    [[nodiscard]] std::size_t editedLine() const;

    /// Gives all manual acts a time in the place of their event, if each of them can have one.
    void convertEventsToTimes();

    Result<void> edit(const FaultEdit&);

    /// Turns a statement, and the line that repairs only it, into marked comments.
    void commentOut(DraftLine&, const std::string& why);

    /// Rewrites the lines that would otherwise run at another time than DraftLine::begin.
    void keepTimes();

private:
    // draft_reading.cpp
    void split(const scenario::parser::Scenario&);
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
    Instant m_changed = Instant::max(); ///< the run is the old one before this instant
    bool m_leftScript = false;
    Lines m_lines;
    std::vector<EditableFault> m_faults;
    std::map<EventId, EventId> m_repairs; ///< the Act event that ended each fault, or none
    std::vector<SkippedAct> m_skipped;
};

/// When a line begins if the one before it is done at `clock`; nothing if that is not known.
std::optional<Instant> startOfLine(const scenario::parser::Line&, std::optional<Instant> clock);

/// Whether `heal` ends this fault.
bool cutsLinks(const faults::actions::Act&);

/// The Act event of the act whose events end with `last`.
EventId actEventBefore(const trace::Trace&, EventId last);

/// Without an overflow.
inline Instant saturatedSum(Instant from, Duration time)
{
    return from + std::clamp(time, Duration::zero(), Instant::max() - from);
}

} // namespace lightcone::session
