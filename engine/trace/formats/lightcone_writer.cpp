#include "engine/core/output_file.h"
#include "engine/trace/file_access.h"
#include "engine/trace/formats/about_block.h"
#include "engine/trace/formats/blocks.h"
#include "engine/trace/formats/event_block.h"
#include "engine/trace/formats/lane_block.h"
#include "engine/trace/formats/lightcone_file.h"
#include "engine/trace/formats/state_block.h"
#include "engine/trace/hash.h"
#include "engine/trace/losses.h"
#include "engine/trace/marks.h"

#include <algorithm>
#include <atomic>
#include <utility>

namespace lightcone::trace::formats {

namespace {

constexpr std::uint32_t eventsPerBlock = 16384;
constexpr std::size_t maxPayloadBytes = std::size_t{4} << 20;

std::atomic<const char*>& creatorOfProcess()
{
    static std::atomic<const char*> name{""};
    return name;
}

} // namespace

void setCreator(const char* name)
{
    creatorOfProcess() = name;
}

class LightconeWriter::Impl
{
public:
    Impl(std::ostream& out, const Trace& trace, const RunInfo& about)
        : m_out(&out)
        , m_trace(&trace)
        , m_events(trace, m_shapes)
        , m_states(trace, m_shapes)
    {
        const auto encoded = encodeAbout(about, m_shapes, creatorOfProcess().load());
        m_written = m_shapes.shapes().size();
        put(preamble());
        putBlock(BlockKind::About, {}, 0, encoded);
    }

    StateEncoder& states() { return m_states; }

    void advance(EventId last)
    {
        forEach(*m_trace, EventId(m_taken.value + 1), last, [this](EventId id, const Event& event) {
            m_events.add(id, event);
            m_hasher.add(event);
            m_taken = id;
            if (m_events.count() == eventsPerBlock
                || m_events.payloads().size() >= maxPayloadBytes) {
                flush();
            }
        });
    }

    void flush(EventId last)
    {
        advance(last);
        flush();
    }

    void checkpoint(EventId last)
    {
        flush(last);
        m_states.finish(last);
        putStates();
        // Write all lanes again if they have changed. A reader uses only the last Lanes block.
        if (const auto changes = m_trace->lanes().size();
            std::exchange(m_lanes, changes) != changes) {
            putBlock(BlockKind::Lanes, EventId(1), static_cast<std::uint32_t>(last.value),
                     encodeLanes(m_trace->lanes(), last));
        }
    }

    Result<void> finish(EventId last)
    {
        checkpoint(last);
        if (const auto notes = m_trace->annotations().encode(last); !notes.empty()) {
            putBlock(BlockKind::Annotations, {}, 0, notes);
        }
        if (const auto reasons = m_trace->reasons().encode(last); !reasons.empty()) {
            putBlock(BlockKind::Reasons, {}, 0, reasons);
        }
        m_trace->marks().encode(
            last, [this](BytesView marks) { putBlock(BlockKind::Marks, {}, 0, marks); });
        m_trace->marks().rules().encode(
            last, [this](BytesView marks) { putBlock(BlockKind::Rules, {}, 0, marks); });
        if (const auto losses = m_trace->losses().encode(last); !losses.empty()) {
            putBlock(BlockKind::Losses, {}, 0, losses);
        }
        putEnd();
        m_out->flush();
        return m_out->good() ? Result<void>() : fail("could not be written: is the disk full?");
    }

private:
    void put(BytesView bytes)
    {
        m_out->write(bytes.data(), static_cast<std::streamsize>(bytes.size()));
        m_offset += bytes.size();
    }

    void putBlock(BlockKind kind, EventId first, std::uint32_t count, BytesView raw)
    {
        ByteWriter index(m_index);
        index.byte(static_cast<std::uint8_t>(kind));
        index.varint(m_offset);
        index.varint(first.value);
        index.varint(count);
        ++m_blocks;
        put(makeBlock(kind, first, count, raw));
    }

