#pragma once

#include "engine/session/editing/apply_edit.h"
#include "engine/session/native/open.h"
#include "engine/trace/hash.h"
#include "tests/engine/session/watched.h"

namespace lightcone::session {

inline Instant instantAtMs(std::int64_t milliseconds)
{
    return Instant(std::chrono::milliseconds(milliseconds));
}

/// Runs a scenario's text as `lightcone-cli run` does.
inline Recording commandLineRun(const std::string& text)
{
    return recordScenario(preparePlan(scenario::parser::parseScenario(text).value()).value())
        .value();
}

/// A session whose faults are edited as in the window.
struct EditedSession : Watched
{
    explicit EditedSession(const std::string& text)
        : Watched(openScenario(text).value())
    {
    }

    Branch branch() { return rest().branch(); }
    std::uint64_t hash() { return trace::traceHash(*branch().trace); }
    RunEditor editor() { return RunEditor::create(RunPrefix::from(branch())).value(); }
    std::vector<faults::actions::Fault> faults()
    {
        const auto base = editor();
        return {base.faults().begin(), base.faults().end()};
    }
    EventId fault(std::size_t index) { return faults().at(index).id(); }

    void runTo(std::int64_t milliseconds)
    {
        for (auto now = branch().now; now < instantAtMs(milliseconds); now = branch().now) {
            session->runFor(instantAtMs(milliseconds) - now);
        }
    }

    void click(std::int64_t milliseconds, const std::string& line)
    {
        runTo(milliseconds);
        EXPECT_TRUE(act(line));
        rest();
    }

    /// Applies the edit, and expects that the preview, the new branch and the branch's saved text
    /// all have the same events.
    Result<EditedRun> edit(const FaultEdit& edit, bool amends = false)
    {
        const auto base = editor();
        auto preview = base.preview(edit);
        if (preview) {
            EXPECT_TRUE(
                applyEdit(*session, branch().trace, base.apply(edit).value(), {"edit", amends}));
            const auto kept = hash();
            const auto saved = session->toSessionText({}).value();
            EXPECT_EQ(trace::traceHash(preview->run.trace()), kept) << preview->text;
            EXPECT_EQ(trace::traceHash(*commandLineRun(saved).trace), kept) << saved;
            const auto last = preview->run.last();
            for (const auto event :
                 {preview->fork, std::min(EventId(preview->fork.value + 1), last), preview->fault,
                  last}) {
                EXPECT_TRUE(std::ranges::equal(preview->states->at(event).nodes,
                                               branch().states->at(event).nodes, {},
                                               &trace::NodeState::state, &trace::NodeState::state))
                    << event.value << "\n"
                    << saved;
            }
        }
        return preview;
    }
};

} // namespace lightcone::session
