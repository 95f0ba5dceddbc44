#pragma once

#include "engine/real/programs/host.h"
#include "engine/real/programs/repetition.h"
#include "engine/session/sources/source.h"

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::session {

/// A branch of a run of a person's own programs, in real time. One branch at a time has processes.
/// To go on with another, or from an earlier event, new ones are started and get the same messages
/// again.
class ProgramSource final : public Source
{
public:
    /// The processes, which all branches share.
    struct Programs
    {
        std::shared_ptr<const programs::Settings> settings;
        process::Watchdog watchdog{};
        std::unique_ptr<programs::Host> host{};
        std::optional<programs::Repetition> repetition{}; ///< while the host is on its way
        std::uint64_t stateChanges = 0;
        bool byHand = false;

        /// Replaces the host by one that has started nothing.
        void renew();
    };

    /// What has happened on a branch.
    struct Past
    {
        std::shared_ptr<const trace::LoggedStates> states{};
        std::shared_ptr<const programs::Tape> tape{}; ///< only for the session's thread
        std::size_t inputs = 0; ///< how many of the tape belong to it
        EventId last{};
        Instant now{};
        std::vector<programs::PerformedAct> performed{};
        std::vector<script::LineReport> lines{};
        std::vector<script::Remark> remarks{};
        std::vector<std::size_t> acts{}; ///< the places of the person's acts on the tape
        bool differed = false; ///< its processes answered differently when it was repeated
        std::shared_ptr<const programs::Finished> result{}; ///< nullptr until it is over
    };

    /// The first branch. It starts the programs when it first advances, because they end with the
    /// thread that has started them.
    explicit ProgramSource(std::shared_ptr<const programs::Settings>);
    ProgramSource(std::shared_ptr<Programs>, Past);

    [[nodiscard]] EventId last() const override { return m_past.last; }
    [[nodiscard]] Instant now() const override { return m_past.now; }

    void start(Playback&) override;
    Duration advance(Playback&) override;
    void halt(const Playback&, Halt) override;
    void close() override;

    void act(const UserAct&, Playback&) override;
    [[nodiscard]] Result<Fork> fork(EventId, const std::string& name,
                                    const std::string& parent) const override;
    [[nodiscard]] std::size_t acts() const override { return m_past.acts.size(); }
    [[nodiscard]] SourcePtr beforeLastAct() const override;

    // program_view.cpp
    [[nodiscard]] SourceViewPtr view(const Playback*) override;
    void describe(Snapshot&) const override;

private:
    using Clock = std::chrono::steady_clock;

    [[nodiscard]] programs::Host& host() const { return *m_programs->host; }
    [[nodiscard]] bool hasPrograms() const;
    [[nodiscard]] bool isBusy(const Playback&) const;
    void turn(Playback&);
    bool reached(Playback&, programs::Input::Kind);
    void revive(Playback&);
    void giveUp();
    void doActs(Playback&);
    void remember(Playback&);
    [[nodiscard]] SourcePtr shortened(std::size_t inputs) const;
    [[nodiscard]] Status status(const Snapshot&) const;

    std::shared_ptr<Programs> m_programs;
    Past m_past;
    std::vector<std::string> m_acts; ///< that wait for the programs
    Clock::time_point m_listensUntil{}; ///< for the answers to a step or an act
};

} // namespace lightcone::session
