#pragma once

#include "engine/analysis/checkers/verdict.h"
#include "engine/analysis/query/query.h"
#include "engine/faults/network/network.h"
#include "engine/scenario/pacing/focus.h"
#include "engine/scenario/parser/plan.h"
#include "engine/trace/trace.h"

#include <memory>
#include <optional>
#include <string>

namespace lightcone::scenario::interpreter {

/// What a Script needs of a run. Each source of runs implements it. The defaults are those of a run
/// that is over, on which nothing can be done.
class RunPort
{
public:
    RunPort() = default;
    RunPort(const RunPort&) = delete;
    RunPort& operator=(const RunPort&) = delete;
    virtual ~RunPort() = default;

    // Looking

    /// The time that the lines count, from the moment at which they begin.
    [[nodiscard]] virtual Instant now() const = 0;
    [[nodiscard]] virtual EventId last() const = 0;

    /// Asked only for queries about events, and for lines whose query is not bound.
    virtual trace::TracePtr trace() = 0;

    /// The nodes after the last event. Valid until the run goes on.
    virtual const analysis::query::ClusterView& nodes() = 0;

    /// For sentences: " at 1.2 s".
    [[nodiscard]] virtual std::string timeSuffix() const { return " at " + toText(now()); }

    /// The event that has changed the nodes' states since Script::observe() was called last.
    [[nodiscard]] virtual EventId newestChange() const { return last(); }
    [[nodiscard]] virtual std::size_t openRequests() const { return 0; }

    /// False if it is certain that no further event will happen.
    [[nodiscard]] virtual bool canContinue() const { return true; }

    /// What a text names, now. after: the text before it. nullptr if that is found later.
    virtual std::shared_ptr<const pacing::Focus> focusOf(const parser::PlannedLine&,
                                                         EventId /*after*/)
    {
        return nullptr;
    }

    // Acting

    /// Adds a Say, Ask or Expect event, and returns the newest event. The detail of an Expect is 1
    /// if it held, 0 if it failed, and trace::notJudged if it did neither.
    virtual EventId record(trace::Kind, std::string /*text*/, std::uint8_t /*detail*/,
                           EventId /*cause*/)
    {
        return last();
    }

    /// Does the act of a line. The error says why it cannot be done; then nothing has changed.
    virtual Result<void> perform(const parser::PlannedLine&) { return fail("the run is over"); }
    virtual Result<void> nameNode(const parser::Let&)
    {
        return fail("only a simulation gives nodes further names");
    }
    virtual void stop() { }

    /// nullptr if the run has no rules for messages.
    [[nodiscard]] virtual const faults::network::Network* network() const { return nullptr; }

    // Judging

    /// Whether the invariant that the line names, or any, is broken.
    virtual bool isViolated(const parser::PlannedLine&) { return false; }

    /// Whether the operations up to an event are linearizable. Nothing while they are being judged.
    virtual std::optional<analysis::checkers::Verdict> checkLinearizability(EventId)
    {
        return analysis::checkers::Verdict::notChecked(
            "this run has no history of keys and values");
    }

    /// Whether every acknowledged write is still there.
    virtual analysis::checkers::Verdict checkLostWrites()
    {
        return analysis::checkers::Verdict::notChecked("nothing watches the writes of this run");
    }

    /// Whether the nodes have kept each acknowledged write that restored disks have left them.
    virtual analysis::checkers::Verdict checkErasedWrites()
    {
        return analysis::checkers::Verdict::notChecked(
            "only a simulation saves and restores disks");
    }
};

} // namespace lightcone::scenario::interpreter
