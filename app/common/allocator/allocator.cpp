// The command line and the node allocate with mimalloc, because searches and Raft's leader create
// many small objects. Debian builds mimalloc as C, so its own `new` ends the program when memory
// runs out. The operators in this file throw instead.

#include "app/common/allocation_watcher.h"
#include "engine/core/free_pacer.h"

#include <cerrno>
#include <cstddef>
#include <mimalloc.h>
#include <new>

namespace {

void countAllocation(std::size_t size)
{
    constexpr std::size_t betweenCalls = 4 << 20;
    thread_local std::size_t asked = 0;
    asked += size;
    if (asked >= betweenCalls) [[unlikely]] {
        asked = 0;
        if (lightcone::allocationWatcher != nullptr) {
            lightcone::allocationWatcher(size);
        }
    }
}

void release(void* memory)
{
    lightcone::FreePacer::countFree();
    mi_free(memory);
}

/// Calls the new-handler if mimalloc's page map cannot grow. mimalloc 3.0 reports that case as
/// EFAULT, and would then write through a null pointer.
void onAllocatorError(int error, void* /*context*/)
{
    const auto handler = std::get_new_handler();
    if (error == EFAULT && errno == ENOMEM && handler != nullptr) {
        handler();
    }
}

[[gnu::constructor]] void watchAllocatorErrors()
{
    mi_register_error(onAllocatorError, nullptr);
}

} // namespace

void* operator new(std::size_t size)
{
    countAllocation(size);
    while (true) {
        if (void* memory = mi_malloc(size)) {
            return memory;
        }
        const auto handler = std::get_new_handler();
        if (handler == nullptr) {
            throw std::bad_alloc();
        }
        handler();
    }
}

void* operator new[](std::size_t size)
{
    return operator new(size);
}

void operator delete(void* memory) noexcept
{
    release(memory);
}

void operator delete(void* memory, std::size_t /*size*/) noexcept
{
    release(memory);
}

void operator delete[](void* memory) noexcept
{
    release(memory);
}

void operator delete[](void* memory, std::size_t /*size*/) noexcept
{
    release(memory);
}
