#include "engine/real/cluster/recorder/flight_recorder.h"

#include <algorithm>

namespace lightcone::real::cluster {

namespace {

constexpr std::size_t maxUnflushedBytes = std::size_t{1} << 20;
constexpr std::uint64_t minLargePartBytes = std::uint64_t{1} << 20;

} // namespace

FlightRecorder::FlightRecorder(session::WatchSettings settings, const std::string& cluster)
    : m_folder(std::move(settings), cluster)
{
}

FlightRecorder::~FlightRecorder()
{
    finishPart();
}

void FlightRecorder::prepare(const mirror::Input& input, const mirror::ClusterMirror& world,
                             std::uint64_t events)
{
    if (folder().empty()) {
        return;
    }
    m_now = std::max(m_now, input.at);
    if (isPartDue(events)) {
        m_partBegan = events;
        m_isRewound = false;
        if (const auto begun = beginPart(world); !begun) {
            failed(begun.error());
        }
    }
}

void FlightRecorder::record(const mirror::Input& input, const mirror::ClusterMirror& world)
{
    if (m_part) {
        m_part->append(input, world);
        if (m_part->waitingBytes() > maxUnflushedBytes || m_part->isFull()) {
            flush();
        }
    }
}

bool FlightRecorder::isPartDue(std::uint64_t events) const
{
    if (!m_part) {
        return !folder().empty() && m_now >= m_nextTry;
    }
    // Each part begins with the states of all nodes. Large states make parts longer, to spread that
    // cost.
    const auto& settings = m_folder.settings();
    const auto inputBytes = m_part->inputBytes();
    const auto headBytes = m_part->headBytes();
    return m_isRewound
        || events - m_partBegan >= settings.eventsPerPart * (inputBytes < headBytes ? 4 : 1)
        || inputBytes > settings.maxBytes / 8
        || m_part->size() > std::max(settings.maxBytes / 2, minLargePartBytes) + 2 * headBytes;
}

void FlightRecorder::writeInputs()
{
    if (const auto written = m_part ? m_part->writeInputs() : Result<void>(); !written) {
        failed(written.error());
    }
}

void FlightRecorder::flush()
{
    if (m_closing.valid() && m_closing.wait_for(Duration{}) == std::future_status::ready) {
        if (const auto closed = m_closing.get(); !closed) {
            failed(closed.error());
        }
    }
    if (const auto written = m_part ? m_part->flush() : Result<void>(); !written) {
        failed(written.error());
    }
}

void FlightRecorder::beginAnew()
{
    finishPart();
    m_part.reset();
}

void FlightRecorder::finishPart()
{
    writeInputs();
    if (m_part && m_part->finishesSlowly()) {
        m_closing = std::async(std::launch::async,
                               [part = std::move(*m_part)]() mutable { return part.finish(); });
    } else if (const auto written = m_part ? m_part->finish() : Result<void>(); !written) {
        failed(written.error());
    }
}

Result<void> FlightRecorder::beginPart(const mirror::ClusterMirror& world)
{
    finishPart();
    m_folder.removeOldest();
    if (!m_part) {
        if (auto claimed = m_folder.createAndLock(); !claimed) {
            return claimed;
        }
    }
    auto part =
        FlightFile::create(posixFilesystem(), folder() / session::flightPartName(m_parts + 1),
                           world, m_part && world.last());
    if (!part) {
        return part.error();
    }
    ++m_parts;
    m_part = std::move(*part);
    for (const auto& input : world.carriedOverInputs()) {
        m_part->append(input, world);
    }
    m_problem.clear();
    return {};
}

void FlightRecorder::failed(const Error& error)
{
    m_part.reset();
    m_nextTry = m_now + session::recorderRetryDelay;
    m_problem = "The flight recorder cannot write: " + error.text();
}

} // namespace lightcone::real::cluster
