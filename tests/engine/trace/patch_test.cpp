#include "engine/core/dice.h"
#include "engine/describe/described.h"
#include "engine/trace/formats/blocks.h"
#include "engine/trace/formats/patch.h"
#include "engine/trace/formats/value_skipper.h"
#include "engine/trace/formats/xxh64.h"

#include <gtest/gtest.h>

#include <map>

namespace lightcone::trace::formats {
namespace {

Bytes patched(BytesView before, BytesView patch)
{
    ByteReader reader(patch);
    PatchedBytes after(before);
    after.apply(reader);
    EXPECT_TRUE(reader.ok());
    EXPECT_TRUE(reader.atEnd());
    return Bytes(after.view());
}

Bytes noise(Dice& dice, std::size_t size)
{
    Bytes bytes(size, '\0');
    for (auto& each : bytes) {
        each = static_cast<char>(dice.below(256));
    }
    return bytes;
}

TEST(Patch, ProducesTheNewValue)
{
    Dice dice(1);
    for (int i = 0; i < 3000; ++i) {
        const auto before = noise(dice, dice.below(600));
        auto after = before;
        for (auto edits = dice.below(5); edits > 0; --edits) {
            const auto place = dice.below(after.size() + 1);
            after.replace(place, dice.below(40), noise(dice, dice.below(300)));
        }
        Bytes patch;
        makePatch(before, after, patch);
        ASSERT_EQ(patched(before, patch), after);
    }
}

TEST(Patch, IsSmallWhereSmallThingsChange)
{
    Dice dice(2);
    const auto log = noise(dice, 20000);
    const auto costs = [](const Bytes& before, const Bytes& after) {
        Bytes patch;
        makePatch(before, after, patch);
        EXPECT_EQ(patched(before, patch), after);
        return patch.size();
    };
    EXPECT_LE(costs(log, log), 8U);
    // The usual change of a node: a number at the front changes and an entry is added at the end.
    EXPECT_LE(costs("\x05 head" + log + "tail", "\x06 head" + log + "ten bytes." + "tail"), 40U);
    // A list's length takes one more byte, its first half is gone, or an element in the middle.
    EXPECT_LE(costs("\x7F" + log, "\x80\x01" + log), 20U);
    EXPECT_LE(costs(log, log.substr(9000)), 16U);
    EXPECT_LE(costs(log, log.substr(0, 9000) + log.substr(9100)), 24U);
    EXPECT_LE(
        costs(log, log.substr(0, 5000) + "xyz" + log.substr(5003, 4000) + "uvw" + log.substr(9003)),
        40U);
}

TEST(Patch, LeavesTheLongestRangeInPlace)
{
    Dice dice(5);
    auto log = noise(dice, 100'000);
    PatchedBytes bytes(log);
    std::size_t written = 0;
    for (int i = 0; i < 1000; ++i) {
        log += noise(dice, 10);
        const auto after = noise(dice, dice.below(8)) + log;
        Bytes patch;
        makePatch(bytes.view(), after, patch);
        ByteReader reader(patch);
        written += bytes.apply(reader);
        ASSERT_TRUE(bytes.view() == after);
    }
    EXPECT_LT(written, 2 * log.size());
}

TEST(Patch, ChangesManyBytesAtAnyPlace)
{
    Dice dice(7);
    const auto stock = noise(dice, 600'000);
    auto expected = stock;
    PatchedBytes bytes(expected);
    Bytes scratch;
    for (int i = 0; i < 1000; ++i) {
        const std::size_t maximum = i % 10 == 0 ? 200'000 : 3000;
        const auto from = i % 7 == 0 ? expected.size() : dice.below(expected.size() + 1);
        const auto rest = std::min<std::size_t>(from + dice.below(maximum), expected.size());
        const auto fresh = stock.substr(dice.below(400'000), dice.below(maximum));
        Bytes patch;
        makePatch(
            bytes,
            std::vector<describe::Piece>{{{}, 0, from}, {fresh, rest, expected.size() - rest}},
            patch);
        ByteReader reader(patch);
        bytes.apply(reader);
        expected.replace(from, rest - from, fresh);
        ASSERT_TRUE(bytes.read(scratch) == expected) << i;
        ASSERT_TRUE(bytes.read(scratch, from, maximum) == expected.substr(from, maximum)) << i;
    }
    EXPECT_TRUE(bytes.read(scratch).data() == scratch.data()) << "they have become a rope";
    EXPECT_TRUE(bytes.view() == expected);
}

TEST(Patch, ASkipperFindsTheEndAfterEachOne)
{
    Dice dice(8);
    std::map<std::uint64_t, std::vector<std::string>> lists;
    PatchedBytes bytes;
    ValueSkipper skipper;
    for (int i = 0; i < 600; ++i) {
        auto& list = lists[dice.below(3)];
        const auto place = list.begin() + static_cast<std::ptrdiff_t>(dice.below(list.size() + 1));
        if (i % 25 == 0) {
            list.erase(place, list.end());
        } else {
            list.insert(place, dice.below(30), noise(dice, dice.below(i % 3 == 0 ? 2000 : 4)));
        }
        const auto encoded = describe::toBytes(lists);
        Bytes patch;
        makePatch(bytes, std::vector<describe::Piece>{{encoded + "rest"}}, patch);
        ByteReader reader(patch);
        bytes.apply(reader);
        skipper.applyPatch(bytes.pieces());
        ASSERT_EQ(skipper.endOf(*describe::shapeOf<decltype(lists)>(), bytes, 0), encoded.size())
            << i;
    }
}

TEST(Patch, PiecesOfATailMakeThatTail)
{
    Dice dice(6);
    for (int i = 0; i < 2000; ++i) {
        const auto before = noise(dice, 100 + dice.below(300));
        auto after = before;
        for (auto edits = dice.below(4); edits > 0; --edits) {
            after.replace(dice.below(after.size()), dice.below(9), noise(dice, dice.below(9)));
        }
        Bytes patch;
        makePatch(before, after, patch);
        PatchedBytes bytes(before);
        ByteReader reader(patch);
        bytes.apply(reader);
        const auto oldBegin = dice.below(60);
        const auto newBegin = dice.below(60);
        std::vector<describe::Piece> tail;
        Bytes fresh;
        tailOf(bytes, oldBegin, newBegin, fresh, tail);
        Bytes ofTail;
        makePatch(PatchedBytes(before.substr(oldBegin)), tail, ofTail);
        ASSERT_EQ(patched(before.substr(oldBegin), ofTail), after.substr(newBegin));
    }
}

TEST(Patch, RejectsOverflow)
{
    Dice dice(3);
    const auto before = noise(dice, 300);
    auto after = before;
    after.replace(40, 20, noise(dice, 90));
    Bytes patch;
    makePatch(before, after, patch);
    for (int i = 0; i < 5000; ++i) {
        auto wrong = patch;
        wrong[dice.below(wrong.size())] = static_cast<char>(dice.below(256));
        wrong.resize(dice.below(wrong.size()) + 1);
        ByteReader reader(wrong);
        PatchedBytes result(before);
        result.apply(reader);
        ASSERT_LE(result.view().size(), before.size() + wrong.size());
    }
    ByteReader empty(BytesView{});
    PatchedBytes(before).apply(empty);
    EXPECT_FALSE(empty.ok());
}

// The check values of the specification's reference implementation.
TEST(Xxh64, GivesThePublishedValues)
{
    EXPECT_EQ(xxh64(""), 0xEF46DB3751D8E999U);
    EXPECT_EQ(xxh64("a"), 0xD24EC4F1A98C6E5BU);
    EXPECT_EQ(xxh64("abc"), 0x44BC2CF5AD770999U);
    EXPECT_EQ(xxh64("Nobody inspects the spammish repetition"), 0xFBCEA83C8A378BF1U);
}

TEST(Blocks, UnpackToTheOriginal)
{
    Dice dice(4);
    for (const std::size_t size : {0, 1, 511, 512, 5000, 300000}) {
        for (const auto& raw : {noise(dice, size), Bytes(size, 'x')}) {
            const auto bytes = makeBlock(BlockKind::Events, EventId(7), 9, raw);
            const auto header = readHeader(bytes);
            ASSERT_TRUE(header);
            EXPECT_EQ(header->storedSize, bytes.size() - blockHeaderSize);
            EXPECT_EQ(header->rawSize, size);
            EXPECT_EQ(header->first, EventId(7));
            EXPECT_EQ(header->last(), EventId(15));
            EXPECT_LE(size, maxExpansion * (header->storedSize + 1));
            EXPECT_EQ(unpack({*header, 0, BytesView(bytes).substr(blockHeaderSize)}), raw);
        }
    }
}

TEST(Blocks, WithAWrongSizeAreNotUnpacked)
{
    const auto bytes = makeBlock(BlockKind::Events, EventId(1), 1, Bytes(100000, 'x'));
    auto header = *readHeader(bytes);
    const auto stored = BytesView(bytes).substr(blockHeaderSize);
    EXPECT_TRUE(unpack({header, 0, stored}));
    header.rawSize = 1U << 31;
    EXPECT_FALSE(unpack({header, 0, stored}));
    header.rawSize = 99999;
    EXPECT_FALSE(unpack({header, 0, stored}));
    header.packing = static_cast<Compression>(2);
    EXPECT_FALSE(unpack({header, 0, stored}));
}

} // namespace
} // namespace lightcone::trace::formats
