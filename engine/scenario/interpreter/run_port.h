#pragma once

#include "engine/analysis/checkers/verdict.h"
#include "engine/analysis/query/query.h"
#include "engine/faults/network/network.h"
#include "engine/scenario/pacing/focus.h"
#include "engine/scenario/parser/plan.h"
#include "engine/sim/active_faults.h"
#include "engine/trace/trace.h"

#include <memory>
#include <optional>
#include <string>

namespace lightcone::scenario::interpreter {

/// The interface through which an Interpreter accesses a run. Each source of runs implements it.
/// The default implementations describe a finished run, on which no act is possible.
class RunPort
{
public:
    RunPort() = default;
    RunPort(const RunPort&) = delete;
    RunPort& operator=(const RunPort&) = delete;
    virtual ~RunPort() = default;

    // Observing

    /// Returns the scenario's time, counted from the start of its first line.
    [[nodiscard]] virtual Instant now() const = 0;
    [[nodiscard]] virtual EventId last() const = 0;

    /// Called only for queries about events, and for lines whose query is unbound.
    virtual trace::TracePtr trace() = 0;

    /// Returns the nodes after the last event. The result is valid until the run continues.
    virtual const analysis::query::ClusterView& nodes() = 0;

    /// Returns the current time as a suffix for messages: " at 1.2 s".
    [[nodiscard]] virtual std::string timeSuffix() const { return " at " + toText(now()); }

    /// Returns the event that has changed the nodes' states since the last Interpreter::observe().
    [[nodiscard]] virtual EventId newestChange() const { return last(); }
    [[nodiscard]] virtual std::size_t openRequests() const { return 0; }

    /// Returns false if no further event can happen.
    [[nodiscard]] virtual bool canContinue() const { return true; }

    /// Returns the current focus that a text names. `after` is the event of the previous text.
    /// Returns nullptr if the focus is determined later.
    virtual std::shared_ptr<const pacing::Focus> focusOf(const parser::PlannedLine&,
                                                         EventId /*after*/)
    {
        return nullptr;
    }

    // Acting

    /// Adds a Say, Ask or Expect event, and returns the latest event. The detail of an Expect event
    /// is 1 if the expectation held, 0 if it failed, and trace::notCheckedDetail otherwise.
    virtual EventId record(trace::Kind, std::string /*text*/, std::uint8_t /*detail*/,
                           EventId /*cause*/)
    {
        return last();
    }

    /// Executes the act of a line. If that is impossible, returns an error and changes nothing.
    virtual Result<void> perform(const parser::PlannedLine&) { return fail("the run is over"); }
    virtual Result<void> nameNode(const parser::Let&)
    {
        return fail("only a simulation gives nodes further names");
    }
    virtual void stop() { }

    /// Returns nullptr if the run does not support message rules.
    [[nodiscard]] virtual const faults::network::Network* network() const { return nullptr; }

    /// Returns nullptr if perform() always fails.
    [[nodiscard]] virtual const sim::ActiveFaults* activeFaults() const { return nullptr; }

    // Checking

    /// Returns true if the invariant that the line names is violated. If the line names none, any
    /// invariant counts.
    virtual bool isViolated(const parser::PlannedLine&) { return false; }

    /// Checks whether the operations up to an event are linearizable. Returns nullopt while the
    /// check is running.
    virtual std::optional<analysis::checkers::Verdict> checkLinearizability(EventId)
    {
        return analysis::checkers::Verdict::notChecked(
            "this run has no history of keys and values");
    }

    /// Checks that no acknowledged write is lost.
    virtual analysis::checkers::Verdict checkLostWrites()
    {
        return analysis::checkers::Verdict::notChecked("nothing watches the writes of this run");
    }

    /// Checks that the nodes have kept every acknowledged write that survived the restoring of
    /// disks.
    virtual analysis::checkers::Verdict checkErasedWrites()
    {
        return analysis::checkers::Verdict::notChecked(
            "only a simulation saves and restores disks");
    }
};

} // namespace lightcone::scenario::interpreter
