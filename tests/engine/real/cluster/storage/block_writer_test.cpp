#include "engine/core/dice.h"
#include "engine/real/cluster/storage/block_writer.h"
#include "tests/engine/real/cluster/loopback.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <memory>
#include <string>

namespace lightcone::real::cluster {
namespace {

/// A file in memory. It checks that each write is aligned as direct I/O requires.
class StrictFile final : public File
{
public:
    explicit StrictFile(Bytes& content)
        : m_content(&content)
    {
    }
    Result<void> writeAt(std::uint64_t position, BytesView bytes) override
    {
        EXPECT_TRUE(m_direct);
        EXPECT_EQ(position % blockBytes, 0U);
        EXPECT_EQ(bytes.size() % blockBytes, 0U);
        EXPECT_EQ(reinterpret_cast<std::uintptr_t>(bytes.data()) % blockBytes, 0U);
        m_content->resize(std::max<std::size_t>(m_content->size(), position + bytes.size()));
        m_content->replace(position, bytes.size(), bytes);
        return {};
    }
    Result<void> sync() override { return fail("the sync has reached the file"); }
    void bypassCache() override { m_direct = true; }

private:
    Bytes* m_content;
    bool m_direct = false;
};

Bytes lettersOf(std::size_t size, Dice& dice)
{
    Bytes letters(size, ' ');
    std::ranges::generate(letters, [&] { return static_cast<char>('a' + dice.below(26)); });
    return letters;
}

Bytes filledToABlock(Bytes bytes)
{
    bytes.resize((bytes.size() + File::blockBytes - 1) / File::blockBytes * File::blockBytes);
    return bytes;
}

TEST(BlockWriter, WritesOfAnySizeBecomeWholeBlocks)
{
    Dice dice(1);
    Bytes content;
    BlockWriter writer(std::make_unique<StrictFile>(content));
    Bytes expected;
    const auto write = [&](std::size_t size) {
        const auto letters = lettersOf(size, dice);
        ASSERT_TRUE(writer.writeAt(expected.size(), letters));
        expected += letters;
        ASSERT_TRUE(content == filledToABlock(expected)) << "after " << size << " bytes";
    };
    for (const std::size_t size : {0, 1, 4095, 4096, 8192, 100, 4096, 3996, 4097, 0}) {
        write(size);
    }
    for (int i = 0; i < 200; ++i) {
        write(dice.below(dice.chance(0.8) ? 300 : 10'000));
    }
    write(2'500'000);
    write(10);
    EXPECT_FALSE(writer.sync());
}

TEST(BlockWriter, ReadersOfARealFileSeeEachWrite)
{
    const testing::TemporaryDirectory directory;
    const auto path = (directory.path / "log").string();
    BlockWriter writer(posixFilesystem().create(path).value());
    Dice dice(2);
    Bytes expected;
    for (const std::size_t size : {10, 20, 5000, 30}) {
        const auto letters = lettersOf(size, dice);
        ASSERT_TRUE(writer.writeAt(expected.size(), letters));
        expected += letters;
        EXPECT_EQ(posixFilesystem().read(path).value(), filledToABlock(expected));
    }
    EXPECT_TRUE(writer.sync());
}

/// Direct I/O refuses unaligned writes. This stands in for a disk that needs larger blocks.
TEST(PosixFile, ARefusedDirectWriteUsesTheCache)
{
    const testing::TemporaryDirectory directory;
    const auto path = (directory.path / "log").string();
    const auto file = posixFilesystem().create(path).value();
    file->bypassCache();
    ASSERT_TRUE(file->writeAt(0, "abc"));
    ASSERT_TRUE(file->writeAt(3, "def"));
    EXPECT_EQ(posixFilesystem().read(path).value(), "abcdef");
}

} // namespace
} // namespace lightcone::real::cluster
