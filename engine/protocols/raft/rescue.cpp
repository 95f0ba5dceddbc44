#include "engine/protocols/raft/rescue.h"

#include "engine/kv/replay.h"
#include "engine/node/discarding.h"
#include "engine/node/replicated.h"
#include "engine/protocols/raft/raft.h"

#include <algorithm>

// A server that has lost its disk has forgotten its term, its vote and its entries. Before it
// rejoins, it waits until enough members have reported their state that every majority contains one
// of them. These members notify each candidate of the new disk, so that the candidate stops
// counting a vote from the old disk. The server votes again only after it has caught up with a
// leader's log.
namespace lightcone::protocols::raft {
namespace {

node::Position positionOfServer(const Raft& raft)
{
    node::Position position;
    position.leads = raft.role() == Role::Leader;
    position.epoch = raft.term();
    position.lastEpoch = raft.lastTerm();
    position.last = raft.lastIndex();
    const auto& now = raft.configuration();
    position.members.assign(now.voters.begin(), now.voters.end());
    position.oldMembers.assign(now.oldVoters.begin(), now.oldVoters.end());
    return position;
}

class ServerRejoin final : public node::Rejoin
{
public:
    explicit ServerRejoin(const node::Arrival& arrival)
        : m_arrival(arrival)
    {
    }

    [[nodiscard]] std::unique_ptr<node::Rejoin> clone(const node::Arrival& arrival) const override
    {
        auto copy = std::make_unique<ServerRejoin>(*this);
        copy->m_arrival = arrival;
        return copy;
    }

    node::Opening open(const node::Node& stored) override
    {
        const auto& raft = node::machineOf<Raft>(stored);
        const auto own = positionOfServer(raft);
        const auto* best = &own;
        for (const auto& [peer, position] : peers().byNode) {
            if (position.hasData() && position.end() >= best->end()) {
                best = &position;
            }
        }
        const bool isWitnessed = peers().founder() || isCovered(*best, &node::Positions::isWhole);
        node::Opening opening;
        if (!isWitnessed) {
            opening.waitsFor = missing(*best, raft.self());
            if (!opening.waitsFor.empty()) {
                return opening;
            }
            // Too few members have intact data, and the operator has accepted the loss. The node
            // with the best remaining log should lead. If that is this node, it need not catch up.
            m_isDone = own.end() == best->end();
        }
        NodeSet others(best->members.begin(), best->members.end());
        others.insert(best->oldMembers.begin(), best->oldMembers.end());
        others.erase(raft.self());
        opening = waitForCandidates(peers(), {others.begin(), others.end()},
                                    isCovered(*best, &node::Positions::isWitness));
        if (!opening.waitsFor.empty()) {
            return opening;
        }
        // In two cases this node may vote before it has caught up, for the peers with the best log.
        // Either the operator has accepted the loss, or there are only two voters. Each of two
        // voters has all committed entries, and neither can win without the other's vote.
        if (!isWitnessed || (best->members.size() == 2 && best->oldMembers.empty())) {
            for (const auto& [peer, position] : peers().byNode) {
                if (position.hasData() && position.end() == best->end()) {
                    m_electable.insert(peer);
                }
            }
        }
        // A leader detects that a follower's log has become empty, but not that a restored backup
        // has made the log shorter. So a restored node starts a new term, which makes the leader
        // forget this node's match index.
        const auto term =
            std::max(peers().highestEpoch(), raft.term()) + (m_arrival.restored ? 1 : 0);
        if (term > raft.term()) {
            opening.writes.push_back(node::makePayloadOf<Write>(SetHardState{term, {}}));
        }
        return opening;
    }

    [[nodiscard]] bool receives(const node::Node&, NodeId from,
                                const node::Payload& payload) const override
    {
        const auto& message = node::payloadAs<Message>(payload);
        if (std::holds_alternative<RequestPreVote>(message)
            || std::holds_alternative<RequestVote>(message)) {
            return from == peers().founder() || m_electable.contains(from);
        }
        return !std::holds_alternative<TimeoutNow>(message);
    }

    [[nodiscard]] bool fires(node::TimerId timer) const override
    {
        return timer.kind != describe::indexOf(Timer::Election);
    }

