#include "engine/session/watching/poll_recorder.h"

#include "engine/analysis/query/cluster.h"
#include "engine/trace/coverage.h"
#include "engine/trace/file_access.h"
#include "engine/trace/formats/lightcone_file.h"

#include <algorithm>
#include <fstream>
#include <utility>

namespace lightcone::session {

namespace {

/// Returns the size of a run in events. An event with a large state counts as several events.
std::uint64_t weightOf(const PolledRun& run)
{
    return std::max(run.last().value, run.bytes() / PolledRun::usualEventBytes);
}

Result<void> savePolled(const PolledStates& states, EventId last, const std::filesystem::path& file)
{
    return trace::formats::saveLightcone(file.string(), *states.trace(), last, {.states = &states});
}

CaptureManager::Writer captureWriterFor(const PolledRun& run, const CaptureInterval& interval)
{
    return [states = run.states(), newest = run.last(), interval](const auto& file) {
        const auto trace = states->trace();
        const auto part =
            PolledRun::partOf(*states, trace::eventAt(*trace, interval.from - Duration(1)),
                              std::min(trace::eventAt(*trace, interval.until), newest),
                              interval.trigger, "kept because: " + interval.why);
        return savePolled(*part.states(), part.last(), file);
    };
}

} // namespace

/// One file of the flight recording. It is a growing .lightcone file that contains a self-contained
/// run.
class PollRecorder::PartFile
{
public:
    PartFile(PolledRun run, std::filesystem::path path)
        : m_run(std::move(run))
        , m_path(std::move(path))
        , m_out(m_path, std::ios::binary)
        , m_writer(m_out, *m_run.trace())
    {
    }

    [[nodiscard]] const PolledRun& run() const { return m_run; }
    void take(const PollSample& poll) { m_run.addPoll(poll); }

    Result<void> flush()
    {
        if (m_written != m_run.last()) {
            m_run.states()->replayChanges(EventId(m_written.value + 1), m_run.last(),
                                          m_writer.states());
            m_written = m_run.last();
            m_writer.checkpoint(m_written);
        }
        return m_out.flush() ? Result<void>()
                             : Error{"could not be written: is the disk full?", m_path.string()};
    }

    Result<void> finish()
    {
        const auto flushed = flush();
        return flushed ? m_writer.finish(m_written) : flushed;
    }

private:
    PolledRun m_run;
    std::filesystem::path m_path;
    std::ofstream m_out;
    trace::formats::LightconeWriter m_writer;
    EventId m_written{};
};

PollRecorder::PollRecorder(trace::RunInfo about, trace::TimeOfDay began, Instant origin,
                           const WatchSettings& settings)
    : m_run(std::move(about), began, origin)
    , m_folder(settings, m_run.trace()->about().card.id)
    , m_captures(m_folder.path(), [this](const CaptureInterval& interval) {
        return captureWriterFor(m_run, interval);
    })
{
    m_captures.setTrace(m_run.trace());
    beginPart(origin);
}

PollRecorder::~PollRecorder()
{
    m_captures.write();
    if (m_part) {
        (void)m_part->finish();
    }
}

void PollRecorder::addPoll(const PollSample& poll)
{
    const auto before = m_run.trace();
    if (poll.member.id) {
        m_run.addMember(poll.member);
    }
    const bool grown = m_run.trace() != before;
    if (grown) {
        m_captures.setTrace(m_run.trace());
    }
    if (m_part ? grown || weightOf(m_part->run()) >= m_folder.settings().eventsPerPart
               : poll.at >= m_nextTry) {
        beginPart(poll.at);
    }
    m_run.addPoll(poll);
    if (m_part) {
        m_part->take(poll);
    }
    const auto state =
        m_captures.needsStates() ? m_run.states()->at(m_run.last()) : trace::ClusterState();
    // Check the trigger only after every member has been polled. Until then it is unknown, for
    // example, whether there is a leader.
    if (std::ranges::none_of(state.nodes, [this](const trace::NodeState& each) {
            return each.life == trace::Life::NotStarted
                && !trace::isRemoved(*m_run.trace(), each.id, m_run.last());
        })) {
        const analysis::query::RecordedCluster cluster(state);
        m_captures.checkTrigger(&cluster);
    }
}

void PollRecorder::beginPart(Instant ofWatch)
{
    if (m_folder.path().empty()) {
        return;
    }
    if (m_part) {
        handleFileWriteResult(m_part->finish(), ofWatch);
        m_part.reset();
    }
    m_folder.removeOldest();
    if (const auto claimed = m_folder.createAndLock(); !claimed) {
        handleFileWriteResult(claimed, ofWatch);
        return;
    }
    const auto file = m_folder.path() / flightPartName(++m_parts);
    // The part's stream opens the existing file, and so keeps its mode.
    const auto access = trace::fileAccessOf(m_run.trace()->about());
    if (const auto created = writeFile(file, {}, access); !created) {
        handleFileWriteResult(created, ofWatch);
        return;
    }
    m_problem.clear();
    m_part = std::make_unique<PartFile>(
        PolledRun::partOf(*m_run.states(), m_run.last(), m_run.last()), file);
    handleFileWriteResult(m_part->flush(), ofWatch);
}

void PollRecorder::handleFileWriteResult(const Result<void>& written, Instant ofWatch)
{
    if (!written) {
        m_part.reset();
        m_nextTry = ofWatch + recorderRetryDelay;
        m_problem = "The flight recorder cannot write: " + written.error().text();
    }
}

bool PollRecorder::dropOldEvents(bool needed)
{
    const auto maximum = m_folder.settings().maxEvents;
    const auto weight = weightOf(m_run);
    if (weight < (needed || m_captures.hasPendingCapture() ? 4 * maximum : maximum)) {
        return false;
    }
    m_captures.write();
    const auto last = m_run.last();
    if (!m_run.trace()->annotations().upTo(last).empty()) {
        // The flight recording does not contain the user's notes, so save them before the run is
        // truncated.
        m_captures.writeLater("your notes", [states = m_run.states(), last](const auto& file) {
            return savePolled(*states, last, file);
        });
    }
    const auto kept = last.value * (maximum / 4) / weight;
    m_run = PolledRun::partOf(*m_run.states(), EventId(last.value - kept), last);
    m_captures.setTrace(m_run.trace());
    ++m_truncations;
    return true;
}

void PollRecorder::flush(Instant ofWatch)
{
    if (m_part) {
        handleFileWriteResult(m_part->flush(), ofWatch);
    }
    m_captures.flush(m_run.timeOf(ofWatch), ofWatch.time_since_epoch());
}

RecorderStatus PollRecorder::status() const
{
    auto status = m_captures.status();
    status.truncations = m_truncations;
    if (!m_problem.empty()) {
        status.problem = m_problem;
    }
    return status;
}

} // namespace lightcone::session
