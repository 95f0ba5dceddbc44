#pragma once

#include "engine/node/hosted.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

/// Recovery of a real node whose disk was lost or restored from a backup. The papers assume that
/// this never happens, so these rules are separate from the protocol's class. A driver applies the
/// rules: it holds back messages and timers from the node, and tells the node's peers to forget the
/// votes of the old disk.
namespace lightcone::node {

/// How far a node's disk can be trusted.
enum class Footing : std::uint8_t {
    Whole, ///< the disk has everything that the node ever acknowledged
    Blank, ///< the disk replaces a lost one, and is still empty
    CatchingUp, ///< the disk replaces a lost one, and is receiving its data
    Restored, ///< the disk is an older copy, which an operator has accepted
    Founder, ///< an operator has declared this disk the cluster's only remaining data
};
BOOST_DESCRIBE_ENUM(Footing, Whole, Blank, CatchingUp, Restored, Founder)

/// What a node reports to its peers about its data: the state of its disk, its epoch and the end of
/// its log.
struct Position
{
    Footing footing = Footing::Whole;
    bool known = true; ///< always true; part of the encoding
    bool leads = false;
    std::uint64_t epoch = 0; ///< the highest term, ballot or view that the node has promised
    std::uint64_t lastEpoch = 0; ///< the epoch of the last log entry
    std::uint64_t last = 0; ///< the end of the log
    std::vector<NodeId> members{}; ///< the voters, or the view
    std::vector<NodeId> oldMembers{}; ///< the voters that are being replaced
    std::uint64_t membersEpoch = 0;
    Bytes detail{}; ///< protocol-specific data; sent only while a peer needs it

    [[nodiscard]] bool isWhole() const
    {
        return footing == Footing::Whole || footing == Footing::Founder;
    }
    [[nodiscard]] bool hasData() const { return isWhole() || footing == Footing::Restored; }
    [[nodiscard]] std::pair<std::uint64_t, std::uint64_t> end() const { return {lastEpoch, last}; }
};
BOOST_DESCRIBE_STRUCT(Position, (),
                      (footing, known, leads, epoch, lastEpoch, last, members, oldMembers,
                       membersEpoch, detail))

/// The newest Position of each peer that has reported one since this node started.
struct Positions
{
    std::map<NodeId, Position> byNode{};

    /// The connected peers that have not yet stored the notice that this node has a new disk.
    std::set<NodeId> uninformed{};

    [[nodiscard]] const Position* of(NodeId node) const
    {
        const auto found = byNode.find(node);
        return found == byNode.end() ? nullptr : &found->second;
    }
    [[nodiscard]] bool isWhole(NodeId node) const
    {
        const auto* position = of(node);
        return position != nullptr && position->isWhole();
    }

    /// Returns true if the peer is a *witness*: its own disk is whole, and it announces this node's
    /// new disk ahead of each further vote.
    [[nodiscard]] bool isWitness(NodeId node) const
    {
        return isWhole(node) && !uninformed.contains(node);
    }
    [[nodiscard]] NodeId founder() const
    {
        const auto found = std::ranges::find_if(
            byNode, [](const auto& each) { return each.second.footing == Footing::Founder; });
        return found == byNode.end() ? NodeId{} : found->first;
    }
    [[nodiscard]] std::uint64_t highestEpoch() const
    {
        std::uint64_t epoch = 0;
        for (const auto& [node, position] : byNode) {
            epoch = std::max(epoch, position.epoch);
        }
        return epoch;
    }
};

/// Describes a node that returns to the cluster without all the data that it had acknowledged.
struct Arrival
{
    bool restored = false; ///< true for an older copy of the disk; false for an empty disk
    Duration declared{}; ///< when an operator readmitted the node, since the Unix epoch
    const Positions* peers = nullptr; ///< is updated as peers report, and outlives the Rejoin
};

/// The result of Rejoin::open(): whether the node may boot, and what its disk needs first.
struct Opening
{
    /// The node waits until more of these peers report a reliable position. If the list is empty,
    /// the node may boot.
    std::vector<NodeId> waitsFor{};
    std::string why{}; ///< what the node waits for, if it is more than positions
    std::vector<PayloadPtr> writes{}; ///< writes to apply to the disk before the boot
};

/// Returns an Opening that waits for the candidates that may still count a vote from the node's old
/// disk. A candidate that has reported its position is harmless. So is a candidate that understands
/// the notice of a new disk, provided that each quorum contains a witness (see
/// Positions::isWitness()).
inline Opening waitForCandidates(const Positions& peers, std::vector<NodeId> candidates,
                                 bool hasWitnessInEachQuorum)
{
    std::erase_if(candidates, [&](NodeId each) {
        return peers.of(each) != nullptr
            || (hasWitnessInEachQuorum && !peers.uninformed.contains(each));
    });
    if (candidates.empty() || peers.founder()) {
        return {};
    }
    return {std::move(candidates),
            "members that may still count a vote of its old disk, and that the others cannot tell"};
}

/// Keeps a node that has forgotten its promises from doing harm, by filtering its messages and
/// timers. A Rejoin lasts from one start of the node until the node has caught up. Meanwhile, the
/// driver redirects clients to other nodes.
class Rejoin
{
public:
    Rejoin() = default;
    Rejoin& operator=(const Rejoin&) = delete;
    virtual ~Rejoin() = default;

