#include "engine/protocols/replication/rescue.h"

#include "engine/describe/described.h"
#include "engine/kv/replay.h"
#include "engine/node/discarding.h"
#include "engine/node/replicated.h"
#include "engine/protocols/replication/replication.h"

#include <algorithm>
#include <chrono>
#include <set>
#include <tuple>

// How a replica, the monitor or a node of a quorum store rejoins after it has lost data.
namespace lightcone::protocols::replication {
namespace {

node::Position positionOfNode(const Replication& machine)
{
    node::Position position;
    position.leads = machine.role() == Role::Primary || machine.role() == Role::Head;
    position.epoch = machine.promised();
    position.lastEpoch = machine.epochAt(machine.lastIndex());
    position.last = machine.lastIndex();
    position.members = machine.view().members;
    position.membersEpoch = machine.epoch();
    return position;
}

const View* viewIn(const Message& message)
{
    return std::visit(
        [](const auto& held) -> const View* {
            if constexpr (requires { held.view; }) {
                return &held.view;
            } else {
                return nullptr;
            }
        },
        message);
}

/// Returns the disk writes that give the node a new writer name for its dots. The node cannot find
/// out which counter values it used under the old name, because dots from its earlier disk can be
/// anywhere, even in a client's context.
std::vector<node::PayloadPtr> renaming(const Replication& machine, std::uint64_t disk)
{
    const auto writer = writerOf(machine.self(), disk);
    if (writer == machine.writer()) {
        return {};
    }
    return {node::makePayloadOf<Write>(TakeView{View{0, {writer}}})};
}

/// Derives a disk number, which determines the writer name, from a time. Simulations use whole
/// seconds, which give short writer names. On a real node the nanoseconds act as a random number,
/// so names differ even if the clock was set back.
std::uint64_t diskNumberAt(Duration declared)
{
    constexpr std::chrono::seconds second(1);
    return static_cast<std::uint64_t>(declared / second % 1'000'000 + (declared % second).count());
}

/// Returns true if twice giveUpAfter has passed since the boot, so that writes which counted the
/// old disk are over. The time is measured by the number of Merkle comparisons that the node has
/// started. A coordinator that is cut off from the nodes that know of the new disk counts the
/// old disk's acknowledgement until the write times out. The write may reach the other replicas
/// only at that moment. The second giveUpAfter allows for their hashes to reach this node.
bool hasOutlastedOldWrites(const Replication& machine)
{
    const auto& settings = machine.parameters();
    return settings.antiEntropy * static_cast<std::int64_t>(machine.compared())
        >= 2 * settings.giveUpAfter;
}

/// Returns the disk writes with which this node boots outside the view, and asks the monitor to
/// admit the members of `heirs` as its successors.
node::Opening handingOver(const Replication& machine, const View& heirs)
{
    const NodeId monitor(machine.parameters().nodes + 1);
    return {.writes = {node::makePayloadOf<Write>(TakeView{heirs}),
                       node::makePayloadOf<Write>(Require{heirs.epoch, monitor})}};
}

/// Rejoins a replica, the monitor or a node of a quorum store. One class handles all three, because
/// only open() learns which kind the node is.
class NodeRejoin final : public node::Rejoin
{
public:
    explicit NodeRejoin(const node::Arrival& arrival)
        : m_arrival(arrival)
    {
    }

    [[nodiscard]] std::unique_ptr<node::Rejoin> clone(const node::Arrival& arrival) const override
    {
        auto copy = std::make_unique<NodeRejoin>(*this);
        copy->m_arrival = arrival;
        return copy;
    }

    node::Opening open(const node::Node& stored) override
    {
        const auto& machine = node::machineOf<Replication>(stored);
        if (isQuorumStore(machine)) {
            return {lackingKeepers(machine, [&](NodeId peer, auto) { return isSource(peer); }),
                    {},
                    renaming(machine, diskNumberAt(m_arrival.declared))};
        }
        return machine.isMonitor() ? openMonitor(machine) : openReplica(machine);
    }

