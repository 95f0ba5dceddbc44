#include "engine/session/watching/watching_session.h"

#include "engine/session/native/branching_session.h"

#include <functional>
#include <utility>

namespace lightcone::session {
namespace {

/// Adds the controls of the flight recorder to the session. The controls act on the branch of the
/// real nodes, which is never removed or replaced.
class SessionWithRecorder final : public BranchingSession, public LiveWatch
{
public:
    SessionWithRecorder(InitialSessionState opening, WatchingSource& live)
        : BranchingSession(std::move(opening))
        , m_live(&live)
    {
    }

    LiveWatch* liveWatch() override { return this; }

    void setUserActivity(UserActivity attention) override
    {
        change([attention](WatchingSource& live) { live.setUserActivity(attention); });
    }

    Result<void> setTrigger(const CaptureTrigger& trigger) override
    {
        std::optional<analysis::query::Query> query;
        if (!trigger.query.empty()) {
            const auto trace = m_live->reportedTrace();
            auto parsed =
                analysis::query::Query::parse(trigger.query,
                                              analysis::query::QueryContext::forRun(
                                                  trace->about(), analysis::query::Scope::Both));
            if (!parsed) {
                return parsed.error();
            }
            if (parsed->usesPastStates()) {
                return fail("a trigger can refer to events and current states, but not to states "
                            "at earlier events");
            }
            query = std::move(*parsed);
        }
        change(
            [trigger, query](WatchingSource& live) { live.captures().setTrigger(trigger, query); });
        return {};
    }

    void captureAround(EventId event, std::string why) override
    {
        change([event, why = std::move(why)](WatchingSource& live) {
            live.captures().captureAround(event, why);
        });
    }

    [[nodiscard]] RecorderStatus recorderStatus() const override
    {
        return m_live->recorderStatus();
    }
    [[nodiscard]] bool ownsNodes() const override { return m_live->ownsNodes(); }

    Result<void> endFaults(const std::vector<std::string>& lines) override
    {
        return m_live->endFaults(lines);
    }

    /// Adds the faults that are injected into the real nodes, whichever branch is shown.
    [[nodiscard]] Snapshot snapshot() const override
    {
        auto snapshot = BranchingSession::snapshot();
        snapshot.injected = m_live->injected();
        return snapshot;
    }

private:
    void change(std::function<void(WatchingSource&)> how)
    {
        post([live = m_live, how = std::move(how)] {
            how(*live);
            live->invalidate();
        });
    }

    WatchingSource* m_live;
};

} // namespace

std::unique_ptr<Session> watchingSession(std::unique_ptr<WatchingSource> source,
                                         std::shared_ptr<EventLoop> loop)
{
    auto& live = *source;
    auto opening = InitialSessionState::withBranch("live", std::move(source));
    opening.loop = std::move(loop);
    return std::make_unique<SessionWithRecorder>(std::move(opening), live);
}

} // namespace lightcone::session
