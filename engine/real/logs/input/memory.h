#pragma once

#include "engine/core/error.h"

#include <new>
#include <string>

namespace lightcone::real::logs {

/// Returns an error that names the file, and the memory limit of this process or machine.
Error outOfMemory(const std::string& file);

/// Returns the result of `work`, or outOfMemory() if `work` throws std::bad_alloc.
template <class Work>
auto catchOutOfMemory(const std::string& file, const Work& work) -> decltype(work())
{
    try {
        return work();
    } catch (const std::bad_alloc&) {
        return outOfMemory(file);
    }
}

} // namespace lightcone::real::logs
