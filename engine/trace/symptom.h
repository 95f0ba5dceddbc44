#pragma once

#include <cstdint>
#include <string>

namespace lightcone::trace {

/// A problem in a real cluster that its nodes report or an observer detects, such as a lost
/// connection. `name`, `node` and `peer` identify the symptom while it lasts.
struct Symptom
{
    enum class Level : std::uint8_t {
        Alarm,
        Warning,
        Unwatched, ///< part of the cluster is not observed, so its condition is unknown
    };

    std::string name{}; ///< "disconnected"
    std::string node{}; ///< empty: the whole cluster
    /// The other end of a link, or any text that distinguishes two symptoms of the same node.
    std::string peer{};
    std::string text{}; ///< "n1 has no connection to n2"
    Level level = Level::Alarm;

    [[nodiscard]] bool isSame(const Symptom& other) const
    {
        return name == other.name && node == other.node && peer == other.peer;
    }
    friend bool operator==(const Symptom&, const Symptom&) = default;
};

} // namespace lightcone::trace
