#include "engine/node/releases.h"
#include "engine/protocols/replication/pictures.h"
#include "engine/protocols/replication/replication.h"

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
         .text = "The number of nodes with data. The monitor is one more.",
         .range = {1, 99}},
        {.name = "acknowledge",
         .text = "When a primary acknowledges a write: sync when all backups have it, semiSync "
                 "when k have it, async at once."},
        {.name = "k", .text = "How many backups are enough with semiSync.", .range = {1, 98}},
        {.name = "fallBack",
         .text = "Whether semiSync acknowledges writes while its view has fewer than k backups, "
                 "which can lose them. Otherwise they wait."},
        {.name = "reads",
         .text = "Who answers reads: single is the primary or the tail, any includes backups (CRAQ "
                 "on a chain)."},
        {.name = "guarantees",
         .text = "What a session can rely on with reads=any: none, readYourWrites, monotonicReads "
                 "or both."},
        {.name = "maxStaleness",
         .text = "The maximum age of the copy of a backup that answers; 0 for no limit.",
         .range = {0ns, 24h}},
        {.name = "heartbeat",
         .text = "The longest time between two messages of a node.",
         .range = {1us, 24h}},
        {.name = "suspectAfter",
         .text = "The time without a message after which the monitor gives up a node, longer than "
                 "the heartbeat.",
         .range = {1us, 24h}},
        {.name = "lease",
         .text = "How long a node may serve after it last asked the monitor, longer than the "
                 "heartbeat.",
         .range = {1us, 24h}},
        {.name = "leaseDriftBound",
         .text = "The factor by which one node's clock may be faster than another's before a lease "
                 "becomes unsafe.",
         .range = {1, 10}},
        {.name = "dropAfter",
         .text = "How long a write waits for a member that only the monitor hears, before the view "
                 "changes; 0 for ever.",
         .range = {0ns, 24h}},
        {.name = "window",
         .text = "The maximum number of shipped writes without an answer.",
         .range = {1, 100'000}},
        {.name = "maxBatch",
         .text = "The maximum number of writes in one message.",
         .range = {1, 100'000}},
        {.name = "snapshotThreshold",
         .text = "The number of writes between two snapshots, which shorten the log; 0 for never."},
        {.name = "snapshotChunk",
         .text = "The maximum part of a snapshot in one message, in characters (two for a byte).",
         .live = "262144",
         .range = {1, 1 << 24}},
        {.name = "catchUpWindow",
         .text = "The maximum number of unanswered bytes to a node that catches up. A slow link "
                 "gets fewer; 0 for no limit, and no regard for what is on its way.",
         .range = {0, 1 << 25}},
        {.name = "catchUpLog",
         .text = "By how many bytes of log a snapshot is postponed while a node catches up, or by "
                 "twice the store if that is more; 0 for none."},
    };
}

std::vector<node::ParameterCard> viewParameterCards()
{
    return {
        {.name = "admitsUnderLoad",
         .text = "Whether a node is admitted that lacks only the writes that are on their way to "
                 "it. Otherwise a distant node stays out while clients write.",
         .forOldSteps = true},
        {.name = "repeatsSeal",
         .text = "Whether the monitor asks a silent backup again before it chooses a primary. "
                 "Otherwise one lost message can cost acknowledged writes.",
         .forOldSteps = true},
        {.name = "countsUnacknowledged",
         .text = "Whether discarded writes also count as lost if they were certainly never "
                 "acknowledged.",
         .forOldSteps = true},
        {.name = "dropsDeaf",
         .text = "Whether a primary, head or tail that does not hear the monitor leaves the view. "
                 "Otherwise a one-way cut stops the service.",
         .forOldSteps = true},
        {.name = "avoidsDeadViews",
         .text = "Whether a view shrinks only to members that still report, and a last member "
                 "that has lost data hands it to replicas that have the data.",
         .forOldSteps = true},
    };
}

std::vector<node::ParameterCard> quorumParameterCards()
{
    using namespace std::chrono_literals;
    return {
        {.name = "n",
         .text = "The number of nodes that keep a key, at most all of them (quorum).",
         .range = {1, {}}},
        {.name = "r", .text = "How many of them must answer a read (quorum).", .range = {1, "n"}},
        {.name = "w",
         .text = "How many of them must have a write before it is acknowledged (quorum).",
         .range = {1, "n"}},
        {.name = "versions",
         .text = "How the newer of two versions is found (quorum): vectorClock by what their "
                 "writers had seen, which may keep both; lastWriterWins by a timestamp."},
        {.name = "sloppy",
         .text = "Whether others stand in for nodes that do not answer, and keep a hint for them "
                 "(quorum)."},
        {.name = "readRepair",
         .text = "Whether a read updates nodes that lacked something (quorum)."},
        {.name = "hintAfter",
         .text = "The time without an answer after which another node stands in (quorum).",
         .range = {1us, 24h}},
        {.name = "handoff",
         .text = "How often hints are sent to their owners (quorum).",
         .range = {1us, 24h}},
        {.name = "antiEntropy",
         .text = "How often a node compares a range with another node (quorum).",
         .range = {1us, 24h}},
        {.name = "merkleDepth",
         .text = "The depth of the trees for this comparison (quorum).",
         .live = "16",
         .range = {0, 16}},
        {.name = "giveUpAfter",
         .text = "The time limit of an operation without enough answers (quorum).",
         .range = {1us, 24h}},
        {.name = "retiresOldDisk",
         .text = "Whether a replaced or restored node writes under a new name, and waits for the "
                 "writes that its old disk confirmed. Otherwise writes can be lost (quorum).",
         .forOldSteps = true},
        node::releaseCard(),
        {.name = "mistake", .text = "Enables a mistake that people really make."},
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
         "The monitor does not wait for the old primary's lease, and the old primary ignores its "
         "end. So two primaries serve.",
         "one unfenced primary", "strategy!=quorum", "acknowledge=async"},
        {"acknowledgesOnReceipt",
         "A backup answers before the write is on its disk, and a crash takes it back.",
         "no acknowledged write is lost", "strategy!=quorum"},
        {"promotesLaggard", "The monitor promotes the backup that is furthest behind.",
         "the least lag is promoted", "strategy!=quorum", "acknowledge=async"},
        {"weakQuorums",
         "R + W equals N, so a read can miss a write. The store still claims strong consistency.",
         "the latest write is seen", "strategy=quorum"},
        {"trustsClocks",
         "The last writer wins by its coordinator's clock alone, and a clock that is behind loses "
         "writes.",
         "the latest write is seen",
         "strategy=quorum versions=lastWriterWins",
         "",
         {"clocks"}},
        {"trustsOldHeartbeats",
         "A link of a chain shortens its log to match a heartbeat, although newer messages have "
         "overtaken it.",
         "no acknowledged write is lost", "strategy=chain", "reorder=5% reorderBy=200ms"},
    };
}

} // namespace

