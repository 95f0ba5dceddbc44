#pragma once

#include <algorithm>
#include <atomic>
#include <cstddef>
#include <functional>
#include <thread>
#include <vector>

namespace lightcone::find {

/// 0 stands for one thread for each processor.
inline unsigned threadsFor(unsigned wanted)
{
    return wanted != 0 ? wanted : std::max(1U, std::thread::hardware_concurrency());
}

/// Calls work(job, thread) for each job. A thread takes its jobs in rising order.
inline void inParallel(std::size_t jobs, unsigned threads,
                       const std::function<void(std::size_t, unsigned)>& work)
{
    std::atomic<std::size_t> next{0};
    const auto run = [&](unsigned thread) {
        for (auto job = next++; job < jobs; job = next++) {
            work(job, thread);
        }
    };
    std::vector<std::jthread> others;
    for (unsigned thread = 1; thread < threads && thread < jobs; ++thread) {
        others.emplace_back(run, thread);
    }
    run(0);
}

} // namespace lightcone::find
