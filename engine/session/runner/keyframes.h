#pragma once

#include "engine/core/check.h"
#include "engine/core/ids.h"
#include "engine/node/invariant.h"

#include <cstddef>
#include <cstdint>
#include <iterator>
#include <map>
#include <memory>
#include <mutex>
#include <span>
#include <utility>

namespace lightcone::session {

/// Returns the encoded size of all nodes' states and disks.
std::size_t encodedSize(std::span<const node::Sight> nodes);

/// Copies of a run at selected events. Any other moment is reached by running forward from the
/// preceding keyframe. The number and memory of the keyframes stay bounded as the run grows.
/// Thread-safe.
template <class Run>
class Keyframes
{
public:
    using Frame = std::shared_ptr<const Run>;

    Keyframes(EventId at, Frame first) { m_frames.emplace(at, std::move(first)); }

    /// Returns true if the run has advanced far enough for another keyframe.
    [[nodiscard]] bool isDue(EventId now) const
    {
        const std::lock_guard lock(m_mutex);
        return now.value >= m_frames.rbegin()->first.value + m_interval;
    }

    /// Adds a keyframe. `size` is the size of the nodes' states in bytes, as an estimate of the
    /// keyframe's memory.
    void add(EventId at, Frame frame, std::size_t size)
    {
        const std::lock_guard lock(m_mutex);
        m_frames.emplace(at, std::move(frame));
        m_frameSize = size;
        while (m_frames.size() > minFrames
               && (m_frames.size() > maxFrames || m_frames.size() * size > maxBytes)) {
            dropEverySecond();
        }
    }

    /// Returns the last keyframe at or before the event.
    [[nodiscard]] Frame before(EventId event) const
    {
        const std::lock_guard lock(m_mutex);
        const auto after = m_frames.upper_bound(event);
        check(after != m_frames.begin(), "a keyframe before every event");
        return std::prev(after)->second;
    }

    /// Returns the keyframes up to the event, for a branch that forks there.
    [[nodiscard]] std::shared_ptr<Keyframes> fork(EventId event) const
    {
        const std::lock_guard lock(m_mutex);
        const auto& [first, frame] = *m_frames.begin();
        auto result = std::make_shared<Keyframes>(first, frame);
        result->m_frames.insert(m_frames.begin(), m_frames.upper_bound(event));
        result->m_interval = m_interval;
        result->m_frameSize = m_frameSize;
        return result;
    }

    /// Returns the size that was passed with the newest keyframe.
    [[nodiscard]] std::size_t frameSize() const
    {
        const std::lock_guard lock(m_mutex);
        return m_frameSize;
    }

    [[nodiscard]] std::size_t count() const
    {
        const std::lock_guard lock(m_mutex);
        return m_frames.size();
    }

private:
    static constexpr std::size_t minFrames = 8;
    static constexpr std::size_t maxFrames = 256;
    static constexpr std::size_t maxBytes = std::size_t{256} << 20;

    /// Drops every second keyframe except the first, so the distance between two doubles.
    void dropEverySecond()
    {
        for (auto frame = std::next(m_frames.begin()); frame != m_frames.end();) {
            frame = m_frames.erase(frame);
            if (frame != m_frames.end()) {
                ++frame;
            }
        }
        m_interval *= 2;
    }

    mutable std::mutex m_mutex;
    std::map<EventId, Frame> m_frames;
    std::uint64_t m_interval = 1024; ///< the number of events between two keyframes
    std::size_t m_frameSize = 0;
};

} // namespace lightcone::session