    /// Until the node has caught up, blocks the messages that would rely on its lost data, such as
    /// a view that contains the node.
    [[nodiscard]] bool receives(const node::Node& node, NodeId,
                                const node::Payload& payload) const override
    {
        const auto& message = node::payloadAs<Message>(payload);
        const auto* view = viewIn(message);
        const auto* fetch = std::get_if<Fetch>(&message);
        const bool relies = std::holds_alternative<Seal>(message)
            || (fetch != nullptr && !isProbe(*fetch))
            || (view != nullptr && view->contains(node::machineOf<Replication>(node).self()));
        return m_isDone || !relies;
    }

    /// Holds back reports, log entries and write acknowledgements until the node has caught up.
    /// Without reports, the monitor removes the node from the view and does not readmit it.
    [[nodiscard]] bool sends(const node::Payload& payload) const override
    {
        const auto& message = node::payloadAs<Message>(payload);
        return m_isDone
            || !(std::holds_alternative<Alive>(message) || std::holds_alternative<Ship>(message)
                 || std::holds_alternative<Stored>(message));
    }

    void afterMessage(const node::Node& node, NodeId from, const node::Payload& payload,
                      const node::Effects&) override
    {
        const auto& machine = node::machineOf<Replication>(node);
        const auto& message = node::payloadAs<Message>(payload);
        if (const auto* ship = std::get_if<Ship>(&message)) {
            afterShip(machine, *ship);
        } else if (const auto* compare = std::get_if<Compare>(&message)) {
            if (machine.agreesWith(*compare)) {
                markCopied(machine, from, compare->range, compare->place);
            }
        } else if (const auto* leaf = std::get_if<Exchange>(&message);
                   leaf != nullptr && leaf->reply) { // Only an unsplit leaf requests a reply.
            markCopied(machine, from, leaf->range, leaf->place);
        }
    }

    [[nodiscard]] bool hasCaughtUp(const node::Node& node) const override
    {
        const auto& machine = node::machineOf<Replication>(node);
        const auto isCopied = [&](NodeId peer, std::uint32_t range) {
            return m_copied.contains({peer, range, 1});
        };
        return m_isDone || (isQuorumStore(machine) && lackingKeepers(machine, isCopied).empty());
    }

private:
    [[nodiscard]] const node::Positions& peers() const { return *m_arrival.peers; }

    static bool isQuorumStore(const Replication& machine)
    {
        return machine.parameters().strategy == Strategy::Quorum;
    }

    /// Rebuilds the monitor's view from the replicas. Waits for all replicas, because the newest
    /// view may have a single member, and only that member may know the view.
    node::Opening openMonitor(const Replication& machine)
    {
        node::Opening opening;
        auto newest = machine.view();
        for (std::uint32_t number = 1; number <= machine.parameters().nodes; ++number) {
            const auto* replica = peers().of(NodeId(number));
            const auto isReplica = [&](NodeId node) {
                return node && node.value <= machine.parameters().nodes;
            };
            if (replica == nullptr || !replica->hasData() || replica->members.empty()
                || !std::ranges::all_of(replica->members, isReplica)) {
                if (!peers().founder() || peers().founder() == NodeId(number)) {
                    opening.waitsFor.emplace_back(number);
                }
            } else if (replica->membersEpoch > newest.epoch) {
                newest = {replica->membersEpoch, replica->members};
            }
        }
        // The lost monitor may have begun a view change. This promise makes the new monitor decide
        // on a new view when it starts.
        const auto next = std::max({peers().highestEpoch(), machine.promised(), newest.epoch}) + 1;
        opening.writes = {node::makePayloadOf<Write>(TakeView{newest}),
                          node::makePayloadOf<Write>(Promise{next})};
        m_isDone = true;
        return opening;
    }