    /// Takes the leader's commit index as the catch-up target once the logs match. From then on,
    /// the leader no longer relies on entries of this node's old disk.
    void afterMessage(const node::Node& node, NodeId, const node::Payload& payload,
                      const node::Effects&) override
    {
        const auto& raft = node::machineOf<Raft>(node);
        const auto* append = std::get_if<AppendEntries>(&node::payloadAs<Message>(payload));
        if (append != nullptr && append->term == raft.term() && append->term != m_targetTerm
            && append->prevLogIndex <= raft.lastIndex()
            && raft.termAt(append->prevLogIndex) == append->prevLogTerm) {
            m_targetTerm = append->term;
            m_target = append->leaderCommit;
        }
    }

    /// Returns true once the node's commit index has reached the target and points to an entry of
    /// the leader's term. Until a leader has committed an entry of its own term, its commit index
    /// may be too low (§6.4).
    [[nodiscard]] bool hasCaughtUp(const node::Node& node) const override
    {
        const auto& raft = node::machineOf<Raft>(node);
        return m_isDone
            || (m_targetTerm != 0 && raft.commitIndex() >= m_target
                && raft.termAt(raft.commitIndex()) == m_targetTerm);
    }

private:
    [[nodiscard]] const node::Positions& peers() const { return *m_arrival.peers; }

    /// Returns true if every majority of the voters in `best` contains a member for which the
    /// predicate `is` returns true.
    [[nodiscard]] bool isCovered(const node::Position& best,
                                 bool (node::Positions::*is)(NodeId) const) const
    {
        const auto covers = [&](const std::vector<NodeId>& voters) {
            const auto such =
                std::ranges::count_if(voters, [&](NodeId voter) { return (peers().*is)(voter); });
            return 2 * such >= std::ssize(voters);
        };
        return covers(best.members) && covers(best.oldMembers);
    }

    [[nodiscard]] std::vector<NodeId> missing(const node::Position& best, NodeId self) const
    {
        NodeSet nodes;
        for (const auto* voters : {&best.members, &best.oldMembers}) {
            for (const auto voter : *voters) {
                const bool has =
                    m_arrival.restored ? peers().of(voter) != nullptr : peers().isWhole(voter);
                if (!has && voter != self) {
                    nodes.insert(voter);
                }
            }
        }
        if (nodes.empty() && !m_arrival.restored) {
            nodes.insert(self); // This node was the only voter.
        }
        return {nodes.begin(), nodes.end()};
    }

    node::Arrival m_arrival;
    /// The candidates that this node may vote for before it has caught up, because they have the
    /// best remaining log.
    NodeSet m_electable;
    bool m_isDone = false;
    Term m_targetTerm = 0;
    Index m_target = 0;
};

class RaftRescue final : public node::Rescue, public node::Replicated, public node::Discarding
{
public:
    [[nodiscard]] node::Replacement replacement(const node::Setup& setup, NodeId) const override
    {
        if (setup.members.size() == 1) {
            return {node::Replacement::Kind::Breaks, "had the only copy of all keys"};
        }
        return {node::Replacement::Kind::Works,
                "gets its data from the leader, and neither votes nor counts until it has caught "
                "up. That needs a majority of the members with their data"};
    }

    [[nodiscard]] node::Position positionOf(const node::Node& node, bool) const override
    {
        return positionOfServer(node::machineOf<Raft>(node));
    }

    [[nodiscard]] std::unique_ptr<node::Rejoin> rejoin(const node::Arrival& arrival) const override
    {
        return std::make_unique<ServerRejoin>(arrival);
    }

    [[nodiscard]] std::optional<node::TimerId> forgetting(const node::Node& node,
                                                          NodeId peer) const override
    {
        if (!node::machineOf<Raft>(node).mustForget(peer)) {
            return std::nullopt;
        }
        return node::TimerId{static_cast<std::uint16_t>(Timer::PeerReplaced), peer.value};
    }

    [[nodiscard]] bool isVote(const node::Payload& message) const override
    {
        return std::holds_alternative<Vote>(node::payloadAs<Message>(message));
    }

    [[nodiscard]] Result<std::vector<node::PayloadPtr>> found(const node::Node& node,
                                                              bool alone) const override
    {
        const auto& raft = node::machineOf<Raft>(node);
        if (!alone && !raft.configuration().voters.contains(raft.self())) {
            return fail("it does not vote, so it can only go on with --alone");
        }
        const auto term = raft.term() + 1;
        std::vector writes{node::makePayloadOf<Write>(SetHardState{term, raft.self()})};
        if (alone) {
            const Entry entry{term, {}, Configuration{{raft.self()}}};
            writes.push_back(node::makePayloadOf<Write>(Append{raft.lastIndex() + 1, {entry}}));
        }
        return writes;
    }

