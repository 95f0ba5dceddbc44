#include "engine/describe/text.h"
#include "engine/real/systems/etcd/protobuf.h"
#include "engine/real/systems/etcd/rafthttp.h"
#include "engine/real/systems/etcd/raftpb.h"
#include "engine/real/systems/http/http_framer.h"

#include <gmock/gmock.h>

#include <fmt/format.h>

namespace lightcone::real::systems::etcd {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

template <class... Fields>
Bytes proto(const std::pair<int, Fields>&... fields)
{
    Bytes out;
    (writeProto(out, static_cast<std::uint64_t>(fields.first), fields.second), ...);
    return out;
}
std::pair<int, std::uint64_t> at(int tag, std::uint64_t number)
{
    return {tag, number};
}
std::pair<int, Bytes> in(int tag, Bytes bytes)
{
    return {tag, std::move(bytes)};
}

Bytes eightBytes(std::uint64_t number)
{
    Bytes out;
    for (unsigned i = 8; i-- > 0;) {
        out.push_back(static_cast<char>(number >> (8 * i)));
    }
    return out;
}
Bytes sized(const Bytes& bytes)
{
    return eightBytes(bytes.size()) + bytes;
}

Bytes putEntry(Term term, Index index, const std::string& value)
{
    return proto(at(2, term), at(3, index), in(4, proto(in(4, proto(in(1, "x"), in(2, value))))));
}
Bytes longAppend(Term term, Index before, const Bytes& entry)
{
    return '\2'
        + sized(proto(at(1, 3), at(2, 0xA), at(3, 0xB), at(4, term), at(5, term), at(6, before),
                      in(7, entry)));
}
Bytes shortAppend(const Bytes& entry, Index commit)
{
    return '\1' + eightBytes(1) + sized(entry) + eightBytes(commit);
}
Bytes voteRequest()
{
    return proto(at(1, 5), at(2, 0xA), at(3, 0xB), at(4, 3), at(5, 2), at(6, 8));
}

Bytes streamRequest(std::string_view kind)
{
    return fmt::format("GET /raft/stream/{}/a HTTP/1.1\r\nX-Server-From: a\r\nx-raft-to: b\r\n\r\n",
                       kind);
}
const Bytes streamAnswer = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n";

/// What a decoder makes of one direction.
struct Passed
{
    std::vector<std::string> messages{};
    Bytes out{};
    std::size_t unknown = 0;
    bool reset = false;
};

/// `lost`: the number of the message that is lost, from 1.
Passed pass(Decoder& decoder, StreamDirection direction, BytesView bytes, std::size_t piece = 1,
            std::size_t lost = 0)
{
    std::vector<Frame> frames;
    for (; !bytes.empty(); bytes.remove_prefix(std::min(piece, bytes.size()))) {
        decoder.read(direction, bytes.substr(0, piece), frames);
    }
    Passed passed;
    for (auto& frame : frames) {
        if (frame.message) {
            passed.messages.push_back(describe::toText(frame.message->describe()));
        }
        passed.unknown += frame.understood ? 0 : frame.bytes.size();
        const bool loses = frame.message && passed.messages.size() == lost;
        const auto out = decoder.write(direction, std::move(frame), loses);
        passed.reset = passed.reset || !out;
        passed.out += out.value_or("");
    }
    return passed;
}

Passed passAnswer(std::string_view kind, const Bytes& answer, std::size_t piece = 1,
                  std::size_t lost = 0)
{
    const auto decoder = rafthttpDecoder();
    EXPECT_EQ(pass(*decoder, StreamDirection::FromDialler, streamRequest(kind)).out,
              streamRequest(kind));
    return pass(*decoder, StreamDirection::ToDialler, answer, piece, lost);
}

Bytes bodyOf(BytesView answer)
{
    Bytes body;
    HttpFramer().read(answer, [&body](HttpFramer::Part part, BytesView bytes) {
        EXPECT_NE(part, HttpFramer::Part::Unknown);
        body += part == HttpFramer::Part::Data ? bytes : "";
    });
    return body;
}

std::string commandText(const Bytes& request, std::uint64_t type = 0)
{
    return describe::brief(describe::toValue(entryOf(proto(at(1, type), in(4, request))).command));
}

TEST(EtcdDecoder, ReadsAStreamHoweverItIsCut)
{
    const auto body = sized(voteRequest()) + sized(proto(at(1, 8), at(2, 0), at(3, 0)))
        + sized(proto(at(1, 8), at(2, 0xA), at(3, 0xB), at(4, 3), at(8, 7), in(12, "read")));
    for (std::size_t cut = 1; cut < body.size(); ++cut) {
        const auto answer =
            streamAnswer + chunkOf(body.substr(0, cut)) + chunkOf(body.substr(cut)) + "0\r\n\r\n";
        const auto passed = passAnswer("message", answer, cut);
        ASSERT_THAT(passed.messages,
                    ElementsAre("RequestVote{term 3, lastLogIndex 8, lastLogTerm 2, not transfer}",
                                "Heartbeat{term 3, leaderCommit 7, confirmsRead}"));
        ASSERT_EQ(bodyOf(passed.out), body);
        ASSERT_TRUE(passed.out.ends_with("\r\n0\r\n\r\n"));
        ASSERT_EQ(passed.unknown, 0U);
    }
}

TEST(EtcdDecoder, SpellsOutTheAppendAfterALostOne)
{
    const auto body = longAppend(2, 4, putEntry(2, 5, "a")) + shortAppend(putEntry(2, 6, "b"), 5)
        + '\0' + shortAppend(putEntry(2, 7, "c"), 6) + shortAppend(putEntry(2, 8, "d"), 7);
    const auto whole = passAnswer("msgapp", streamAnswer + chunkOf(body));
    ASSERT_EQ(whole.messages.size(), 4U);
    EXPECT_EQ(whole.messages[2],
              "AppendEntries{term 2, prevLogIndex 6, prevLogTerm 2, entries [Entry{term 2, command "
              "Put{key x, value c}}], leaderCommit 6}");
    EXPECT_EQ(bodyOf(whole.out), body);
    for (std::size_t lost = 1; lost <= 4; ++lost) {
        // A second decoder stands for the receiver.
        const auto rest = passAnswer("msgapp", streamAnswer + chunkOf(body), 7, lost).out;
        auto expected = whole.messages;
        expected.erase(expected.begin() + static_cast<std::ptrdiff_t>(lost) - 1);
        EXPECT_EQ(passAnswer("msgapp", rest).messages, expected) << lost;
    }
    const auto after = bodyOf(passAnswer("msgapp", streamAnswer + chunkOf(body), 7, 1).out);
    const auto spelled =
        readRaftPb(BytesView(after).substr(9, static_cast<std::uint8_t>(after[8])));
    ASSERT_TRUE(spelled);
    EXPECT_EQ(std::pair(spelled->from, spelled->to), (std::pair<Index, Index>(0xB, 0xA)));
    EXPECT_TRUE(after.ends_with(shortAppend(putEntry(2, 8, "d"), 7))) << "the ends agree again";
}

TEST(EtcdDecoder, ReadsPostedMessagesAndSnapshots)
{
    const auto post = fmt::format("POST /raft HTTP/1.1\r\nContent-Length: {}\r\n\r\n{}",
                                  voteRequest().size(), voteRequest());
    const auto snapshot =
        sized(proto(at(1, 7), at(4, 4), in(9, proto(in(2, proto(at(2, 5609), at(3, 2)))))));
    const auto requests = "GET /raft/probing HTTP/1.1\r\n\r\n" + post
        + "POST /raft/snapshot HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n"
        + chunkOf(snapshot.substr(0, 11)) + chunkOf(snapshot.substr(11) + "data") + chunkOf("base")
        + "0\r\n\r\n" + post;
    for (const std::size_t piece : {1U, 13U, 1000U}) {
        const auto passed = pass(*rafthttpDecoder(), StreamDirection::FromDialler, requests, piece);
        ASSERT_EQ(passed.messages.size(), 3U);
        EXPECT_EQ(passed.messages[1], "InstallSnapshot{term 4, lastIndex 5609, lastTerm 2}");
        EXPECT_EQ(passed.out, requests);
        EXPECT_EQ(passed.unknown, 0U);
    }
    EXPECT_TRUE(pass(*rafthttpDecoder(), StreamDirection::FromDialler, post, 1, 1).reset);
}

TEST(EtcdDecoder, PassesAndCountsWhatItDoesNotUnderstand)
{
    for (const Bytes& bytes :
         {Bytes("\x16\x03\x01 a hello of TLS"), Bytes("PRI * HTTP/2.0\r\n\r\nSM"),
          Bytes("POST /raft HTTP/1.1\r\nContent-Length: -1\r\n\r\nmore"),
          Bytes("POST /raft HTTP/1.1\r\nContent-Length: 2\r\n\r\n\xff\xff"),
          Bytes("POST /raft HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\nmore"),
          Bytes(HttpFramer::longestHead + 1, 'A')}) {
        const auto passed = pass(*rafthttpDecoder(), StreamDirection::FromDialler, bytes, 5);
        EXPECT_EQ(passed.out, bytes);
        EXPECT_EQ(passed.unknown, bytes.size());
        EXPECT_THAT(passed.messages, IsEmpty());
    }
    const auto good = longAppend(2, 4, putEntry(2, 5, "a"));
    for (const Bytes& bad :
         {Bytes("\x07 what"), '\2' + eightBytes(~0ULL) + "x", '\1' + eightBytes(~0ULL) + "x",
          '\1' + eightBytes(1) + eightBytes(~0ULL - 7), '\2' + sized("\xff")}) {
        const auto answer = streamAnswer + chunkOf(good + bad + good);
        const auto passed = passAnswer("msgapp", answer);
        EXPECT_EQ(passed.messages.size(), 1U);
        EXPECT_EQ(bodyOf(passed.out), good + bad + good);
        EXPECT_EQ(passed.unknown, bad.size() + good.size());
        EXPECT_TRUE(passAnswer("msgapp", answer, 1, 1).reset) << "the receiver would misread it";
    }
}

TEST(EtcdDecoder, PassesARefusedStreamAsItIs)
{
    const Bytes answer = "HTTP/1.1 404 Not Found\r\nContent-Length: 4\r\n\r\ngone";
    const auto passed = passAnswer("message", answer);
    EXPECT_EQ(passed.out, answer);
    EXPECT_EQ(passed.unknown, 0U);
}

TEST(EtcdDecoder, ShowsEntriesAsTheirCommands)
{
    const auto header = proto(in(100, proto(at(1, 77))));
    const auto put = in(2, proto(in(2, proto(in(1, "x"), in(2, "2")))));
    EXPECT_EQ(commandText(header + proto(in(4, proto(in(1, "x"), in(2, "1"))))), "put x=1");
    EXPECT_EQ(commandText(proto(in(5, proto(in(1, "x"))))), "delete x");
    EXPECT_EQ(
        entryOf(
            proto(in(4, proto(in(6, proto(in(1, proto(at(2, 3), in(3, "x"), in(7, "1"))), put))))))
            .command,
        Command(kv::Cas{"x", "1", "2"}));
    EXPECT_EQ(
        entryOf(proto(in(4, proto(in(6, proto(in(1, proto(in(3, "x"), at(4, 0))), put)))))).command,
        Command(kv::Cas{"x", {}, "2"}));
    const auto choreIn = [](const Bytes& request, std::uint64_t type = 0) {
        return std::get<Chore>(entryOf(proto(at(1, type), in(4, request))).command).what;
    };
    EXPECT_EQ(choreIn(proto(in(6, proto(in(1, proto(in(3, "y"))), put)))), "transaction");
    EXPECT_EQ(choreIn(proto(in(5, proto(in(1, "a"), in(2, "z"))))), "delete a range");
    EXPECT_EQ(choreIn(proto(at(1, 9), in(2, "PUT"), in(3, "/0/members/a/attributes"))), "hello");
    EXPECT_EQ(choreIn(proto(at(2, 1)), 1), "remove member");
    EXPECT_EQ(choreIn(header + proto(in(1012, proto(in(1, "root"), in(2, "secret"))))), "users");
    EXPECT_EQ(choreIn("\xff"), "unknown");
    EXPECT_EQ(entryOf(proto(at(2, 3))), (Entry{3, NoOp{}}));
    EXPECT_LT(commandText(proto(in(4, proto(in(1, "x"), in(2, Bytes(100'000, 'v')))))).size(),
              300U);
}

} // namespace
} // namespace lightcone::real::systems::etcd
