#include "engine/node/releases.h"
#include "engine/protocols/replication/replication.h"

#include <algorithm>
#include <utility>

// Reads and writes of a quorum store. The node that receives a request coordinates it (Dynamo
// §4.5).
namespace lightcone::protocols::replication {

void Replication::coordinate(const Moment& moment, Coordination operation, Out& out)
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
    forgetCallers();
    const auto number = std::max<std::uint64_t>(moment.dice.next(), 1);
    operation.begunAt = moment.now;
    // A timestamp must be later than all acknowledged writes, so the coordinator reads first.
    operation.looksFirst |= parameters().versions == Versioning::LastWriterWins;
    operation.looksFirst &= !operation.isRead && !makes(Mistake::TrustsClocks);
    auto& held = m_operations[number] = std::move(operation);
    out.arm(Timer::GiveUp, parameters().giveUpAfter, number);
    if (held.isRead || held.looksFirst) {
        out.applies(held.isRead ? "asksReplicas" : "looksFirst");
        begin(moment, number, held, out);
    } else {
        beginWriting(moment, number, held, out);
    }
}

/// Asks all N nodes, and a stand-in for each node that seems to have failed.
void Replication::begin(const Moment& moment, std::uint64_t number, Coordination& operation,
                        Out& out)
{
    operation.asked.clear();
    const bool keepsIt = m_ring.keeps(self(), m_ring.rangeOf(operation.key));
    const auto keepers = m_ring.keepers(m_ring.rangeOf(operation.key));
    for (const auto keeper : keepers) {
        ask(number, operation, keeper, {}, out);
    }
    markQuorum(number, operation, out);
    out.arm(Timer::Hint, parameters().hintAfter, number);
    const bool seemsGone = std::any_of(keepers.begin(), keepers.end(),
                                       [&](NodeId each) { return m_suspects.contains(each); });
    if (parameters().sloppy && seemsGone) {
        standIn(moment, number, out);
    }
    if (keepsIt && m_operations.contains(number)) {
        answerMyself(moment, number, {}, out);
    }
}

void Replication::ask(std::uint64_t number, Coordination& operation, NodeId node, NodeId owner,
                      Out& out)
{
    operation.asked.insert(node);
    if (node == self()) {
        return; // no message: answerMyself()
    }
    if (operation.phase == Phase::Reading) {
        out.send(node, Fetch{number, operation.key});
    } else {
        out.send(node, StoreVersions{number, operation.key, operation.versions, owner});
    }
}

void Replication::answerMyself(const Moment& moment, std::uint64_t number, NodeId owner, Out& out)
{
    const auto& operation = m_operations.find(number)->second;
    if (operation.phase == Phase::Reading) {
        gathered(moment, number, self(), versionsOf(operation.key), out);
        return;
    }
    if (owner) {
        if (m_hints.empty()) {
            out.infers(subject::hints, "", subject::operation(number));
        }
        holdFor({owner, operation.key}, operation.versions, out);
    } else {
        keep(operation.key, operation.versions, out);
    }
    written(number, self(), out);
}

/// §4.6: another node stands in for one that has not answered. It keeps the version with a hint
/// that names the owner, and answers reads in the meantime.
void Replication::standIn(const Moment& moment, std::uint64_t number, Out& out)
{
    const auto found = m_operations.find(number);
    if (found == m_operations.end() || (found->second.isRead && found->second.answered)) {
        return;
    }
    auto& operation = found->second;
    const auto range = m_ring.rangeOf(operation.key);
    const auto keepers = m_ring.keepers(range);
    const auto walk = m_ring.walk(range);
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
        ask(number, operation, *next, keeper, out);
        markQuorum(number, operation, out);
    }
    out.arm(Timer::Hint, parameters().hintAfter, number);
    if (mine) {
        answerMyself(moment, number, mine, out);
    }
}