    [[nodiscard]] bool isFounded(const node::Node& node,
                                 const node::Positions& peers) const override
    {
        const auto& raft = node::machineOf<Raft>(node);
        const auto& voters = raft.configuration().voters;
        const auto whole = std::ranges::count_if(
            voters, [&](NodeId voter) { return voter == raft.self() || peers.isWhole(voter); });
        return 2 * whole > std::ssize(voters);
    }

    /// A lease is safe only if the voters honour it, and for as long as the leader assumes. So
    /// members must agree on these parameters, although the stored data does not depend on them.
    [[nodiscard]] std::vector<node::FixedParameter>
    fixedParameters(const node::Setup& setup) const override
    {
        const auto& parameters = *static_cast<const Parameters*>(setup.typed.get());
        if (parameters.readMode != ReadMode::Lease) {
            return {{"readMode", "no lease"}};
        }
        return {{"readMode", "lease"},
                {"electionTimeoutLow", toScenarioText(parameters.electionTimeoutLow)}};
    }

    [[nodiscard]] node::Reconfiguration reconfiguration(const node::FixedParameter&,
                                                        const node::FixedParameter*,
                                                        const node::Disk&) const override
    {
        return {};
    }

    /// Returns the index of a committed entry that the leader's message contradicts, or 0. Each
    /// leader has all committed entries (§3.6.3), and terms never decrease along a log.
    [[nodiscard]] std::uint64_t contradicted(const node::Node& node,
                                             const node::Payload& payload) const override
    {
        const auto* append = std::get_if<AppendEntries>(&node::payloadAs<Message>(payload));
        if (append == nullptr) {
            return 0;
        }
        const auto& raft = node::machineOf<Raft>(node);
        const auto previous = append->prevLogIndex;
        const auto index = std::min(previous + append->entries.size(), raft.commitIndex());
        if (append->term < raft.term() || index < previous) {
            return 0;
        }
        const auto* theirs = index > previous ? &append->entries[index - previous - 1] : nullptr;
        const auto term = theirs != nullptr ? theirs->term : append->prevLogTerm;
        const auto* mine = raft.entryAt(index);
        const bool differs = mine == nullptr
            ? term > raft.termAt(raft.commitIndex())
            : term != mine->term || (theirs != nullptr && theirs->request != mine->request);
        return differs ? index : 0;
    }

    [[nodiscard]] node::DiscardedWrites discardedBy(const node::Disk& stored,
                                                    const node::Payload& record) const override
    {
        const auto& disk = node::durableOf<Raft>(stored);
        const auto& write = node::payloadAs<Write>(record);
        node::DiscardedWrites discarded;
        auto first = disk.lastIndex() + 1;
        if (const auto* truncate = std::get_if<Truncate>(&write)) {
            first = truncate->from;
        } else if (const auto* adopt = std::get_if<AdoptSnapshot>(&write); adopt != nullptr
                   && !disk.hasEntry(adopt->lastIndex, adopt->lastTerm)
                   && !disk.hasEntry(disk.lastIndex(), adopt->lastTerm)) {
            // The snapshot replaces the whole log, so report the entries as discarded. They would
            // be known to be contained in the snapshot only if the log ended in the snapshot's last
            // term.
            first = disk.snapshot ? disk.snapshot->lastIndex + 1 : 1;
        }
        for (auto index = std::max(first, disk.logStart); index <= disk.lastIndex(); ++index) {
            node::addDiscarded(discarded, index, disk.log[index - disk.logStart]);
        }
        return discarded;
    }

    [[nodiscard]] std::optional<Contents> contents(const node::Disk& stored) const override
    {
        const auto& disk = node::durableOf<Raft>(stored);
        const auto& snapshot = disk.snapshot;
        return kv::contentsAfter(snapshot ? snapshot->store : kv::Store(), disk.log,
                                 snapshot ? snapshot->lastIndex + 1 - disk.logStart : 0);
    }

    [[nodiscard]] node::Replica replicaOf(const node::Node& node) const override
    {
        const auto& raft = node::machineOf<Raft>(node);
        return {node::Replica::Kind::Ordered, raft.lastApplied(), &raft.store()};
    }

    bool applyAgain(const node::Node& node, std::uint64_t index, kv::Store& store) const override
    {
        return kv::replay(node::machineOf<Raft>(node).entryAt(index), store);
    }
};

} // namespace

const node::Rescue& rescue()
{
    static const RaftRescue rules;
    return rules;
}

} // namespace lightcone::protocols::raft
