#pragma once

#include <cstdint>
#include <string>

namespace lightcone::session {

/// What a session does, or why it has stopped. The window finds the words.
struct Status
{
    enum class Kind : std::uint8_t {
        Ready,
        Paused,
        PausedWhileRecording, ///< real nodes go on, and their events are kept
        Manual,
        Running,
        RunningAtPace, ///< at Snapshot::pace
        RunningUnbounded,
        RunningOnNodes, ///< towards a breakpoint; Snapshot::nodes says which are connected
        Following, ///< the newest events of real nodes
        Replaying, ///< the past, before the run can go on; with `percent`
        Stopped, ///< `detail` says why
        NothingLeft, ///< no further event is possible
        WaitingForAnswer,
        WaitingForReader,
        WaitingForInit,
        WaitingForAgreement,
        Over,
        OverWithFailure,
        Passed,
        Failed,
        FailedAfterReplay, ///< the repeated programs had answered differently
        EndedEarly,
        Recorded, ///< `detail` says what is missing, if anything
    };
    Kind kind = Kind::Ready;
    std::string detail{};
    std::uint64_t percent = 0;

    friend bool operator==(const Status&, const Status&) = default;
};

} // namespace lightcone::session
