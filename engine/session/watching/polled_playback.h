#pragma once

#include "engine/session/sources/source.h"
#include "engine/session/watching/poll_recorder.h"

namespace lightcone::session {

/// Why a polled run takes no act.
constexpr const char* readOnlyReason = "this window only reads the status of this cluster";

/// A polled run as a source shows it. The polls go on; playback only moves the end that is shown.
class PolledPlayback final : public PollRecorder
{
public:
    using PollRecorder::PollRecorder;

    [[nodiscard]] EventId head() const { return m_head; }
    [[nodiscard]] Instant now() const { return (*run().trace())[m_head].at; }
    [[nodiscard]] bool isFollowing() const { return m_follows; }

    /// Shortens the run and follows its end. Returns whether the events have new numbers.
    bool doBackgroundWork(UserActivity);

    // As those of Source.
    void start(Playback&);
    Duration advance(Playback&);
    void halt(Source::HaltReason why) { m_follows = why == Source::HaltReason::Manual; }
    [[nodiscard]] std::shared_ptr<SourceView> view(Instant ofWatch);
    void fillSnapshot(Snapshot&) const;

private:
    bool advanceOnePoll(Playback&);

    EventId m_head{1}; ///< the last event that is shown
    bool m_follows = true; ///< the head is the newest event
    bool m_wasShortened = false; ///< since the playback got its goal
};

} // namespace lightcone::session
