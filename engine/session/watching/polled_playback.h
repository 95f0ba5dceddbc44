#pragma once

#include "engine/session/sources/source.h"
#include "engine/session/watching/poll_recorder.h"

namespace lightcone::session {

/// The reason with which a polled run refuses every act.
constexpr const char* readOnlyReason = "this window only reads the status of this cluster";

/// Plays a polled run on behalf of a source. Polling always continues; playback only moves the last
/// event that is shown.
class PolledPlayback final : public PollRecorder
{
public:
    using PollRecorder::PollRecorder;

    [[nodiscard]] EventId head() const { return m_head; }
    [[nodiscard]] Instant now() const { return (*run().trace())[m_head].at; }
    [[nodiscard]] bool isFollowing() const { return m_follows; }

    /// Drops old events and follows the end of the run. Returns true if the events were renumbered.
    bool doBackgroundWork(UserActivity);

    // See the functions of Source with the same names.
    void start(Playback&);
    Duration advance(Playback&);
    void halt(Source::HaltReason);
    [[nodiscard]] std::shared_ptr<SourceView> view(Instant ofWatch);
    void fillSnapshot(Snapshot&) const;

private:
    bool advanceOnePoll(Playback&);

    EventId m_head{1}; ///< the last event that is shown
    bool m_follows = true; ///< true if m_head follows the latest event
    bool m_wasShortened = false; ///< true if events were dropped since the playback got its goal
};

} // namespace lightcone::session
