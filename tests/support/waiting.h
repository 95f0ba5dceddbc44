#pragma once

#include <chrono>
#include <thread>

namespace lightcone::test {

/// How long a test waits for something that must happen. The limit ends a test that hangs, and is
/// not a measure of speed.
inline constexpr std::chrono::milliseconds longestWait = std::chrono::minutes(2);

/// Polls until the condition holds, and sleeps in between. Returns false after `longestWait`.
template <class Condition>
bool comesTrue(Condition condition)
{
    const auto end = std::chrono::steady_clock::now() + longestWait;
    while (!condition()) {
        if (std::chrono::steady_clock::now() >= end) {
            return false;
        }
        std::this_thread::sleep_for(std::chrono::milliseconds(1));
    }
    return true;
}

} // namespace lightcone::test
