#include "engine/real/support/process/process_tree.h"

#include "engine/real/support/process/process.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <csignal>
#include <cstddef>
#include <cstring>
#include <dirent.h>
#include <fcntl.h>
#include <span>
#include <sys/shm.h>
#include <unistd.h>

namespace lightcone::real::support::process {

namespace {

class ProcessIds
{
public:
    /// Adds the id. Returns false if the id is already present or the set is full.
    bool add(int id)
    {
        if (m_count == m_ids.size() || has(id)) {
            return false;
        }
        m_ids[m_count++] = id;
        return true;
    }
    [[nodiscard]] bool has(int id) const { return std::ranges::contains(all(), id); }
    [[nodiscard]] std::span<const int> all() const { return {m_ids.data(), m_count}; }

private:
    std::array<int, 4096> m_ids{};
    std::size_t m_count = 0;
};

/// Returns a closed descriptor if `folder` is closed, for example because its process has ended.
Descriptor openForReading(int folder, const char* name)
{
    return Descriptor(folder == -1 ? -1 : ::openat(folder, name, O_RDONLY | O_CLOEXEC));
}

/// Visits the entries of a folder whose names are numbers.
template <class Visit>
void forEachNumbered(const Descriptor& folder, Visit visit)
{
    std::array<char, 8192> bytes{};
    for (ssize_t got = 0; (got = ::getdents64(folder.number(), bytes.data(), bytes.size())) > 0;) {
        for (ssize_t at = 0; at < got;) {
            const char* name = bytes.data() + at + offsetof(dirent64, d_name);
            int number = 0;
            if (std::from_chars(name, name + std::strlen(name), number).ec == std::errc()) {
                visit(number, name);
            }
            decltype(dirent64::d_reclen) length = 0;
            std::memcpy(&length, bytes.data() + at + offsetof(dirent64, d_reclen), sizeof length);
            at += length;
        }
    }
}

/// Adds the sessions of the thread's children to `sessions`. Returns true if any session was new.
bool addSessionsOfChildren(const Descriptor& thread, ProcessIds& sessions)
{
    const auto list = openForReading(thread.number(), "children");
    std::array<char, 4096> bytes{};
    bool added = false;
    int child = 0;
    for (ssize_t got = 0; (got = ::read(list.number(), bytes.data(), bytes.size())) > 0;) {
        for (const char c : std::span(bytes.data(), static_cast<std::size_t>(got))) {
            if (c >= '0' && c <= '9') {
                child = child * 10 + (c - '0');
            } else if (child != 0) {
                const auto session = ::getsid(std::exchange(child, 0));
                added = (session > 0 && session != ::getsid(0) && sessions.add(session)) || added;
            }
        }
    }
    return added;
}

/// Scans /proc once, adding the processes of the known sessions and the sessions of their children.
/// Returns true if another scan may find more.
bool gatherFamily(ProcessIds& sessions, ProcessIds& members, bool stops)
{
    const auto processes = openForReading(AT_FDCWD, "/proc");
    bool more = false;
    forEachNumbered(processes, [&](int id, const char* name) {
        if (!sessions.has(::getsid(id))) {
            return;
        }
        if (members.add(id) && stops) {
            ::kill(id, SIGSTOP);
            more = true;
        }
        const auto threads =
            openForReading(openForReading(processes.number(), name).number(), "task");
        forEachNumbered(threads, [&](int threadId, const char* thread) {
            // Stop each thread. A signal to a process goes to only one thread, and the other
            // threads keep running until that thread handles it.
            if (stops) {
                ::tgkill(id, threadId, SIGSTOP);
            }
            more =
                addSessionsOfChildren(openForReading(threads.number(), thread), sessions) || more;
        });
    });
    return more;
}

/// Returns the processes in the leader's session and in the sessions of its descendants. If `stops`
/// is true, each process is stopped when it is found, so that it cannot fork during the search.
ProcessIds findFamily(int leader, bool stops)
{
    ProcessIds sessions;
    ProcessIds members;
    sessions.add(leader);
    while (gatherFamily(sessions, members, stops)) { }
    return members;
}

void signalMembers(int leader, const ProcessIds& members, int signal)
{
    for (const auto id : members.all()) {
        if (::getpgid(id) != leader) {
            ::kill(id, signal);
        }
    }
    ::kill(-leader, signal); // signalling the process group works even without /proc
}

} // namespace

void signalProcessTree(int leader, int signal)
{
    signalMembers(leader, findFamily(leader, signal == SIGKILL || signal == SIGSTOP), signal);
}

void killProcessTree(int leader, std::time_t since)
{
    const auto members = findFamily(leader, true);
    signalMembers(leader, members, SIGKILL);
    shm_info table{};
    const int highest = ::shmctl(0, SHM_INFO, reinterpret_cast<shmid_ds*>(&table));
    for (int index = 0; index <= highest; ++index) {
        shmid_ds segment{};
        const int id = ::shmctl(index, SHM_STAT_ANY, &segment);
        if (id >= 0 && segment.shm_ctime >= since
            && (segment.shm_cpid == leader || members.has(segment.shm_cpid))) {
            ::shmctl(id, IPC_RMID, nullptr);
        }
    }
}

std::vector<int> stopProcessTree(int leader)
{
    const auto members = findFamily(leader, true);
    signalMembers(leader, members, SIGSTOP);
    return {members.all().begin(), members.all().end()};
}

std::vector<int> processTreeOf(int leader)
{
    const auto members = findFamily(leader, false);
    return {members.all().begin(), members.all().end()};
}

} // namespace lightcone::real::support::process
