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

/// Everything that is needed to reconstruct any moment of a live run. Usable on any thread.
struct MirroredView
{
    trace::TracePtr trace{};
    std::shared_ptr<const session::Keyframes<Keyframe>> frames{};
    std::shared_ptr<const InputLog> log{};
    std::uint64_t events = 0; ///< the number of events that may be asked for

    /// Keyframes near the end of the run, which the window asks about most often. The newest comes
    /// first; some may be nullptr.
    std::array<std::shared_ptr<const Keyframe>, 2> recent{};

    /// Keyframes right after the newest large checkpoints, so that those checkpoints need not be
    /// decoded again.
    std::map<EventId, std::shared_ptr<const Keyframe>> joins{}; ///< by their first event

    /// Returns the cluster at the end of the step that produces this event, or nullptr if `stop`
    /// returned true.
    [[nodiscard]] std::unique_ptr<Keyframe>
    frameAt(EventId, const std::function<bool()>& stop = [] { return false; }) const;

    /// Advances the keyframe to a later event. Returns false if `stop` returned true.
    bool advance(Keyframe&, EventId, const std::function<bool()>& stop) const;

    /// Returns the state right after this event. The mirror must come from frameAt() for the same
    /// event.
    [[nodiscard]] trace::ClusterState
    stateOf(EventId, const ClusterMirror&,
            ClusterMirror::Detail = ClusterMirror::Detail::Whole) const;
};

/// A live run that is being recorded, with its mirror, trace and keyframes. Not thread-safe, but
/// the result of view() may be used on any thread.
class MirroredRun
{
public:
    explicit MirroredRun(const scenario::parser::PlanPtr&);

    /// Creates the next part of a long run, starting from the current state of `before`.
    explicit MirroredRun(const ClusterMirror& before);

    /// Returns the same run for a plan with more spares, by applying all inputs again. The events
    /// keep their numbers and notes, unless this run is a later part.
    [[nodiscard]] std::unique_ptr<MirroredRun> replayedWith(const scenario::parser::PlanPtr&) const;

    /// Returns the run as it was before the given input time, with a new trace. A later part always
    /// keeps its first instant. The removed inputs are appended to `undone`.
    [[nodiscard]] std::unique_ptr<MirroredRun> rewound(Instant, std::deque<Input>& undone) const;

    /// Returns the input time at which the trace begins.
    [[nodiscard]] Instant origin() const { return Instant(m_world.inputTime() - m_world.now()); }

    /// Returns true if this is a later part of a long run, which began before the trace's first
    /// event.
    [[nodiscard]] bool isLaterPart() const { return m_laterPart; }

    void applyInput(const Input&);

    [[nodiscard]] const ClusterMirror& world() const { return m_world; }
    [[nodiscard]] const std::shared_ptr<trace::Trace>& trace() const { return m_trace; }
    [[nodiscard]] std::uint64_t inputs() const { return m_log->size(); }
    [[nodiscard]] MirroredView view() const;

    /// Returns the size in bytes of the inputs that are held in memory.
    [[nodiscard]] std::size_t logInMemory() const { return m_log->memory(); }

    /// Returns the storage for older events.
    [[nodiscard]] const trace::MappedArena& arena() const { return *m_arena; }

private:
    explicit MirroredRun(const std::shared_ptr<const Keyframe>& first);
    MirroredRun(const MirroredRun& whole, const Keyframe& end);
    void keepFrames();

    std::shared_ptr<trace::MappedArena> m_arena;
    std::shared_ptr<trace::Trace> m_trace;
    trace::LaneRecorder m_lanes;
    ClusterMirror m_world;
    mutable LossRecorder m_losses; ///< updated in view(), so that applying an input stays cheap
    std::shared_ptr<InputLog> m_log;
    std::shared_ptr<session::Keyframes<Keyframe>> m_frames;
    decltype(MirroredView::recent) m_recent;
    decltype(MirroredView::joins) m_joins;
    bool m_laterPart = false;
};

/// A live run that is written to a file as it proceeds. A transcript keeps no inputs and no
/// keyframes.
class Transcript
{
public:
    explicit Transcript(const scenario::parser::PlanPtr&);

    /// Appends the input's events to the trace, and reports the changed states to the recorder. For
    /// `lender`, see ClusterMirror::applyInput().
    void applyInput(const Input&, trace::StateRecorder&, const ClusterMirror* lender);

    /// Adds the lost writes to the trace. A file stores them at its end.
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
