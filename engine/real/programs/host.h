#pragma once

#include "engine/real/programs/world/world.h"

#include <chrono>
#include <deque>
#include <functional>
#include <memory>

namespace lightcone::real::programs {

/// The inputs of a run, in order.
using Tape = std::deque<Input>;

/// A run that is over, with all that a session needs to show it and to go on from its past.
struct KeptRun
{
    std::shared_ptr<const Settings> settings;
    Finished result;
    std::shared_ptr<const Tape> tape;
    std::vector<PerformedAct> acts;
    Instant end;
};

/// Like run().
std::shared_ptr<const KeptRun> runAndKeep(std::shared_ptr<const Settings>,
                                          const std::function<bool()>& stopped);

/// Feeds a World with real time and with what its programs write. The programs end with the thread
/// that has started them.
class Host
{
public:
    enum class Mode : std::uint8_t {
        Frozen, ///< the programs are stopped, and no time passes
        Listening, ///< the programs run, but nothing is delivered, asked or timed out
        Playing,
    };

    /// Called after each input; true ends the turn.
    using Enough = std::function<bool(Input::Kind)>;

    /// tape: where to keep the inputs; may be nullptr.
    Host(const Settings& settings, const support::process::Watchdog& watchdog,
         std::shared_ptr<Tape> tape = {})
        : m_world(settings, watchdog)
        , m_tape(std::move(tape))
    {
    }

    void setMode(Mode);

    /// Gives the world an input now.
    Result<void> give(Input);

    /// Gives it an input of an earlier run, at the time that it had there.
    Result<void> repeat(const Input&);

    /// Waits at most that long for the programs, and does what is due. Returns whether it was
    /// enough.
    bool turn(Duration maximum, const Enough& = {});

    /// Only waits, and reads into the buffers of the processes.
    void wait(Duration maximum) const;

    [[nodiscard]] World& world() { return m_world; }
    [[nodiscard]] const std::shared_ptr<Tape>& tape() const { return m_tape; }
    [[nodiscard]] Instant now() const { return m_now; }

private:
    void readClock();
    Result<void> take(Input);
    [[nodiscard]] std::optional<Input> nextOf(NodeId) const;

    World m_world;
    std::shared_ptr<Tape> m_tape;
    Mode m_mode = Mode::Listening;
    std::chrono::steady_clock::time_point m_clock = std::chrono::steady_clock::now();
    Instant m_now{};
    Instant m_played{};
    Duration m_real{};
    Duration m_silence{}; ///< real time since the last input
};

} // namespace lightcone::real::programs
