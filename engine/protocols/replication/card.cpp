#include "engine/node/guarantees.h"
#include "engine/protocols/replication/pictures.h"
#include "engine/protocols/replication/replication.h"

#include <algorithm>

namespace lightcone::protocols::replication {
namespace {

std::vector<node::ParameterCard> logParameterCards()
{
    using namespace std::chrono_literals;
    return {
        {.name = "strategy",
         .text = "How data is replicated: primaryBackup ships a log from one node to the others, "
                 "chain passes writes from the head to the tail, quorum writes to W of N nodes and "
                 "reads from R."},
        {.name = "nodes",
         .text = "The number of data nodes, not counting the monitor.",
         .range = {1, 99}},
        {.name = "acknowledge",
         .text = "When a primary acknowledges a write: sync when all backups have stored it, "
                 "semiSync when k backups have, async immediately."},
        {.name = "minCopies",
         .text = "The number of nodes that must store a write with sync or in a chain. Writes wait "
                 "while the view is smaller. 0 means two, or one with fewer than three nodes.",
         .range = {0, "nodes"}},
        {.name = "k",
         .text = "The number of backups that must store a write with semiSync.",
         .range = {1, 98}},
        {.name = "fallBack",
         .text = "Whether semiSync acknowledges writes while the view has fewer than k backups. "
                 "Such writes can be lost. Otherwise writes wait."},
        {.name = "reads",
         .text = "Which nodes serve reads: single is the primary or the tail, any includes backups "
                 "(CRAQ on a chain)."},
        {.name = "guarantees",
         .text = "The session guarantees with reads=any: none, readYourWrites, monotonicReads or "
                 "both."},
        {.name = "maxStaleness",
         .text = "The maximum staleness of a backup that serves reads; 0 for no limit.",
         .range = {0ns, 24h}},
        {.name = "heartbeat",
         .text = "The heartbeat interval: the longest time between two messages from a node.",
         .range = {1us, 24h}},
        {.name = "suspectAfter",
         .text = "The time without a message after which the monitor considers a node failed. Must "
                 "be longer than the heartbeat.",
         .range = {1us, 24h}},
        {.name = "lease",
         .text = "How long a node may serve after it last requested a lease from the monitor. Must "
                 "be longer than the heartbeat.",
         .range = {1us, 24h}},
        {.name = "leaseDriftBound",
         .text = "The factor by which one node's clock may be faster than another's before a lease "
                 "becomes unsafe.",
         .range = {1, 10}},
        {.name = "dropAfter",
         .text = "How long a write waits for a member that can reach only the monitor, before the "
                 "view changes; 0 for no limit.",
         .range = {0ns, 24h}},
        {.name = "window",
         .text = "The maximum number of shipped writes that are not yet acknowledged.",
         .range = {1, 100'000}},
        {.name = "maxBatch",
         .text = "The maximum number of writes in one message.",
         .range = {1, 100'000}},
        {.name = "snapshotThreshold",
         .text =
             "The number of writes between two snapshots, which truncate the log; 0 for never."},
        {.name = "snapshotChunk",
         .text = "The maximum size of a snapshot chunk, in characters (two per byte).",
         .live = "262144",
         .range = {1, 1 << 24}},
        {.name = "catchUpWindow",
         .text = "The maximum number of bytes in flight to a node that is catching up. A slow link "
                 "gets fewer; 0 disables flow control.",
         .range = {0, 1 << 25}},
        {.name = "catchUpLog",
         .text = "How many bytes the log may grow while a snapshot is postponed for a node that is "
                 "catching up (at least twice the size of the store); 0 for no postponement."},
    };
}

std::vector<node::ParameterCard> quorumParameterCards()
{
    using namespace std::chrono_literals;
    return {
        {.name = "n",
         .text = "The replication factor: the number of nodes that store a key, at most all nodes "
                 "(quorum).",
         .range = {1, {}}},
        {.name = "r",
         .text = "The number of replicas that must respond to a read (quorum).",
         .range = {1, "n"}},
        {.name = "w",
         .text =
             "The number of replicas that must store a write before it is acknowledged (quorum).",
         .range = {1, "n"}},
        {.name = "versions",
         .text = "How versions are ordered (quorum): vectorClock by causality, which keeps "
                 "concurrent versions as siblings; lastWriterWins by timestamp."},
        {.name = "sloppy",
         .text = "Whether to use a sloppy quorum with hinted handoff: other nodes store writes for "
                 "replicas that do not respond (quorum)."},
        {.name = "readRepair", .text = "Whether a read repairs stale replicas (quorum)."},
        {.name = "hintAfter",
         .text =
             "The time without a response after which a fallback node replaces a replica (quorum).",
         .range = {1us, 24h}},
        {.name = "handoff",
         .text = "How often hints are sent to their owners (quorum).",
         .range = {1us, 24h}},
        {.name = "antiEntropy",
         .text = "The anti-entropy interval: how often a node compares a key range with another "
                 "node (quorum).",
         .range = {1us, 24h}},
        {.name = "merkleDepth",
         .text = "The depth of the Merkle trees for anti-entropy (quorum).",
         .live = "16",
         .range = {0, 16}},
        {.name = "giveUpAfter",
         .text = "The timeout of an operation that gets too few responses (quorum).",
         .range = {1us, 24h}},
        {.name = "mistake", .text = "Injects a bug that occurs in real implementations."},
    };
}

std::vector<node::RequestCard> requestCards()
{
    return {
        {"getAfter",
         "Reads a key at a node that has all writes that this session has made or seen. With "
         "reads=any, clients send it in place of get.",
         "getAfter x {epoch=1, index=3} {epoch=1, index=5}",
         {},
         true},
        {"putOver",
         "Sets a key and replaces the versions that an earlier get returned as its context "
         "(quorum).",
         "putOver x 1",
         {},
         false},
        {"deleteOver",
         "Removes the versions that an earlier get returned as its context (quorum).",
         "deleteOver x",
         {},
         false},
    };
}

std::vector<node::MistakeCard> mistakeCards()
{
    return {
        {"noFencing",
         "The monitor does not wait for the old primary's lease to expire, and the old primary "
         "ignores the expiry. As a result, two primaries serve.",
         "one unfenced primary", "strategy!=quorum", "acknowledge=async"},
        {"acknowledgesOnReceipt",
         "A backup acknowledges a write before it is on disk, so a crash loses the write.",
         "no acknowledged write is lost", "strategy!=quorum"},
        {"promotesLaggard", "The monitor promotes the backup that is furthest behind.",
         "the least lag is promoted", "strategy!=quorum", "acknowledge=async"},
        {"weakQuorums",
         "R + W equals N, so a read can miss a write. The store still claims strong consistency.",
         "the latest write is seen", "strategy=quorum"},
        {"trustsClocks",
         "Last-writer-wins relies on the coordinator's clock alone, so a clock that is behind "
         "loses writes.",
         "the latest write is seen",
         "strategy=quorum versions=lastWriterWins",
         "",
         {"clocks"}},
        {"trustsOldHeartbeats",
         "A chain node truncates its log to match a heartbeat that newer messages have overtaken.",
         "no acknowledged write is lost", "strategy=chain", "reorder=5% reorderBy=200ms"},
    };
}

/// Returns how many nodes store a write before it is acknowledged, while all nodes are healthy.
std::uint32_t acknowledgedCopies(const Parameters& parameters)
{
    if (parameters.strategy == Strategy::Quorum) {
        return parameters.w;
    }
    if (isSynchronous(parameters)) {
        return parameters.nodes;
    }
    return isSemiSync(parameters) ? std::min(parameters.k + 1, parameters.nodes) : 1;
}

/// Returns the minimum number of nodes that store an acknowledged write, even when nodes have
/// failed.
std::uint32_t minAcknowledgedCopies(const Parameters& parameters)
{
    return parameters.strategy == Strategy::Quorum ? parameters.w : minCopiesOf(parameters);
}

bool backupsServeReads(const Parameters& parameters)
{
    return parameters.strategy == Strategy::PrimaryBackup && parameters.reads == Reads::Any;
}

bool readsSeeAcknowledgedWrites(const Parameters& parameters)
{
    return parameters.strategy == Strategy::Quorum ? hasStrictQuorums(parameters)
                                                   : !backupsServeReads(parameters);
}

std::vector<node::GuaranteeCard> guaranteeCards()
{
    return {
        node::guarantee<Parameters>(
            "durability",
            "A write is acknowledged with fewer copies, so fewer failures can lose it.",
            [](const Parameters& parameters) { return acknowledgedCopies(parameters); }),
        node::guarantee<Parameters>(
            "durability during faults",
            "While nodes are unreachable, a write can be acknowledged with fewer copies.",
            [](const Parameters& parameters) { return minAcknowledgedCopies(parameters); }),
        node::guarantee<Parameters>(
            "fresh reads", "A read can miss an acknowledged write.",
            [](const Parameters& parameters) { return readsSeeAcknowledgedWrites(parameters); }),
        node::guarantee<Parameters>(
            "linearizability", "Clients can see writes in an order that no single copy would show.",
            [](const Parameters& parameters) {
                return parameters.strategy == Strategy::Chain
                    || (parameters.strategy == Strategy::PrimaryBackup
                        && parameters.acknowledge == Acknowledge::Sync
                        && parameters.reads == Reads::Single);
            }),
        node::guarantee<Parameters>("session guarantees",
                                    "A client can miss writes that it has made or seen.",
                                    [](const Parameters& parameters) {
                                        if (!backupsServeReads(parameters)) {
                                            return readsSeeAcknowledgedWrites(parameters) ? 2 : 0;
                                        }
                                        return parameters.guarantees == Guarantees::Both ? 2
                                            : parameters.guarantees == Guarantees::None  ? 0
                                                                                         : 1;
                                    }),
        node::guarantee<Parameters>("bounded staleness", "Reads can return older values.",
                                    [](const Parameters& parameters) {
                                        if (readsSeeAcknowledgedWrites(parameters)) {
                                            return 0.0;
                                        }
                                        return backupsServeReads(parameters)
                                                && parameters.maxStaleness > Duration::zero()
                                            ? -static_cast<double>(parameters.maxStaleness.count())
                                            : -node::unconditional;
                                    }),
        node::guarantee<Parameters>("keeping concurrent writes",
                                    "One of two concurrent writes is discarded without notice.",
                                    [](const Parameters& parameters) {
                                        return parameters.strategy != Strategy::Quorum
                                            || parameters.versions == Versioning::VectorClock;
                                    }),
        node::guarantee<Parameters>(
            "independence from clocks",
            "Reads can be stale if clocks drift by more than leaseDriftBound.",
            [](const Parameters& parameters) {
                return parameters.strategy != Strategy::Quorum ? parameters.leaseDriftBound
                                                               : node::unconditional;
            }),
        node::guarantee<Parameters>(
            "crash tolerance", "Fewer crashes are enough to stop the service.",
            [](const Parameters& parameters) {
                if (parameters.strategy != Strategy::Quorum) {
                    return parameters.nodes - minAcknowledgedCopies(parameters);
                }
                return (parameters.sloppy ? parameters.nodes : parameters.n)
                    - std::max(parameters.r, parameters.w);
            }),
    };
}

} // namespace

node::Card Replication::card()
{
    node::Card card;
    card.id = "replication";
    card.title = "Replication";
    card.family = "Storage";
    card.summary = "One store on several nodes, with primary-backup, chain or quorum replication.";
    card.sources = {
        "Peter A. Alsberg, John D. Day, A Principle for Resilient Sharing of Distributed "
        "Resources, ICSE 1976",
        "Robbert van Renesse, Fred B. Schneider, Chain Replication for Supporting High Throughput "
        "and Availability, OSDI 2004",
        "Jeff Terrace, Michael J. Freedman, Object Storage on CRAQ, USENIX ATC 2009",
        "Giuseppe DeCandia et al., Dynamo: Amazon's Highly Available Key-value Store, SOSP 2007",
        "Douglas B. Terry et al., Session Guarantees for Weakly Consistent Replicated Data, PDIS "
        "1994",
        "Jim Gray, Pat Helland, Patrick O'Neil, Dennis Shasha, The Dangers of Replication and a "
        "Solution, SIGMOD 1996",
    };
    card.roles = {
        {"monitor", "Decides which nodes are in the view, and stores no data."},
        {"primary", "Orders writes and ships them to the backups."},
        {"backup", "Receives the primary's writes, and may take over."},
        {"head", "The first node of the chain, which accepts writes."},
        {"middle", "Passes writes to the next node of the chain."},
        {"tail", "The last node of the chain, which commits writes and serves reads."},
        {"joining", "A node outside the view, which catches up until it is admitted."},
        {"fenced", "A node whose lease has expired, so it must not serve requests."},
        {"replica", "A replica in a quorum store, which has no leader."},
    };
    card.behaviour = 18;
    card.layout = node::Layout::Ring;
    card.variables = {
        {"acknowledge", "acknowledgement", "p50", {}, "parameters.strategy=primaryBackup"},
        {"failoverTimeout",
         "failover timeout",
         "unavailable",
         {"suspectAfter", "lease"},
         "parameters.strategy!=quorum"},
        {"r", "read quorum", "staleReads", {}, "parameters.strategy=quorum"},
        {"w", "write quorum", "p50", {}, "parameters.strategy=quorum"},
        {"nodes", "number of nodes", "p50"},
        {"strategy", "strategy", "p50"},
    };
    for (const auto& some : {logParameterCards(), quorumParameterCards()}) {
        card.parameters.insert(card.parameters.end(), some.begin(), some.end());
    }
    card.requests = requestCards();
    card.mistakes = mistakeCards();
    card.guarantees = guaranteeCards();
    card.withoutEffect = {{"Result", "outcome=mismatch", "linearizable"},
                          {"Sight", "outcome=mismatch", "one history"}};
    describeAlgorithm(card.pictures);
    describeData(card.pictures);
    describeEpisodes(card.pictures);
    describeNodes(card.pictures);
    return card;
}

Result<std::vector<node::Member>> Replication::members(const Parameters& parameters)
{
    if (auto result = validate(parameters); !result) {
        return result.error();
    }
    // The nodes of a chain are drawn in a row.
    const bool chain = parameters.strategy == Strategy::Chain;
    std::vector<node::Member> members;
    for (std::uint32_t number = 1; number <= parameters.nodes; ++number) {
        node::Member member;
        member.id = NodeId(number);
        member.name = fmt::format("n{}", number);
        member.tier = chain ? number - 1 : 0;
        members.push_back(std::move(member));
    }
    if (parameters.strategy != Strategy::Quorum) {
        node::Member monitor;
        monitor.id = NodeId(parameters.nodes + 1);
        monitor.name = "monitor";
        monitor.role = "monitor";
        monitor.tier = chain ? parameters.nodes : 0;
        monitor.takesRequests = false;
        members.push_back(std::move(monitor));
    }
    return members;
}

} // namespace lightcone::protocols::replication
