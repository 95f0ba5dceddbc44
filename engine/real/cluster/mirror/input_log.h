#pragma once

#include "engine/core/bytes.h"
#include "engine/core/error.h"
#include "engine/real/cluster/mirror/input.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <vector>

namespace lightcone::real::cluster::mirror {

/// All inputs of a live run, in order. Older inputs are moved to an unnamed temporary file, so that
/// hours of watching do not fill the memory. If no such file is available, they stay in memory. One
/// thread appends; any thread may read.
class InputLog
{
public:
    InputLog();
    InputLog(const InputLog&) = delete;
    InputLog& operator=(const InputLog&) = delete;
    ~InputLog() = default;

    /// Returns a new log that begins with the first `count` inputs of this log. Both logs share the
    /// temporary file.
    [[nodiscard]] std::shared_ptr<InputLog> fork(std::uint64_t count) const;

    void append(const Input&);
    [[nodiscard]] std::uint64_t size() const;

    /// Visits the inputs from index `from`, until the visitor returns false or there are no more.
    void forEach(std::uint64_t from, const std::function<bool(const Input&)>& visit) const;

    /// Returns the number of bytes that are held in memory.
    [[nodiscard]] std::size_t memory() const;

    // A block is sealed at this many inputs or bytes. Readers decode a block from its beginning.
    static constexpr std::uint64_t blockSize = 256;
    static constexpr std::size_t blockBytes = std::size_t{1} << 20;

private:
    struct File;
    struct Block
    {
        std::shared_ptr<const Bytes> bytes{}; ///< nullptr if the block is in the file
        long offset = 0;
        std::size_t size = 0;
        std::uint64_t end = 0; ///< the index after the block's last input
    };

    [[nodiscard]] std::shared_ptr<const Bytes> load(const Block&) const;
    void seal();
    void moveToFile(Block&);

    mutable std::mutex m_mutex;
    std::vector<Block> m_blocks; ///< full blocks
    Bytes m_open;
    std::uint64_t m_count = 0;
    std::size_t m_sealed = 0; ///< bytes of full blocks in memory
    std::shared_ptr<File> m_file;
};

} // namespace lightcone::real::cluster::mirror
