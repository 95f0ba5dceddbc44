#include "engine/session/watching/polled_playback.h"

#include "engine/trace/formats/lightcone_file.h"

namespace lightcone::session {

namespace {

struct PolledView final : SourceView
{
    EventId recorded{}; ///< the last event, whether or not it is shown

    /// Also accepts the events that a paused run has recorded but does not show yet.
    [[nodiscard]] bool hasEvent(EventId event) const override
    {
        return event.value <= trace->size();
    }

    [[nodiscard]] Result<void> save(const std::string& path,
                                    const Progress& progress) const override
    {
        return trace::formats::saveLightcone(path, *trace, recorded,
                                             {states.get(), std::nullopt, progress});
    }

    [[nodiscard]] Result<std::string> normalizeAct(std::string_view) const override
    {
        return fail(readOnlyReason);
    }
    [[nodiscard]] std::optional<std::string> whyNot(std::string_view) const override
    {
        return readOnlyReason;
    }
    [[nodiscard]] Result<std::string> scenario() const override
    {
        return fail("a live run cannot be reproduced, so it has no scenario");
    }
};

} // namespace

bool PolledPlayback::doBackgroundWork(UserActivity attention)
{
    const bool shortened = dropOldEvents(attention == UserActivity::InThePast || !m_follows);
    m_wasShortened = m_wasShortened || shortened;
    if (shortened || m_follows) {
        m_head = run().last();
    }
    return shortened;
}

void PolledPlayback::start(Playback& playback)
{
    m_follows = playback.goal().kind == PlaybackGoal::Kind::Play;
    m_wasShortened = false;
    const auto trace = run().trace();
    auto* breakpoint = m_follows ? nullptr : playback.breakpointNeedingHistory(trace);
    for (EventId event; breakpoint != nullptr && event < m_head;) {
        event = endOfPoll(*trace, EventId(event.value + 1), m_head);
        const auto state = run().states()->at(event);
        const analysis::query::RecordedCluster cluster(state);
        breakpoint->skipTo(event, &cluster);
    }
}

void PolledPlayback::halt(Source::HaltReason why)
{
    m_follows = why == Source::HaltReason::Manual;
    if (why == Source::HaltReason::CatchUp) {
        m_head = run().last();
    }
}

Duration PolledPlayback::advance(Playback& playback)
{
    if (m_follows || !playback.running()) {
        return untilWoken;
    }
    if (!m_wasShortened) {
        return advanceOnePoll(playback) ? Duration{} : untilWoken;
    }
    // Truncating the run has renumbered its events. A breakpoint can be restarted, but any other
    // playback goal is no longer valid.
    if (playback.goal().query) {
        playback.start(playback.goal(), m_head, now());
        start(playback);
    } else {
        playback.stop(Status::Kind::Paused);
    }
    return untilWoken;
}

/// Advances the last shown event by one poll. Returns false if there is no further poll yet, or if
/// the goal's time is reached.
bool PolledPlayback::advanceOnePoll(Playback& playback)
{
    const auto trace = run().trace();
    if (m_head == run().last()) {
        return false;
    }
    const auto next = endOfPoll(*trace, EventId(m_head.value + 1), run().last());
    if (playback.until() && (*trace)[next].at > *playback.until()) {
        playback.stop(Status::Kind::Paused);
        return false;
    }
    m_head = next;
    if (playback.goal().query) {
        const auto state = run().states()->at(m_head);
        const analysis::query::RecordedCluster cluster(state);
        playback.checkBreakpoint(trace, m_head, &cluster);
    }
    playback.countStep();
    return true;
}

std::shared_ptr<SourceView> PolledPlayback::view(Instant ofWatch)
{
    flush(ofWatch); // flush first, so that a crash of this process loses nothing that was shown
    auto view = std::make_shared<PolledView>();
    view->trace = run().trace();
    view->states = run().states();
    view->last = m_head;
    view->recorded = run().last();
    view->now = m_follows ? run().timeOf(ofWatch) : now();
    return view;
}

void PolledPlayback::fillSnapshot(Snapshot& snapshot) const
{
    using StatusKind = Status::Kind;
    snapshot.running = snapshot.running || m_follows;
    if (snapshot.running) {
        snapshot.status = {m_follows ? StatusKind::Following : StatusKind::RunningOnNodes};
    } else if (snapshot.status.kind != StatusKind::Stopped) {
        snapshot.status = {StatusKind::PausedWhileRecording};
    }
}

} // namespace lightcone::session
