#pragma once

#include "engine/real/programs/world/program_run.h"

#include <chrono>
#include <deque>
#include <functional>
#include <memory>

namespace lightcone::real::programs {

/// The inputs of a run, in order.
using RecordedInputs = std::deque<RunInput>;

/// A finished run, with everything that a session needs to show the run and to continue it from an
/// earlier event.
struct ReplayableRun
{
    std::shared_ptr<const ProgramSettings> settings;
    ProgramRunResult result;
    std::shared_ptr<const RecordedInputs> tape;
    std::vector<PerformedAct> acts;
    Instant end;
};

/// Like run(), but also keeps the inputs for a replay.
std::shared_ptr<const ReplayableRun> runReplayable(std::shared_ptr<const ProgramSettings>,
                                                   const std::function<bool()>& stopped);

/// Feeds a ProgramRun with real time and with the output of its programs. The programs are killed
/// when the thread that started them ends.
class ProgramHost
{
public:
    enum class Mode : std::uint8_t {
        Frozen, ///< the programs are stopped, and no time passes
        /// The programs run, but no message is delivered, no request is sent and no timeout
        /// expires.
        Listening,
        Playing,
    };

    /// Is called after each input. If it returns true, runOnce() returns.
    using StopCondition = std::function<bool(RunInput::Kind)>;

    /// The inputs are appended to `tape`, which may be nullptr.
    ProgramHost(const ProgramSettings& settings, const support::process::Watchdog& watchdog,
                std::shared_ptr<RecordedInputs> tape = {})
        : m_programRun(settings, watchdog)
        , m_tape(std::move(tape))
    {
    }

    void setMode(Mode);

    /// Applies an input to the run at the current time.
    Result<void> submitInput(RunInput);

    /// Applies an input of an earlier run, at the time that the input had in that run.
    Result<void> replayInput(const RunInput&);

    /// Waits up to `maximum` for the programs, and applies the inputs that are due. Returns true if
    /// it stopped early, because the StopCondition was met or an input was refused.
    bool runOnce(Duration maximum, const StopCondition& = {});

    /// Waits up to `maximum`, and reads the programs' output into their buffers. Applies no input.
    void wait(Duration maximum) const;

    [[nodiscard]] ProgramRun& programRun() { return m_programRun; }
    [[nodiscard]] const std::shared_ptr<RecordedInputs>& tape() const { return m_tape; }
    [[nodiscard]] Instant now() const { return m_now; }

private:
    void readClock();
    Result<void> applyInput(RunInput);
    [[nodiscard]] std::optional<RunInput> nextInputFrom(NodeId) const;

    ProgramRun m_programRun;
    std::shared_ptr<RecordedInputs> m_tape;
    Mode m_mode = Mode::Listening;
    std::chrono::steady_clock::time_point m_clock = std::chrono::steady_clock::now();
    Instant m_now{};
    Instant m_played{};
    Duration m_real{};
    Duration m_idleTime{}; ///< real time since the last input
};

} // namespace lightcone::real::programs
