#include "engine/real/systems/etcd/rafthttp.h"

#include "engine/real/systems/etcd/raftpb.h"
#include "engine/real/systems/etcd/wire_message.h"
#include "engine/real/systems/http/http_framer.h"

#include <atomic>
#include <charconv>
#include <utility>

namespace lightcone::real::systems::etcd {
namespace {

using Part = HttpFramer::Part;
using Frames = std::vector<Frame>;

constexpr std::size_t lengthSize = 8;

std::uint64_t bigEndianAt(BytesView bytes, std::size_t at)
{
    std::uint64_t number = 0;
    for (const char byte : bytes.substr(at, lengthSize)) {
        number = number << 8U | static_cast<unsigned char>(byte);
    }
    return number;
}

Bytes withLength(BytesView bytes)
{
    Bytes out;
    for (auto i = lengthSize; i-- > 0;) {
        out.push_back(static_cast<char>(bytes.size() >> (8 * i)));
    }
    return out.append(bytes);
}

std::uint64_t memberIdIn(BytesView head, std::string_view header)
{
    const auto text = headerIn(head, header);
    std::uint64_t id = 0;
    std::from_chars(text.data(), text.data() + text.size(), id, 16);
    return id;
}

void addPlain(Frames& frames, BytesView bytes, bool understood = true)
{
    if (!bytes.empty()) {
        frames.push_back({Bytes(bytes), nullptr, understood});
    }
}

/// The term and index that both ends of a "msgapp" stream track. The stream's short form of
/// AppendEntries omits them.
struct AppendPosition
{
    Term term = 0;
    Index index = 0;
    friend bool operator==(const AppendPosition&, const AppendPosition&) = default;
};

/// Decoder data attached to each frame of a stream. The bytes of such a frame exclude the HTTP
/// chunk framing.
struct StreamMemo
{
    std::optional<AppendPosition> needs{}; ///< the position that a short AppendEntries assumes
    std::optional<AppendPosition> leaves{};
};

/// Decodes the response body of GET /raft/stream/…, which carries the messages of the member that
/// accepted the connection.
class RaftStream
{
public:
    RaftStream(BytesView requestHead, bool ofAppends)
        : m_from(memberIdIn(requestHead, "x-raft-to"))
        , m_to(memberIdIn(requestHead, "x-server-from"))
        , m_ofAppends(ofAppends)
    {
        static std::atomic<std::uint64_t> streams{0};
        m_number = ++streams;
    }

    void read(BytesView bytes, Frames& frames)
    {
        m_bytes += bytes;
        BytesView rest = m_bytes;
        while (!m_lost) {
            const auto size = sizeOfNext(rest);
            if (!m_lost && size > rest.size()) {
                break;
            }
            m_lost = m_lost || !take(rest.substr(0, size), frames);
            rest.remove_prefix(m_lost ? 0 : size);
            m_scan = {};
        }
        m_bytes.erase(0, m_bytes.size() - rest.size());
        if (m_lost) {
            flush(frames);
        }
    }

    /// Emits the remaining bytes as one frame that is marked as not understood.
    void flush(Frames& frames)
    {
        if (!m_bytes.empty()) {
            frames.push_back(
                {std::exchange(m_bytes, {}), nullptr, false, StreamMemo{m_position, {}}});
        }
    }

    /// Converts a short AppendEntries to the long form, and updates the receiver's position. After
    /// a long form, etcd continues from the index stated in the last entry instead of counting
    /// entries.
    [[nodiscard]] Bytes spelledOut(BytesView frame, AppendPosition place,
                                   AppendPosition& receiver) const
    {
        const auto message = readShort(frame, place);
        receiver = {place.term, message.lastIndex()};
        return '\2' + withLength(bytesOf(message));
    }

private:
    /// The progress of scanning a short AppendEntries, so that no entry is scanned again when more
    /// bytes arrive.
    struct Scan
    {
        std::size_t at = 1 + lengthSize;
        std::uint64_t entries = 0;
    };

    /// Returns the size of the next frame. The result exceeds bytes.size() if the frame is
    /// incomplete.
    std::size_t sizeOfNext(BytesView bytes)
    {
        const auto more = bytes.size() + 1;
        const std::size_t start = m_ofAppends ? 1 : 0;
        if (m_ofAppends && !bytes.empty() && bytes.front() != 1 && bytes.front() != 2) {
            m_lost = bytes.front() != 0;
            return 1;
        }
        if (bytes.size() < start + lengthSize) {
            return more;
        }
        const auto count = bigEndianAt(bytes, start);
        if (!m_ofAppends || bytes.front() == 2) {
            m_lost = count > longestMessage;
            return start + lengthSize + count;
        }
        m_lost = count > maxEntries;
        for (; !m_lost && m_scan.entries < count; ++m_scan.entries) {
            if (bytes.size() < m_scan.at + lengthSize) {
                return more;
            }
            const auto size = bigEndianAt(bytes, m_scan.at);
            m_lost = size > longestMessage || m_scan.at + size > longestMessage;
            m_scan.at += lengthSize + size;
        }
        return m_scan.at + lengthSize;
    }

    [[nodiscard]] RaftPb readShort(BytesView frame, AppendPosition place) const
    {
        RaftPb message{RaftPb::App, m_to, m_from, place.term, place.term, place.index};
        std::size_t at = 1 + lengthSize;
        for (auto left = bigEndianAt(frame, 1); left > 0; --left) {
            message.entries.push_back(frame.substr(at + lengthSize, bigEndianAt(frame, at)));
            at += lengthSize + message.entries.back().size();
        }
        message.commit = bigEndianAt(frame, at);
        return message;
    }

