#pragma once

#include "engine/real/systems/proxy/run.h"
#include "engine/session/sources/source.h"

#include <atomic>
#include <chrono>
#include <memory>
#include <mutex>
#include <thread>

namespace lightcone::real::systems {

/// A real system that we have started. It runs on a thread of its own and never waits, so playback
/// only moves the end that is shown.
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

    // system_view.cpp
    [[nodiscard]] session::SourceViewPtr view(const session::Playback*) override;
    void fillSnapshot(session::Snapshot&) const override;

private:
    using ReportPtr = std::shared_ptr<const RunReport>;

    /// What the run's thread has published.
    struct PublishedReport
    {
        ReportPtr report;
        EventId last{}; ///< the report knows all events up to here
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
    SystemRun m_run; ///< only for its thread, but for its loop

    std::mutex m_mutex;
    PublishedReport m_published;
    std::vector<std::string> m_refusals; ///< of acts; empty for one that was done
    std::atomic<bool> m_closing = false;

    PublishedReport m_known;
    EventId m_head{};
    Instant m_now{};
    bool m_follows = true;
    bool m_acted = false; ///< by hand
    analysis::checkers::RecordedChecks m_checks; ///< up to the head

    std::thread m_thread; ///< last, because it uses the members above
};

} // namespace lightcone::real::systems
