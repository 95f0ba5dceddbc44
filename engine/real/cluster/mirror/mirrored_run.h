#pragma once

#include "engine/core/ids.h"
#include "engine/real/cluster/mirror/cluster_mirror.h"
#include "engine/real/cluster/mirror/input.h"
#include "engine/real/cluster/mirror/input_log.h"
#include "engine/real/cluster/mirror/loss_recorder.h"
#include "engine/session/runner/keyframes.h"
#include "engine/trace/lanes.h"
#include "engine/trace/mapped_arena.h"
#include "engine/trace/state_source.h"
#include "engine/trace/trace.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <span>

namespace lightcone::real::cluster::mirror {

/// The state of a live run after a number of inputs.
struct Keyframe
{
    ClusterMirror world;
    std::uint64_t inputs = 0;
};

/// What is needed to find any moment of a live run. Usable on any thread.
struct MirroredView
{
    trace::TracePtr trace{};
    std::shared_ptr<const session::Keyframes<Keyframe>> frames{};
    std::shared_ptr<const InputLog> log{};
    std::uint64_t events = 0; ///< the number of events that may be asked for

    /// Keyframes close to the end, where a window asks most. The newest first; some may be nullptr.
    std::array<std::shared_ptr<const Keyframe>, 2> recent{};

    /// Keyframes after the newest large checkpoints, so that nobody decodes those again.
    std::map<EventId, std::shared_ptr<const Keyframe>> joins{}; ///< by their first events

    /// The cluster at the end of the step that makes this event; nullptr if stop() returned true.
    [[nodiscard]] std::unique_ptr<Keyframe> frameAt(
        EventId, const std::function<bool()>& stop = [] { return false; }) const;

    /// Continues from a keyframe to a later event. Returns false if stop() returned true.
    bool advance(Keyframe&, EventId, const std::function<bool()>& stop) const;

    /// The state right after this event. The world must come from frameAt() for the same event.
    [[nodiscard]] trace::ClusterState
    stateOf(EventId, const ClusterMirror&,
            ClusterMirror::Detail = ClusterMirror::Detail::Whole) const;
};

/// A live run as it is recorded: its world, its trace and its keyframes. For one thread; the result
/// of view() may be used on any.
class MirroredRun
{
public:
    explicit MirroredRun(const scenario::parser::PlanPtr&);

    /// The next part of a run, which begins where this world stands.
    explicit MirroredRun(const ClusterMirror& before);

    /// The same run for a plan that has more spares: it takes all inputs again. The events keep
    /// their numbers and notes, unless this is a later part.
    [[nodiscard]] std::unique_ptr<MirroredRun> replayedWith(const scenario::parser::PlanPtr&) const;

    /// The run before that time of inputs, with a new trace; a later part keeps its first instant.
    /// The other inputs are appended to `undone`.
    [[nodiscard]] std::unique_ptr<MirroredRun> rewound(Instant, std::deque<Input>& undone) const;

    /// The time of inputs at which the trace begins.
    [[nodiscard]] Instant origin() const { return Instant(m_world.inputTime() - m_world.now()); }

    /// Whether the run began before its first event.
    [[nodiscard]] bool isLaterPart() const { return m_laterPart; }

    void applyInput(const Input&);

    [[nodiscard]] const ClusterMirror& world() const { return m_world; }
    [[nodiscard]] const std::shared_ptr<trace::Trace>& trace() const { return m_trace; }
    [[nodiscard]] std::uint64_t inputs() const { return m_log->size(); }
    [[nodiscard]] MirroredView view() const;

    /// Bytes of inputs that are in memory.
    [[nodiscard]] std::size_t logInMemory() const { return m_log->memory(); }

    /// The storage for older events.
    [[nodiscard]] const trace::MappedArena& arena() const { return *m_arena; }

private:
    explicit MirroredRun(const std::shared_ptr<const Keyframe>& first);
    MirroredRun(const MirroredRun& whole, const Keyframe& end);
    void keepFrames();

    std::shared_ptr<trace::MappedArena> m_arena;
    std::shared_ptr<trace::Trace> m_trace;
    trace::LaneRecorder m_lanes;
    ClusterMirror m_world;
    mutable LossRecorder m_losses; ///< works in view(), so that an input does not pay for it
    std::shared_ptr<InputLog> m_log;
    std::shared_ptr<session::Keyframes<Keyframe>> m_frames;
    decltype(MirroredView::recent) m_recent;
    decltype(MirroredView::joins) m_joins;
    bool m_laterPart = false;
};

/// A live run that is written down as it goes. It keeps no inputs and no keyframes.
class Transcript
{
public:
    explicit Transcript(const scenario::parser::PlanPtr&);

    /// Appends the input's events to the trace and reports the states that it changes. For the
    /// lender see World::take().
    void applyInput(const Input&, trace::StateRecorder&, const ClusterMirror* lender);

    /// Adds the lost writes, which a file has at its end.
    void finish() { m_losses.update(m_world, m_trace); }

    [[nodiscard]] const ClusterMirror& world() const { return m_world; }
    [[nodiscard]] const trace::Trace& trace() const { return m_trace; }

private:
    trace::Trace m_trace;
    trace::LaneRecorder m_lanes;
    ClusterMirror m_world;
    LossRecorder m_losses{m_world};
};

/// The states of a live run, for files and charts.
class MirroredStates final : public trace::StateSource
{
public:
    explicit MirroredStates(MirroredView view);
    [[nodiscard]] trace::ClusterState at(EventId) const override;
    void visit(std::span<const EventId>,
               const std::function<bool(EventId, const trace::ClusterState&)>& see) const override;
    void
    visitFields(std::span<const EventId>,
                const std::function<bool(EventId, const trace::MemberFields&)>& see) const override;
    void replayChanges(EventId first, EventId last, trace::StateRecorder&) const override;

private:
    void visitWorlds(std::span<const EventId>,
                     const std::function<bool(EventId, const ClusterMirror&)>& see) const;

    MirroredView m_view;
};

} // namespace lightcone::real::cluster::mirror
