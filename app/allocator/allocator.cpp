// The command line and the node allocate with mimalloc: searches and Raft's leader make many small
// objects. Debian builds it as C, where a failed `new` ends the program. These operators throw.

#include <cstddef>
#include <mimalloc.h>
#include <new>

void* operator new(std::size_t size)
{
    if (void* memory = mi_malloc(size)) {
        return memory;
    }
    throw std::bad_alloc();
}

void* operator new[](std::size_t size)
{
    return operator new(size);
}

void operator delete(void* memory) noexcept
{
    mi_free(memory);
}

void operator delete(void* memory, std::size_t /*size*/) noexcept
{
    mi_free(memory);
}

void operator delete[](void* memory) noexcept
{
    mi_free(memory);
}

void operator delete[](void* memory, std::size_t /*size*/) noexcept
{
    mi_free(memory);
}
