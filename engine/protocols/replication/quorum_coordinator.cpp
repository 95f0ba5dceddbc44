#include "engine/protocols/replication/quorum_coordinator.h"

#include "engine/protocols/replication/hinted_handoff.h"
#include "engine/protocols/replication/pacer.h"
#include "engine/protocols/replication/quorum_replica.h"

#include <algorithm>
#include <concepts>
#include <utility>

namespace lightcone::protocols::replication {
namespace {

/// Creates the operation for a request. A write replaces the versions that its client has read.
/// Without a context, it replaces the versions that it finds on R nodes.
template <class Held>
Coordination coordinationOf(RequestId id, const Held& request)
{
    Coordination operation;
    operation.request = id;
    operation.key = request.key;
    operation.isRead = std::same_as<Held, kv::Get> || std::same_as<Held, GetAfter>;
    operation.looksFirst = std::same_as<Held, kv::Put> || std::same_as<Held, kv::Delete>;
    if constexpr (std::same_as<Held, kv::Put> || std::same_as<Held, PutOver>) {
        operation.value = request.value;
    }
    if constexpr (std::same_as<Held, PutOver> || std::same_as<Held, DeleteOver>) {
        operation.context = request.context;
    }
    return operation;
}

bool hasAnswered(NodeId node, const Coordination& operation)
{
    return operation.found.contains(node) || operation.acks.contains(node);
}

/// Returns the round of the operation's current phase.
node::Subject roundOfPhase(std::uint64_t number, const Coordination& operation)
{
    return operation.phase == Phase::Writing ? rounds::write(number)
        : operation.isRead                   ? rounds::read(number)
                                             : rounds::lookup(number);
}

} // namespace

void QuorumCoordinator::onRequest(const Moment& moment, RequestId id, const Request& request,
                                  Out& out)
{
    if (std::holds_alternative<kv::Cas>(request)) {
        out.applies("refusesOtherStrategy");
        out.refuse(id, "a quorum store has nobody who could compare and swap alone");
        return;
    }
    coordinate(moment,
               std::visit([&](const auto& held) { return coordinationOf(id, held); }, request),
               out);
}

void QuorumCoordinator::coordinate(const Moment& moment, Coordination operation, Out& out)
{
    for (const auto& [number, each] : m_operations) {
        if (each.request == operation.request && !each.answered) {
            out.ignoresBecause("it works on this request already");
            return;
        }
    }
    auto& caller = m_callers[operation.request.client];
    if (operation.request.sequence < caller.sequence) {
        out.ignoresBecause("the client has sent a newer request");
        return;
    }
    caller.sequence = operation.request.sequence;
    // A retried write resends the version of its first attempt, so it does not need the read phase.
    // Under overload, skip that phase, which leaves the whole timeout for the write phase.
    const bool resumesWrite = caller.written.request == operation.request && !m_paced.empty();
    forgetCallers();
    const auto number = std::max<std::uint64_t>(moment.dice.next(), 1);
    operation.begunAt = moment.now;
    // With last-writer-wins, a write's timestamp must be later than those of all acknowledged
    // writes, so the coordinator reads the key first.
    operation.looksFirst |= parameters().versions == Versioning::LastWriterWins;
    operation.looksFirst &= !operation.isRead && !hasBug(Mistake::TrustsClocks);
    auto& held = m_operations[number] = std::move(operation);
    out.arm(Timer::GiveUp, parameters().giveUpAfter, number);
    if (held.isRead || (held.looksFirst && !resumesWrite)) {
        out.applies(held.isRead ? "asksReplicas" : "looksFirst");
        beginPhase(moment, number, held, out);
    } else {
        beginWriting(moment, number, held, out);
    }
}

/// Sends the phase's request to all N replicas, and to a fallback node for each replica that seems
/// to have failed.
void QuorumCoordinator::beginPhase(const Moment& moment, std::uint64_t number,
                                   Coordination& operation, Out& out)
{
    operation.asked.clear();
    const bool keepsIt = m_ring.isReplica(self(), m_ring.rangeOf(operation.key));
    const auto keepers = m_ring.replicasOf(m_ring.rangeOf(operation.key));
    for (const auto keeper : keepers) {
        ask(moment, number, operation, keeper, {}, out);
    }
    markQuorum(number, operation, out);
    out.beginsRound(roundOfPhase(number, operation), keepers,
                    operation.phase == Phase::Reading ? readQuorum(parameters()) : parameters().w);
    armHintTimer(number, out);
    const bool seemsGone = std::any_of(keepers.begin(), keepers.end(),
                                       [&](NodeId each) { return m_suspects.contains(each); });
    if (parameters().sloppy && seemsGone) {
        askFallbackNodes(moment, number, out);
    }
    if (keepsIt && m_operations.contains(number)) {
        executeLocally(moment, number, {}, out);
    }
}

/// Arms the timer after which the replicas that have not responded become suspects. Without a
/// sloppy quorum, the timer only serves to report these replicas. It is then skipped under
/// overload, where handling it would cost more than the operation itself.
void QuorumCoordinator::armHintTimer(std::uint64_t number, Out& out) const
{
    if (parameters().sloppy || m_paced.empty()) {
        out.arm(Timer::Hint, parameters().hintAfter, number);
    }
}

void QuorumCoordinator::ask(const Moment& moment, std::uint64_t number, Coordination& operation,
                            NodeId node, NodeId owner, Out& out)
{
    operation.asked.insert(node);
    if (node == self()) {
        return; // The coordinator sends itself no message: see executeLocally().
    }
    if (Pacer(m_node).hasWindowSpace(node)) {
        sendToReplica(moment, number, operation, node, owner, out);
    } else {
        Pacer(m_node).defer(moment, node, DeferredAsk{number, operation.phase, owner}, out);
    }
}

void QuorumCoordinator::sendToReplica(const Moment& moment, std::uint64_t number,
                                      const Coordination& operation, NodeId to, NodeId owner,
                                      Out& out)
{
    if (operation.phase == Phase::Reading) {
        Pacer(m_node).send(moment, to, Fetch{number, operation.key}, out);
    } else {
        Pacer(m_node).send(moment, to,
                           StoreVersions{number, operation.key, operation.versions, owner}, out);
    }
}

void QuorumCoordinator::executeLocally(const Moment& moment, std::uint64_t number, NodeId owner,
                                       Out& out)
{
    const auto& operation = m_operations.find(number)->second;
    if (operation.phase == Phase::Reading) {
        onReadResponse(moment, number, self(), m_node.versionsOf(operation.key), out);
        return;
    }
    if (owner) {
        if (m_hints.empty()) {
            out.infers(subject::hints, "", subject::operation(number));
        }
        HintedHandoff(m_node).storeHint({owner, operation.key}, operation.versions, out);
    } else {
        QuorumReplica(m_node).storeVersions(operation.key, operation.versions, out);
    }
    onWriteAck(number, self(), out);
}

/// Asks a fallback node for each replica that has not responded (Dynamo §4.6). The fallback node
/// keeps the version with a hint that names the owner, and serves reads in the meantime.
void QuorumCoordinator::askFallbackNodes(const Moment& moment, std::uint64_t number, Out& out)
{
    const auto found = m_operations.find(number);
    if (found == m_operations.end() || (found->second.isRead && found->second.answered)) {
        return;
    }
    auto& operation = found->second;
    const auto range = m_ring.rangeOf(operation.key);
    const auto keepers = m_ring.replicasOf(range);
    const auto walk = m_ring.preferenceList(range);
    auto next = walk.begin() + static_cast<std::ptrdiff_t>(keepers.size());
    NodeId mine;
    markOverdue(moment, number, operation, out);
    for (const auto keeper : keepers) {
        const bool answers =
            keeper == self() || operation.found.contains(keeper) || operation.acks.contains(keeper);
        if (answers) {
            continue;
        }
        if (m_suspects.insert(keeper).second) {
            out.applies("suspects", keeper);
            out.note("n{} does not answer", keeper.value);
        }
        if (!parameters().sloppy) {
            continue;
        }
        while (next != walk.end()
               && (operation.asked.contains(*next) || m_suspects.contains(*next))) {
            ++next;
        }
        if (next == walk.end()) {
            break;
        }
        mine = *next == self() ? keeper : mine;
        out.applies("asksStandIn", *next, keeper);
        ask(moment, number, operation, *next, keeper, out);
        markQuorum(number, operation, out);
    }
    armHintTimer(number, out);
    if (mine) {
        executeLocally(moment, number, mine, out);
    }
}

void QuorumCoordinator::onOperationTimeout(const Moment& moment, std::uint64_t number, Out& out)
{
    const auto found = m_operations.find(number);
    if (found == m_operations.end()) {
        return;
    }
    auto& operation = found->second;
    for (const auto node : operation.asked) {
        if (!hasAnswered(node, operation)) {
            Pacer(m_node).recordTimeout(node, operation);
        }
    }
    if (!operation.answered) {
        const bool reading = operation.phase == Phase::Reading;
        const auto responses = reading ? operation.found.size() : operation.acks.size();
        const auto quorum = reading ? readQuorum(parameters()) : parameters().w;
        out.note("gives up: {} of {} answered", responses, quorum);
        out.applies("givesUp", responses, quorum, operation.request.client);
        out.givesUp(operation.request);
        out.abandonsRound(roundOfPhase(number, operation));
        out.backsOff(operation.request, "unanswered");
    } else {
        out.applies("closesRequest");
    }
    endOperation(moment, number, out);
}

void QuorumCoordinator::endOperation(const Moment& moment, std::uint64_t number, Out& out)
{
    const auto found = m_operations.find(number);
    if (found->second.isRead && found->second.answered) {
        readRepair(moment, found->second, out);
    }
    m_operations.erase(found);
    out.disarm(Timer::GiveUp, number);
    out.disarm(Timer::Hint, number);
}

void QuorumCoordinator::onMessage(const Moment& moment, NodeId from, const Fetched& fetched,
                                  Out& out)
{
    const auto found = m_operations.find(fetched.operation);
    if (found != m_operations.end() && found->second.phase == Phase::Reading
        && found->second.asked.contains(from)) {
        onReadResponse(moment, fetched.operation, from, fetched.versions, out);
    } else {
        out.ignoresBecause("it needs no more answers");
    }
}

void QuorumCoordinator::onReadResponse(const Moment& moment, std::uint64_t number, NodeId from,
                                       const Siblings& versions, Out& out)
{
    auto& operation = m_operations.find(number)->second;
    if (operation.answered) {
        out.applies("notesLateAnswer", from);
    }
    operation.found[from] = versions;
    out.countsReply(roundOfPhase(number, operation), from);
    recordWriters(versions);
    mergeInto(operation.versions, versions, parameters().versions);
    const bool completesQuorum =
        // The client gets one result. Later responses only serve read repair (Dynamo §5).
        !operation.answered
        // With R + W > N, any R replicas include one that has each acknowledged write (§4.5).
        && operation.found.size() >= readQuorum(parameters());
    if (completesQuorum) { // Rule: answersWithQuorum, answersEarly
        out.winsRound(roundOfPhase(number, operation));
        if (!operation.isRead) {
            beginWriting(moment, number, operation, out);
            return;
        }
        operation.answered = operation.versions;
        Found reply;
        reply.values = valuesOf(operation.versions);
        reply.outcome = reply.values.empty() ? kv::Outcome::NotFound : kv::Outcome::Found;
        if (reply.values.size() == 1) {
            reply.value = reply.values.front();
        }
        out.applies(hasBug(Mistake::WeakQuorums) ? "answersEarly" : "answersWithQuorum",
                    operation.found.size(), reply.values.size(), operation.request.client);
        reply.context = contextOf(operation.versions);
        out.reply(operation.request, std::move(reply));
    } else if (!operation.answered && from != self()) {
        out.applies("countsAnswer", from, operation.found.size(), readQuorum(parameters()));
        out.hears(operation.request, from);
    }
    if (operation.answered && operation.found.size() == operation.asked.size()) {
        endOperation(moment, number, out);
    }
}

/// Performs read repair, once all nodes have responded to a read or the read has timed out. Counts
/// the read as stale if the client missed a newer version, and sends each replica the versions that
/// it lacked.
void QuorumCoordinator::readRepair(const Moment& moment, const Coordination& operation, Out& out)
{
    const auto versioning = parameters().versions;
    Duration missed{};
    for (const auto& version : operation.versions) {
        if (!covers(*operation.answered, {version}, versioning)) {
            missed = std::max(missed, Duration(operation.begunAt - version.at));
        }
    }
    if (missed > Duration{}) {
        ++m_staleReads;
        m_worstStaleness = std::max(m_worstStaleness, missed);
        out.note("the read of {} was stale: it missed a write begun {} before", operation.key,
                 toText(missed));
    }
    if (!parameters().readRepair) {
        return;
    }
    const auto range = m_ring.rangeOf(operation.key);
    for (const auto& [node, versions] : operation.found) {
        // Rule: repairsOnRead
        if (!m_ring.isReplica(node, range) || covers(versions, operation.versions, versioning)
            || !Pacer(m_node).hasWindowSpace(node)) {
            continue;
        }
        ++m_repaired;
        out.note("brings n{} up to date on {}", node.value, operation.key);
        if (node == self()) {
            QuorumReplica(m_node).storeVersions(operation.key, operation.versions, out);
        } else {
            Pacer(m_node).send(moment, node,
                               StoreVersions{0, operation.key, operation.versions, {}}, out);
        }
        out.applies("repairsOnRead", node);
    }
}

/// Starts the write phase. A duplicate request does not create a second version, because that
/// version would replace later writes of other clients. The version of the first attempt is sent
/// again instead, and replicas that have a newer version ignore it.
void QuorumCoordinator::beginWriting(const Moment& moment, std::uint64_t number,
                                     Coordination& operation, Out& out)
{
    const auto& caller = m_callers[operation.request.client];
    if (caller.sequence > operation.request.sequence) {
        out.note("c{} has gone on: its request of {} comes too late",
                 operation.request.client.value - firstClient, operation.key);
        out.applies("closesRequest");
        endOperation(moment, number, out);
        return;
    }
    if (moment.now - operation.begunAt >= parameters().giveUpAfter) {
        onOperationTimeout(moment, number,
                           out); // After a pause, the read is outdated.
        return;
    }
    const bool isRepeat = caller.written.request == operation.request;
    auto version = isRepeat ? caller.written : newVersion(operation, out);
    operation.phase = Phase::Writing;
    operation.versions = {std::move(version)};
    operation.found.clear();
    // Copy the request's id, because with a single replica beginPhase() erases the operation.
    const auto request = operation.request;
    beginPhase(moment, number, operation, out);
    out.applies("writesVersion");
    out.infers({"effect", node::Subject(request).number}, "spread");
}

/// Creates the version for a write. Its timestamp is the operation's start time, or just after the
/// newest version that the read phase found, whichever is later. Using the start time lets writes
/// that other clients have begun since then count as newer.
Version QuorumCoordinator::newVersion(const Coordination& operation, Out& out)
{
    const bool byTime = parameters().versions == Versioning::LastWriterWins;
    Version version;
    // Skip the counter values that appear in known versions. A node that has lost data but kept its
    // writer name could otherwise use one of them again.
    auto known = contextOf(operation.versions);
    known.add(operation.context);
    if (const auto own = m_versions.find(operation.key); own != m_versions.end()) {
        known.add(contextOf(own->second));
    }
    auto& issued = m_issued[operation.key];
    issued = std::max(issued, known.newestOf(m_node.writer()));
    version.dot = {m_node.writer(), ++issued};
    version.at = operation.begunAt;
    for (const auto& seen : operation.versions) {
        version.at = std::max(version.at, seen.at + Duration(1));
    }
    if (!byTime) {
        version.context = operation.context;
        version.context.add(contextOf(operation.versions));
    }
    version.request = operation.request;
    version.value = operation.value;
    // Without this record, a restarted node could give another value the same dot. A replica would
    // take one of the two values for a duplicate, and drop it.
    out.write(Issue{operation.key, version.dot.number});
    recordWriters({version});
    return version;
}

/// Records each client's newest write among these versions, so that duplicate and late requests can
/// be detected.
void QuorumCoordinator::recordWriters(const Siblings& versions)
{
    for (const auto& version : versions) {
        if (!version.request) {
            continue;
        }
        auto& caller = m_callers[version.request.client];
        caller.sequence = std::max(caller.sequence, version.request.sequence);
        if (caller.written.request.sequence < version.request.sequence) {
            caller.written = version;
        }
    }
    forgetCallers();
}

/// Limits the number of known clients, and keeps those that have written most recently.
void QuorumCoordinator::forgetCallers()
{
    constexpr std::size_t maxCallers = 1024;
    while (m_callers.size() > maxCallers) {
        m_callers.erase(
            std::min_element(m_callers.begin(), m_callers.end(), [](const auto& a, const auto& b) {
                return a.second.written.at < b.second.written.at;
            })->first);
    }
}

void QuorumCoordinator::onMessage(const Moment&, NodeId from, const Stored& stored, Out& out)
{
    const auto found = m_operations.find(stored.operation);
    if (found != m_operations.end() && found->second.phase == Phase::Writing
        && found->second.asked.contains(from)) {
        onWriteAck(stored.operation, from, out);
    } else {
        out.ignoresBecause("it needs no more answers");
    }
}

void QuorumCoordinator::onWriteAck(std::uint64_t number, NodeId from, Out& out)
{
    auto& operation = m_operations.find(number)->second;
    if (operation.answered) {
        out.applies("notesLateAnswer", from);
    }
    operation.acks.insert(from);
    out.countsReply(rounds::write(number), from);
    const bool completesQuorum =
        // The client gets one result, and does not wait for the other N - W replicas.
        !operation.answered
        // Any W nodes suffice (Dynamo §4.5). In a sloppy quorum, fallback nodes count too (§4.6).
        && operation.acks.size() >= parameters().w;
    if (completesQuorum) {
        operation.answered = operation.versions;
        Found reply;
        reply.context = contextOf(operation.versions);
        reply.written = operation.versions.front().dot;
        out.winsRound(rounds::write(number));
        markConfirmation(operation, from, out);
        out.reply(operation.request, std::move(reply));
    } else if (!operation.answered && from != self()) {
        out.applies("countsAnswer", from, operation.acks.size(), parameters().w);
        out.hears(operation.request, from);
    }
    if (operation.answered && operation.acks.size() == operation.asked.size()) {
        m_operations.erase(number);
        out.disarm(Timer::GiveUp, number);
        out.disarm(Timer::Hint, number);
    }
}

/// Stops counting the peer's acknowledgements for pending writes, because its disk was replaced.
/// The new disk may have copied the key from replicas that did not have the write yet.
void QuorumCoordinator::forgetCopies(NodeId peer, Out& out)
{
    if (!m_node.mustForget(peer)) {
        return;
    }
    out.applies("forgetsLostCopy", peer);
    out.note("no longer counts the copies on n{}", peer.value);
    for (auto& [number, operation] : m_operations) {
        if (!operation.answered && operation.acks.erase(peer) > 0) {
            out.discountsReply(rounds::write(number), peer);
        }
    }
}

/// Marks that the write is acknowledged, and names a fallback node if its quorum has one.
void QuorumCoordinator::markConfirmation(const Coordination& operation, NodeId last, Out& out) const
{
    if (!out.isMarking()) {
        return;
    }
    const auto range = m_ring.rangeOf(operation.key);
    const auto fallback = std::ranges::find_if(
        operation.acks, [&](NodeId node) { return !m_ring.isReplica(node, range); });
    if (fallback != operation.acks.end()) {
        out.applies("confirmsWrite", operation.request.client, last != self(), *fallback);
    } else {
        out.applies("confirmsWrite", operation.request.client, last != self());
    }
}

/// Marks the peers that the operation waits for. The coordinator's own response counts without a
/// wait.
void QuorumCoordinator::markQuorum(std::uint64_t number, const Coordination& operation,
                                   Out& out) const
{
    if (!out.isMarking() || operation.answered) {
        return;
    }
    Peers peers;
    for (const auto node : operation.asked) {
        if (node != self() && !hasAnswered(node, operation)) {
            peers.push_back(node);
        }
    }
    const bool reads = operation.phase == Phase::Reading;
    const auto quorum = reads ? readQuorum(parameters()) : parameters().w;
    if (const auto have = operation.asked.size() - peers.size(); have < quorum) {
        out.waits(operation.request, reads ? "readQuorum" : "writeQuorum", spanOf(peers),
                  quorum - have, subject::operation(number));
    }
}

/// Marks why the operation uses fallback nodes: one replica's response is overdue, in this
/// operation or in an earlier one. The replicas that have not had time to respond then become
/// suspects too, so they are marked with the same reason.
void QuorumCoordinator::markOverdue(const Moment& moment, std::uint64_t number,
                                    const Coordination& operation, Out& out) const
{
    if (!out.isMarking() || !parameters().sloppy) {
        return;
    }
    const bool isLate = moment.now - operation.begunAt >= parameters().hintAfter;
    for (const auto node : m_ring.replicasOf(m_ring.rangeOf(operation.key))) {
        if (node == self() || hasAnswered(node, operation)) {
            continue;
        }
        if (isLate) {
            out.misses(subject::suspect(node), "keepers", node, parameters().hintAfter);
        }
        if (isLate || m_suspects.contains(node)) {
            out.infers(subject::operation(number), "", subject::suspect(node));
        } else {
            out.infers(subject::suspect(node), "", subject::operation(number));
        }
    }
}

} // namespace lightcone::protocols::replication
