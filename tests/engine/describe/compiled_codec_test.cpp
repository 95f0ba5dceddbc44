#include "engine/core/dice.h"
#include "engine/describe/compiled_codec.h"
#include "tests/engine/describe/samples.h"

#include <gtest/gtest.h>

namespace lightcone::describe::samples {
namespace {

/// Has the same bytes as Everything, but uses the compiled codec.
struct Quick
{
    Everything everything;
};
BOOST_DESCRIBE_STRUCT(Quick, (), (everything))

constexpr bool hasCompiledCodec(Tag<Quick>)
{
    return true;
}

void expectLikeTheTables(const Bytes& bytes)
{
    ByteReader byTables(bytes);
    ByteReader compiled(bytes);
    const auto expected = decode<Everything>(byTables);
    const auto found = decode<Quick>(compiled);
    ASSERT_EQ(compiled.ok(), byTables.ok());
    ASSERT_EQ(compiled.position(), byTables.position());
    if (byTables.ok()) {
        ASSERT_EQ(toBytes(found.everything), toBytes(expected));
        ASSERT_EQ(toBytes(found), toBytes(expected));
    }
}

TEST(CompiledCodec, IsUsedOnlyByTypesThatAskForIt)
{
    EXPECT_NE(layoutOf<Quick>().encode, nullptr);
    EXPECT_NE(layoutOf<Quick>().decode, nullptr);
    EXPECT_EQ(layoutOf<Everything>().encode, nullptr);
}

TEST(CompiledCodec, WritesTextsOfEveryLengthLikeTheTables)
{
    Quick quick{filled()};
    for (std::size_t length = 0; length < 1100; ++length) {
        quick.everything.text.assign(length, 'x');
        const auto bytes = toBytes(quick);
        ASSERT_EQ(bytes, toBytes(quick.everything));
        ASSERT_EQ(fromBytes<Quick>(bytes).value().everything.text, quick.everything.text);
    }
}

TEST(CompiledCodec, ReplacesWhatTheObjectHeld)
{
    Quick quick{filled()};
    const auto empty = toBytes(Everything{});
    EXPECT_FALSE(decodeWhole(empty, quick));
    EXPECT_EQ(toBytes(quick), empty);
}

TEST(CompiledCodec, ReadsDamagedBytesLikeTheTables)
{
    const auto bytes = toBytes(filled());
    for (std::size_t length = 0; length <= bytes.size(); ++length) {
        ASSERT_NO_FATAL_FAILURE(expectLikeTheTables(bytes.substr(0, length))) << length;
    }
    Dice dice(7);
    for (int round = 0; round < 20'000; ++round) {
        auto damaged = bytes;
        const auto at = dice.below(damaged.size());
        // Bytes of 0xFF make numbers that are too large.
        damaged.replace(at, 1,
                        Bytes(dice.chance(0.3) ? dice.below(11) : 0, '\xFF')
                            + static_cast<char>(dice.below(dice.chance(0.5) ? 4 : 256)));
        ASSERT_NO_FATAL_FAILURE(expectLikeTheTables(damaged)) << round;
    }
}

} // namespace
} // namespace lightcone::describe::samples
