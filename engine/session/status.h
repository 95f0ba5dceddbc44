#pragma once

#include <cstdint>
#include <string>

namespace lightcone::session {

/// What a session is doing, or why it has stopped. The window turns the status into text.
struct Status
{
    enum class Kind : std::uint8_t {
        Ready,
        Paused,
        PausedWhileRecording, ///< real nodes keep running, and their events are recorded
        Manual,
        Running,
        RunningAtPace, ///< at Snapshot::pace
        RunningUnbounded,
        RunningOnNodes, ///< running to a breakpoint; Snapshot::nodes lists the connected nodes
        Following, ///< showing the latest events of real nodes
        Replaying, ///< replaying the past before the run can continue; see `percent`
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
        FailedAfterReplay, ///< the programs responded differently when they were replayed
        EndedEarly,
        Recorded, ///< `detail` says what is missing, if anything
    };
    Kind kind = Kind::Ready;
    std::string detail{};
    std::uint64_t percent = 0;

    friend bool operator==(const Status&, const Status&) = default;
};

} // namespace lightcone::session
