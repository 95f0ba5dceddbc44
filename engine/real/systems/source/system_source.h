#pragma once

#include "engine/real/systems/proxy/run.h"
#include "engine/session/sources/source.h"

#include <atomic>
#include <chrono>
#include <memory>
#include <mutex>
#include <thread>

namespace lightcone::real::systems {

/// The session source for a real system that Lightcone has started. The system runs on its own
/// thread and never waits, so playback only moves the last event that is shown.
class SystemSource final : public session::Source
{
public:
    explicit SystemSource(PlanPtr);
    SystemSource(const SystemSource&) = delete;
    SystemSource& operator=(const SystemSource&) = delete;
    ~SystemSource() override;

    [[nodiscard]] EventId last() const override { return m_head; }
    [[nodiscard]] Instant now() const override { return m_now; }

    void start(session::Playback&) override;
    Duration advance(session::Playback&) override;
    void halt(const session::Playback&, HaltReason) override;
    void close() override;

    void act(const session::UserAct&, session::Playback&) override;
    [[nodiscard]] std::optional<std::string> whyNotAt(const session::UserAct&,
                                                      EventId) const override;
    [[nodiscard]] Result<Fork> fork(EventId, const std::string& name,
                                    const std::string& parent) const override;

    // Defined in system_view.cpp.
    [[nodiscard]] session::SourceViewPtr view(const session::Playback*) override;
    void fillSnapshot(session::Snapshot&) const override;

private:
    using ReportPtr = std::shared_ptr<const RunReport>;

    /// What the run's thread has published.
    struct PublishedReport
    {
        ReportPtr report;
        EventId last{}; ///< the report covers all events up to this one
    };

    void threadMain();
    void publish();
    void fetchPublished();
    void moveHeadTo(EventId);
    Duration advancePlayback(session::Playback&);
    [[nodiscard]] const trace::TracePtr& trace() const { return m_known.report->states->trace(); }
    [[nodiscard]] std::vector<analysis::checkers::Check> checks() const;
    [[nodiscard]] session::Status status(const session::Snapshot&) const;

    PlanPtr m_plan;
    SystemRun m_run; ///< only for m_thread, except that any thread may post to its loop

    std::mutex m_mutex;
    PublishedReport m_published;
    /// Why each action was refused; empty for an action that was performed.
    std::vector<std::string> m_refusals;
    std::atomic<bool> m_closing = false;

    PublishedReport m_known;
    EventId m_head{};
    Instant m_now{};
    bool m_follows = true;
    bool m_acted = false; ///< true once the user has performed an action
    analysis::checkers::RecordedChecks m_checks; ///< the checks up to m_head

    std::thread m_thread; ///< last, because it uses the members above
};

} // namespace lightcone::real::systems
