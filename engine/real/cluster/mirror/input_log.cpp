#include "engine/real/cluster/mirror/input_log.h"

#include "engine/core/check.h"
#include "engine/describe/described.h"

#include <algorithm>
#include <cstdio>
#include <utility>

namespace lightcone::real::cluster::mirror {

namespace {

/// How many full blocks stay in memory. Users mostly look at recent events.
constexpr std::size_t blocksInMemory = 16;

} // namespace

struct InputLog::File
{
    struct Closer
    {
        void operator()(std::FILE* file) const { std::fclose(file); }
    };
    std::unique_ptr<std::FILE, Closer> stream{std::tmpfile()};
    std::mutex mutex;
    long end = 0;
};

InputLog::InputLog()
    : m_file(std::make_shared<File>())
{
}

std::shared_ptr<InputLog> InputLog::fork(std::uint64_t count) const
{
    auto log = std::make_shared<InputLog>();
    log->m_file = m_file;
    {
        const std::lock_guard lock(m_mutex);
        log->m_blocks.assign(m_blocks.begin(),
                             std::ranges::upper_bound(m_blocks, count, {}, &Block::end));
    }
    for (const auto& block : log->m_blocks) {
        log->m_count = block.end;
        log->m_sealed += block.bytes ? block.size : 0;
    }
    if (log->m_count < count) {
        forEach(log->m_count, [&](const Input& input) {
            log->append(input);
            return log->m_count < count;
        });
    }
    return log;
}

void InputLog::append(const Input& input)
{
    const std::lock_guard lock(m_mutex);
    if (const auto bytes = stateBytesIn(input); bytes > blockBytes) {
        m_open.reserve(m_open.size() + bytes + blockBytes);
    }
    ByteWriter writer(m_open);
    describe::encode(input, writer);
    if (++m_count % blockSize == 0 || m_open.size() > blockBytes) {
        seal();
    }
}

std::uint64_t InputLog::size() const
{
    const std::lock_guard lock(m_mutex);
    return m_count;
}

void InputLog::seal()
{
    Block block;
    block.end = m_count;
    block.size = m_open.size();
    block.bytes = std::make_shared<const Bytes>(std::exchange(m_open, {}));
    m_sealed += block.size;
    m_blocks.push_back(std::move(block));
    if (m_blocks.back().size > 2 * blockBytes) {
        moveToFile(m_blocks.back());
    }
    if (m_blocks.size() > blocksInMemory) {
        moveToFile(m_blocks[m_blocks.size() - 1 - blocksInMemory]);
    }
}

void InputLog::moveToFile(Block& old)
{
    const std::lock_guard lock(m_file->mutex);
    auto* file = m_file->stream.get();
    if (file == nullptr || !old.bytes) {
        return;
    }
    const bool written = std::fseek(file, m_file->end, SEEK_SET) == 0
        && std::fwrite(old.bytes->data(), 1, old.size, file) == old.size && std::fflush(file) == 0;
    if (written) { // otherwise the disk is full and the block stays in memory
        old.offset = m_file->end;
        m_file->end += static_cast<long>(old.size);
        old.bytes.reset();
        m_sealed -= old.size;
    }
}

std::shared_ptr<const Bytes> InputLog::load(const Block& block) const
{
    if (block.bytes) {
        return block.bytes;
    }
    Bytes bytes(block.size, '\0');
    const std::lock_guard lock(m_file->mutex);
    auto* file = m_file->stream.get();
    const bool read = std::fseek(file, block.offset, SEEK_SET) == 0
        && std::fread(bytes.data(), 1, bytes.size(), file) == bytes.size();
    check(read, "a part of the run that was put into a file of our own");
    return std::make_shared<const Bytes>(std::move(bytes));
}

void InputLog::forEach(std::uint64_t from, const std::function<bool(const Input&)>& visit) const
{
    for (bool isLast = false; !isLast;) {
        std::shared_ptr<const Bytes> bytes;
        std::uint64_t number = 0;
        {
            const std::lock_guard lock(m_mutex);
            const auto block = std::ranges::upper_bound(m_blocks, from, {}, &Block::end);
            isLast = block == m_blocks.end();
            number = block == m_blocks.begin() ? 0 : std::prev(block)->end;
            bytes = isLast ? std::make_shared<const Bytes>(m_open) : load(*block);
        }
        for (ByteReader reader(*bytes); !reader.atEnd(); ++number) {
            const auto input = describe::decode<Input>(reader);
            check(reader.ok(), "what was written here can be read here");
            if (number >= from && !visit(input)) {
                return;
            }
        }
        from = number;
    }
}

std::size_t InputLog::memory() const
{
    const std::lock_guard lock(m_mutex);
    return m_open.size() + m_sealed;
}

} // namespace lightcone::real::cluster::mirror
