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

/// What a real node does after its disk was lost or put back from a copy. Papers assume that this
/// never happens, so it stands beside the protocol's class: a driver holds messages and timers back
/// from it, and tells its peers to forget the votes of the old disk.
namespace lightcone::node {

/// How far a node's disk can be trusted.
enum class Footing : std::uint8_t {
    Whole, ///< it has all that the node ever confirmed
    Blank, ///< it replaces a lost one, and has nothing yet
    CatchingUp, ///< it replaces a lost one, and gets its data
    Restored, ///< an operator has accepted that it is an older copy
    Founder, ///< an operator has declared that the cluster has no other data than this
};
BOOST_DESCRIBE_ENUM(Footing, Whole, Blank, CatchingUp, Restored, Founder)

/// What a node tells its peers about its data.
struct Position
{
    Footing footing = Footing::Whole;
    bool known = true; ///< false: a node of an earlier release, which tells nothing
    bool leads = false;
    std::uint64_t epoch = 0; ///< the highest term, ballot or view that it has promised
    std::uint64_t lastEpoch = 0; ///< of its last entry
    std::uint64_t last = 0; ///< the end of its log
    std::vector<NodeId> members{}; ///< the voters, or the view
    std::vector<NodeId> oldMembers{}; ///< the voters that are being replaced
    std::uint64_t membersEpoch = 0;
    Bytes detail{}; ///< the protocol's own; sent only while a peer needs it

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

/// The newest position of each peer that has told one since this node started.
struct Positions
{
    std::map<NodeId, Position> byNode{};

    /// Peers that were heard and have not stored the news of this node's new disk, and other peers
    /// that are not known to understand such news.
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

    /// Whether the peer tells of this node's new disk ahead of each further vote.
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

/// A node that comes back without all that it had confirmed.
struct Arrival
{
    bool restored = false; ///< with an older copy; otherwise it began empty
    Duration declared{}; ///< when an operator let it come back, since the Unix epoch
    const Positions* peers = nullptr; ///< changes, and outlives the Rejoin
};

/// Whether a node may boot, and on what.
struct Opening
{
    /// It waits until more of these tell a position that it can rely on. Empty: it may boot.
    std::vector<NodeId> waitsFor{};
    std::string why{}; ///< what it waits for, if positions alone do not say that
    std::vector<PayloadPtr> writes{}; ///< what its disk needs before the boot
};

/// A candidate that was not heard may still count a vote of the old disk. That does no harm if it
/// understands the news, and needs a witness for each quorum. Otherwise the node waits for it.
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

/// Keeps a node that has forgotten its promises from doing harm, from one start until it has
/// caught up. Meanwhile the driver sends clients to other nodes.
class Rejoin
{
public:
    Rejoin() = default;
    Rejoin& operator=(const Rejoin&) = delete;
    virtual ~Rejoin() = default;

    /// A copy that goes on with the positions of this arrival. Without one, a simulation cannot
    /// replace a disk, because it copies its runs.
    [[nodiscard]] virtual std::unique_ptr<Rejoin> clone(const Arrival&) const { return nullptr; }

    /// Asked with each new position, until the node may boot. `stored` is the node as it would
    /// boot now.
    [[nodiscard]] virtual Opening open(const Node& stored) = 0;

    [[nodiscard]] virtual bool receives(const Node&, NodeId /*from*/, const Payload&) const
    {
        return true;
    }
    [[nodiscard]] virtual bool sends(const Payload&) const { return true; }
    [[nodiscard]] virtual bool fires(TimerId) const { return true; }

    /// The node has received this message, with these effects.
    virtual void afterMessage(const Node&, NodeId /*from*/, const Payload&, const Effects&) { }

