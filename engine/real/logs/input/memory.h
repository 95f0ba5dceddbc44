#pragma once

#include "engine/core/error.h"

#include <new>
#include <string>

namespace lightcone::real::logs {

/// Names the file, and the limit of this process or machine.
Error outOfMemory(const std::string& file);

/// The result of `work`, or that error.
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
