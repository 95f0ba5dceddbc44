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

/// The parts of the out-of-memory message. They are prepared in advance, because nothing can be
/// allocated when the message is printed.
struct MemoryGuardState
{
    std::string verb;
    std::string file; ///< used only by the main thread
    std::mutex mutex;
    std::string messagePrefix; ///< the program, subcommand and file; guarded by `mutex`
    std::atomic<std::size_t> line = 0;
    std::atomic<bool> isScenario = false;
    std::atomic<bool> runsSeveral = false; ///< true if several scenarios run in parallel
    /// The resident size at which the free memory is checked next.
    std::atomic<std::uint64_t> nextCheckBytes = 32 * mebibyte;
    std::terminate_handler usualEnd = nullptr;
};

MemoryGuardState guarded;

/// Returns the resource limit above which allocations fail, or 0 if there is no limit.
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

/// Prints the out-of-memory message and exits. Does not unwind the stack, because unwinding needs
/// memory and other threads are still running. No cleanup is needed: unfinished output files have
/// no name yet, and child processes end with this process.
[[noreturn]] void endAtLimit(std::uint64_t limit, const char* expected = "a run that fits")
{
    guarded.mutex.lock(); // Never unlocked: a second thread blocks here until the exit.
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

/// Exits if a scenario is running. Otherwise throws bad_alloc, which the readers of logs and traces
/// catch to print their own error messages.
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
    } catch (...) { // The default handler below reports any other exception.
    }
    guarded.usualEnd();
}

/// Exits with a message before the kernel's OOM killer would end the process. The less memory is
/// left, the more often the free memory is checked.
void checkResidentMemory(std::size_t requested)
{
    thread_local bool isLooking = false; // Prevents recursion, because the check itself allocates.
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

/// Records the scenario line that is running, for the out-of-memory message. Ignores the scenario
/// variants that searches and lessons generate, which have no file.
void noteRunningLine(const std::string& file, std::size_t line)
{
    if (!file.empty() && (line != guarded.line || file != guarded.file)) {
        if (file != guarded.file) {
            setGuardedInput(file);
        }
        guarded.line = line;
        guarded.isScenario = true;
    }
    // A build without mimalloc uses the system allocator, which does not report allocations. So
    // also check the memory periodically.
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
    // Creating a thread fails with EAGAIN if there is no memory for the thread's stack.
    const auto* refusal = dynamic_cast<const std::system_error*>(&error);
    if (refusal != nullptr && refusal->code() == std::errc::resource_unavailable_try_again
        && allocationLimit() != 0) {
        endAtLimit(allocationLimit(), "a number of threads that fits");
    }
}

} // namespace lightcone::cli
