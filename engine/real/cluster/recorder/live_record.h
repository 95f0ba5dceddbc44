#pragma once

#include "engine/analysis/query/cluster.h"
#include "engine/real/cluster/mirror/mirrored_run.h"
#include "engine/real/cluster/recorder/flight_recorder.h"
#include "engine/session/watching/capture_manager.h"

#include <deque>
#include <memory>

namespace lightcone::real::cluster {

/// Presents a mirrored cluster to queries.
struct LiveQueryView
{
    analysis::query::RunningCluster cluster;
    void update(const mirror::ClusterMirror&);
};

/// Holds everything that is retained of a live run: the newest events for the window, the flight
/// recording, and the captured intervals around triggers. The class reads no clock. Not
/// thread-safe.
class LiveRecord
{
public:
    LiveRecord(const scenario::parser::PlanPtr&, const session::WatchSettings&,
               const std::string& cluster);
    LiveRecord(const LiveRecord&) = delete;
    LiveRecord& operator=(const LiveRecord&) = delete;

    /// Writes the capture that is in progress, as far as it has been recorded.
    ~LiveRecord();

    void applyInput(const mirror::Input&);

    /// Returns true if applyInput() would encode or decode complete states, which may be large.
    [[nodiscard]] bool isExpensive(const mirror::Input& input) const
    {
        return mirror::stateBytesIn(input) > mirror::InputLog::blockBytes
            || (m_events > 0 && m_recorder.isPartDue(m_events));
    }

    /// Completes the files and frees the run.
    void clear();

    /// Returns the run to show. Valid until the next dropOldEvents(), addMembers() or
    /// finishRebuild().
    [[nodiscard]] const mirror::MirroredRun& mirrored() const { return *m_mirrored; }

    /// Returns the run to which inputs are applied. During a rebuild this is the new run, and
    /// mirrored() stays unchanged.
    [[nodiscard]] const mirror::MirroredRun& newest() const
    {
        return m_rebuilt ? *m_rebuilt : *m_mirrored;
    }

    /// Starts rebuilding the run from the given time, and returns the inputs that were undone.
    /// Until finishRebuild(), no old events are dropped, no members are added, and nothing is
    /// flushed.
    std::deque<mirror::Input> rewind(Instant);
    [[nodiscard]] bool isRebuilding() const { return m_rebuilt != nullptr; }
    void finishRebuild();

    /// If the run is too long, replaces it by a run with only the newest events and returns true.
    /// `needed` is true if the user needs the older events, which are then kept as long as
    /// possible.
    bool dropOldEvents(bool needed);

    /// Switches to a plan with more spares. Returns true if the events were renumbered.
    bool addMembers(const scenario::parser::PlanPtr&);

    /// Writes the pending inputs, so that all events so far survive the end of this process.
    void writeInputs() { m_recorder.writeInputs(); }

    /// Writes whatever is due. `now` may come from any clock that advances while the nodes are
    /// idle.
    void flush(Duration now);

    session::CaptureManager& captures() { return m_captures; }

    [[nodiscard]] session::RecorderStatus status() const;

    /// Returns the number of events so far, not counting timers and messages between nodes.
    [[nodiscard]] std::uint64_t notableEvents() const { return m_notable; }

private:
    void armTriggers();
    void saveUserNotes();
    static Result<void> save(const mirror::MirroredView&, const session::CaptureInterval&,
                             const std::filesystem::path&);

    std::uint64_t m_maxEvents;
    std::unique_ptr<mirror::MirroredRun> m_mirrored;
    std::unique_ptr<mirror::MirroredRun> m_next; ///< grows alongside m_mirrored, then replaces it
    std::unique_ptr<mirror::MirroredRun> m_rebuilt;
    FlightRecorder m_recorder;
    std::uint64_t m_events = 0;
    std::uint64_t m_notable = 0;
    std::uint64_t m_shortenings = 0;
    LiveQueryView m_queryView;
    session::CaptureManager m_captures;
};

} // namespace lightcone::real::cluster