    /// Returns a copy that continues with the positions of the given arrival. If this returns
    /// nullptr, a simulation cannot replace a disk, because simulations must be copyable.
    [[nodiscard]] virtual std::unique_ptr<Rejoin> clone(const Arrival&) const { return nullptr; }

    /// Decides whether the node may boot. Called after each new position until it may. `stored` is
    /// the node as it would boot now.
    [[nodiscard]] virtual Opening open(const Node& stored) = 0;

    [[nodiscard]] virtual bool receives(const Node&, NodeId /*from*/, const Payload&) const
    {
        return true;
    }
    [[nodiscard]] virtual bool sends(const Payload&) const { return true; }
    [[nodiscard]] virtual bool fires(TimerId) const { return true; }

    /// Called after the node has handled a message, with the effects of that step.
    virtual void afterMessage(const Node&, NodeId /*from*/, const Payload&, const Effects&) { }

    /// Returns true if the node has regained everything that it may have acknowledged before, once
    /// its pending writes are durable.
    [[nodiscard]] virtual bool hasCaughtUp(const Node&) const { return true; }

protected:
    Rejoin(const Rejoin&) = default;
};

/// The consequence of restarting a member with an empty disk.
struct Replacement
{
    enum class Kind : std::uint8_t {
        Works,
        Loses, ///< the cluster continues but loses something; the operator must agree
        Breaks, ///< the cluster would give wrong responses
    };
    Kind kind = Kind::Works;
    std::string text{}; ///< what happens or is lost; printed after the member's name
};

/// A parameter, or a part of one, that determines the meaning of stored data. Data directories
/// store these texts, so the texts must not change between releases.
struct FixedParameter
{
    std::string name{}; ///< "script"
    std::string value{}; ///< readable, and identical for all equivalent spellings
    std::string part{}; ///< "the steps of buy"; empty: the whole parameter
    bool isShared = true; ///< true if members with different values must not work together
    friend bool operator==(const FixedParameter&, const FixedParameter&) = default;
};
BOOST_DESCRIBE_STRUCT(FixedParameter, (), (name, value, part, isShared))

/// The consequence of starting a member with a different value of a FixedParameter. Here, `text` is
/// a whole clause.
using Reconfiguration = Replacement;

/// A protocol's rules for lost and restored disks, and for changed parameters. Stateless.
class Rescue
{
public:
    Rescue() = default;
    Rescue(const Rescue&) = delete;
    Rescue& operator=(const Rescue&) = delete;
    virtual ~Rescue() = default;

    [[nodiscard]] virtual Replacement replacement(const Setup&, NodeId) const
    {
        return {Replacement::Kind::Works,
                "begins with nothing and takes part at once, because this protocol has no rules "
                "for a lost disk. What only it had is lost"};
    }

    /// Returns the node's position. The driver fills in Position::footing.
    [[nodiscard]] virtual Position positionOf(const Node&, bool /*withDetail*/) const { return {}; }

    /// Returns the rules for a returning node, or nullptr if the node may participate at once.
    [[nodiscard]] virtual std::unique_ptr<Rejoin> rejoin(const Arrival&) const { return nullptr; }

