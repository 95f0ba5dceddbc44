#include "engine/real/cluster/recorder/flight_file.h"

#include "engine/describe/described.h"
#include "engine/real/cluster/mirror/mirrored_run.h"
#include "engine/real/cluster/mirror/replay_audit.h"
#include "engine/real/cluster/mirror/run_clock.h"
#include "engine/real/cluster/recorder/transcriber.h"
#include "engine/real/cluster/released.h"
#include "engine/real/cluster/source/live_plan.h"
#include "engine/session/native/memory_limit.h"
#include "engine/session/watching/flight_folder.h"
#include "engine/trace/formats/blocks.h"
#include "engine/trace/formats/lightcone_file.h"
#include "engine/trace/formats/xxh64.h"

#include <charconv>
#include <fmt/format.h>
#include <fstream>

namespace lightcone::real::cluster {

struct FlightHead
{
    std::uint64_t inputShape = 0; ///< the fingerprint of mirror::Input
    std::string protocol{};
    std::uint64_t shapes = 0; ///< announcedShapes()
    Bytes parameters{};
    bool continues = false;
};
BOOST_DESCRIBE_STRUCT(FlightHead, (), (inputShape, protocol, shapes, parameters, continues))

namespace {

namespace formats = trace::formats;

constexpr std::string_view flightMark("\x89LCFLT\r\n", 8);

/// The max number of events to replay. This is far more than a recorder writes into two parts.
constexpr std::uint64_t maxFlightEvents = 16'000'000;

/// The values of inputShape() in releases 0.2 to 0.5 and in release 0.6. Those releases lack only
/// the last variants of Input.
constexpr std::uint64_t releasedInputShapes[] = {0x17315EB394E69FD4ULL, 0xE66E0F191D47B25DULL};

std::uint64_t inputShape()
{
    return describe::fingerprint(*describe::shapeOf<mirror::Input>());
}

bool hasBelievableTimes(const mirror::Input& input)
{
    const auto fits = [](std::int64_t time) { return time == mirror::clampTimestamp(time); };
    const auto near = [&](Duration time) {
        return time != Duration::min() && fits(std::chrono::abs(time).count());
    };
    const auto* part = std::get_if<mirror::PartBegan>(&input.what);
    return near(input.at.time_since_epoch()) && fits(input.began.value_or(0))
        && near(input.offset.value_or(Duration{}))
        && (part == nullptr
            || std::ranges::all_of(part->members, near, &mirror::MemberImage::offset));
}

/// Returns true for a block of inputs. Such blocks are interleaved with those of a .lightcone file,
/// whose Events blocks always have a nonzero count.
bool holdsInputs(const formats::BlockHeader& header)
{
    return header.kind == formats::BlockKind::Events && header.count == 0;
}

class FlightReader
{
public:
    static Result<FlightReader> open(const std::filesystem::path& path)
    {
        // Check the magic bytes before reading the whole file, because an unrelated file may not
        // fit in memory.
        const Error isNone{"expected a flight recording header", path.string()};
        Bytes mark(flightMark.size(), '\0');
        if (std::ifstream in(path, std::ios::binary);
            in.read(mark.data(), static_cast<std::streamsize>(mark.size())) && mark != flightMark) {
            return isNone;
        }
        const auto size = posixFilesystem().size(path.string());
        if (size && *size > session::memoryLeft().value_or(*size)) {
            return Error{"the recording does not fit in memory", path.string()};
        }
        auto bytes = posixFilesystem().read(path.string());
        if (!bytes) {
            return bytes.error();
        }
        FlightReader reader;
        reader.m_bytes = std::move(*bytes);
        const auto block =
            reader.m_bytes.starts_with(flightMark) ? reader.nextBlock() : std::nullopt;
        const auto raw = block ? formats::unpack(*block) : std::nullopt;
        auto head = describe::fromBytes<FlightHead>(raw.value_or(Bytes()));
        if (!head) {
            return isNone;
        }
        reader.m_head = std::move(*head);
        reader.m_begin = reader.m_position;
        return reader;
    }

