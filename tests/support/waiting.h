#pragma once

#include <chrono>
#include <thread>

namespace lightcone::test {

/// How long a test waits for something that must happen. It ends a test that hangs, and is no
/// measure of speed.
inline constexpr std::chrono::milliseconds longestWait = std::chrono::minutes(2);

/// Asks until the condition holds, and leaves the processor to others in between. Returns false
/// after `longestWait`.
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
