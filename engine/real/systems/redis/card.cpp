#include "engine/real/systems/redis/card.h"

namespace lightcone::real::systems::redis {

namespace {

using node::Voice;

std::vector<node::ParameterCard> settingsOfRedis()
{
    using namespace std::chrono_literals;
    return {
        {.name = "replicas",
         .text = "The number of replicas, not counting the primary.",
         .range = {0, 8}},
        {.name = "sentinels",
         .text = "The number of Sentinels. Without Sentinels there is no failover.",
         .range = {0, 7}},
        {.name = "quorum",
         .text = "How many Sentinels must consider the primary down before a failover; 0 for a "
                 "majority.",
         .range = {0, "sentinels"}},
        {.name = "suspectAfter",
         .text = "The time without a response after which a Sentinel considers a server down "
                 "(down-after-milliseconds).",
         .range = {100ms, 24h}},
        {.name = "failoverTimeout",
         .text = "The timeout for each step of a failover. A failover is retried after twice this "
                 "time (failover-timeout).",
         .range = {100ms, 24h}},
        {.name = "linkTimeout",
         .text = "The idle timeout of a replication connection, in whole seconds (repl-timeout).",
         .range = {2s, 24h}},
        {.name = "minReplicas",
         .text = "The minimum number of connected replicas that a primary needs to accept writes "
                 "(min-replicas-to-write).",
         .range = {0, "replicas"}},
        {.name = "maxLag",
         .text = "How long a replica counts as connected after its last acknowledgement, in whole "
                 "seconds (min-replicas-max-lag).",
         .range = {1s, 24h}},
        {.name = "appendOnly",
         .text = "Whether servers write their data to a file. Otherwise they restart empty "
                 "(appendonly)."},
        {.name = "chatter",
         .text = "Whether to show all Sentinel traffic, including pings between Sentinels and the "
                 "hellos that servers forward."},
    };
}

std::vector<node::WordsCard> redisMessageLabels()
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
        {"PartialSync", "", "resume after {offset}", Voice::Consent},
        {"FullSync", "", "full sync at {offset}"},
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
        {"Promote", "", "become primary"},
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
    pictures.messages = redisMessageLabels();
    pictures.roles = {{"backup", "", "replica"}, {"monitor", "", "Sentinel"}};
    pictures.facts = {
        {"", "alarms", "{alarms}", Voice::Refusal},
        {"", "cluster=unknown", "one shard, cluster unknown", Voice::Refusal},
        {"", "failover=electing", "asks for votes"},
        {"", "failover=promoting", "promoting"},
        {"", "role=monitor and link=down", "{primary} is down", Voice::Refusal},
        {"", "link=suspect", "no link to {primary}", Voice::Refusal},
        {"", "role=monitor and primary", "{primary} is primary"},
        {"", "role=joining", "loading snapshot"},
        {"", "role=primary and strays", "superseded", Voice::Refusal},
        {"", "link=down", "no link to {primary}", Voice::Refusal},
        {"", "role=backup", "follows {primary}"},
        {"", "role=primary and slots=1", "serves 1 slot"},
        {"", "role=primary and slots", "serves {slots} slots"},
        {"", "role=primary and cluster", "one shard"},
        {"", "role=primary and acknowledged.size=1", "has a replica"},
        {"", "role=primary and acknowledged", "has {acknowledged.size} replicas"},
        {"", "role=primary", "has no replica"},
    };
    // Draw no lines in Redis Cluster, where they would join each primary to all shards' replicas.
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
    card.summary = "A real Redis primary with replicas, and Sentinels for failover.";
    card.sources = {"Redis 7.0.15, src/replication.c and src/sentinel.c"};
    card.roles = {
        {"primary", "Orders the writes and ships them."},
        {"backup", "Receives the primary's writes, and may take over."},
        {"joining", "A replica that is replacing its data with a snapshot."},
        {"monitor", "A Sentinel: monitors the servers, and performs failovers."},
    };
    card.parameters = settingsOfRedis();
    card.invariants = {{"no acknowledged write is lost",
                        "Every acknowledged write survives. Redis does not guarantee this, because "
                        "a primary responds before its replicas have the write.",
                        "Gray et al. 1996", true}};
    card.pictures = picturesOfRedis();
    return card;
}

} // namespace lightcone::real::systems::redis