void Replication::giveUp(std::uint64_t number, Out& out)
{
    const auto found = m_operations.find(number);
    if (found == m_operations.end()) {
        return;
    }
    auto& operation = found->second;
    if (!operation.answered) {
        const bool reading = operation.phase == Phase::Reading;
        out.note("gives up: {} of {} answered",
                 reading ? operation.found.size() : operation.acks.size(),
                 reading ? readQuorum(parameters()) : parameters().w);
        out.applies("givesUp", reading ? operation.found.size() : operation.acks.size());
        out.givesUp(operation.request);
        out.backsOff(operation.request, "unanswered");
    } else {
        out.applies("closesRequest");
    }
    end(number, out);
}

void Replication::end(std::uint64_t number, Out& out)
{
    const auto found = m_operations.find(number);
    if (found->second.isRead && found->second.answered) {
        repair(found->second, out);
    }
    m_operations.erase(found);
    out.disarm(Timer::GiveUp, number);
    out.disarm(Timer::Hint, number);
}

void Replication::onMessage(const Moment& moment, NodeId from, const Fetched& fetched, Out& out)
{
    const auto found = m_operations.find(fetched.operation);
    if (found != m_operations.end() && found->second.phase == Phase::Reading
        && found->second.asked.contains(from)) {
        gathered(moment, fetched.operation, from, fetched.versions, out);
    } else {
        out.ignoresBecause("it needs no more answers");
    }
}

void Replication::gathered(const Moment& moment, std::uint64_t number, NodeId from,
                           const Siblings& versions, Out& out)
{
    auto& operation = m_operations.find(number)->second;
    if (operation.answered) {
        out.applies("notesLateAnswer", from);
    }
    operation.found[from] = versions;
    hearOf(versions);
    mergeInto(operation.versions, versions, parameters().versions);
    if (!operation.answered && operation.found.size() >= readQuorum(parameters())) {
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
        if (!makes(Mistake::WeakQuorums)) {
            out.applies("answersWithQuorum", operation.found.size(), reply.values.size());
        }
        reply.context = contextOf(operation.versions);
        out.reply(operation.request, std::move(reply));
    } else if (!operation.answered && from != self()) {
        out.applies("countsAnswer", from, operation.found.size(), readQuorum(parameters()));
        out.hears(operation.request, from);
    }
    if (operation.answered && operation.found.size() == operation.asked.size()) {
        end(number, out);
    }
}

/// A request that arrives twice is written once, because a second version would replace later
/// writes of others. The first version is sent again, which changes nothing where it has been
/// replaced.
void Replication::beginWriting(const Moment& moment, std::uint64_t number, Coordination& operation,
                               Out& out)
{
    const auto& caller = m_callers[operation.request.client];
    if (caller.sequence > operation.request.sequence) {
        out.note("c{} has gone on: its request of {} comes too late",
                 operation.request.client.value - firstClient, operation.key);
        out.applies("closesRequest");
        end(number, out);
        return;
    }
    if (moment.now - operation.begunAt >= parameters().giveUpAfter) {
        giveUp(number, out); // This node was paused, so what it has read is old.
        return;
    }
    const bool isRepeat = caller.written.request == operation.request;
    auto version = isRepeat ? caller.written : newVersion(operation, out);
    operation.phase = Phase::Writing;
    operation.versions = {std::move(version)};
    operation.found.clear();
    const auto request = operation.request; // with one replica, begin() ends the operation
    begin(moment, number, operation, out);
    out.applies("writesVersion");
    out.infers({"effect", node::Subject(request).number}, "spread");
}

/// The timestamp is the start of the operation, or just after the newest version that was found.
/// Writes of others since then are later.
Version Replication::newVersion(const Coordination& operation, Out& out)
{
    const bool byTime = parameters().versions == Versioning::LastWriterWins;
    Version version;
    // A node that has lost data and kept its name finds some of its numbers in the versions.
    auto known = contextOf(operation.versions);
    known.add(operation.context);
    if (const auto own = m_versions.find(operation.key); own != m_versions.end()) {
        known.add(contextOf(own->second));
    }
    auto& issued = m_issued[operation.key];
    issued = std::max(issued, known.newestOf(writer()));
    version.dot = {writer(), ++issued};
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
    out.write(Issue{operation.key, version.dot.number});
    hearOf({version});
    return version;
}