    /// Decides how a replica that has lost data boots. The replica waits until the monitor has
    /// removed it from the view, and then joins like a node that was down.
    node::Opening openReplica(const Replication& machine)
    {
        const NodeId monitor(machine.parameters().nodes + 1);
        if (!peers().isWhole(monitor)) {
            return {{monitor}};
        }
        const View view{peers().of(monitor)->membersEpoch, peers().of(monitor)->members};
        if (!view.contains(machine.self())) {
            const auto isWhole = [&](NodeId member) { return peers().isWhole(member); };
            if (m_arrival.restored && std::ranges::none_of(view.members, isWhole)) {
                // No member has all its data, so wait for the members. If this node's restored copy
                // turns out to be the latest, the node is readmitted.
                return {view.members};
            }
            node::Opening opening;
            if (view.epoch > machine.epoch() && !view.members.empty()) {
                opening.writes.push_back(node::makePayloadOf<Write>(TakeView{view}));
            }
            return opening;
        }
        if (machine.handsOver() && machine.epoch() == view.epoch) {
            return {};
        }
        return openMember(machine, view);
    }

    /// Decides how a replica boots that has lost data and is still in the view. Waiting for its
    /// removal is not always enough, because the monitor keeps the view while no member reports.
    node::Opening openMember(const Replication& machine, const View& view)
    {
        const auto& settings = machine.parameters();
        if (view.members.size() > 1) {
            m_sharedView = view;
        } else if (minCopiesOf(settings) > 1) {
            // A single member cannot have acknowledged any write in this view.
            return openAtLatestLog(machine, view);
        } else if (m_sharedView && m_sharedView->epoch + 1 == view.epoch) {
            // The view shrank after the old disk was lost, so no node has served in this view.
            auto heirs = m_sharedView->members;
            std::erase(heirs, machine.self());
            return handingOver(machine, {view.epoch, std::move(heirs)});
        }
        // If all members were restored from backups, the one with the latest log continues.
        const auto own = positionOfNode(machine).end();
        const bool isBest =
            m_arrival.restored && std::ranges::all_of(view.members, [&](NodeId member) {
                const auto* other = peers().of(member);
                return member == machine.self()
                    || (other != nullptr && !other->isWhole() && other->end() <= own);
            });
        if (!isBest) {
            return {view.members, "another member of its view to take over"};
        }
        return openAtLatestLog(machine, view);
    }

    /// Chooses the replica with the latest log to continue the service. No member has all its data,
    /// but a replica outside the view may have it. Writes that no replica has are lost; an operator
    /// accepts this by restoring a backup.
    node::Opening openAtLatestLog(const Replication& machine, const View& view)
    {
        node::Opening opening;
        auto latest = m_arrival.restored ? machine.self() : NodeId{};
        auto end = positionOfNode(machine).end();
        for (NodeId replica(1); replica.value <= machine.parameters().nodes; ++replica.value) {
            if (view.contains(replica)) {
                continue;
            }
            const auto* other = peers().of(replica);
            const bool isWhole = other != nullptr && other->isWhole();
            if (other == nullptr || (!isWhole && !m_arrival.restored)) {
                opening.waitsFor.push_back(replica);
            } else if (other->hasData() && (!latest || other->end() > end)) {
                latest = replica;
                end = other->end();
            }
        }
        if (!opening.waitsFor.empty()) {
            return opening;
        }
        m_isDone = latest == machine.self();
        return m_isDone ? opening : handingOver(machine, {view.epoch, {latest}});
    }

    void afterShip(const Replication& machine, const Ship& ship)
    {
        if (ship.view.epoch != machine.epoch()) {
            return;
        }
        if (std::exchange(m_targetEpoch, ship.view.epoch) != ship.view.epoch) {
            m_target = ship.last;
        }
        const auto end = ship.after + ship.entries.size();
        const auto endEpoch = ship.entries.empty() ? ship.afterEpoch : ship.entries.back().epoch;
        m_isDone = m_isDone || (end >= m_target && machine.containsToken({endEpoch, end}));
    }

    [[nodiscard]] bool isSource(NodeId peer) const
    {
        const auto* position = peers().of(peer);
        return position != nullptr
            && (m_arrival.restored ? position->hasData() : position->isWhole());
    }

