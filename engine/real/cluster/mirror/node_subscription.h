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

/// Receives one node's input log over any number of connections and passes it to the merge.
/// Remembers the position, so that a new connection continues there.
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

    /// A connection has opened. Returns the subscription to send.
    [[nodiscard]] cluster::Watch onConnected(Duration now, const cluster::Welcome& = {});

    /// The connection has closed.
    void onDisconnected(const std::string& why, Duration now);

    /// The node's process has ended.
    void onProcessEnded(const std::string& why, Duration now)
    {
        m_merge->onProcessEnded(m_node, why, now);
    }

    /// ours: the explorer's clock, nanoseconds since the Unix epoch. Returns true if the message
    /// belongs to the input log, false if it answers something else. After an error the connection
    /// must be closed.
    Result<bool> handleMessage(cluster::NodeMessage&, Duration now, std::int64_t ours);

    /// The inputs were inconsistent: the next connection starts with the node's current state.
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
    std::uint64_t m_boot = 0; ///< of the connection
    std::optional<std::uint64_t> m_followed; ///< the boot of the last checkpoint
    Bytes m_checkpointBytes;
    ClockOffset m_offset;
};

} // namespace lightcone::real::cluster::mirror
