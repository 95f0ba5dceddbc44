#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/trace/event.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace lightcone::analysis::metrics {

/// How often something happened: in total, and in each interval of 2^k nanoseconds.
struct Counts
{
    std::uint64_t total = 0;
    std::vector<std::uint64_t> byBucket{}; ///< up to the last non-empty one
};

/// A message type, with the name that users see.
struct MessageKind
{
    trace::Channel channel = trace::Channel::Message;
    std::string name;
    Counts sent{};
    Counts bytes{}; ///< encoded as on the wire, without frames
};

/// The work of one member.
struct NodeWork
{
    NodeId node;
    Counts steps{}; ///< how often its state machine ran
    Counts messages{}; ///< received from other members
    Counts requests{}; ///< received from clients
    Counts sent{}; ///< to all receivers
    Counts forced{}; ///< writes that its messages waited for
    std::uint64_t lazy = 0; ///< other writes
    std::uint64_t syncs = 0;
};

/// Counts messages and the members' work over time. The width of the intervals doubles when there
/// are more than `most`, so that memory and reading time stay bounded for any length of a run.
class Traffic
{
public:
    static constexpr std::size_t maxBuckets = 4096;
    static constexpr unsigned finest = 10; ///< 2^10 ns, about a microsecond

    /// Bucket 0 begins at the origin, rounded down to a multiple of the width.
    explicit Traffic(Instant origin = {}, unsigned k = finest);

    /// Takes events in order of time. Those before the origin do not count.
    void add(const trace::Event&);

    [[nodiscard]] unsigned width() const { return m_width; } ///< the k of 2^k ns
    [[nodiscard]] std::int64_t firstBucket() const
    {
        return m_first;
    } ///< its number: instant / 2^k

    [[nodiscard]] const std::vector<MessageKind>& kinds() const { return m_kinds; }
    [[nodiscard]] const std::vector<NodeWork>& nodes() const { return m_nodes; }
    [[nodiscard]] std::uint64_t dropped() const { return m_dropped; }

private:
    struct Known
    {
        const describe::Shape* shape = nullptr;
        trace::Channel channel{};
        std::uint16_t tag = 0;
        std::size_t kind = 0;
    };
    struct Sized
    {
        node::PayloadPtr payload;
        std::uint64_t bytes = 0;
    };

    [[nodiscard]] bool selectBucket(Instant);
    void count(Counts&, std::uint64_t times = 1) const;
    void widen();
    void sent(const trace::Event&);
    void delivered(const trace::Event&);
    MessageKind& kindOf(const trace::Event&, trace::Channel);
    NodeWork& workOf(NodeId);
    std::uint64_t sizeOf(const node::PayloadPtr&);

    unsigned m_width;
    std::int64_t m_first;
    std::size_t m_bucket = 0; ///< of the current event
    std::vector<MessageKind> m_kinds;
    std::vector<Known> m_known;
    std::vector<NodeWork> m_nodes;
    std::uint64_t m_dropped = 0;
    std::array<Sized, 256> m_sizes; ///< a broadcast sends the same payload several times
    Bytes m_bytes;
};

} // namespace lightcone::analysis::metrics
