#include "engine/real/cluster/storage/block_writer.h"

#include "engine/core/check.h"

#include <cstring>
#include <utility>

namespace lightcone::real::cluster {

BlockWriter::BlockWriter(std::unique_ptr<File> file)
    : m_file(std::move(file))
{
    m_file->bypassCache();
}

Result<void> BlockWriter::writeAt(std::uint64_t position, BytesView bytes)
{
    check(position == m_end, "a write that continues the last one");
    // Limits the memory for the aligned copy of a large write.
    constexpr std::size_t maxBytes = std::size_t{1} << 20;
    while (!bytes.empty()) {
        const auto piece = bytes.substr(0, maxBytes - m_end % blockBytes);
        if (const auto written = append(piece); !written) {
            return written.error();
        }
        bytes.remove_prefix(piece.size());
    }
    return {};
}

Result<void> BlockWriter::append(BytesView bytes)
{
    const std::size_t repeated = m_end % blockBytes;
    const auto used = repeated + bytes.size();
    const auto blocks = (used + blockBytes - 1) / blockBytes;
    if (m_blocks.size() < blocks) {
        m_blocks.resize(blocks);
    }
    auto* const buffer = reinterpret_cast<char*>(m_blocks.data());
    std::memcpy(buffer + repeated, bytes.data(), bytes.size());
    std::memset(buffer + used, 0, blocks * blockBytes - used);
    const auto written = m_file->writeAt(m_end - repeated, {buffer, blocks * blockBytes});
    if (!written) {
        return written.error();
    }
    m_end += bytes.size();
    if (blocks > 1) {
        m_blocks.front() = m_blocks[blocks - 1];
    }
    return {};
}

} // namespace lightcone::real::cluster
