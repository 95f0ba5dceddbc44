#include "engine/node/guarantees.h"
#include "engine/protocols/partitioning/partitioning.h"
#include "engine/protocols/partitioning/pictures.h"

namespace lightcone::protocols::partitioning {
namespace {

std::vector<node::ParameterCard> parameterCards()
{
    using namespace std::chrono_literals;
    return {
        {.name = "strategy",
         .text = "How keys are assigned to nodes: range (intervals that are split and merged), "
                 "modulo, consistent, rendezvous (by the key's hash) or column (groups of columns "
                 "on separate nodes)."},
        {.name = "nodes",
         .text = "The number of initial storage nodes: s1, s2, …",
         .range = {1, 40}},
        {.name = "spares",
         .text = "The number of spare storage nodes, which can be started and added later.",
         .range = {0, 40}},
        {.name = "routers",
         .text = "The number of routers, which receive the clients' requests: r1, r2, …",
         .range = {1, 9}},
        {.name = "slots",
         .text =
             "The number of equal slots into which modulo and rendezvous divide the hash space.",
         .range = {1, 4096}},
        {.name = "tokens",
         .text = "The number of positions on the ring (virtual nodes) of a node with weight 1 "
                 "under consistent hashing.",
         .range = {1, 256}},
        {.name = "weights",
         .text = "The relative share of keys of each node, such as \"s1=2 s4=3\", from 1 to 16; 1 "
                 "for other nodes."},
        {.name = "bounds",
         .text =
             "The first keys of the second, third, … range, such as \"g n t\"; empty: one range."},
        {.name = "groups",
         .text = "Columns that belong together with strategy=column, such as \"name price | "
                 "text\". A key is row.column. The first group also takes keys without a column."},
        {.name = "chunk",
         .text = "The number of keys in one message when a shard moves.",
         .live = "1024",
         .range = {1, 100'000}},
        {.name = "concurrentMoves",
         .text = "The maximum number of shards that move at once.",
         .range = {1, 1000}},
        {.name = "silentAfter",
         .text = "The number of missed reports after which no shard moves to or from a node; 0 for "
                 "never.",
         .range = {0, 10'000}},
        {.name = "splitKeys",
         .text = "The number of keys above which a range is split; 0 for never."},
        {.name = "splitLoad",
         .text = "The number of requests per second above which a range is split; 0 for never."},
        {.name = "mergeKeys",
         .text =
             "Two adjacent ranges with at most this many keys in total are merged; 0 for never."},
        {.name = "balance",
         .text = "Whether shards move automatically when one node gets far more requests than the "
                 "others (strategy=range or column)."},
        {.name = "loadMemory",
         .text = "The number of reports over which balance and splitLoad average the load; 0 to "
                 "act on each report without smoothing.",
         .range = {0, 10'000}},
        {.name = "retry",
         .text = "The time without a response after which a message is resent.",
         .range = {1us, 24h}},
        {.name = "report",
         .text = "How often a storage node reports its load.",
         .range = {1us, 24h}},
        {.name = "retention",
         .text = "How long an old owner keeps its copy of a shard.",
         .range = {0ns, 24h}},
        {.name = "lease",
         .text =
             "How long a storage node may serve after its last acknowledged report, at least two "
             "report intervals; 0 for no limit, in which case no node can be declared lost.",
         .range = {0ns, 24h}},
        {.name = "leaseDriftBound",
         .text = "The factor by which one node's clock may be faster than another's before a lease "
                 "becomes unsafe.",
         .range = {1, 10}},
        {.name = "mistake", .text = "Injects a bug that occurs in real implementations."},
    };
}

std::vector<node::RequestCard> requestCards()
{
    return {
        {"put", "Sets a key (row or row.column) to a value.", "put x 1", {}, false},
        {"scan",
         "Reads a range of rows, with some columns or all. The end is excluded; an empty end means "
         "no limit.",
         "scan a n",
         {},
         true},
        {"project", "Reads some columns of one row, or all.", "project x {name, price}", {}, true},
        {.name = "add",
         .text = "Adds a running storage node to the cluster.",
         .sample = "add s4",
         .needsOperator = true},
        {.name = "drain",
         .text = "Moves all shards off a storage node.",
         .sample = "drain s2",
         .needsOperator = true},
        {.name = "lose",
         .text = "Declares a storage node permanently lost. Once its lease expires, its shards "
                 "restart empty on other nodes.",
         .sample = "lose s2",
         .needsOperator = true},
        {.name = "move",
         .text = "Moves one shard to a node. Naming its owner cancels a move that has not reached "
                 "the handover.",
         .sample = "move 1 s2",
         .needsOperator = true},
        {.name = "split",
         .text = "Splits a range at a row, or in its middle.",
         .sample = "split 1 g",
         .needsOperator = true},
        {.name = "merge",
         .text = "Merges a range with the one to its right.",
         .sample = "merge 1",
         .needsOperator = true},
        {.name = "rebalance",
         .text =
             "Spreads ranges by their load, or moves each shard to the node that its hash selects.",
         .sample = "rebalance",
         .needsOperator = true},
    };
}

std::vector<node::MistakeCard> mistakeCards()
{
    return {
        {"noVersionCheck",
         "Routers do not send their version of the map, and storage nodes serve from stale copies.",
         "fresh reads", "", "strategy=range bounds=\"n\""},
        {"oldOwnerServes",
         "The old owner keeps serving a shard after the handover, until it learns that the new "
         "owner has the shard.",
         "one owner", "", "strategy=range bounds=\"n\""},
        {"moduloSoldAsCheap",
         "The map service claims that adding or removing a node moves only that node's keys, "
         "although keys are placed by hash modulo the number of nodes.",
         "monotone resizing", "strategy=modulo"},
    };
}

std::vector<node::GuaranteeCard> guaranteeCards()
{
    return {
        node::guarantee<Parameters>(
            "independence from clocks",
            "Reads can be stale if clocks drift by more than leaseDriftBound.",
            [](const Parameters& parameters) {
                return parameters.lease > Duration::zero() ? parameters.leaseDriftBound
                                                           : node::unconditional;
            }),
        node::guarantee<Parameters>(
            "recovery from a lost node",
            "The shards of a node that is lost for good stay unavailable.",
            [](const Parameters& parameters) { return parameters.lease > Duration::zero(); }),
        node::guarantee<Parameters>(
            "monotone resizing", "Adding or removing a node moves most keys.",
            [](const Parameters& parameters) { return parameters.strategy != Strategy::Modulo; }),
        node::guarantee<Parameters>(
            "crash tolerance", "Fewer crashes are enough to stop the service.",
            [](const Parameters& parameters) { return parameters.routers - 1; }),
    };
}

} // namespace

node::Card Partitioning::card()
{
    node::Card card;
    card.id = "partitioning";
    card.title = "Partitioning";
    card.family = "Storage";
    card.summary =
        "Keys are spread over nodes by range, hash or column; shards move under traffic.";
    card.sources = {
        "David Karger et al., Consistent Hashing and Random Trees, STOC 1997",
        "David Thaler, Chinya Ravishankar, Using Name-Based Mappings to Increase Hit Rates, "
        "IEEE/ACM Transactions on Networking 6 (1), 1998",
        "Fay Chang et al., Bigtable: A Distributed Storage System for Structured Data, OSDI 2006",
        "Giuseppe DeCandia et al., Dynamo: Amazon's Highly Available Key-value Store, SOSP 2007",
        "James Corbett et al., Spanner: Google's Globally-Distributed Database, OSDI 2012",
    };
    card.roles = {
        {"router",
         "Routes client requests to the nodes that own the keys, using its copy of the map."},
        {"mapService",
         "Assigns shards to nodes, numbers each version of the map, and coordinates moves."},
        {"storage",
         "Stores shards, serves those that it owns, and hands them over when the map service "
         "orders a move."},
    };
    card.behaviour = 10;
    card.layout = node::Layout::Tiers;
    card.variables = {
        {"strategy", "strategy", "messages"},
        {"nodes", "number of nodes", "p50"},
    };
    card.parameters = parameterCards();
    card.requests = requestCards();
    card.mistakes = mistakeCards();
    card.guarantees = guaranteeCards();
    card.withoutEffect = {{"Result", "outcome=mismatch", "once only"}};
    describeAlgorithm(card.pictures);
    describeData(card.pictures);
    describeEpisodes(card.pictures);
    describeNodes(card.pictures);
    return card;
}

Result<std::vector<node::Member>> Partitioning::members(const Parameters& parameters)
{
    if (auto result = validate(parameters); !result) {
        return result.error();
    }
    std::vector<node::Member> members;
    for (std::uint32_t number = 1; number <= parameters.routers; ++number) {
        members.push_back({routerId(number), fmt::format("r{}", number), "router", 0, true, false});
    }
    members.push_back({mapId(parameters), "map", "map service", 1, true, false});
    for (std::uint32_t number = 1; number <= parameters.nodes + parameters.spares; ++number) {
        members.push_back({storeId(parameters, number), fmt::format("s{}", number), "storage", 2,
                           false, number > parameters.nodes});
    }
    return members;
}

} // namespace lightcone::protocols::partitioning