    /// Decodes one complete frame into `frames`. Returns false if the frame is not understood.
    bool take(BytesView bytes, Frames& frames)
    {
        StreamMemo memo;
        std::optional<RaftPb> message;
        if (!m_ofAppends) {
            message = readRaftPb(bytes.substr(lengthSize));
        } else if (bytes.front() == 0) {
            message = RaftPb{RaftPb::Beat};
        } else if (bytes.front() == 1) {
            message = readShort(bytes, m_position);
            memo.needs = m_position;
            m_position.index += message->entries.size();
            memo.leaves = m_position;
        } else if (message = readRaftPb(bytes.substr(1 + lengthSize)); message) {
            memo.leaves = m_position = {message->term, message->lastIndex()};
        }
        if (message) {
            frames.push_back(
                {Bytes(bytes),
                 message->isKeepAlive() ? nullptr : wireMessage(messageOf(*message), m_number),
                 true, memo});
        }
        return message.has_value();
    }

    std::uint64_t m_from;
    std::uint64_t m_to;
    bool m_ofAppends;
    std::uint64_t m_number = 0;
    Bytes m_bytes;
    Scan m_scan;
    AppendPosition m_position;
    bool m_lost = false; ///< true once decoding has failed; later bytes pass undecoded
};

class RafthttpDecoder final : public Decoder
{
public:
    void read(StreamDirection direction, BytesView bytes, Frames& frames) override
    {
        if (direction == StreamDirection::FromDialler) {
            m_requests.read(bytes, [&](Part part, BytesView it) { readRequest(part, it, frames); });
        } else {
            m_answers.read(bytes, [&](Part part, BytesView it) { readAnswer(part, it, frames); });
        }
    }

    std::optional<Bytes> write(StreamDirection, Frame frame, bool lost) override
    {
        const auto* memo = std::any_cast<StreamMemo>(&frame.memo);
        if (memo == nullptr) {
            // A message in an HTTP request can only be dropped by resetting the connection.
            // Otherwise the sender would keep waiting for the response.
            return lost && frame.message ? std::nullopt : std::optional(std::move(frame.bytes));
        }
        if (lost && frame.message) {
            return Bytes();
        }
        const bool fits = !memo->needs || *memo->needs == m_receiver;
        if (!fits && !frame.understood) {
            return std::nullopt;
        }
        m_receiver = memo->leaves.value_or(m_receiver);
        return chunkOf(fits ? frame.bytes
                            : m_stream->spelledOut(frame.bytes, *memo->needs, m_receiver));
    }

private:
    enum class Post : std::uint8_t { Other, Message, Snapshot, Unknown };

    void readRequest(Part part, BytesView bytes, Frames& frames)
    {
        if (part == Part::Head) {
            m_head = bytes;
            m_post = bytes.starts_with("POST /raft ")       ? Post::Message
                : bytes.starts_with("POST /raft/snapshot ") ? Post::Snapshot
                                                            : Post::Other;
        }
        if (m_post == Post::Other || m_post == Post::Unknown) {
            addPlain(frames, bytes, part != Part::Unknown && m_post == Post::Other);
            return;
        }
        m_posted += bytes;
        m_body += part == Part::Data ? bytes : BytesView();
        BytesView message = m_body;
        bool whole = part == Part::End && m_post == Post::Message;
        if (m_post == Post::Snapshot && m_body.size() >= lengthSize) {
            const auto size = bigEndianAt(m_body, 0);
            whole = size <= m_body.size() - lengthSize;
            message = message.substr(lengthSize, size);
        }
        if (whole || part == Part::End || part == Part::Unknown
            || m_posted.size() > longestMessage) {
            const auto read = whole ? readRaftPb(message) : std::nullopt;
            frames.push_back({std::exchange(m_posted, {}),
                              read ? wireMessage(messageOf(*read), 0) : nullptr, read.has_value()});
            m_post = read ? Post::Other : Post::Unknown;
            m_body = {};
        }
    }

    void readAnswer(Part part, BytesView bytes, Frames& frames)
    {
        if (m_streams && part == Part::Data) {
            m_stream->read(bytes, frames);
            return;
        }
        if (m_streams && part == Part::Framing) {
            return;
        }
        if (std::exchange(m_streams, false)) {
            m_stream->flush(frames);
        }
        addPlain(frames, bytes, part != Part::Unknown);
        const bool ofAppends = m_head.starts_with("GET /raft/stream/msgapp/");
        if (part == Part::Head && bytes.substr(8).starts_with(" 200") && m_answers.isChunked()
            && (ofAppends || m_head.starts_with("GET /raft/stream/message/"))) {
            m_stream.emplace(m_head, ofAppends);
            m_streams = true;
        }
    }

    HttpFramer m_requests;
    HttpFramer m_answers;
    Bytes m_head; ///< the head of the latest request
    Post m_post = Post::Other;
    Bytes m_posted; ///< buffers the request until its message is complete
    Bytes m_body;
    std::optional<RaftStream> m_stream;
    bool m_streams = false;
    /// The receiver's position, which differs from the sender's after a dropped message.
    AppendPosition m_receiver;
};

} // namespace

std::unique_ptr<Decoder> rafthttpDecoder()
{
    return std::make_unique<RafthttpDecoder>();
}

} // namespace lightcone::real::systems::etcd
