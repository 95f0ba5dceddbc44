#pragma once

#include "engine/core/error.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

namespace lightcone::session {

/// The limits for watching real nodes.
struct WatchSettings
{
    /// When a run reaches this many events, only its newest quarter is kept. While the user views
    /// an earlier event, the run may grow to four times this limit.
    std::uint64_t maxEvents = 2'000'000;

    std::filesystem::path folder{}; ///< holds all flight recordings; empty to disable recording
    std::uint64_t eventsPerPart = 500'000;

    // The oldest parts in the folder are removed when these limits are exceeded.
    std::uint64_t maxBytes = std::uint64_t{1} << 30;
    Duration maxAge = std::chrono::days(7);
};

/// What the user is doing with a live run.
enum class UserActivity : std::uint8_t {
    Present,
    InThePast, ///< the user views an earlier event, which should not be dropped
    Away, ///< the user has been idle for a while, so the window may update less often
};

/// Specifies when an interval of a live run is captured in a file of its own. A violated invariant
/// always triggers a capture.
struct CaptureTrigger
{
    std::string query{}; ///< triggers when it becomes true; may be empty
    Duration before = std::chrono::seconds(60);
    Duration after = std::chrono::seconds(10);
};

struct RecorderStatus
{
    CaptureTrigger trigger{};
    std::string captureReason{}; ///< the reason for the capture in progress; empty if there is none
    std::vector<std::filesystem::path> capturedFiles{};
    std::string problem{}; ///< why recording or capturing fails, in one sentence
    std::uint64_t truncations = 0; ///< how often the run has dropped its older events
};

/// The additional operations of a session that watches real nodes. The threading rules of Session
/// apply.
class LiveWatch
{
public:
    LiveWatch() = default;
    LiveWatch(const LiveWatch&) = delete;
    LiveWatch& operator=(const LiveWatch&) = delete;
    virtual ~LiveWatch() = default;

    virtual void setUserActivity(UserActivity) = 0;

    /// Returns an error if the trigger's query is invalid.
    virtual Result<void> setTrigger(const CaptureTrigger&) = 0;

    /// Captures the interval around an event of the live run, as a trigger does.
    virtual void captureAround(EventId, std::string why) = 0;

    [[nodiscard]] virtual RecorderStatus recorderStatus() const = 0;

    /// Repairs the faults in Snapshot::injected that have the given lines. Blocks the calling
    /// thread while it waits for the nodes.
    virtual Result<void> endFaults(const std::vector<std::string>& /*lines*/) { return {}; }

    /// Returns true if the nodes' processes end with the session.
    [[nodiscard]] virtual bool ownsNodes() const { return false; }
};

} // namespace lightcone::session
