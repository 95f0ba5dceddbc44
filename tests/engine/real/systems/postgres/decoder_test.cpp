#include "engine/describe/text.h"
#include "engine/real/systems/postgres/decoder.h"
#include "engine/real/systems/postgres/statements.h"
#include "engine/real/systems/postgres/wal_reader.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::real::systems::postgres {
namespace {

using namespace std::string_literals;
using testing::ElementsAre;

Bytes littleEndian(std::uint64_t number, int size)
{
    Bytes bytes;
    for (int i = 0; i < size; ++i, number >>= 8U) {
        bytes += static_cast<char>(number);
    }
    return bytes;
}

Bytes networkOrder(std::uint64_t number, int size)
{
    const auto bytes = littleEndian(number, size);
    return {bytes.rbegin(), bytes.rend()};
}

Bytes packet(const std::string& type, const Bytes& body)
{
    return type + networkOrder(body.size() + 4, 4) + body;
}

Bytes errorPacket(const std::string& severity, const std::string& code)
{
    return packet("E", "V" + severity + "\0C"s + code + "\0Mopen sesame\0\0"s);
}

Bytes walRecord(int manager, int info, const Bytes& body)
{
    auto record = littleEndian(24 + body.size(), 16) + static_cast<char>(info)
        + static_cast<char>(manager) + Bytes(6, '\0') + body;
    record.resize((record.size() + 7) / 8 * 8);
    return record;
}

Bytes insertRecord(char key, char value, std::uint32_t relation = 16384)
{
    const auto tuple = "\2\0\0\0\x18\0\5"s + key + '\5' + value;
    return walRecord(10, 0,
                     "\0\x20"s + littleEndian(tuple.size(), 10) + littleEndian(relation, 8)
                         + "\xff\3" + tuple + "abc");
}

/// Lays the records on pages. They must be at most a page long.
Bytes walPages(const std::vector<Bytes>& records)
{
    Bytes wal;
    for (const auto& record : records) {
        const auto length = static_cast<unsigned char>(record[0]);
        for (std::size_t i = 0; i < record.size(); ++i) {
            if (wal.size() % 8192 == 0) {
                wal += littleEndian(i > 0 ? 0x10000 : 0, 8) + littleEndian(wal.size(), 8)
                    + littleEndian(i > 0 ? length - i : 0, 8);
            }
            wal += record[i];
        }
    }
    return wal;
}

class PostgresWire : public testing::Test
{
protected:
    /// Byte by byte. All must pass at once.
    void feed(StreamDirection direction, const Bytes& bytes)
    {
        for (const char& c : bytes) {
            std::vector<Frame> frames;
            decoder->read(direction, {&c, 1}, frames);
            ASSERT_EQ(frames.size(), 1U);
            ASSERT_EQ(frames[0].bytes, Bytes(1, c));
            unknown += frames[0].understood ? 0 : 1;
            if (frames[0].message) {
                messages.push_back(node::payloadAs<Message>(*frames[0].message));
                names.emplace_back(frames[0].message->name());
                text += describe::toText(frames[0].message->describe());
            }
        }
    }

    void logIn()
    {
        feed(StreamDirection::FromDialler,
             packet("", networkOrder(196608, 4) + "user\0sesame\0\0"s));
        feed(StreamDirection::FromDialler, packet("p", "open sesame"));
        feed(StreamDirection::ToDialler, packet("Z", "I"));
        ASSERT_THAT(std::exchange(names, {}), ElementsAre("Login", "Ready"));
    }

    void exchange(const std::string& sql, const Bytes& answer)
    {
        feed(StreamDirection::FromDialler, packet("Q", sql + '\0'));
        feed(StreamDirection::ToDialler, answer + packet("Z", "I"));
    }