    [[nodiscard]] const FlightHead& head() const { return m_head; }
    [[nodiscard]] std::size_t position() const { return m_position; }

    [[nodiscard]] bool continues(const FlightReader& before) const
    {
        auto same = before.m_head;
        same.continues = true;
        return describe::toBytes(same) == describe::toBytes(m_head);
    }

    struct TranscribedPart
    {
        Bytes
            file{}; ///< the events and states as a .lightcone file; empty if there are only inputs
        EventId lastState{};
        bool hasLargeStates = false;
    };

    TranscribedPart transcript()
    {
        TranscribedPart found;
        m_position = m_begin;
        while (const auto block = nextBlock()) {
            const auto& header = block->header;
            if (!holdsInputs(header)) {
                found.file.append(found.file.empty() ? formats::preamble() : Bytes())
                    .append(m_bytes, block->offset, m_position - block->offset);
            }
            found.lastState = header.holdsStates() ? header.last() : found.lastState;
            found.hasLargeStates |= header.kind == formats::BlockKind::MoreStates;
        }
        return found;
    }

    /// Passes each input to take() until take() returns false. Returns true if all inputs were
    /// read.
    bool forEachInput(const Progress& progress, const std::function<bool(mirror::Input&)>& take)
    {
        for (m_position = m_begin; m_position < m_bytes.size();) {
            const auto block = nextBlock();
            const auto raw = !block          ? std::nullopt
                : holdsInputs(block->header) ? formats::unpack(*block)
                                             : Bytes();
            if (!raw || progress.cancelled()) {
                return false;
            }
            for (ByteReader reader(*raw); !reader.atEnd();) {
                auto input = describe::decode<mirror::Input>(reader);
                if (!reader.ok() || !hasBelievableTimes(input) || !take(input)) {
                    return false;
                }
            }
            progress.report(static_cast<double>(m_position) / static_cast<double>(m_bytes.size()));
        }
        return true;
    }

private:
    std::optional<formats::Block> nextBlock()
    {
        const auto rest = BytesView(m_bytes).substr(m_position);
        const auto header = formats::readHeader(rest);
        if (!header) {
            return std::nullopt;
        }
        const auto stored = rest.substr(formats::blockHeaderSize, header->storedSize);
        if (stored.size() != header->storedSize || formats::xxh64(stored) != header->checksum) {
            return std::nullopt;
        }
        const auto end = m_position + formats::blockHeaderSize + stored.size();
        return formats::Block{*header, std::exchange(m_position, end), stored};
    }

