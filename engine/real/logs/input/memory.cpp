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
    return Error{fmt::format("the log does not fit in the {}memory that this process may use: "
                             "import only part of the log",
                             bytes > 0 ? fmt::format("{} MiB of ", bytes >> 20) : ""),
                 file};
}

} // namespace lightcone::real::logs
