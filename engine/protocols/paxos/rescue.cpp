#include "engine/protocols/paxos/rescue.h"

#include "engine/describe/described.h"
#include "engine/kv/replay.h"
#include "engine/node/discarding.h"
#include "engine/node/replicated.h"
#include "engine/protocols/paxos/paxos.h"

#include <algorithm>

// An acceptor that has lost its disk has forgotten its promises and votes, and a proposer has
// forgotten its ballots. Before such a node rejoins, it waits until enough members have reported
// their state that every quorum contains one of them. It then promises the highest ballot that
// these members know. It gives no further promise until it has learned each slot in which it may
// have voted. The members notify each proposer of the new disk, so that the proposer stops counting
// votes from the old disk.
namespace lightcone::protocols::paxos {
namespace {

bool isAnyQuorum(const Topology& plan, const NodeSet& nodes)
{
    return plan.quorums.isPhase1Quorum(nodes) || plan.quorums.isPhase2Quorum(nodes);
}

class ProcessRejoin final : public node::Rejoin
{
public:
    explicit ProcessRejoin(const node::Arrival& arrival)
        : m_arrival(arrival)
    {
    }

    [[nodiscard]] std::unique_ptr<node::Rejoin> clone(const node::Arrival& arrival) const override
    {
        auto copy = std::make_unique<ProcessRejoin>(*this);
        copy->m_arrival = arrival;
        return copy;
    }

    node::Opening open(const node::Node& stored) override
    {
        const auto& paxos = node::machineOf<Paxos>(stored);
        const auto& plan = paxos.topology();
        NodeSet doubtful;
        node::Opening opening;
        for (std::uint32_t number = 1; number <= paxos.parameters().nodes; ++number) {
            const NodeId peer(number);
            if (peers().isWhole(peer)) {
                continue;
            }
            doubtful.insert(peer);
            if (peer != paxos.self() && !(m_arrival.restored && peers().of(peer) != nullptr)) {
                opening.waitsFor.push_back(peer);
            }
        }
        const bool isWitnessed =
            peers().founder() || doubtful.size() == 1 || !isAnyQuorum(plan, doubtful);
        if (!isWitnessed && !opening.waitsFor.empty()) {
            return opening;
        }
        opening = waitForProposers(paxos);
        if (!opening.waitsFor.empty()) {
            return opening;
        }
        if (paxos.parameters().mode == Mode::Single) {
            takeProposal(paxos, opening);
        } else if (!isWitnessed) {
            preferLongestLog(paxos);
        }
        // If the other acceptors do not form a phase 1 quorum, no leader can be elected without
        // this node, so it must give promises before it has caught up. That is safe: such a quorum
        // also includes all other acceptors, which together have every vote.
        auto others = plan.acceptors;
        others.erase(paxos.self());
        m_isNeeded = isWitnessed && !plan.quorums.isPhase1Quorum(others);
        if (peers().highestEpoch() != 0) {
            opening.writes.push_back(node::makePayloadOf<Write>(Pledge{peers().highestEpoch()}));
        }
        return opening;
    }

    [[nodiscard]] bool receives(const node::Node& node, NodeId from,
                                const node::Payload& payload) const override
    {
        const auto& message = node::payloadAs<Message>(payload);
        if (std::holds_alternative<Prepare>(message)) {
            return m_isNeeded || from == peers().founder() || m_electable.contains(from);
        }
        const auto* accept = std::get_if<Accept>(&message);
        return accept == nullptr || accept->chosen <= node::machineOf<Paxos>(node).chosenIndex();
    }

    [[nodiscard]] bool fires(node::TimerId timer) const override
    {
        return timer.kind != describe::indexOf(Timer::Election);
    }

    /// Takes the leader's last slot as the catch-up target. The leader may have counted an earlier
    /// vote of this node in a slot that is still open.
    void afterMessage(const node::Node& node, NodeId from, const node::Payload& payload,
                      const node::Effects&) override
    {
        const auto* heartbeat = std::get_if<Heartbeat>(&node::payloadAs<Message>(payload));
        const auto* leader = peers().of(from);
        if (heartbeat == nullptr || leader == nullptr || heartbeat->ballot == m_targetBallot
            || heartbeat->ballot != node::machineOf<Paxos>(node).ballot()) {
            return;
        }
        if (leader->leads && leader->epoch == heartbeat->ballot) {
            m_targetBallot = heartbeat->ballot;
            m_target = std::max(heartbeat->chosen, leader->last);
        }
    }

