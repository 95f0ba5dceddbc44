#pragma once

#include "engine/core/bytes.h"
#include "engine/core/ids.h"

#include <mutex>
#include <string>
#include <vector>

namespace lightcone::trace {

/// A person's note at an event, or an arrow from it to another event.
struct Annotation
{
    EventId event{};
    EventId to{}; ///< none for a note
    std::string text{};
    friend bool operator==(const Annotation&, const Annotation&) = default;
};

/// What people have written on a run. It is not part of the run's events or its fingerprint.
/// Thread-safe.
class Annotations
{
public:
    static constexpr std::size_t maxCount = 10'000;
    static constexpr std::size_t maxTextSize = 4'000; ///< bytes

    /// Those that name no later event than `last`, ordered by event.
    [[nodiscard]] std::vector<Annotation> upTo(EventId last) const;

    /// Replaces one with the same ends. The text becomes one line. False if a limit forbids it.
    bool put(Annotation annotation);
    void put(const std::vector<Annotation>& annotations);
    void remove(EventId event, EventId to);

    /// The content of a file's block; empty if there is nothing to keep.
    [[nodiscard]] Bytes encode(EventId last) const;

    /// Adds what encode() wrote; false if the bytes are damaged.
    bool decode(BytesView bytes);

private:
    mutable std::mutex m_mutex;
    std::vector<Annotation> m_all;
};

} // namespace lightcone::trace