/// Remembers which clients wrote these versions, and when.
void Replication::hearOf(const Siblings& versions)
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

/// Keeps the clients that have written most recently.
void Replication::forgetCallers()
{
    constexpr std::size_t mostCallers = 1024;
    while (m_callers.size() > mostCallers) {
        m_callers.erase(
            std::min_element(m_callers.begin(), m_callers.end(), [](const auto& a, const auto& b) {
                return a.second.written.at < b.second.written.at;
            }));
    }
}

void Replication::onMessage(const Moment&, NodeId from, const Stored& stored, Out& out)
{
    const auto found = m_operations.find(stored.operation);
    if (found != m_operations.end() && found->second.phase == Phase::Writing
        && found->second.asked.contains(from)) {
        written(stored.operation, from, out);
    } else {
        out.ignoresBecause("it needs no more answers");
    }
}

void Replication::written(std::uint64_t number, NodeId from, Out& out)
{
    auto& operation = m_operations.find(number)->second;
    if (operation.answered) {
        out.applies("notesLateAnswer", from);
    }
    operation.acks.insert(from);
    if (!operation.answered && operation.acks.size() >= parameters().w) {
        operation.answered = operation.versions;
        Found reply;
        reply.context = contextOf(operation.versions);
        reply.written = operation.versions.front().dot;
        out.applies("confirmsWrite", operation.acks.size());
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

bool Replication::mustForget(NodeId peer) const
{
    return node::hasChange(parameters().release, "forgetsLostCopies")
        && std::ranges::any_of(m_operations, [&](const auto& each) {
               return !each.second.answered && each.second.acks.contains(peer);
           });
}

/// The new disk may have copied the key from replicas that did not have the write yet.
void Replication::forgetCopies(NodeId peer, Out& out)
{
    if (!mustForget(peer)) {
        return;
    }
    out.applies("forgetsLostCopy", peer);
    out.note("no longer counts the copies on n{}", peer.value);
    for (auto& [number, operation] : m_operations) {
        if (!operation.answered) {
            operation.acks.erase(peer);
        }
    }
}

void Replication::onMessage(const Moment&, NodeId from, const StoreVersions& store, Out& out)
{
    if (store.owner && store.owner != self()) {
        if (m_hints.empty()) {
            out.learns(subject::hints, "", subject::operation(store.operation));
        }
        holdFor({store.owner, store.key}, store.versions, out);
    } else {
        keep(store.key, store.versions, out);
    }
    if (store.operation != 0) {
        out.send(from, Stored{store.operation});
    }
}

void Replication::onMessage(const Moment&, NodeId from, const Fetch& fetch, Out& out)
{
    out.applies("sendsVersions");
    out.send(from, Fetched{fetch.operation, versionsOf(fetch.key)});
}

Siblings Replication::versionsOf(const std::string& key) const
{
    Siblings versions;
    if (const auto own = m_versions.find(key); own != m_versions.end()) {
        versions = own->second;
    }
    for (std::uint32_t owner = 1; !m_hints.empty() && owner <= parameters().nodes; ++owner) {
        if (const auto held = m_hints.find({NodeId(owner), key}); held != m_hints.end()) {
            mergeInto(versions, held->second, parameters().versions);
        }
    }
    return versions;
}

bool Replication::keep(const std::string& key, const Siblings& versions, Out& out)
{
    hearOf(versions);
    if (versions.empty()) {
        return false;
    }
    auto& mine = m_versions[key];
    const bool conflicted = mine.size() > 1;
    if (!mergeInto(mine, versions, parameters().versions)) {
        out.applies("keepsOwn");
        return false;
    }
    m_trees.noteChange(key);
    m_conflicts += (mine.size() > 1 ? 1 : 0) - (conflicted ? 1 : 0);
    if (mine.size() > 1) {
        out.applies("keepsSiblings", mine.size());
        out.note("{} has {} versions that had not seen each other", key, mine.size());
    } else {
        out.applies("keepsNewer");
    }
    out.write(Keep{key, mine});
    return true;
}

} // namespace lightcone::protocols::replication
