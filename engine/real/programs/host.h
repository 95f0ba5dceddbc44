#pragma once

#include "engine/real/programs/world/program_run.h"

#include <chrono>
#include <deque>
#include <functional>
#include <memory>

namespace lightcone::real::programs {

/// The inputs of a run, in order.
using RecordedInputs = std::deque<RunInput>;

/// A run that is over, with all that a session needs to show it and to go on from its past.
struct ReplayableRun
{
    std::shared_ptr<const ProgramSettings> settings;
    ProgramRunResult result;
    std::shared_ptr<const RecordedInputs> tape;
    std::vector<PerformedAct> acts;
    Instant end;
};

/// Like run().
std::shared_ptr<const ReplayableRun> runReplayable(std::shared_ptr<const ProgramSettings>,
                                                   const std::function<bool()>& stopped);

/// Feeds a World with real time and with what its programs write. The programs end with the thread
/// that has started them.
class ProgramHost
{
public:
    enum class Mode : std::uint8_t {
        Frozen, ///< the programs are stopped, and no time passes
        Listening, ///< the programs run, but nothing is delivered, asked or timed out
        Playing,
    };

    /// Called after each input; true ends the turn.
    using StopCondition = std::function<bool(RunInput::Kind)>;

    /// tape: where to keep the inputs; may be nullptr.
    ProgramHost(const ProgramSettings& settings, const support::process::Watchdog& watchdog,
                std::shared_ptr<RecordedInputs> tape = {})
        : m_programRun(settings, watchdog)
        , m_tape(std::move(tape))
    {
    }

    void setMode(Mode);

    /// Gives the world an input now.
    Result<void> submitInput(RunInput);

    /// Gives it an input of an earlier run, at the time that it had there.
    Result<void> replayInput(const RunInput&);

    /// Waits at most that long for the programs, and does what is due. Returns whether it was
    /// enough.
    bool runOnce(Duration maximum, const StopCondition& = {});

    /// Only waits, and reads into the buffers of the processes.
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
