#pragma once

#include "engine/real/cluster/storage/filesystem.h"
#include "engine/real/cluster/storage/log_format.h"

#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::test {

/// Wraps the real file system so that tests control the log's syncs. While the gate is shut, syncs
/// block. The gate also counts the syncs, and can make them fail.
class Gate final : public real::cluster::Filesystem
{
public:
    /// The disk size from which availableBytes() is computed; 0 if unknown.
    std::atomic<std::uint64_t> capacity = 0;

    /// While this is true, availableBytes() blocks, and with it new segments and checkpoints.
    std::atomic<bool> holdsMaintenance = false;

    std::optional<std::uint64_t> availableBytes(const std::string& directory) override
    {
        holdsMaintenance.wait(true);
        std::uint64_t left = capacity;
        if (left == 0) {
            return std::nullopt;
        }
        for (const auto& file : std::filesystem::directory_iterator(directory)) {
            std::error_code gone;
            const std::uint64_t bytes = file.file_size(gone);
            left -= gone ? 0 : std::min(left, bytes);
        }
        return left;
    }

    /// Returns the number of the newest durable record, according to the witness file in this
    /// directory.
    std::uint64_t witnessed(const std::string& directory)
    {
        return real::cluster::decodeWitness(
                   read(directory + "/" + real::cluster::witnessName).value())
            .value()
            .durable;
    }

    void shut()
    {
        set([this] { m_shut = true; });
    }
    void open()
    {
        set([this] { m_shut = false; });
    }
    void failSyncs()
    {
        set([this] { m_fails = true; });
    }
    int logSyncs()
    {
        const std::lock_guard guard(m_mutex);
        return m_syncs;
    }

    Result<void> makeDirectory(const std::string& path) override
    {
        return m_real.makeDirectory(path);
    }
    Result<std::unique_ptr<real::cluster::DirectoryLock>> lock(const std::string& path) override
    {
        return m_real.lock(path);
    }
    Result<std::vector<std::string>> list(const std::string& path) override
    {
        return m_real.list(path);
    }
    Result<std::unique_ptr<real::cluster::File>> create(const std::string& path) override
    {
        return m_real.create(path);
    }
    Result<std::unique_ptr<real::cluster::File>> open(const std::string& path) override
    {
        auto file = m_real.open(path);
        if (!file) {
            return file.error();
        }
        return std::unique_ptr<real::cluster::File>(
            std::make_unique<GatedFile>(*this, std::move(*file)));
    }
    Result<Bytes> read(const std::string& path) override { return m_real.read(path); }
    Result<std::uint64_t> size(const std::string& path) override { return m_real.size(path); }
    Result<void> rename(const std::string& from, const std::string& to) override
    {
        return m_real.rename(from, to);
    }
    Result<void> remove(const std::string& path) override { return m_real.remove(path); }
    Result<void> syncDirectory(const std::string& path) override
    {
        return m_real.syncDirectory(path);
    }

private:
    class GatedFile final : public real::cluster::File
    {
    public:
        GatedFile(Gate& gate, std::unique_ptr<real::cluster::File> file)
            : m_gate(&gate)
            , m_file(std::move(file))
        {
        }
        Result<void> writeAt(std::uint64_t position, BytesView bytes) override
        {
            return m_file->writeAt(position, bytes);
        }
        Result<void> sync() override { return m_gate->pass() ? m_file->sync() : fail("refused"); }
        void bypassCache() override { m_file->bypassCache(); }

    private:
        Gate* m_gate;
        std::unique_ptr<real::cluster::File> m_file;
    };

    template <class Change>
    void set(Change change)
    {
        {
            const std::lock_guard guard(m_mutex);
            change();
        }
        m_changed.notify_all();
    }

    bool pass()
    {
        std::unique_lock lock(m_mutex);
        ++m_syncs;
        m_changed.wait(lock, [this] { return !m_shut; });
        return !m_fails;
    }

    real::cluster::Filesystem& m_real = real::cluster::posixFilesystem();
    std::mutex m_mutex;
    std::condition_variable m_changed;
    bool m_shut = false;
    bool m_fails = false;
    int m_syncs = 0;
};

} // namespace lightcone::test
