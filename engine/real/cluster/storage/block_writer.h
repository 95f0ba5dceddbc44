#pragma once

#include "engine/real/cluster/storage/filesystem.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

namespace lightcone::real::cluster {

/// Writes a file sequentially in whole blocks, so that the writes can bypass the page cache. Each
/// write rewrites the partial last block of the previous write, and pads its own last block with
/// zeros.
class BlockWriter final : public File
{
public:
    explicit BlockWriter(std::unique_ptr<File> file);

    /// The position must be the end of the last write, or 0 for the first. No write may follow a
    /// failed one.
    Result<void> writeAt(std::uint64_t position, BytesView bytes) override;

    Result<void> sync() override { return m_file->sync(); }

private:
    struct alignas(blockBytes) Block
    {
        std::array<char, blockBytes> bytes;
    };

    Result<void> append(BytesView bytes);

    std::unique_ptr<File> m_file;
    std::vector<Block> m_blocks; ///< the first block holds the partial block at the file's end
    std::uint64_t m_end = 0;
};

} // namespace lightcone::real::cluster