    Bytes m_bytes;
    std::size_t m_begin = 0; ///< the offset of the first block after the head
    std::size_t m_position = flightMark.size();
    FlightHead m_head;
};

/// Replays the inputs of `part`, preceded by those of `before` if that is not null. Stops after
/// `maximum` inputs, if given.
session::Recording repeatFlight(const LivePlan& plan, FlightReader* before, FlightReader& part,
                                const Progress& progress, std::optional<std::uint64_t> maximum = {})
{
    mirror::MirroredRun mirrored(plan.plan);
    mirror::ReplayAudit audit;
    const auto take = [&](mirror::Input& input) {
        // Releases up to 0.5 stored late inputs in the order of arrival, so their times can go
        // back.
        input.at = std::max(input.at, mirrored.world().inputTime());
        if (mirrored.inputs() == maximum || mirrored.world().last().value > maxFlightEvents) {
            return false;
        }
        if (plan.exact || maximum) {
            mirrored.applyInput(input);
        } else {
            audit.applyInput(input, mirrored);
        }
        return !audit.firstDivergence();
    };
    if (before != nullptr) {
        // A part that was rebuilt for late inputs overlaps the end of the previous part. So replay
        // the previous part only up to this part's first input.
        auto begins = Instant::max();
        part.forEachInput({}, [&](const mirror::Input& first) {
            begins = first.at;
            return false;
        });
        if (!before->forEachInput({.cancelled = progress.cancelled},
                                  [&](auto& input) { return input.at > begins || take(input); })) {
            return repeatFlight(plan, nullptr, part, progress);
        }
    }
    const bool whole = part.forEachInput(progress, take);
    if (audit.firstDivergence()) {
        return repeatFlight(plan, before, part, progress, audit.firstDivergence());
    }
    session::Recording recording{mirrored.trace(),
                                 std::make_shared<mirror::MirroredStates>(mirrored.view())};
    if (mirrored.inputs() == maximum) {
        recording.damage = fmt::format("this build diverges from the recorded nodes after event "
                                       "{}; use release 0.2 to open the rest",
                                       mirrored.trace()->size());
    } else if (!whole) {
        recording.damage =
            fmt::format("the file cannot be read after byte {}, so the run ends with event {}",
                        part.position(), mirrored.trace()->size());
    }
    return recording;
}

Result<LivePlan> planOfFlight(const FlightHead& head)
{
    if (head.inputShape != inputShape()
        && !std::ranges::contains(releasedInputShapes, head.inputShape)) {
        return fail("the recording uses a different input format");
    }
    return livePlan(head.protocol, head.shapes, "as recorded", head.parameters);
}

std::filesystem::path partBefore(const std::filesystem::path& path)
{
    const auto name = path.filename().string();
    std::uint64_t number = 0;
    std::from_chars(name.data(), name.data() + name.size(), number);
    return path.parent_path() / session::flightPartName(number - 1);
}

} // namespace

Result<FlightFile> FlightFile::create(Filesystem& files, const std::filesystem::path& path,
                                      const mirror::ClusterMirror& world, bool continues,
                                      std::uint64_t maxBacklog)
{
    auto file = files.create(path.string());
    if (!file) {
        return file.error();
    }
    const auto& card = world.plan().protocol->card();
    const auto& parameters = world.plan().setup->parameters;
    FlightHead head{inputShape(), card.id, announcedShapes(card, parameters), {}, continues};
    head.parameters = encodeParameters(card, parameters);
    FlightFile made;
    made.m_file = std::move(*file);
    made.m_transcriber = std::make_shared<Transcriber>(world.sharedPlan(), maxBacklog);
    const auto bytes = Bytes(flightMark)
        + formats::makeBlock(formats::BlockKind::About, {}, 0, describe::toBytes(head));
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
    const auto block = formats::makeBlock(formats::BlockKind::Events, {}, 0, inputs);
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

Result<session::Recording> openFlight(const std::filesystem::path& path, const Progress& progress)
{
    auto part = FlightReader::open(path);
    if (!part) {
        return part.error();
    }
    const auto plan = planOfFlight(part->head());
    auto before = FlightReader::open(partBefore(path));
    const bool joins = before && part->continues(*before);
    const bool exact = plan && plan->exact;
    // Use the stored events and states, unless this build can replay the inputs exactly and either
    // joins two parts or would have to decode large states, which is slower than replaying.
    if (auto transcript = exact && joins ? FlightReader::TranscribedPart() : part->transcript();
        !transcript.file.empty() && !(exact && transcript.hasLargeStates)) {
        auto opened = formats::readLightcone(std::move(transcript.file), path.string(), progress);
        if (opened && !opened->damage && transcript.lastState.value < opened->trace->size()) {
            // The recorder of release 0.5 omitted states when it was 30 s behind.
            opened->damage = fmt::format("the recorder fell behind, so only the release that "
                                         "recorded it has the nodes' states after event {}",
                                         transcript.lastState.value);
        }
        // If the recorder did not stop cleanly, the file has inputs beyond its last event. Replay
        // the inputs instead if that is exact, or if there are no events.
        if (opened && !(opened->damage && (exact || opened->trace->size() == 0))) {
            return session::Recording{.trace = std::move(opened->trace),
                                      .states = std::move(opened->states),
                                      .damage = std::move(opened->damage)};
        }
    }
    if (!plan) {
        return Error{
            plan.error().message
                + ": open it with the release that recorded it, and save it as a .lightcone file",
            path.string()};
    }
    auto recording = repeatFlight(*plan, joins ? &*before : nullptr, *part, progress);
    if (progress.cancelled()) {
        return fail("cancelled");
    }
    return recording;
}

} // namespace lightcone::real::cluster
