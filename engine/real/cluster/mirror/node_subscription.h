#pragma once

#include "engine/core/bytes.h"
#include "engine/core/error.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/real/cluster/mirror/input_merge.h"
#include "engine/real/cluster/mirror/run_clock.h"
#include "engine/real/cluster/wire/control.h"

#include <cstdint>
#include <optional>

namespace lightcone::real::cluster::mirror {

/// Receives one node's input log over any number of successive connections, and passes the log to
/// the merge. Remembers the position in the log, so that a new connection continues from there.
class NodeSubscription
{
public:
    NodeSubscription(NodeId node, InputMerge& merge, cluster::WatchFrom first)
        : m_node(node)
        , m_merge(&merge)
        , m_first(first)
    {
    }

    [[nodiscard]] NodeId node() const { return m_node; }

    /// Call this when a connection has opened. Returns the Watch message to send.
    [[nodiscard]] cluster::Watch onConnected(Duration now, const cluster::Welcome& = {});

    void onDisconnected(const std::string& why, Duration now);

    void onProcessEnded(const std::string& why, Duration now)
    {
        m_merge->onProcessEnded(m_node, why, now);
    }

    /// Handles a message from the node. Returns true if the message belongs to the input log, and
    /// false if it is a response to something else. After an error, the connection must be closed.
    /// `ours` is the explorer's clock in nanoseconds since the Unix epoch.
    Result<bool> handleMessage(cluster::NodeMessage&, Duration now, std::int64_t ours);

    /// Makes the next connection start from the node's current state. Call this if the inputs were
    /// inconsistent.
    void startOver() { m_position.reset(); }

    [[nodiscard]] Duration clockOffset() const { return m_offset.offset(); }

private:
    struct Position
    {
        std::uint64_t incarnation = 0;
        std::uint64_t entry = 0;
    };

    Result<bool> handleMessage(const cluster::CheckpointPart&, Duration now);
    Result<bool> handleMessage(const cluster::InputBatch&, Duration now);
    Result<bool> handleMessage(const cluster::InputsMissing&, Duration now);

    NodeId m_node;
    InputMerge* m_merge;
    cluster::WatchFrom m_first;
    std::optional<Position> m_position;
    std::uint64_t m_boot = 0; ///< the node's boot on the current connection
    std::optional<std::uint64_t> m_followed; ///< the boot of the last checkpoint
    Bytes m_checkpointBytes;
    ClockOffset m_offset;
};

} // namespace lightcone::real::cluster::mirror
