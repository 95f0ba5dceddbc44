#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/node/node.h"
#include "engine/sim/copy_on_write.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

namespace lightcone::node {
class Rejoin;
class Rescue;
struct Positions;
} // namespace lightcone::node

namespace lightcone::sim {

/// The state of a member whose disk was replaced, kept until the member has caught up.
class RejoiningMember
{
public:
    enum class Stage : std::uint8_t {
        Stopped, ///< the process is not running
        Waiting, ///< the process runs and hears from its peers, but the node has not booted
        Booting, ///< like Waiting, but the boot is in the event queue
        CatchingUp,
    };

    /// `declared` is as in node::Arrival.
    explicit RejoiningMember(Duration declared);
    RejoiningMember(const RejoiningMember&) = delete;
    RejoiningMember& operator=(const RejoiningMember&) = delete;
    ~RejoiningMember();

    /// Returns true if a simulation can be copied while a node follows these rules; see
    /// node::Rejoin::clone().
    [[nodiscard]] static bool supportsRules(const node::Rescue&);

    [[nodiscard]] std::unique_ptr<RejoiningMember> clone() const;

    /// Starts the member's process, with a new node::Rejoin and no known peer positions.
    void start(const node::Rescue&, std::unique_ptr<node::Node> onDisk);

    /// Returns the rules for rejoining. nullptr before start(), or if the node may participate at
    /// once.
    [[nodiscard]] const node::Rejoin* rules() const { return m_rules.get(); }
    [[nodiscard]] node::Rejoin* rules() { return m_rules.get(); }
    [[nodiscard]] node::Positions& peerPositions() { return *m_peers; }

    Stage stage = Stage::Stopped;
    bool isBlank = true; ///< true until the member is first allowed to boot on this disk
    CopyOnWrite<node::Node> stored{}; ///< the node as it would boot
    std::vector<NodeId> waitsFor{}; ///< the awaited peers that the newest note names
    EventId cause{}; ///< the cause of the member's next note or of its boot
    std::uint64_t order = 0; ///< the order number of the scheduled boot
    /// The member has caught up once this write is durable.
    std::optional<std::uint64_t> caughtUpAt{};

private:
    Duration m_declared;
    std::unique_ptr<node::Positions> m_peers;
    std::unique_ptr<node::Rejoin> m_rules;
};

} // namespace lightcone::sim