    void putShapes()
    {
        if (m_shapes.shapes().size() != m_written) {
            m_written = m_shapes.shapes().size();
            putBlock(BlockKind::Shapes, {}, 0, m_shapes.encode());
        }
    }

    void flush()
    {
        putShapes();
        if (m_events.count() > 0) {
            const auto first = m_events.first();
            const auto count = m_events.count();
            // Payloads come first, so that a reader that finds events also has their payloads.
            if (!m_events.payloads().empty()) {
                putBlock(BlockKind::Payloads, first, count, m_events.payloads());
            }
            putBlock(BlockKind::Events, first, count, m_events.columns());
            m_events.clear();
        }
        putStates();
    }

    void putStates()
    {
        const auto segments = m_states.takeReady();
        if (segments.empty()) {
            return;
        }
        putShapes();
        for (const auto& segment : segments) {
            const auto count = segment.last.value - segment.first.value + 1;
            putBlock(segment.kind, segment.first, static_cast<std::uint32_t>(count), segment.raw);
        }
    }

    void putEnd()
    {
        Bytes raw;
        ByteWriter writer(raw);
        writer.varint(m_taken.value);
        writer.fixed64(m_hasher.value());
        writer.varint(m_blocks);
        writer.raw(m_index);
        const auto offset = m_offset;
        put(makeBlock(BlockKind::End, {}, 0, raw));
        Bytes trailer;
        ByteWriter tail(trailer);
        tail.fixed64(offset);
        tail.raw(endMagic);
        put(trailer);
    }

    std::ostream* m_out;
    const Trace* m_trace;
    describe::ShapeTable m_shapes;
    std::size_t m_written = 0; ///< how many types the file contains
    EventEncoder m_events;
    StateEncoder m_states;
    TraceHasher m_hasher;
    EventId m_taken{};
    /// The number of lane changes at the last Lanes block.
    std::uint64_t m_lanes = 0;
    std::uint64_t m_offset = 0;
    std::uint64_t m_blocks = 0;
    Bytes m_index;
};

LightconeWriter::LightconeWriter(std::ostream& out, const Trace& trace)
    : LightconeWriter(out, trace, trace.about())
{
}

LightconeWriter::LightconeWriter(std::ostream& out, const Trace& trace, const RunInfo& about)
    : m_impl(std::make_unique<Impl>(out, trace, about))
{
}

LightconeWriter::~LightconeWriter() = default;

StateRecorder& LightconeWriter::states()
{
    return m_impl->states();
}

void LightconeWriter::advance(EventId last)
{
    m_impl->advance(last);
}

void LightconeWriter::flush(EventId last)
{
    m_impl->flush(last);
}

void LightconeWriter::checkpoint(EventId last)
{
    m_impl->checkpoint(last);
}

Result<void> LightconeWriter::finish(EventId last)
{
    return m_impl->finish(last);
}

Result<void> saveLightcone(std::ostream& out, const Trace& trace, EventId last,
                           const SaveOptions& options)
{
    constexpr std::uint64_t slice = 65536;
    auto about = trace.about();
    about.scenario = options.scenario.value_or(about.scenario);
    LightconeWriter writer(out, trace, about);
    for (std::uint64_t first = 1; first <= last.value; first += slice) {
        if (options.progress.cancelled()) {
            return fail("saving was cancelled");
        }
        const EventId end(std::min(first + slice - 1, last.value));
        if (options.states != nullptr) {
            options.states->replayChanges(EventId(first), end, writer.states());
        }
        writer.advance(end);
        options.progress.report(static_cast<double>(end.value) / static_cast<double>(last.value));
    }
    return writer.finish(last);
}

Result<void> saveLightcone(const std::string& path, const Trace& trace, EventId last,
                           const SaveOptions& options)
{
    auto file = OutputFile::open(path, fileAccessOf(trace.about()));
    if (!file) {
        return file.error();
    }
    return file->finish(saveLightcone(file->stream(), trace, last, options));
}

} // namespace lightcone::trace::formats
