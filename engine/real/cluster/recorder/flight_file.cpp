#include "engine/real/cluster/recorder/flight_file.h"

#include "engine/describe/described.h"
#include "engine/real/cluster/recorder/flight_head.h"
#include "engine/real/cluster/recorder/transcriber.h"

namespace lightcone::real::cluster {

Result<FlightFile> FlightFile::create(Filesystem& files, const std::filesystem::path& path,
                                      const mirror::ClusterMirror& world, bool continues,
                                      std::uint64_t maxBacklog)
{
    auto file = files.create(path.string());
    if (!file) {
        return file.error();
    }
    FlightFile made;
    made.m_file = std::move(*file);
    made.m_transcriber = std::make_shared<Transcriber>(world.sharedPlan(), maxBacklog);
    const auto bytes = Bytes(flightMagic)
        + FlightHead::of(*world.plan().protocol, *world.plan().setup, continues).encode();
    if (world.last()) {
        made.append(world.partStartWithStates(), world);
        made.m_waitsWithStates = true;
    }
    auto written = made.write(bytes);
    written = written ? made.flush() : written;
    if (!written) {
        (void)files.remove(path.string());
        return written.error();
    }
    return made;
}

void FlightFile::append(const mirror::Input& input, const mirror::ClusterMirror& world)
{
    m_transcriber->add(input, world);
    const auto before = m_waiting.size();
    if (const auto bytes = mirror::stateBytesIn(input); bytes > mirror::InputLog::blockBytes) {
        m_waitsWithStates = true;
        m_waiting.reserve(before + bytes + bytes / 16);
    }
    ByteWriter writer(m_waiting);
    describe::encode(input, writer);
    m_unflushed += m_waiting.size() - before;
}

Result<void> FlightFile::writeInputs()
{
    if (m_waiting.empty()) {
        return {};
    }
    const auto inputs = std::exchange(m_waiting, {});
    const auto block = trace::formats::makeBlock(trace::formats::BlockKind::Events, {}, 0, inputs);
    (std::exchange(m_waitsWithStates, false) ? m_head : m_inputs) += block.size();
    return write(block);
}

Result<void> FlightFile::flush()
{
    m_unflushed = 0;
    const auto written = writeInputs();
    return written ? write(m_transcriber->flush()) : written;
}

Result<void> FlightFile::finish()
{
    const auto written = writeInputs();
    return written ? write(std::exchange(m_transcriber, {})->finish()) : written;
}

bool FlightFile::isFull() const
{
    return m_transcriber->isFull();
}

bool FlightFile::finishesSlowly() const
{
    return m_transcriber->mayLag();
}

Result<void> FlightFile::write(BytesView bytes)
{
    return bytes.empty() ? Result<void>()
                         : m_file->writeAt(std::exchange(m_size, m_size + bytes.size()), bytes);
}

} // namespace lightcone::real::cluster
