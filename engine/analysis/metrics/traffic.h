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
struct BucketCounts
{
    std::uint64_t total = 0;
    std::vector<std::uint64_t> byBucket{}; ///< ends with the last non-empty bucket
};

/// The traffic of one message type. `name` is the name that users see.
struct MessageTypeTraffic
{
    trace::Channel channel = trace::Channel::Message;
    std::string name;
    BucketCounts sent{};
    BucketCounts bytes{}; ///< encoded as on the wire, without frames
};

/// The work of one member.
struct NodeWork
{
    NodeId node;
    BucketCounts steps{}; ///< how often the member's state machine ran
    BucketCounts messages{}; ///< received from other members
    BucketCounts requests{}; ///< received from clients
    BucketCounts sent{}; ///< to all receivers
    BucketCounts forced{}; ///< writes that the member's messages waited for
    std::uint64_t lazy = 0; ///< other writes
    std::uint64_t syncs = 0;
};

/// Counts messages and the members' work in time buckets. The bucket width doubles whenever there
/// would be more than maxBuckets, so memory and query time stay bounded for a run of any length.
class TrafficCounter
{
public:
    static constexpr std::size_t maxBuckets = 4096;
    static constexpr unsigned minLog2Width = 10; ///< 2^10 ns, about a microsecond

    /// Bucket 0 begins at the origin, rounded down to a multiple of the width.
    explicit TrafficCounter(Instant origin = {}, unsigned k = minLog2Width);

    /// Counts an event. Call this in time order. Events before the origin are ignored.
    void add(const trace::Event&);

    /// Buckets are 2^log2Width() ns wide.
    [[nodiscard]] unsigned log2Width() const { return m_log2Width; }
    [[nodiscard]] std::int64_t firstBucket() const
    {
        return m_first;
    } ///< the origin divided by the bucket width

    [[nodiscard]] const std::vector<MessageTypeTraffic>& kinds() const { return m_kinds; }
    [[nodiscard]] const std::vector<NodeWork>& nodes() const { return m_nodes; }
    [[nodiscard]] std::uint64_t dropped() const { return m_dropped; }

private:
    struct CachedKind
    {
        const describe::Shape* shape = nullptr;
        trace::Channel channel{};
        std::uint16_t tag = 0;
        std::size_t kind = 0;
    };
    struct CachedSize
    {
        node::PayloadPtr payload;
        std::uint64_t bytes = 0;
    };

    [[nodiscard]] bool selectBucket(Instant);
    void count(BucketCounts&, std::uint64_t times = 1) const;
    void widen();
    void countSend(const trace::Event&);
    void countDelivery(const trace::Event&);
    MessageTypeTraffic& kindOf(const trace::Event&, trace::Channel);
    NodeWork& workOf(NodeId);
    std::uint64_t sizeOf(const node::PayloadPtr&);

    unsigned m_log2Width;
    std::int64_t m_first;
    std::size_t m_bucket = 0; ///< the bucket of the current event
    std::vector<MessageTypeTraffic> m_kinds;
    std::vector<CachedKind> m_kindCache;
    std::vector<NodeWork> m_nodes;
    std::uint64_t m_dropped = 0;
    /// Cached, because a broadcast sends the same payload several times.
    std::array<CachedSize, 256> m_sizes;
    Bytes m_bytes;
};

} // namespace lightcone::analysis::metrics