    /// Called when the disk of `peer` was replaced. If the node counts a vote of that peer, returns
    /// the timer that makes the node forget the vote. The driver fires the timer before the node's
    /// next message.
    [[nodiscard]] virtual std::optional<TimerId> forgetting(const Node&, NodeId /*peer*/) const
    {
        return std::nullopt;
    }

    /// Returns true if the message is a vote. A vote for a candidate must not reach the node that
    /// has replaced the candidate.
    [[nodiscard]] virtual bool isVote(const Payload& /*message*/) const { return false; }

    /// Returns the parameters that must keep their values between two starts. All other parameters
    /// may change, and new parts may be added.
    [[nodiscard]] virtual std::vector<FixedParameter> fixedParameters(const Setup&) const
    {
        return {};
    }

    /// Returns the consequence of changing a fixed parameter from `before`, with which the disk was
    /// written, to `now`. `now` is nullptr if that part no longer exists.
    [[nodiscard]] virtual Reconfiguration reconfiguration(const FixedParameter& /*before*/,
                                                          const FixedParameter* /*now*/,
                                                          const Disk&) const
    {
        return {Reconfiguration::Kind::Loses, "stored data may get another meaning"};
    }

    /// Returns a whole clause that names data on the disk which was written with different
    /// parameters, or an empty string if there is no such evidence. This check is needed because
    /// data directories of earlier releases have not stored their parameters.
    [[nodiscard]] virtual std::string contradiction(const Setup&, const Disk&) const { return {}; }

    /// Returns true if a data directory that has not stored this parameter may adopt the current
    /// value. Must return false while the data depends on the value but cannot confirm it.
    [[nodiscard]] virtual bool mayLearn(const FixedParameter&, const Disk&) const { return true; }

    /// Returns the writes with which a cluster is founded anew from this node's data. If `alone` is
    /// set, the node becomes the only member. Returns an error with the reason if this is
    /// impossible.
    [[nodiscard]] virtual Result<std::vector<PayloadPtr>> found(const Node&, bool /*alone*/) const
    {
        return fail("in this protocol, no single member holds all of the cluster's data");
    }

    /// Returns true once enough peers have the founder's data that the protocol's normal rules
    /// protect the data.
    [[nodiscard]] virtual bool isFounded(const Node&, const Positions&) const { return true; }

    /// Returns the index of an entry that the node has committed and that this message from a
    /// leader contradicts, or 0 if there is none. Called for each message.
    [[nodiscard]] virtual std::uint64_t contradicted(const Node&, const Payload&) const
    {
        return 0;
    }

    /// The keys and values on a disk after applying its whole log. contents() returns nullopt if
    /// the protocol stores no keys.
    using Contents = std::map<std::string, std::string>;
    [[nodiscard]] virtual std::optional<Contents> contents(const Disk&) const
    {
        return std::nullopt;
    }
};

/// The base class of a protocol that has its own Rescue.
class Rescuable
{
public:
    explicit Rescuable(const Rescue& rescue)
        : m_rescue(&rescue)
    {
    }
    Rescuable(const Rescuable&) = delete;
    Rescuable& operator=(const Rescuable&) = delete;
    virtual ~Rescuable() = default;

    [[nodiscard]] const Rescue& rescue() const { return *m_rescue; }

private:
    const Rescue* m_rescue;
};

/// Use this instead of Hosted<P> for a protocol that has its own Rescue.
template <ProtocolClass P>
class HostedWithRescue final : public Hosted<P>, public Rescuable
{
public:
    using Rescuable::Rescuable;
};

inline const Rescue& rescueOf(const Protocol& protocol)
{
    static const Rescue none;
    const auto* own = dynamic_cast<const Rescuable*>(&protocol);
    return own != nullptr ? own->rescue() : none;
}

/// Returns the node as it would be right after booting from this disk. The effects of the boot are
/// discarded.
inline std::unique_ptr<Node> nodeOnDisk(const Protocol& protocol, NodeId self,
                                        const SetupPtr& setup, const Disk& disk)
{
    auto node = protocol.makeNode(self, setup);
    Dice dice(0);
    Effects effects;
    node->onStart(Moment{Instant(), dice, Notes::Unread}, disk, effects);
    return node;
}

} // namespace lightcone::node