    [[nodiscard]] bool hasCaughtUp(const node::Node& node) const override
    {
        return m_isDone
            || (m_targetBallot != 0 && node::machineOf<Paxos>(node).chosenIndex() >= m_target);
    }

private:
    [[nodiscard]] const node::Positions& peers() const { return *m_arrival.peers; }

    /// Waits for the nodes that may still count a vote of the old disk: the proposers, and for a
    /// single decree also the learners.
    [[nodiscard]] node::Opening waitForProposers(const Paxos& paxos) const
    {
        const auto& plan = paxos.topology();
        if (!plan.acceptors.contains(paxos.self())) {
            return {};
        }
        auto counting = plan.proposers;
        if (paxos.parameters().mode == Mode::Single) {
            counting.assign(plan.learners.begin(), plan.learners.end());
        }
        std::erase(counting, paxos.self());
        NodeSet others;
        for (const auto acceptor : plan.acceptors) {
            if (!peers().isWitness(acceptor)) {
                others.insert(acceptor);
            }
        }
        return waitForCandidates(peers(), std::move(counting), !isAnyQuorum(plan, others));
    }

    /// Accepts the highest-numbered proposal that any node has for the single decree. If a value
    /// was chosen, that proposal has it (§2.2).
    void takeProposal(const Paxos& paxos, node::Opening& opening)
    {
        const auto* own = paxos.entryAt(1);
        auto highest = own != nullptr ? *own : Entry{};
        for (const auto& [peer, position] : peers().byNode) {
            if (position.last == 0) {
                continue;
            }
            const auto theirs = describe::fromBytes<Entry>(position.detail);
            if (!theirs) {
                opening.waitsFor.push_back(peer);
            } else if (theirs->ballot > highest.ballot) {
                highest = *theirs;
            }
        }
        if (highest.ballot != 0 && paxos.chosenIndex() == 0) {
            opening.writes.push_back(node::makePayloadOf<Write>(Vote{1, {highest}, 0}));
        }
        m_isDone = true;
    }

    /// Restricts this node's promises to the nodes with the longest log. This is used when too few
    /// members have intact data, and the operator has accepted the loss.
    void preferLongestLog(const Paxos& paxos)
    {
        const auto& plan = paxos.topology();
        Slot longest = plan.isProposer(paxos.self()) ? paxos.lastSlot() : 0;
        for (const auto& [peer, position] : peers().byNode) {
            if (plan.isProposer(peer) && position.hasData()) {
                longest = std::max(longest, position.last);
            }
        }
        for (const auto& [peer, position] : peers().byNode) {
            if (position.hasData() && position.last >= longest) {
                m_electable.insert(peer);
            }
        }
        m_isDone = paxos.lastSlot() >= longest;
    }

    node::Arrival m_arrival;
    /// The proposers that may get a promise before this node has caught up, because they have the
    /// longest log.
    NodeSet m_electable;
    bool m_isNeeded = false;
    bool m_isDone = false;
    Ballot m_targetBallot = 0;
    Slot m_target = 0;
};

/// Returns true if the snapshot may come from another node. A node's own snapshot leaves some slots
/// in the log, or ends with a proposal of the node's current ballot.
bool mayBeForeign(const SaveSnapshot& save, const Durable& disk)
{
    const auto* last = disk.at(save.snapshot->last);
    return save.keepAfter == save.snapshot->last && (last == nullptr || last->ballot < disk.ballot);
}

class PaxosRescue final : public node::Rescue, public node::Replicated, public node::Discarding
{
public:
    [[nodiscard]] node::Replacement replacement(const node::Setup& setup,
                                                NodeId self) const override
    {
        const Topology plan(*static_cast<const Parameters*>(setup.typed.get()));
        if (plan.acceptors.contains(self) && plan.quorums.isPhase2Quorum({self})) {
            return {node::Replacement::Kind::Breaks,
                    "is a quorum of phase 2 by itself, so it may have had the only copy of a "
                    "chosen value"};
        }
        return {node::Replacement::Kind::Works,
                "gets its data from the others, and neither votes nor counts until it has caught "
                "up. That needs a member of each quorum with its data"};
    }

