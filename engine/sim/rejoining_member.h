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

/// A member whose disk was replaced, until it has caught up.
class RejoiningMember
{
public:
    enum class Stage : std::uint8_t {
        Stopped, ///< its process does not run
        Waiting, ///< its process runs, and hears its peers; the node has not booted
        Booting, ///< the same, and its boot is on the agenda
        CatchingUp,
    };

    /// `declared` is as in node::Arrival.
    explicit RejoiningMember(Duration declared);
    RejoiningMember(const RejoiningMember&) = delete;
    RejoiningMember& operator=(const RejoiningMember&) = delete;
    ~RejoiningMember();

    /// Whether worlds can be copied while a node follows these rules.
    [[nodiscard]] static bool supportsRules(const node::Rescue&);

    [[nodiscard]] std::unique_ptr<RejoiningMember> clone() const;

    /// Its process starts, with new rules and without positions.
    void start(const node::Rescue&, std::unique_ptr<node::Node> onDisk);

    /// nullptr before start(), and if the node takes part at once.
    [[nodiscard]] const node::Rejoin* rules() const { return m_rules.get(); }
    [[nodiscard]] node::Rejoin* rules() { return m_rules.get(); }
    [[nodiscard]] node::Positions& peerPositions() { return *m_peers; }

    Stage stage = Stage::Stopped;
    bool isBlank = true; ///< it has never been allowed to boot on this disk
    CopyOnWrite<node::Node> stored{}; ///< the node as it would boot
    std::vector<NodeId> waitsFor{}; ///< as its newest note says
    EventId cause{}; ///< of its next note, or of its boot
    std::uint64_t order = 0; ///< of its boot on the agenda
    std::optional<std::uint64_t> caughtUpAt{}; ///< the write that must be durable

private:
    Duration m_declared;
    std::unique_ptr<node::Positions> m_peers;
    std::unique_ptr<node::Rejoin> m_rules;
};

} // namespace lightcone::sim
