#pragma once

#include "engine/core/bytes.h"
#include "engine/core/ids.h"

#include <mutex>
#include <string>
#include <vector>

namespace lightcone::trace {

/// A user's note at an event, or an arrow from one event to another.
struct Annotation
{
    EventId event{};
    EventId to{}; ///< the arrow's target; none for a note
    std::string text{};
    friend bool operator==(const Annotation&, const Annotation&) = default;
};

/// The notes and arrows that users have added to a run. They are not part of the run's events or
/// fingerprint. Thread-safe.
class Annotations
{
public:
    static constexpr std::size_t maxCount = 10'000;
    static constexpr std::size_t maxTextSize = 4'000; ///< bytes

    /// Returns the annotations that refer to no event after `last`, ordered by event.
    [[nodiscard]] std::vector<Annotation> upTo(EventId last) const;

    /// Adds the annotation, or replaces the one with the same `event` and `to`. Control characters
    /// in the text become spaces. Returns false if the annotation has no event or exceeds a limit.
    bool put(Annotation annotation);
    void put(const std::vector<Annotation>& annotations);
    void remove(EventId event, EventId to);

    /// Encodes the annotations up to `last` as the content of a file block. Returns no bytes if
    /// there are no annotations.
    [[nodiscard]] Bytes encode(EventId last) const;

    /// Adds the annotations that encode() wrote. Returns false if the bytes are damaged.
    bool decode(BytesView bytes);

private:
    mutable std::mutex m_mutex;
    std::vector<Annotation> m_all;
};

} // namespace lightcone::trace
