#include "engine/real/cluster/recorder/transcriber.h"

#include "engine/describe/described.h"
#include "engine/real/cluster/state_size.h"
#include "engine/trace/formats/blocks.h"

#include <algorithm>
#include <utility>

namespace lightcone::real::cluster {

namespace {

constexpr std::size_t maxAwaitedStateBytes = std::size_t{2} << 20;

/// The cost of an input whose node's state is entirely shared with the previous state.
constexpr std::uint64_t minCostPerInput = std::uint64_t{64} << 10;

/// Estimates the cost of transcribing one input. After each step, the writer compares all parts of
/// the node's state that are not shared with the previous state.
std::uint64_t costPerInputOf(const mirror::ClusterMirror& world)
{
    std::uint64_t compared = 0;
    for (const auto& sight : world.sights()) {
        if (sight.node != nullptr) {
            compared = std::max<std::uint64_t>(
                compared, estimatedBytes(sight.node->object(), SizeMeasure::Copy));
        }
    }
    return minCostPerInput + compared;
}

} // namespace

Transcriber::Transcriber(const scenario::parser::PlanPtr& plan, std::uint64_t maxBacklog)
    : m_maxBacklog(maxBacklog)
    , m_transcript(plan)
    , m_writer(m_out, m_transcript.trace())
{
    const auto beginning = takeOutput();
    m_out << beginning.substr(trace::formats::preambleSize);
}

void Transcriber::add(const mirror::Input& input, const mirror::ClusterMirror& world)
{
    if (mirror::stateBytesIn(input) > maxAwaitedStateBytes) {
        if (const auto light = world.withoutStates(input)) {
            seal();
            append(*light, world);
            seal();
            m_waiting.back().lender = std::make_shared<const mirror::ClusterMirror>(world);
            return;
        }
    }
    append(input, world);
}

void Transcriber::append(const mirror::Input& input, const mirror::ClusterMirror& world)
{
    if (m_added.inputs.empty()) {
        m_added.costPerInput = costPerInputOf(world);
    }
    ByteWriter writer(m_added.inputs);
    describe::encode(input, writer);
    m_backlog += m_added.costPerInput;
}

void Transcriber::seal()
{
    if (!m_added.inputs.empty()) {
        m_waiting.push_back(std::exchange(m_added, {}));
    }
}

Bytes Transcriber::flush()
{
    seal();
    const bool wasFull = isFull();
    auto blocks = advance();
    // Wait until the backlog has room for many inputs. Otherwise each new input would fill the
    // backlog again and get a block of its own.
    while (wasFull && m_work.valid() && m_backlog > m_maxBacklog - m_maxBacklog / 64) {
        static_cast<void>(m_work.wait_for(std::chrono::milliseconds(1)));
        blocks += advance();
    }
    return blocks;
}

Bytes Transcriber::advance()
{
    if (m_work.valid()) {
        if (m_mayLag && m_work.wait_for(Duration{}) == std::future_status::timeout) {
            return {};
        }
        m_work.get();
    }
    auto blocks = takeOutput();
    if (!m_waiting.empty()) {
        constexpr std::size_t minForAThread = 4096;
        m_mayLag = hasLargeState() || std::ranges::any_of(m_waiting, [](const Batch& each) {
                       return each.lender || each.inputs.size() > maxAwaitedStateBytes;
                   });
        const bool isLittle = !m_mayLag && m_waiting.front().inputs.size() < minForAThread;
        m_work = std::async(isLittle ? std::launch::deferred : std::launch::async,
                            &Transcriber::transcribe, this, std::exchange(m_waiting, {}));
    }
    return blocks;
}

Bytes Transcriber::finish()
{
    seal();
    if (m_work.valid()) {
        m_work.get();
    }
    transcribe(std::exchange(m_waiting, {}));
    m_transcript.finish();
    (void)m_writer.finish(m_transcript.world().last());
    auto bytes = takeOutput();
    bytes.erase(bytes.size() - std::min(bytes.size(), trace::formats::trailerSize));
    return bytes;
}

void Transcriber::transcribe(std::vector<Batch> batches)
{
    const auto& world = m_transcript.world();
    for (auto& each : batches) {
        const auto batch = std::move(each);
        for (ByteReader reader(batch.inputs); reader.ok() && !reader.atEnd();) {
            m_transcript.applyInput(describe::decode<mirror::Input>(reader), m_writer.states(),
                                    batch.lender.get());
            m_backlog -= batch.costPerInput;
        }
        m_writer.flush(world.last());
    }
}

bool Transcriber::hasLargeState() const
{
    return m_transcript.world().largestState() > maxAwaitedStateBytes;
}

Bytes Transcriber::takeOutput()
{
    auto bytes = std::move(m_out).str();
    m_out = {};
    return bytes;
}

} // namespace lightcone::real::cluster