    /// Returns the replicas that this node must still copy from. Each acknowledged write is on W of
    /// a range's N replicas, so any N - W + 1 other replicas together have all writes.
    template <class Has>
    [[nodiscard]] std::vector<NodeId> lackingKeepers(const Replication& machine, Has has) const
    {
        const auto& settings = machine.parameters();
        const auto enough = std::min(settings.n - 1, settings.n - settings.w + 1);
        NodeSet lacking;
        for (std::uint32_t range = 0; range < machine.ring().ranges(); ++range) {
            auto others = machine.ring().replicasOf(range);
            if (std::erase(others, machine.self()) == 0
                || (peers().founder() && has(peers().founder(), range))) {
                continue;
            }
            if (std::erase_if(others, [&](NodeId peer) { return has(peer, range); }) < enough) {
                lacking.insert(others.begin(), others.end());
            }
        }
        return {lacking.begin(), lacking.end()};
    }

    /// Records that this node has copied all of the peer's versions in the Merkle subtree at
    /// `place`. If the sibling subtree is copied too, their parent counts as copied.
    void markCopied(const Replication& machine, NodeId peer, std::uint32_t range,
                    std::uint64_t place)
    {
        if (!isSource(peer) || !hasOutlastedOldWrites(machine) || range >= machine.ring().ranges()
            || place >> machine.parameters().merkleDepth > 1) {
            return;
        }
        while (place != 0 && m_copied.insert({peer, range, place}).second
               && m_copied.contains({peer, range, place ^ 1U})) {
            place /= 2;
        }
    }