    [[nodiscard]] node::Position positionOf(const node::Node& node, bool withDetail) const override
    {
        const auto& paxos = node::machineOf<Paxos>(node);
        node::Position position;
        position.leads = paxos.role() == Role::Leader;
        position.epoch = paxos.ballot();
        position.last = position.leads ? paxos.nextSlot() - 1 : paxos.lastSlot();
        position.members.assign(paxos.topology().acceptors.begin(),
                                paxos.topology().acceptors.end());
        const auto* proposal = paxos.entryAt(1);
        if (withDetail && paxos.parameters().mode == Mode::Single && proposal != nullptr) {
            position.detail = describe::toBytes(*proposal);
        }
        return position;
    }

    [[nodiscard]] std::unique_ptr<node::Rejoin> rejoin(const node::Arrival& arrival) const override
    {
        return std::make_unique<ProcessRejoin>(arrival);
    }

    [[nodiscard]] std::optional<node::TimerId> forgetting(const node::Node& node,
                                                          NodeId peer) const override
    {
        if (!node::machineOf<Paxos>(node).mustForget(peer)) {
            return std::nullopt;
        }
        return node::TimerId{static_cast<std::uint16_t>(Timer::PeerReplaced), peer.value};
    }

    [[nodiscard]] bool isVote(const node::Payload& message) const override
    {
        return std::holds_alternative<Promise>(node::payloadAs<Message>(message));
    }

    [[nodiscard]] std::vector<node::FixedParameter>
    fixedParameters(const node::Setup& setup) const override
    {
        const auto& parameters = *static_cast<const Parameters*>(setup.typed.get());
        auto correct = parameters;
        correct.mistake = Mistake::None;
        const Topology plan(correct);
        std::string proposers;
        for (const auto proposer : plan.proposers) {
            proposers += fmt::format("{}n{}", proposers.empty() ? "" : " ", proposer.value);
        }
        const bool isGrid = parameters.quorums == QuorumKind::Grid;
        std::vector<node::FixedParameter> fixed{
            {"mode", describe::nameOf(parameters.mode)},
            {"quorums", describe::nameOf(parameters.quorums)},
            {isGrid ? "columns" : "q1", std::to_string(plan.quorums.phase1Size())},
            {"q2", std::to_string(plan.quorums.phase2Size())},
            {"proposers", proposers}};
        // A lease is safe only if the acceptors honour it, and for as long as the leader assumes.
        if (parameters.mode == Mode::Multi) {
            fixed.push_back({"reads", describe::nameOf(parameters.reads)});
            if (parameters.reads == ReadMode::Lease) {
                fixed.push_back(
                    {"electionTimeoutLow", toScenarioText(parameters.electionTimeoutLow)});
            }
        }
        return fixed;
    }

    [[nodiscard]] node::Reconfiguration reconfiguration(const node::FixedParameter& before,
                                                        const node::FixedParameter*,
                                                        const node::Disk&) const override
    {
        using Kind = node::Reconfiguration::Kind;
        if (before.name == "reads" || before.name == "electionTimeoutLow") {
            return {}; // Members must agree on these, but the stored data does not depend on them.
        }
        if (before.name == "mode") {
            return {Kind::Breaks, "a log and a single decree do not fit each other"};
        }
        return {Kind::Loses,
                before.name == "proposers"
                    ? "two proposers can use one ballot, unless all members had the same ballot "
                      "when they stopped"
                    : "a new quorum can miss a chosen value, unless all members had the same log "
                      "when they stopped"};
    }

    [[nodiscard]] Result<std::vector<node::PayloadPtr>> found(const node::Node& node,
                                                              bool alone) const override
    {
        const auto& paxos = node::machineOf<Paxos>(node);
        if (alone) {
            return fail("Paxos has fixed members, so it cannot go on with --alone");
        }
        if (paxos.parameters().mode == Mode::Multi
            && !(paxos.topology().isProposer(paxos.self())
                 && paxos.topology().acceptors.contains(paxos.self()))) {
            return fail("only a member that proposes and accepts can pass its log on");
        }
        return std::vector<node::PayloadPtr>();
    }

