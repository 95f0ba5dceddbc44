#include "engine/session/flight_file.h"

#include "engine/describe/described.h"
#include "engine/live/messages.h"
#include "engine/mirror/course.h"
#include "engine/mirror/run_clock.h"
#include "engine/session/live_plan.h"
#include "engine/trace/formats/blocks.h"
#include "engine/trace/formats/xxh64.h"

#include <charconv>
#include <fmt/format.h>

namespace lightcone::session {

struct FlightHead
{
    std::uint64_t inputShape = 0; ///< the fingerprint of mirror::Input
    std::string protocol{};
    std::uint64_t shapes = 0; ///< live::watchedShapes()
    Bytes parameters{};
    bool continues = false;
};
BOOST_DESCRIBE_STRUCT(FlightHead, (), (inputShape, protocol, shapes, parameters, continues))

namespace {

namespace formats = trace::formats;

constexpr std::string_view flightMark("\x89LCFLT\r\n", 8);

/// Far more than a recorder writes into two parts.
constexpr std::uint64_t mostFlightEvents = 16'000'000;

std::uint64_t inputShape()
{
    return describe::fingerprint(*describe::shapeOf<mirror::Input>());
}

bool hasBelievableTimes(const mirror::Input& input)
{
    const auto fits = [](std::int64_t time) { return time == mirror::believable(time); };
    const auto near = [&](Duration time) {
        return time != Duration::min() && fits(std::chrono::abs(time).count());
    };
    const auto* part = std::get_if<mirror::PartBegan>(&input.what);
    return near(input.at.time_since_epoch()) && fits(input.began.value_or(0))
        && near(input.offset.value_or(Duration{}))
        && (part == nullptr
            || std::ranges::all_of(part->members, near, &mirror::MemberImage::offset));
}

class FlightReader
{
public:
    static Result<FlightReader> open(const std::filesystem::path& path)
    {
        auto bytes = live::posixFilesystem().read(path.string());
        if (!bytes) {
            return bytes.error();
        }
        FlightReader reader;
        reader.m_bytes = std::move(*bytes);
        const auto block =
            reader.m_bytes.starts_with(flightMark) ? reader.nextBlock() : std::nullopt;
        auto head = describe::fromBytes<FlightHead>(block.value_or(Bytes()));
        if (!head) {
            return Error{"expected the beginning of a flight recording", path.string()};
        }
        reader.m_head = std::move(*head);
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

    /// Returns whether it came to the end of the file.
    bool repeat(mirror::Course& course, const Progress& progress)
    {
        while (m_position < m_bytes.size()) {
            const auto block = nextBlock();
            if (!block || progress.cancelled()) {
                return false;
            }
            for (ByteReader reader(*block); !reader.atEnd();) {
                const auto input = describe::decode<mirror::Input>(reader);
                if (!reader.ok() || !hasBelievableTimes(input)
                    || course.world().last().value > mostFlightEvents) {
                    return false;
                }
                course.take(input);
            }
            progress.report(static_cast<double>(m_position) / static_cast<double>(m_bytes.size()));
        }
        return true;
    }

private:
    std::optional<Bytes> nextBlock()
    {
        const auto rest = BytesView(m_bytes).substr(m_position);
        const auto header = formats::readHeader(rest);
        if (!header) {
            return std::nullopt;
        }
        const auto stored = rest.substr(formats::blockHeaderSize, header->stored);
        if (stored.size() != header->stored || formats::xxh64(stored) != header->check) {
            return std::nullopt;
        }
        m_position += formats::blockHeaderSize + stored.size();
        return formats::unpack({*header, 0, stored});
    }

    Bytes m_bytes;
    std::size_t m_position = flightMark.size();
    FlightHead m_head;
};

std::filesystem::path partBefore(const std::filesystem::path& path)
{
    const auto name = path.filename().string();
    std::uint64_t number = 0;
    std::from_chars(name.data(), name.data() + name.size(), number);
    return path.parent_path() / flightPartName(number - 1);
}

} // namespace

std::string flightPartName(std::uint64_t number)
{
    return fmt::format("{:06}.flight", number);
}

Result<FlightFile> FlightFile::create(live::Filesystem& files, const std::filesystem::path& path,
                                      const mirror::World& world, bool continues)
{
    auto file = files.create(path.string());
    if (!file) {
        return file.error();
    }
    const auto& card = world.plan().protocol->card();
    FlightHead head{inputShape(), card.id, live::watchedShapes(card), {}, continues};
    describe::encode(world.plan().setup->parameters, head.parameters);
    auto bytes = Bytes(flightMark)
        + formats::makeBlock(formats::BlockKind::About, {}, 0, describe::toBytes(head));
    if (world.last()) {
        bytes +=
            formats::makeBlock(formats::BlockKind::Events, {}, 0, describe::toBytes(world.image()));
    }
    if (const auto written = (*file)->writeAt(0, bytes); !written) {
        (void)files.remove(path.string());
        return written.error();
    }
    FlightFile made;
    made.m_file = std::move(*file);
    made.m_head = made.m_size = bytes.size();
    return made;
}

void FlightFile::append(const mirror::Input& input)
{
    ByteWriter writer(m_waiting);
    describe::encode(input, writer);
}

Result<void> FlightFile::flush()
{
    if (m_waiting.empty()) {
        return {};
    }
    const auto block =
        formats::makeBlock(formats::BlockKind::Events, {}, 0, std::exchange(m_waiting, {}));
    return m_file->writeAt(std::exchange(m_size, m_size + block.size()), block);
}

Result<Recording> openFlight(const std::filesystem::path& path, const Progress& progress)
{
    auto part = FlightReader::open(path);
    if (!part) {
        return part.error();
    }
    const auto& head = part->head();
    if (head.inputShape != inputShape()) {
        return Error{"another version of Lightcone wrote this flight recording: open it with that "
                     "version and save it as a .lightcone file",
                     path.string()};
    }
    const auto plan = livePlan(head.protocol, head.shapes, "as recorded", head.parameters);
    if (!plan) {
        return Error{plan.error().message, path.string()};
    }
    mirror::Course course(*plan);
    auto before = FlightReader::open(partBefore(path));
    if (before && part->continues(*before)
        && !before->repeat(course, {.cancelled = progress.cancelled})) {
        course = mirror::Course(*plan);
    }
    const bool whole = part->repeat(course, progress);
    if (progress.cancelled()) {
        return fail("cancelled");
    }
    Recording recording{course.trace(), std::make_shared<mirror::CourseStates>(course.view())};
    if (!whole) {
        recording.damage =
            fmt::format("the file cannot be read after byte {}, so the run ends with event {}",
                        part->position(), course.trace()->size());
    }
    return recording;
}

} // namespace lightcone::session
