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
    /// A run of this many events is replaced by its newest quarter. While the user looks at its
    /// past, it may grow to four times as many.
    std::uint64_t maxEvents = 2'000'000;

    std::filesystem::path folder{}; ///< of all flight recordings; empty: nothing is recorded
    std::uint64_t eventsPerPart = 500'000;

    // The oldest parts in the folder are removed beyond these limits.
    std::uint64_t maxBytes = std::uint64_t{1} << 30;
    Duration maxAge = std::chrono::days(7);
};

/// What the user does with a live run.
enum class UserActivity : std::uint8_t {
    Present,
    InThePast, ///< looks at an earlier event, which should stay
    Away, ///< has not touched the window for a while, so it may change seldom
};

/// When a stretch of a live run is kept in a file of its own. A broken invariant always triggers.
struct CaptureTrigger
{
    std::string query{}; ///< triggers when it begins to hold; may be empty
    Duration before = std::chrono::seconds(60);
    Duration after = std::chrono::seconds(10);
};

struct RecorderStatus
{
    CaptureTrigger trigger{};
    std::string captureReason{}; ///< the reason for the stretch that is being kept; empty: none is
    std::vector<std::filesystem::path> capturedFiles{};
    std::string problem{}; ///< why something is not recorded or not kept, in one sentence
    std::uint64_t truncations = 0; ///< how often the run has lost its older events
};

/// What a session of real nodes can do beyond Session. The same rules for threads hold.
class LiveWatch
{
public:
    LiveWatch() = default;
    LiveWatch(const LiveWatch&) = delete;
    LiveWatch& operator=(const LiveWatch&) = delete;
    virtual ~LiveWatch() = default;

    virtual void setUserActivity(UserActivity) = 0;

    /// The error is the query's.
    virtual Result<void> setTrigger(const CaptureTrigger&) = 0;

    /// Keeps the stretch around an event of the live run, as a trigger does.
    virtual void captureAround(EventId, std::string why) = 0;

    [[nodiscard]] virtual RecorderStatus recorderStatus() const = 0;

    /// Ends the faults of Snapshot::injected that have these lines, and waits for the nodes on the
    /// calling thread.
    virtual Result<void> endFaults(const std::vector<std::string>& /*lines*/) { return {}; }

    /// Whether the nodes' processes end with the session.
    [[nodiscard]] virtual bool ownsNodes() const { return false; }
};

} // namespace lightcone::session
