#pragma once

#include "engine/analysis/query/cluster.h"
#include "engine/real/cluster/mirror/mirrored_run.h"
#include "engine/real/cluster/recorder/flight_recorder.h"
#include "engine/session/watching/capture_manager.h"

#include <deque>
#include <memory>

namespace lightcone::real::cluster {

/// A repeated cluster as queries see it.
struct LiveQueryView
{
    analysis::query::RunningCluster cluster;
    void update(const mirror::ClusterMirror&);
};

/// Everything that remains of a live run: its newest events for the window, the flight recording,
/// and the stretches around triggers. It reads no clock. For one thread.
class LiveRecord
{
public:
    LiveRecord(const scenario::parser::PlanPtr&, const session::WatchSettings&,
               const std::string& cluster);
    LiveRecord(const LiveRecord&) = delete;
    LiveRecord& operator=(const LiveRecord&) = delete;

    /// Writes the stretch that is being kept, as far as it has come.
    ~LiveRecord();

    void applyInput(const mirror::Input&);

    /// Whether take() would encode or decode whole states that may be large.
    [[nodiscard]] bool isExpensive(const mirror::Input& input) const
    {
        return mirror::stateBytesIn(input) > mirror::InputLog::blockBytes
            || (m_events > 0 && m_recorder.isPartDue(m_events));
    }

    /// Completes the files and frees the run.
    void clear();

    /// Valid until the next shorten(), grow() or finishRebuild().
    [[nodiscard]] const mirror::MirroredRun& mirrored() const { return *m_mirrored; }

    /// The run that takes the inputs. While it is rebuilt, mirrored() stays as it was.
    [[nodiscard]] const mirror::MirroredRun& newest() const
    {
        return m_rebuilt ? *m_rebuilt : *m_mirrored;
    }

    /// Begins to rebuild the run from that time on, and returns the inputs that this undoes. Until
    /// finishRebuild(), the run is not shortened, grown or flushed.
    std::deque<mirror::Input> rewind(Instant);
    [[nodiscard]] bool isRebuilding() const { return m_rebuilt != nullptr; }
    void finishRebuild();

    /// Replaces a run that is too long by one with its newest events, and returns whether it
    /// did. needed: the user needs the older events, so they stay as long as they may.
    bool dropOldEvents(bool needed);

    /// Goes on with a plan that has more spares. Returns whether the events have new numbers.
    bool addMembers(const scenario::parser::PlanPtr&);

    /// From then on, all events so far survive the end of this process.
    void writeInputs() { m_recorder.writeInputs(); }

    /// Writes what is due. now: any clock that goes on when the nodes do nothing.
    void flush(Duration now);

    session::CaptureManager& captures() { return m_captures; }

    [[nodiscard]] session::RecorderStatus status() const;

    /// The number of events so far that were more than timers and messages between nodes.
    [[nodiscard]] std::uint64_t notableEvents() const { return m_notable; }

private:
    void armTriggers();
    void saveUserNotes();
    static Result<void> save(const mirror::MirroredView&, const session::CaptureInterval&,
                             const std::filesystem::path&);

    std::uint64_t m_maxEvents;
    std::unique_ptr<mirror::MirroredRun> m_mirrored;
    std::unique_ptr<mirror::MirroredRun> m_next; ///< grows beside m_mirrored before it replaces it
    std::unique_ptr<mirror::MirroredRun> m_rebuilt;
    FlightRecorder m_recorder;
    std::uint64_t m_events = 0;
    std::uint64_t m_notable = 0;
    std::uint64_t m_shortenings = 0;
    LiveQueryView m_queryView;
    session::CaptureManager m_captures;
};

} // namespace lightcone::real::cluster
