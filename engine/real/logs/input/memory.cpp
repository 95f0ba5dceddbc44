#include "engine/real/logs/input/memory.h"

#include "engine/session/native/memory_limit.h"

#include <fmt/format.h>
#include <sys/resource.h>

namespace lightcone::real::logs {

Error outOfMemory(const std::string& file)
{
    rlimit limit{};
    const bool isLimited = ::getrlimit(RLIMIT_AS, &limit) == 0 && limit.rlim_cur != RLIM_INFINITY;
    const auto bytes = isLimited ? limit.rlim_cur : session::memoryLeft().value_or(0);
    return Error{fmt::format("expected a log whose import fits into the {}memory that this process "
                             "may use: import a part of it",
                             bytes > 0 ? fmt::format("{} MiB of ", bytes >> 20) : ""),
                 file};
}

} // namespace lightcone::real::logs