    node::Arrival m_arrival;
    bool m_isDone = false;
    /// The monitor's last view that contained this node and others.
    std::optional<View> m_sharedView;
    Epoch m_targetEpoch = 0;
    Index m_target = 0;
    std::set<std::tuple<NodeId, std::uint32_t, std::uint64_t>> m_copied;
};

class ReplicationRescue final : public node::Rescue,
                                public node::Replicated,
                                public node::Discarding
{
public:
    [[nodiscard]] node::Replacement replacement(const node::Setup& setup,
                                                NodeId self) const override
    {
        using Kind = node::Replacement::Kind;
        const auto& settings = *static_cast<const Parameters*>(setup.typed.get());
        const bool isQuorum = settings.strategy == Strategy::Quorum;
        if (self.value > settings.nodes) {
            return {Kind::Works,
                    "learns the view from the replicas. This requires all replicas to be up with "
                    "their data"};
        }
        if (isQuorum ? settings.n == 1 : settings.nodes == 1) {
            return {Kind::Breaks, "had the only copy of its keys"};
        }
        std::string text = isQuorum ? "copies its keys from the other replicas, and does not count "
                                      "towards any quorum until it has them"
                                    : "leaves the view, and rejoins when it has caught up. This "
                                      "requires the monitor and another member of the view";
        const bool mayLose = isQuorum ? settings.w == 1 || settings.sloppy
                                      : settings.strategy == Strategy::PrimaryBackup
                && (settings.acknowledge == Acknowledge::Async
                    || (isSemiSync(settings) && settings.fallBack));
        if (mayLose) {
            text += ". With these settings, acknowledged writes that had not reached the other "
                    "nodes may be lost";
        }
        return {Kind::Works, std::move(text)};
    }

    [[nodiscard]] node::Position positionOf(const node::Node& node, bool) const override
    {
        return positionOfNode(node::machineOf<Replication>(node));
    }

    [[nodiscard]] std::unique_ptr<node::Rejoin> rejoin(const node::Arrival& arrival) const override
    {
        return std::make_unique<NodeRejoin>(arrival);
    }

    [[nodiscard]] std::optional<node::TimerId> forgetting(const node::Node& node,
                                                          NodeId peer) const override
    {
        if (!node::machineOf<Replication>(node).mustForget(peer)) {
            return std::nullopt;
        }
        return node::TimerId{static_cast<std::uint16_t>(Timer::PeerReplaced), peer.value};
    }

    [[nodiscard]] std::vector<node::FixedParameter>
    fixedParameters(const node::Setup& setup) const override
    {
        const auto& parameters = *static_cast<const Parameters*>(setup.typed.get());
        std::vector<node::FixedParameter> fixed{
            {"strategy", describe::nameOf(parameters.strategy)}};
        if (parameters.strategy == Strategy::Quorum) {
            fixed.push_back({"n", std::to_string(parameters.n)});
            fixed.push_back({"versions", describe::nameOf(parameters.versions)});
            fixed.push_back({"r", std::to_string(parameters.r), {}, false});
            fixed.push_back({"w", std::to_string(parameters.w), {}, false});
            fixed.push_back({"sloppy", fmt::to_string(parameters.sloppy), {}, false});
            return fixed;
        }
        if (isSemiSync(parameters)) {
            fixed.push_back({"k", std::to_string(parameters.k), {}, false});
        }
        // A lease is safe only if its holder assumes the same length as the monitor.
        fixed.push_back({"lease", toScenarioText(parameters.lease)});
        return fixed;
    }

    [[nodiscard]] node::Reconfiguration reconfiguration(const node::FixedParameter& before,
                                                        const node::FixedParameter* now,
                                                        const node::Disk&) const override
    {
        using Kind = node::Reconfiguration::Kind;
        if (before.name == "lease") {
            return {}; // Members must agree on the lease, but stored data does not depend on it.
        }
        const auto value = now != nullptr ? now->value : std::string();
        if (before.name == "strategy" && (before.value == "quorum" || value == "quorum")) {
            return {Kind::Breaks, "a quorum store and a log cannot read each other's keys"};
        }
        const bool grows =
            std::pair(value.size(), value) > std::pair(before.value.size(), before.value);
        if (now != nullptr && before.name == (grows ? "r" : "k")) {
            // The change is safe: with a larger r or a smaller k, a read or a failover consults
            // more replicas than before.
            return {};
        }
        return {Kind::Loses,
                before.name == "versions"
                    ? "concurrent versions of a key can be dropped"
                    : "an acknowledged write can be missed, unless all replicas had it when they "
                      "stopped"};
    }

    [[nodiscard]] Result<std::vector<node::PayloadPtr>> found(const node::Node& node,
                                                              bool alone) const override
    {
        const auto& machine = node::machineOf<Replication>(node);
        const auto& settings = machine.parameters();
        if (alone) {
            return fail("replication has fixed members, so it cannot continue with --alone");
        }
        if (machine.isMonitor()) {
            return fail("the monitor stores no keys: expected a replica");
        }
        if (settings.strategy != Strategy::Quorum) {
            const View view{machine.promised() + 1, {machine.self()}};
            return std::vector{node::makePayloadOf<Write>(TakeView{view})};
        }
        if (settings.n < settings.nodes) {
            return fail("when n is less than nodes, no replica has all keys");
        }
        // Give the node a new writer name. Its data may be an older copy, and clients may still
        // hold contexts with dots that the node issued after that copy was made.
        return renaming(machine, describe::hashOf(machine.versions()) + machine.writer().value);
    }

    [[nodiscard]] bool isFounded(const node::Node& node,
                                 const node::Positions& peers) const override
    {
        const auto& settings = node::machineOf<Replication>(node).parameters();
        if (settings.strategy != Strategy::Quorum) {
            return peers.isWhole(NodeId(settings.nodes + 1));
        }
        const auto whole = std::ranges::count_if(
            peers.byNode, [](const auto& each) { return each.second.isWhole(); });
        return whole + 1 >= std::max(settings.w, settings.n - settings.w + 1);
    }

    /// Returns the index of a committed entry that the Ship contradicts, or 0. Checks only a chain
    /// and a synchronous primary, where all members have a write before it is committed. In the
    /// other modes a failover may lose a committed write, and the monitor counts the loss.
    [[nodiscard]] std::uint64_t contradicted(const node::Node& node,
                                             const node::Payload& payload) const override
    {
        const auto* ship = std::get_if<Ship>(&node::payloadAs<Message>(payload));
        if (ship == nullptr) {
            return 0;
        }
        const auto& machine = node::machineOf<Replication>(node);
        const bool isChain = machine.parameters().strategy == Strategy::Chain;
        const auto commit = machine.commitIndex();
        if (ship->view.epoch < machine.promised()
            || (!isChain && machine.parameters().acknowledge != Acknowledge::Sync)) {
            return 0;
        }
        // A primary whose log ends before a committed entry of an older view will never get that
        // entry. A chain node may still get it from its predecessor.
        if (!isChain && ship->last < commit && machine.epochAt(commit) < ship->view.epoch) {
            return commit;
        }
        const auto index = std::min(ship->after + ship->entries.size(), commit);
        if (index < ship->after) {
            return 0;
        }
        const auto theirs =
            index == ship->after ? ship->afterEpoch : ship->entries[index - ship->after - 1].epoch;
        return theirs != machine.epochAt(index) ? index : 0;
    }

    /// Returns the log entries that the record removes from the disk.
    [[nodiscard]] node::DiscardedWrites discardedBy(const node::Disk& stored,
                                                    const node::Payload& record) const override
    {
        const auto& disk = node::durableOf<Replication>(stored);
        const auto& write = node::payloadAs<Write>(record);
        node::DiscardedWrites discarded;
        const auto addFrom = [&](Index first, const auto& stays) {
            for (auto index = std::max(first, disk.logStart); index <= disk.last(); ++index) {
                if (const auto& entry = disk.log[index - disk.logStart]; !stays(index, entry)) {
                    node::addDiscarded(discarded, index, entry);
                }
            }
        };
        if (const auto* append = std::get_if<Append>(&write)) {
            addFrom(append->first, [&](Index index, const Entry& entry) {
                const auto offset = index - append->first;
                return offset < append->entries.size() && append->entries[offset] == entry;
            });
        } else if (const auto* discard = std::get_if<Discard>(&write)) {
            addFrom(discard->first, [](Index, const Entry&) { return false; });
        } else if (const auto* rebuild = std::get_if<Rebuild>(&write)) {
            addFrom(1, [&snapshot = *rebuild->snapshot](Index index, const Entry& entry) {
                return index <= snapshot.last && viewOf(snapshot.starts, index) == entry.epoch;
            });
        }
        return discarded;
    }

    [[nodiscard]] std::optional<Contents> contents(const node::Disk& stored) const override
    {
        const auto& disk = node::durableOf<Replication>(stored);
        const auto& snapshot = disk.snapshot;
        auto all = kv::contentsAfter(snapshot ? snapshot->store : kv::Store(), disk.log,
                                     snapshot ? snapshot->last + 1 - disk.logStart : 0);
        for (const auto& [key, versions] : disk.versions) {
            const auto latest = std::ranges::max_element(versions, {}, &Version::at);
            if (latest != versions.end() && latest->value) {
                all.emplace(key, latest->value.value_or(""));
            }
        }
        return all;
    }

    [[nodiscard]] node::Replica replicaOf(const node::Node& node) const override
    {
        const auto& machine = node::machineOf<Replication>(node);
        if (machine.parameters().strategy == Strategy::Quorum) {
            return {node::Replica::Kind::Unordered};
        }
        if (machine.isMonitor()) {
            return {};
        }
        return {node::Replica::Kind::Ordered, machine.appliedIndex(), &machine.store()};
    }

    /// Returns the view of the entry at `index`, because a failover can replace applied writes.
    /// Returns 0 if commits wait for all members, because all nodes then share one history.
    [[nodiscard]] std::uint64_t historyAt(const node::Node& node,
                                          std::uint64_t index) const override
    {
        const auto& machine = node::machineOf<Replication>(node);
        return isSynchronous(machine.parameters()) || index == 0 ? 0 : machine.epochAt(index);
    }

    bool applyAgain(const node::Node& node, std::uint64_t index, kv::Store& store) const override
    {
        return kv::replay(node::machineOf<Replication>(node).entryAt(index), store);
    }
};

} // namespace

const node::Rescue& rescue()
{
    static const ReplicationRescue rules;
    return rules;
}

} // namespace lightcone::protocols::replication
