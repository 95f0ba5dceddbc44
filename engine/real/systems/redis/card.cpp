#include "engine/real/systems/redis/card.h"

namespace lightcone::real::systems::redis {

namespace {

using node::Voice;

std::vector<node::ParameterCard> settingsOfRedis()
{
    using namespace std::chrono_literals;
    return {
        {.name = "replicas",
         .text = "The number of replicas. The primary is one more.",
         .range = {0, 8}},
        {.name = "sentinels",
         .text = "The number of Sentinels. Without them no replica takes over.",
         .range = {0, 7}},
        {.name = "quorum",
         .text = "How many Sentinels must miss the primary before a failover; 0 for a majority.",
         .range = {0, "sentinels"}},
        {.name = "suspectAfter",
         .text = "The time without an answer after which a Sentinel gives up a server "
                 "(down-after-milliseconds).",
         .range = {100ms, 24h}},
        {.name = "failoverTimeout",
         .text = "The time limit of a step of a failover. After twice this time it is tried again "
                 "(failover-timeout).",
         .range = {100ms, 24h}},
        {.name = "linkTimeout",
         .text = "The time without a byte after which a primary or a replica closes their "
                 "connection, in whole seconds (repl-timeout).",
         .range = {2s, 24h}},
        {.name = "minReplicas",
         .text = "A primary refuses writes while fewer replicas are in touch "
                 "(min-replicas-to-write).",
         .range = {0, "replicas"}},
        {.name = "maxLag",
         .text = "How long a replica counts as in touch after its acknowledgement, in whole "
                 "seconds (min-replicas-max-lag).",
         .range = {1s, 24h}},
        {.name = "appendOnly",
         .text = "Whether servers write their data to a file. Otherwise they restart empty "
                 "(appendonly)."},
        {.name = "chatter",
         .text = "Whether all that Sentinels say is shown: also their pings to each other, and the "
                 "hellos that servers pass on."},
    };
}

std::vector<node::WordsCard> wordsOfRedis()
{
    return {
        {"Ship", "entries", "copy {entries}"},
        {"Ship", "", "heartbeat", Voice::Routine},
        {"Ack", "news", "ok, up to {offset}", Voice::Consent},
        {"Ack", "", "ok, up to {offset}", Voice::Routine},
        {"Ping", "", "ping", Voice::Routine},
        {"Pong", "", "pong", Voice::Routine},
        {"Login", "", "log in", Voice::Routine},
        {"Handshake", "", "handshake: {option}", Voice::Routine},
        {"AskSync", "history", "sync, after {offset}"},
        {"AskSync", "", "sync, from the start"},
        {"PartialSync", "", "go on, after {offset}", Voice::Consent},
        {"FullSync", "", "start anew, at {offset}"},
        {"Snapshot", "", "snapshot, up to {offset}"},
        {"AskInfo", "", "status?", Voice::Routine},
        {"Info", "isPrimary", "primary, at {offset}", Voice::Routine},
        {"Info", "", "replica, at {offset}", Voice::Routine},
        {"Hello", "news", "{primary} is primary"},
        {"Hello", "", "hello: {primary} is primary", Voice::Routine},
        {"AskDown", "", "is {primary} down?"},
        {"Opinion", "down", "{primary} is down", Voice::Consent},
        {"Opinion", "", "{primary} is up"},
        {"RequestVote", "", "vote for me, epoch {epoch}"},
        {"Vote", "granted", "yes", Voice::Consent},
        {"Vote", "votedFor", "voted for {votedFor}", Voice::Refusal},
        {"Vote", "", "", Voice::Refusal},
        {"Promote", "", "be primary"},
        {"Follow", "", "follow {primary}"},
        {"Obeyed", "", "done", Voice::Consent},
        {"Command", "", "{name}"},
        {"Refused", "", "{code}", Voice::Refusal},
        {"Result", "outcome=found", "value {value}", Voice::Consent},
    };
}

node::Pictures picturesOfRedis()
{
    node::Pictures pictures;
    pictures.messages = wordsOfRedis();
    pictures.roles = {{"backup", "", "replica"}, {"monitor", "", "Sentinel"}};
    pictures.facts = {
        {"", "alarms", "{alarms}", Voice::Refusal},
        {"", "cluster=unknown", "one shard, cluster unknown", Voice::Refusal},
        {"", "failover=electing", "asks for votes"},
        {"", "failover=promoting", "promotes one"},
        {"", "role=monitor and link=down", "{primary} is down", Voice::Refusal},
        {"", "link=suspect", "misses {primary}", Voice::Refusal},
        {"", "role=monitor and primary", "{primary} is primary"},
        {"", "role=joining", "gets a snapshot"},
        {"", "role=primary and strays", "is replaced", Voice::Refusal},
        {"", "link=down", "misses {primary}", Voice::Refusal},
        {"", "role=backup", "follows {primary}"},
        {"", "role=primary and slots", "serves {slots} slots"},
        {"", "role=primary and cluster", "one shard"},
        {"", "role=primary and acknowledged.size=1", "has a replica"},
        {"", "role=primary and acknowledged", "has {acknowledged.size} replicas"},
        {"", "role=primary", "has no replica"},
    };
    // In Redis Cluster they would join each primary to the replicas of all shards.
    pictures.lines = {{"role=primary and !strays and !cluster", "role=backup|joining and !strays"}};
    pictures.boards = {{"replicas",
                        "",
                        {{"rows", "member!=monitor"},
                         {"flow", "star"},
                         {"lagBytes", "lagBytes"},
                         {"strays", "strays"}}}};
    return pictures;
}

} // namespace

node::Card redisCard()
{
    node::Card card;
    card.id = "redis";
    card.title = "Redis";
    card.family = "Storage";
    card.summary = "A real Redis primary with replicas, and Sentinels that replace it.";
    card.sources = {"Redis 7.0.15, src/replication.c and src/sentinel.c"};
    card.roles = {
        {"primary", "Orders the writes and ships them."},
        {"backup", "Receives the primary's writes, and may take over."},
        {"joining", "A replica that replaces its data by a snapshot."},
        {"monitor", "A Sentinel: watches the servers, and replaces the primary."},
    };
    card.parameters = settingsOfRedis();
    card.invariants = {
        {"no acknowledged write is lost",
         "A write that a client was told is done stays. Redis does not promise this, because a "
         "primary answers before its replicas have the write.",
         "Gray et al. 1996", true}};
    card.pictures = picturesOfRedis();
    return card;
}

} // namespace lightcone::real::systems::redis
