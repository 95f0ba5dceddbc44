#include "app/cli/memory_guard.h"

#include "app/cli/verbs.h"
#include "app/common/allocation_watcher.h"
#include "app/common/passwords.h"
#include "engine/core/control_groups.h"
#include "engine/describe/printable.h"
#include "engine/session/native/resident_memory.h"
#include "engine/session/runner/running_line.h"

#include <algorithm>
#include <atomic>
#include <cinttypes>
#include <cstdio>
#include <cstdlib>
#include <mutex>
#include <new>
#include <sys/resource.h>
#include <system_error>
#include <unistd.h>
#include <utility>

namespace lightcone::cli {

namespace {

constexpr std::uint64_t mebibyte = 1 << 20;

/// The sentence is prepared, because nothing can be allocated when it is needed.
struct MemoryGuardState
{
    std::string verb;
    std::string file; ///< only for the main thread
    std::mutex mutex;
    std::string messagePrefix; ///< program, verb and file, under the mutex
    std::atomic<std::size_t> line = 0;
    std::atomic<bool> isScenario = false;
    std::atomic<bool> runsSeveral = false; ///< scenarios at once
    std::atomic<std::uint64_t> nextCheckBytes = 32 * mebibyte; ///< at this resident size
    std::terminate_handler usualEnd = nullptr;
};

MemoryGuardState guarded;

/// The limit at which allocations fail; 0 if there is none.
std::uint64_t allocationLimit()
{
    rlim_t minimum = RLIM_INFINITY;
    for (const auto kind : {RLIMIT_AS, RLIMIT_DATA}) {
        if (rlimit limit{}; ::getrlimit(kind, &limit) == 0) {
            minimum = std::min(minimum, limit.rlim_cur);
        }
    }
    return minimum == RLIM_INFINITY ? 0 : minimum;
}

/// No stack is unwound: that needs memory, and other threads are in the middle of their work.
/// Unfinished files have no name yet, and child processes end with this one.
[[noreturn]] void endAtLimit(std::uint64_t limit, const char* expected = "a run that fits")
{
    guarded.mutex.lock(); // a second thread waits here for the end
    std::fflush(stdout);
    std::fprintf(stderr, "%s%s", ::isatty(STDERR_FILENO) != 0 ? "\r\033[K" : "",
                 guarded.messagePrefix.c_str());
    if (const std::size_t line = guarded.line; line != 0) {
        std::fprintf(stderr, ":%zu", line);
    }
    std::fprintf(stderr, ": expected %s into the ", expected);
    if (limit != 0) {
        std::fprintf(stderr, "%" PRIu64 " MiB of ", limit / mebibyte);
    }
    std::fprintf(stderr, "memory that this process may use%s\n",
                 guarded.runsSeveral ? ", or fewer --threads" : "");
    std::_Exit(exitBadInput);
}

/// The readers of logs and recordings catch the exception, and have their own sentences.
void onFailedAllocation()
{
    if (guarded.isScenario) {
        endAtLimit(allocationLimit());
    }
    throw std::bad_alloc();
}

void onUncaughtException()
{
    try {
        if (const auto thrown = std::current_exception()) {
            std::rethrow_exception(thrown);
        }
    } catch (const std::exception& error) {
        endIfOutOfMemory(error);
    } catch (...) { // the usual handler names it
    }
    guarded.usualEnd();
}

/// Ends the run before the kernel does. The less memory is left, the more often it is read.
void checkResidentMemory(std::size_t requested)
{
    thread_local bool isLooking = false; // looking allocates
    if (!guarded.isScenario || std::exchange(isLooking, true)) {
        return;
    }
    const auto resident = numberAfter("/proc/self/status", "VmRSS:").value_or(0);
    const auto left = resident + requested >= guarded.nextCheckBytes ? session::residentMemoryLeft()
                                                                     : std::nullopt;
    if (left) {
        const auto reserve = 16 * mebibyte + resident / 128; // for code and page tables
        if (*left < reserve || *left - reserve < requested) {
            endAtLimit(resident + *left);
        }
        guarded.nextCheckBytes = resident + std::min(*left / 16, 64 * mebibyte);
    }
    isLooking = false;
}

/// The variations that searches and lessons make of a scenario have no file.
void noteRunningLine(const std::string& file, std::size_t line)
{
    if (!file.empty() && (line != guarded.line || file != guarded.file)) {
        if (file != guarded.file) {
            setGuardedInput(file);
        }
        guarded.line = line;
        guarded.isScenario = true;
    }
    // The system's allocator, which a build without mimalloc has, calls no watcher.
    if (static unsigned steps = 0; ++steps % 8192 == 0) {
        checkResidentMemory(0);
    }
}

} // namespace

void guardMemory(std::string_view verb)
{
    guarded.verb = verb;
    setGuardedInput({});
    std::set_new_handler(&onFailedAllocation);
    guarded.usualEnd = std::set_terminate(&onUncaughtException);
    allocationWatcher = &checkResidentMemory;
    session::setLineObserver(&noteRunningLine);
}

void setGuardedInput(const std::string& file)
{
    auto place = "lightcone-cli " + guarded.verb + (file.empty() ? "" : ": ")
        + describe::printableLine(withoutPassword(file));
    guarded.file = file;
    const std::lock_guard lock(guarded.mutex);
    guarded.messagePrefix.swap(place);
    guarded.line = 0;
    guarded.isScenario = file.ends_with(".scenario");
}

void setGuardedThreadCount(unsigned count)
{
    guarded.runsSeveral = count > 1;
}

void endIfOutOfMemory(const std::exception& error)
{
    if (dynamic_cast<const std::bad_alloc*>(&error) != nullptr) {
        endAtLimit(allocationLimit());
    }
    // So a thread fails whose stack finds no room.
    const auto* refusal = dynamic_cast<const std::system_error*>(&error);
    if (refusal != nullptr && refusal->code() == std::errc::resource_unavailable_try_again
        && allocationLimit() != 0) {
        endAtLimit(allocationLimit(), "a number of threads that fits");
    }
}

} // namespace lightcone::cli