    std::unique_ptr<Decoder> decoder = wireDecoder();
    std::vector<Message> messages;
    std::vector<std::string> names;
    std::string text;
    int unknown = 0;
};

TEST_F(PostgresWire, OnlyTheTagOfPrepareIsAYes)
{
    logIn();
    exchange(sqlOf(Prepare{7}), packet("C", "PREPARE TRANSACTION\0"s));
    exchange(sqlOf(Prepare{8}), packet("C", "ROLLBACK\0"s));
    exchange(sqlOf(Prepare{9}), errorPacket("ERROR", "23514"));
    EXPECT_THAT(names, ElementsAre("Prepare", "VoteYes", "Prepare", "VoteNo", "Prepare", "VoteNo"));
    EXPECT_EQ(std::get<VoteNo>(messages.back()).reason, "too little money");
}

TEST_F(PostgresWire, ATransactionThatIsGoneHasNoOutcome)
{
    logIn();
    exchange(sqlOf(Work{7, {{"a", -10}, {"c", 10}}}), {});
    EXPECT_THAT(std::get<Work>(messages[2]).changes,
                ElementsAre(testing::Pair("a", -10), testing::Pair("c", 10)));
    exchange(sqlOf(Commit{7}), {});
    EXPECT_EQ(std::get<Confirm>(messages.back()).outcome, Outcome::Committed);
    exchange(sqlOf(Commit{7}), errorPacket("ERROR", "42704"));
    EXPECT_EQ(std::get<Confirm>(messages.back()).outcome, std::nullopt);
    exchange(sqlOf(Abort{7}, true), errorPacket("ERROR", "55000"));
    EXPECT_EQ(names.back(), "Refused");
}

TEST_F(PostgresWire, KeepsNoSecret)
{
    logIn();
    exchange("ALTER ROLE x PASSWORD 'sesame'", errorPacket("ERROR", "42501"));
    feed(StreamDirection::ToDialler, errorPacket("FATAL", "57P01"));
    EXPECT_THAT(names, ElementsAre("Query", "Refused", "Refused"));
    EXPECT_THAT(text, testing::Not(testing::HasSubstr("sesame")));
}

TEST_F(PostgresWire, PassesEncryptedBytesUnread)
{
    feed(StreamDirection::FromDialler, packet("", networkOrder(80877104, 4)));
    feed(StreamDirection::ToDialler, "N");
    feed(StreamDirection::FromDialler, packet("", networkOrder(80877103, 4)));
    EXPECT_EQ(unknown, 0);
    feed(StreamDirection::ToDialler, "S");
    feed(StreamDirection::FromDialler, "\x16\3\1");
    EXPECT_EQ(unknown, 4);
    EXPECT_THAT(names, testing::IsEmpty());
}

TEST_F(PostgresWire, AnAcknowledgementIsNewsOnlyAfterACommit)
{
    logIn();
    feed(StreamDirection::FromDialler, packet("Q", "START_REPLICATION 1/A00000 TIMELINE 3\0"s));
    EXPECT_EQ(std::get<AskStream>(messages.back()).offset, 0x100A00000U);
    EXPECT_EQ(std::get<AskStream>(messages.back()).epoch, 3U);
    const auto wal = walPages({insertRecord('x', '1'), walRecord(1, 0, {})});
    feed(StreamDirection::ToDialler, packet("d", "w" + Bytes(24, '\0') + wal));
    const auto ship = std::get<Ship>(messages.back());
    EXPECT_THAT(ship.entries, ElementsAre(Entry(kv::Put{"x", "1"})));
    EXPECT_EQ(ship.commits, 1U);
    for (const bool news : {true, false}) {
        const auto end = networkOrder(wal.size(), 8);
        feed(StreamDirection::FromDialler,
             packet("d", fmt::format("r{0}{0}{1}", end, Bytes(17, '\0'))));
        EXPECT_EQ(std::get<Ack>(messages.back()).flushed, ship.offset);
        EXPECT_EQ(std::get<Ack>(messages.back()).news, news);
    }
}

TEST(PostgresWal, FindsRecordsAcrossPagesAndPieces)
{
    const auto wal = walPages(std::vector(300, insertRecord('x', '1')));
    for (const std::size_t size : {1U, 7U, 50U}) {
        WalReader reader;
        std::size_t entries = 0;
        for (std::size_t at = 0; at < wal.size(); at += size) {
            entries += reader.read(at, BytesView(wal).substr(at, size)).entries.size();
        }
        EXPECT_EQ(entries, 300U) << size;
    }
    // Each has 64 bytes: the first page holds 127 and the beginning of another.
    EXPECT_EQ(WalReader().read(100, BytesView(wal).substr(100)).records, 300U - 128U);
}

TEST(PostgresWal, ShowsNoRowOfTheCatalog)
{
    const auto ship = WalReader().read(0, walPages({insertRecord('x', '1', 1260)}));
    EXPECT_EQ(ship.records, 1U);
    EXPECT_THAT(ship.entries, testing::IsEmpty());
}

} // namespace
} // namespace lightcone::real::systems::postgres
