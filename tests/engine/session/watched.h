#pragma once

#include "engine/session/session.h"
#include "engine/session/sources/simulated/simulated_source.h"
#include "tests/engine/session/ring_plan.h"
#include "tests/support/waiting.h"

#include <gtest/gtest.h>

#include <chrono>
#include <future>
#include <memory>
#include <string>
#include <utility>

namespace lightcone::session {

constexpr Pace unbounded{Pace::Kind::Unbounded, 1};

/// Wraps a session, and waits for changes in its snapshot as a window would.
struct Watched
{
    explicit Watched(const std::string& text)
        : session(simulatedSession(ringPlan(text)))
    {
    }

    explicit Watched(std::unique_ptr<Session> watched)
        : session(std::move(watched))
    {
    }

    template <class Condition>
    Snapshot until(Condition condition)
    {
        Snapshot snapshot;
        if (test::comesTrue([&] { return condition(snapshot = session->snapshot()); })) {
            return snapshot;
        }
        ADD_FAILURE() << "waited in vain: " << static_cast<int>(session->snapshot().status.kind);
        return session->snapshot();
    }

    /// Waits until all queued commands are executed and the run has stopped, and returns the
    /// snapshot.
    Snapshot rest()
    {
        const auto name = "rest " + std::to_string(++m_rests);
        const auto id = session->snapshot().branches.front().id;
        const auto before = session->snapshot().branches.front().name;
        session->rename(id, name);
        until([&](const Snapshot& each) { return each.branches.front().name == name; });
        session->rename(id, before);
        return until([&](const Snapshot& each) {
            return each.branches.front().name == before && !each.running;
        });
    }

    StatePtr state(EventId event, BranchId branch = {})
    {
        std::promise<StatePtr> answer;
        auto found = answer.get_future();
        session->stateAt(branch ? branch : session->snapshot().current, event,
                         [&answer](StatePtr state) { answer.set_value(std::move(state)); });
        return found.get();
    }

    /// Executes a scenario line at the end of the current branch.
    Result<void> act(const std::string& line)
    {
        const auto snapshot = session->snapshot();
        return session->act(line, EventId(snapshot.branch().events));
    }

    std::unique_ptr<Session> session;

private:
    int m_rests = 0;
};

} // namespace lightcone::session
