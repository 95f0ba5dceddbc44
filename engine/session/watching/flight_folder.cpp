#include "engine/session/watching/flight_folder.h"

#include "engine/session/watching/flight_recordings.h"
#include "engine/trace/time_of_day.h"

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <fcntl.h>
#include <fmt/format.h>
#include <functional>
#include <optional>
#include <sys/file.h>
#include <sys/stat.h>
#include <tuple>
#include <unistd.h>
#include <utility>

namespace lightcone::session {

namespace {

/// This file exists from the start of a recorder until its clean shutdown.
constexpr const char* unfinishedName = "unfinished";

/// Returns a name such as "demo_20260301T140509250000Z". The cluster's name is sanitized, because
/// it comes from another machine.
std::string flightFolderName(const std::string& cluster)
{
    const auto isOther = [](char c) {
        return (c < '0' || c > '9') && (c < 'a' || c > 'z') && (c < 'A' || c > 'Z');
    };
    auto name = cluster.substr(0, 64);
    std::ranges::replace_if(name, isOther, '-');
    auto time = trace::toIso(std::chrono::system_clock::now());
    std::erase_if(time, isOther);
    return name + "_" + time;
}

/// Returns the sorted names of the folder's entries; empty if the folder cannot be read.
std::vector<std::string> namesIn(const std::filesystem::path& folder)
{
    std::vector<std::string> names;
    std::error_code error;
    for (std::filesystem::directory_iterator entry(folder, error), end; !error && entry != end;
         entry.increment(error)) {
        names.push_back(entry->path().filename().string());
    }
    std::ranges::sort(names);
    return names;
}

Error flightRefusal(const char* verb, const std::filesystem::path& path, int reason)
{
    return fail(fmt::format("cannot {} {}: {}", verb, path.string(),
                            std::generic_category().message(reason)));
}

/// Creates the file if it is missing. Returns its descriptor.
Result<int> openOwnFile(const std::filesystem::path& path)
{
    const int descriptor = ::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, S_IRUSR | S_IWUSR);
    return descriptor == -1 ? Result<int>(flightRefusal("open", path, errno)) : descriptor;
}

/// Returns a descriptor that holds the lock until it is closed.
Result<int> lockFlightFolder(const std::filesystem::path& folder)
{
    auto descriptor = openOwnFile(folder / "lock");
    if (descriptor && ::flock(*descriptor, LOCK_EX | LOCK_NB) == -1) {
        const auto reason = errno;
        ::close(*descriptor);
        return flightRefusal("lock", folder, reason);
    }
    return descriptor;
}

/// Creates the folder and its missing parents, accessible only to the owner.
Result<void> makeOwnFolder(const std::filesystem::path& path)
{
    std::error_code error;
    if (std::filesystem::is_directory(path, error)) {
        return {};
    }
    if (const auto above = std::filesystem::absolute(path, error).parent_path(); above != path) {
        if (auto made = makeOwnFolder(above); !made) {
            return made;
        }
    }
    return ::mkdir(path.c_str(), S_IRWXU) == -1 ? flightRefusal("create the directory", path, errno)
                                                : Result<void>();
}

void addFlightEntries(const std::filesystem::path& folder,
                      std::vector<FlightRecordingFile>& entries)
{
    using Kind = FlightRecordingFile::Kind;
    const auto title = folder.filename().string();
    std::optional<std::size_t> lastPart;
    std::error_code error;
    for (const auto& name : namesIn(folder)) {
        const bool isPart = name.ends_with(".flight");
        const auto path = folder / name;
        const auto written = std::filesystem::last_write_time(path, error);
        const auto bytes = error ? 0 : std::filesystem::file_size(path, error);
        if (error || (!isPart && !name.ends_with(".lightcone"))) {
            continue;
        }
        lastPart = isPart ? entries.size() : lastPart;
        entries.push_back({path, isPart ? Kind::Part : Kind::Captured,
                           title.substr(0, title.find('_')),
                           std::chrono::time_point_cast<std::chrono::system_clock::duration>(
                               std::chrono::file_clock::to_sys(written)),
                           bytes});
    }
    if (lastPart && std::filesystem::exists(folder / unfinishedName, error)) {
        const auto lock = lockFlightFolder(folder);
        entries[*lastPart].kind = lock ? Kind::Interrupted : Kind::Growing;
        if (lock) {
            ::close(*lock);
        }
    }
}

} // namespace

std::vector<FlightRecordingFile> listFlightRecordings(const std::filesystem::path& folder)
{
    std::vector<FlightRecordingFile> entries;
    for (const auto& name : namesIn(folder)) {
        addFlightEntries(folder / name, entries);
    }
    std::ranges::sort(entries, std::greater(), [](const FlightRecordingFile& each) {
        return std::tie(each.written, each.path);
    });
    return entries;
}

void acknowledgeInterrupted(const FlightRecordingFile& entry)
{
    if (entry.kind == FlightRecordingFile::Kind::Interrupted) {
        ::unlink((entry.path.parent_path() / unfinishedName).c_str());
    }
}

Result<void> removeFlightRecording(const FlightRecordingFile& entry)
{
    if (entry.kind == FlightRecordingFile::Kind::Growing) {
        return Error{"a window is still recording into this file", entry.path.string()};
    }
    acknowledgeInterrupted(entry);
    auto removed = ::unlink(entry.path.c_str()) == -1 ? flightRefusal("remove", entry.path, errno)
                                                      : Result<void>();
    const auto folder = entry.path.parent_path();
    if (namesIn(folder) == std::vector<std::string>{"lock"}) {
        std::error_code ignored;
        std::filesystem::remove(folder / "lock", ignored);
        std::filesystem::remove(folder, ignored);
    }
    return removed;
}

std::string flightPartName(std::uint64_t number)
{
    return fmt::format("{:06}.flight", number);
}

FlightRecordingFolder::FlightRecordingFolder(WatchSettings settings, const std::string& cluster)
    : m_settings(std::move(settings))
{
    if (!m_settings.folder.empty()) {
        m_path = m_settings.folder / flightFolderName(cluster);
        // Exceeding the file size limit must cause a write error, and not kill the process.
        std::signal(SIGXFSZ, SIG_IGN);
    }
}

FlightRecordingFolder::~FlightRecordingFolder()
{
    if (m_lock != -1) {
        ::unlink((m_path / unfinishedName).c_str());
    }
    unlock();
}

void FlightRecordingFolder::unlock()
{
    if (m_lock != -1) {
        ::close(std::exchange(m_lock, -1));
    }
}

Result<void> FlightRecordingFolder::createAndLock()
{
    unlock();
    if (auto made = makeOwnFolder(m_path); !made) {
        return made;
    }
    const auto lock = lockFlightFolder(m_path);
    if (!lock) {
        return lock.error();
    }
    m_lock = *lock;
    const auto mark = openOwnFile(m_path / unfinishedName);
    if (!mark) {
        return mark.error();
    }
    ::close(*mark);
    return {};
}

void FlightRecordingFolder::removeOldest() const
{
    const auto now = std::chrono::system_clock::now();
    std::uint64_t bytes = 0;
    for (const auto& entry : listFlightRecordings(m_settings.folder)) {
        bytes += entry.kind == FlightRecordingFile::Kind::Captured ? 0 : entry.bytes;
        if (entry.kind == FlightRecordingFile::Kind::Part
            && (bytes > m_settings.maxBytes || entry.written < now - m_settings.maxAge)) {
            (void)removeFlightRecording(entry);
        }
    }
}

} // namespace lightcone::session