    /// Whether the node has all that it may have confirmed before, once its writes are durable.
    [[nodiscard]] virtual bool hasCaughtUp(const Node&) const { return true; }

protected:
    Rejoin(const Rejoin&) = default;
};

/// What follows if a member begins again with an empty disk.
struct Replacement
{
    enum class Kind : std::uint8_t {
        Works,
        Loses, ///< the cluster goes on without something; the operator must agree
        Breaks, ///< the cluster would give wrong answers
    };
    Kind kind = Kind::Works;
    std::string text{}; ///< what happens, or what is lost; follows the member's name
};

/// A parameter, or a part of one, that gives stored data its meaning. Data directories keep these
/// texts, so they must be the same in each release.
struct FixedParameter
{
    std::string name{}; ///< "script"
    std::string value{}; ///< readable, and the same for all spellings of one meaning
    std::string part{}; ///< "the steps of buy"; empty: the whole parameter
    bool isShared = true; ///< members with different values must not work together
    friend bool operator==(const FixedParameter&, const FixedParameter&) = default;
};
BOOST_DESCRIBE_STRUCT(FixedParameter, (), (name, value, part, isShared))

/// What follows if a member starts with another value. The text is a whole clause.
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

    /// The driver fills in the footing.
    [[nodiscard]] virtual Position positionOf(const Node&, bool /*withDetail*/) const { return {}; }

    /// nullptr: the node takes part at once.
    [[nodiscard]] virtual std::unique_ptr<Rejoin> rejoin(const Arrival&) const { return nullptr; }

    /// If the node counts a vote of this peer, whose disk was replaced: the timer that makes it
    /// forget that vote. The driver fires it before the node's next message.
    [[nodiscard]] virtual std::optional<TimerId> forgetting(const Node&, NodeId /*peer*/) const
    {
        return std::nullopt;
    }

    /// A vote for a candidate must not reach the node that has replaced the candidate.
    [[nodiscard]] virtual bool isVote(const Payload& /*message*/) const { return false; }

    /// All other parameters may change between two starts, and new parts may be added.
    [[nodiscard]] virtual std::vector<FixedParameter> fixedParameters(const Setup&) const
    {
        return {};
    }

    /// The disk was written with `before`. `now` is nullptr if that part no longer exists.
    [[nodiscard]] virtual Reconfiguration reconfiguration(const FixedParameter& /*before*/,
                                                          const FixedParameter* /*now*/,
                                                          const Disk&) const
    {
        return {Reconfiguration::Kind::Loses, "stored data may get another meaning"};
    }

    /// What on this disk was written with other parameters, as a whole clause; empty if nothing
    /// shows that. A directory of an earlier release has not kept its parameters.
    [[nodiscard]] virtual std::string contradiction(const Setup&, const Disk&) const { return {}; }

    /// Whether a directory that has not kept this parameter may take it as its own now. Not while
    /// its data depends on the value and cannot show that it is the right one.
    [[nodiscard]] virtual bool mayLearn(const FixedParameter&, const Disk&) const { return true; }

    /// The writes with which a cluster starts again from this node's data. `alone`: as its only
    /// member. The error says why that cannot be.
    [[nodiscard]] virtual Result<std::vector<PayloadPtr>> found(const Node&, bool /*alone*/) const
    {
        return fail("in this protocol, no single member holds all of the cluster's data");
    }

    /// Whether so many peers have a founder's data that the usual rules protect it.
    [[nodiscard]] virtual bool isFounded(const Node&, const Positions&) const { return true; }

    /// The index of an entry that the node has committed, and that this message of a leader
    /// contradicts; 0 if there is none. Called for each message.
    [[nodiscard]] virtual std::uint64_t contradicted(const Node&, const Payload&) const
    {
        return 0;
    }

    /// The keys and values on a disk, after all entries of its log. Nothing if it keeps no keys.
    using Contents = std::map<std::string, std::string>;
    [[nodiscard]] virtual std::optional<Contents> contents(const Disk&) const
    {
        return std::nullopt;
    }
};

/// A protocol that has rules of its own.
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

/// In place of Hosted<P>.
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

/// The node as it would boot on this disk. The effects of that step are dropped.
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