    [[nodiscard]] bool isFounded(const node::Node& node,
                                 const node::Positions& peers) const override
    {
        const auto& paxos = node::machineOf<Paxos>(node);
        NodeSet whole;
        for (const auto acceptor : paxos.topology().acceptors) {
            if (acceptor == paxos.self() || peers.isWhole(acceptor)) {
                whole.insert(acceptor);
            }
        }
        return paxos.topology().quorums.isPhase1Quorum(whole)
            && paxos.topology().quorums.isPhase2Quorum(whole);
    }

    /// Returns a chosen slot that the Accept contradicts, or 0. Each later proposal must have the
    /// value that was chosen (§2.2, P2b).
    [[nodiscard]] std::uint64_t contradicted(const node::Node& node,
                                             const node::Payload& payload) const override
    {
        const auto* accept = std::get_if<Accept>(&node::payloadAs<Message>(payload));
        if (accept == nullptr) {
            return 0;
        }
        const auto& paxos = node::machineOf<Paxos>(node);
        for (auto slot = accept->first; accept->ballot >= paxos.ballot()
             && slot <= paxos.chosenIndex() && slot - accept->first < accept->entries.size();
             ++slot) {
            const auto* mine = paxos.entryAt(slot);
            if (mine != nullptr && !sameValue(*mine, accept->entries[slot - accept->first])) {
                return slot;
            }
        }
        return 0;
    }

    [[nodiscard]] node::DiscardedWrites discardedBy(const node::Disk& stored,
                                                    const node::Payload& record) const override
    {
        const auto& disk = node::durableOf<Paxos>(stored);
        const auto& write = node::payloadAs<Write>(record);
        node::DiscardedWrites discarded;
        const auto addOverwritten = [&](const auto& other) {
            for (std::size_t i = 0; i < other.entries.size() && other.first + i <= disk.last();
                 ++i) {
                const auto* own = disk.at(other.first + i);
                if (own != nullptr && !sameValue(*own, other.entries[i])) {
                    node::addDiscarded(discarded, other.first + i, *own);
                }
            }
        };
        if (const auto* vote = std::get_if<Vote>(&write)) {
            addOverwritten(*vote);
        } else if (const auto* lesson = std::get_if<Lesson>(&write)) {
            addOverwritten(*lesson);
        } else if (const auto* save = std::get_if<SaveSnapshot>(&write);
                   save != nullptr && mayBeForeign(*save, disk)) {
            // Another node's snapshot does not show which of these proposals were chosen.
            const auto last = std::min(disk.last(), save->keepAfter);
            for (auto slot = std::max(disk.chosen + 1, disk.logStart); slot <= last; ++slot) {
                node::addDiscarded(discarded, slot, disk.log[slot - disk.logStart]);
            }
        }
        return discarded;
    }

    [[nodiscard]] std::optional<Contents> contents(const node::Disk& stored) const override
    {
        const auto& disk = node::durableOf<Paxos>(stored);
        const auto& snapshot = disk.snapshot;
        return kv::contentsAfter(snapshot ? snapshot->store : kv::Store(), disk.log,
                                 snapshot ? snapshot->last + 1 - disk.logStart : 0);
    }

    [[nodiscard]] node::Replica replicaOf(const node::Node& node) const override
    {
        const auto& paxos = node::machineOf<Paxos>(node);
        if (paxos.parameters().mode == Mode::Single) {
            return {node::Replica::Kind::Unordered};
        }
        return {node::Replica::Kind::Ordered, paxos.lastApplied(), &paxos.store()};
    }

    bool applyAgain(const node::Node& node, std::uint64_t index, kv::Store& store) const override
    {
        return kv::replay(node::machineOf<Paxos>(node).entryAt(index), store);
    }
};

} // namespace

const node::Rescue& rescue()
{
    static const PaxosRescue rules;
    return rules;
}

} // namespace lightcone::protocols::paxos