node::Card Replication::card()
{
    node::Card card;
    card.id = "replication";
    card.title = "Replication";
    card.family = "Storage";
    card.summary = "The same store on several nodes, by primary and backups, a chain, or quorums.";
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
        {"monitor", "Decides who serves together, and keeps no data."},
        {"primary", "Orders the writes and ships them."},
        {"backup", "Receives the primary's writes, and may take over."},
        {"head", "Where writes enter the chain."},
        {"middle", "Passes writes to the next node of the chain."},
        {"tail", "Where writes are done and reads are answered."},
        {"joining", "Is not in the view: catches up until it is let in."},
        {"fenced", "Its lease has run out: must not serve."},
        {"replica", "A replica in a quorum store, which has no leader."},
    };
    card.layout = node::Layout::Ring;
    card.variables = {
        {"acknowledge", "acknowledgement", "p50", {}, "parameters.strategy=primaryBackup"},
        {"failoverTimeout",
         "failover time-out",
         "unavailable",
         {"suspectAfter", "lease"},
         "parameters.strategy!=quorum"},
        {"r", "read quorum", "staleReads", {}, "parameters.strategy=quorum"},
        {"w", "write quorum", "p50", {}, "parameters.strategy=quorum"},
        {"nodes", "number of nodes", "p50"},
        {"strategy", "strategy", "p50"},
    };
    for (const auto& some : {logParameterCards(), viewParameterCards(), quorumParameterCards()}) {
        card.parameters.insert(card.parameters.end(), some.begin(), some.end());
    }
    card.requests = requestCards();
    card.mistakes = mistakeCards();
    card.withoutEffect = {{"Result", "outcome=mismatch", "linearizable"}};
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
    // A chain stands in a row.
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
