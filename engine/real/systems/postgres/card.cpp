#include "engine/real/systems/postgres/card.h"

namespace lightcone::real::systems::postgres {

namespace {

using node::Voice;

std::vector<node::ParameterCard> settingsOfPostgres()
{
    using namespace std::chrono_literals;
    return {
        {.name = "standbys",
         .text = "The number of standbys, not counting the primary. Shards have no standbys.",
         .range = {0, 8}},
        {.name = "synchronous",
         .text = "How many standbys must confirm a commit; 0 for asynchronous replication "
                 "(synchronous_standby_names).",
         .range = {0, "standbys"}},
        {.name = "synchronousCommit", .text = "What a commit waits for (synchronous_commit)."},
        {.name = "rejoin",
         .text = "Whether a server that missed a promotion restarts from a base backup of the new "
                 "primary. Otherwise an old primary restarts as a primary."},
        {.name = "linkTimeout",
         .text = "The idle timeout of a replication connection (wal_sender_timeout, "
                 "wal_receiver_timeout).",
         .range = {1s, 24h}},
        {.name = "lockTimeout",
         .text = "How long a statement waits for a lock (lock_timeout).",
         .range = {1ms, 24h}},
        {.name = "fsync",
         .text = "Whether commits are flushed to disk. A process crash loses no data either way "
                 "(fsync)."},
        {.name = "shards",
         .text = "With 2 or more, the accounts are sharded over this many servers, behind a "
                 "two-phase commit coordinator.",
         .range = {1, 8}},
        {.name = "balance",
         .text = "The initial balance of each account.",
         .range = {0, 1'000'000'000}},
        {.name = "voteTimeout",
         .text = "How long the coordinator waits for a shard's response.",
         .range = {10ms, 24h}},
        {.name = "retry",
         .text = "The interval at which the coordinator retries a commit, or looks for prepared "
                 "transactions again.",
         .range = {10ms, 24h}},
    };
}

std::vector<node::WordsCard> postgresMessageLabels()
{
    return {
        {"Login", "", "log in", Voice::Routine},
        {"Query", "command=SELECT", "query"},
        {"Query", "", "{command}", Voice::Routine},
        {"Ready", "", "ready", Voice::Routine},
        {"Refused", "", "error {code}", Voice::Refusal},
        {"AskSnapshot", "", "send a base backup"},
        {"Snapshot", "", "base backup"},
        {"AskStream", "", "send WAL, timeline {epoch}"},
        {"Ship", "entries", "WAL {entries}"},
        {"Ship", "commits", "WAL, {bytes} bytes"},
        {"Ship", "", "WAL, {bytes} bytes", Voice::Routine},
        {"Keepalive", "", "heartbeat", Voice::Routine},
        {"Ack", "news", "ok, up to {flushed}", Voice::Consent},
        {"Ack", "", "ok, up to {flushed}", Voice::Routine},
        {"Work", "changes.size=1", "change by {changes.last}"},
        {"Work", "", "change {changes.size} accounts"},
        {"Worked", "", "work done"},
        {"WorkFailed", "", "{reason}", Voice::Refusal},
        {"Prepare", "", "can you commit?"},
        {"VoteYes", "", "yes", Voice::Consent},
        {"VoteNo", "", "{reason}", Voice::Refusal},
        {"Commit", "", "commit", Voice::Consent},
        {"Abort", "", "abort"},
        {"Confirm", "!outcome", "already ended"},
        {"Confirm", "", "confirmed"},
        {"AskPrepared", "", "what is prepared?", Voice::Routine},
        {"Prepared", "", "{transactions.size} prepared", Voice::Routine},
        {"Transfer", "", "move {amount} from {from} to {to}"},
        {"Promote", "", "become primary"},
        {"Follow", "", "follow {primary}"},
        {"Cancel", "", "cancel the wait"},
        {"Heuristic", "outcome=committed", "force commit"},
        {"Heuristic", "", "force abort"},
        {"Result", "outcome=found", "value {value}", Voice::Consent},
        {"Committed", "", "committed", Voice::Consent},
        {"Aborted", "", "aborted: {reason}"},
        {"Unconfirmed", "", "done, with a warning"},
    };
}

node::BoardCard transactionBoardOfPostgres()
{
    return {"transaction",
            "shards!=1",
            {{"number", "transaction"},
             {"coordinators", "member=coordinator"},
             {"coordinated", "transactions"},
             {"hasAsked", "phase=collecting|committing"},
             {"isCommitted", "phase=committing"},
             {"isAborted", "phase=aborting"},
             {"parts", "parts"},
             {"hasAgreed", "agreed"},
             {"hasConfirmed", "confirmed"},
             {"branches", "branches"},
             {"hasVotedYes", "prepared"},
             {"since", "since"},
             {"outcomes", "outcomes"},
             {"committed", "committed"},
             {"locks", "locks"},
             {"key", "key"},
             {"waits", "waits"},
             {"ask", "Prepare"},
             {"yes", "VoteYes"},
             {"no", "VoteNo"},
             {"commit", "Commit|CommitRecord"},
             {"commit", "Confirm outcome=committed"},
             {"abort", "Abort"},
             {"givesUp", "WorkFailed"}}};
}

std::vector<node::EpisodeCard> episodesOfPostgres()
{
    return {
        {"inDoubt",
         "",
         {{"state", "doubtTime"},
          {"tone", "bad"},
          {"title", "{node} held locks in doubt for more than a second"}}},
        {"commitWaits",
         "",
         {{"state", "waiting"}, {"title", "A commit at {node} waited for a standby"}}},
        {"unconfirmed",
         "",
         {{"reply", "Unconfirmed"},
          {"is", "failure"},
          {"title", "A write returned with a warning, so its outcome is unknown"},
          {"many", "{count} writes returned with a warning, so their outcomes are unknown"}}},
        {"promote", "", {{"message", "Promote"}, {"title", "A client asked to promote {node}"}}},
        {"alarm",
         "",
         {{"state", "alarms"}, {"tone", "bad"}, {"title", "{node} reported: {alarms.last}"}}},
        {"lockTimeout",
         "",
         {{"message", "WorkFailed"},
          {"title", "Transaction {transaction} failed at a shard"},
          {"many", "{count} transactions failed at a shard"},
          {"reason", "{reason}"}}},
    };
}

node::Pictures picturesOfPostgres()
{
    node::Pictures pictures;
    pictures.messages = postgresMessageLabels();
    pictures.roles = {{"", "member=coordinator", "coordinator"},
                      {"", "member=participant", "shard"},
                      {"backup", "", "standby"}};
    pictures.fields = {{"epoch", "!epoch", ""}, {"epoch", "", "timeline"}};
    pictures.facts = {
        {"", "alarms", "{alarms}", Voice::Refusal},
        {"", "role=primary and strays", "superseded", Voice::Refusal},
        {"", "strays", "has diverged", Voice::Refusal},
        {"", "waiting=1", "1 commit waiting", Voice::Refusal},
        {"", "waiting", "{waiting} commits waiting", Voice::Refusal},
        {"", "inDoubt=1", "in doubt", Voice::Refusal},
        {"", "inDoubt", "{inDoubt} in doubt", Voice::Refusal},
        {"", "link=down and primary", "no link to {primary}", Voice::Refusal},
        {"", "link=down", "not streaming", Voice::Refusal},
        {"", "role=backup and primary", "follows {primary}"},
        {"", "role=subscriber and sources", "follows {sources.last}"},
        // A watched server may also stream to subscribers, so these texts do not say "standby".
        {"", "role=primary and !members and standbys.size=1", "sends a stream"},
        {"", "role=primary and !members and standbys", "sends {standbys.size} streams"},
        {"", "role=primary and standbys.size=1", "has a standby"},
        {"", "role=primary and standbys", "has {standbys.size} standbys"},
        {"", "role=primary", "has no standby"},
        {"", "role=participant", "holds {money}"},
        {"", "transactions.last.phase=collecting", "asks for votes"},
        {"", "transactions.last.phase=committing", "decided to commit", Voice::Consent},
        {"", "transactions.last.phase=aborting", "decided to abort", Voice::Refusal},
    };
    pictures.lines = {{"", "sources.{node}"}, {"member=coordinator", "member=participant"}};
    pictures.boards = {{"replicas",
                        "shards=1",
                        {{"flow", "star"}, {"lagBytes", "lagBytes"}, {"strays", "strays"}}},
                       transactionBoardOfPostgres()};
    pictures.offers = {
        {"Promote", "role=backup", "promote"},
        {"Attach a standby", "role=primary", "follow {node}", "link=down"},
        {"Cancel waiting commits", "waiting", "cancel"},
        {"Force commit", "inDoubt", "heuristic 0 committed"},
        {"Force abort", "inDoubt", "heuristic 0 aborted"},
    };
    pictures.episodes = episodesOfPostgres();
    pictures.failures = {{"Aborted", "", "aborted"}};
    return pictures;
}

} // namespace

node::Card postgresCard()
{
    node::Card card;
    card.id = "postgres";
    card.title = "PostgreSQL";
    card.family = "Storage";
    card.summary = "A real PostgreSQL primary with standbys, or shards with two-phase commit.";
    card.sources = {"PostgreSQL 15, streaming replication and PREPARE TRANSACTION"};
    card.roles = {
        {"primary", "Orders the writes and ships them."},
        {"backup", "A standby: replays the primary's WAL, and can be promoted."},
        {"coordinator",
         "Lightcone's own coordinator: collects the shards' votes, and logs the decision."},
        {"participant", "A shard: a server that has some of the accounts."},
        {"subscriber", "A watched server that gets changes by logical replication."},
    };
    card.parameters = settingsOfPostgres();
    card.invariants = {
        {"no acknowledged write is lost",
         "Every later primary has each acknowledged write. PostgreSQL guarantees this only with "
         "synchronous commit, and only if the standby with the most WAL is promoted.",
         "Gray et al. 1996", true},
        {"atomicity",
         "A transfer commits on all its shards or on none, and the client's response matches that "
         "outcome.",
         "Bernstein et al. 1987, §7.3", true},
        {"money is conserved",
         "While no transaction is in doubt, the sum of all balances equals the initial sum.",
         "Gray 1978", true},
    };
    card.pictures = picturesOfPostgres();
    return card;
}

void adaptCardToWatching(node::Card& card)
{
    auto& rows = card.pictures.boards.front().fields;
    rows.clear();
    for (const auto* field : {"role", "epoch", "primary", "alarms", "offset", "lagBytes",
                              "standbyLag", "waiting", "slotBytes", "inDoubt", "doubtTime"}) {
        rows.push_back({"row", field});
    }
    // The locks of a watched server are not read.
    card.pictures.episodes.front().fields.back().path =
        "{node} had a prepared transaction for more than a second";
    std::erase_if(card.pictures.episodes, [](const auto& row) { return row.name == "alarm"; });
    auto& words = card.pictures.fields;
    words.insert(words.end(),
                 {{"offset", "", "WAL position"},
                  {"standbyLag", "", "standby lag"},
                  {"waiting", "", "waiting commits"},
                  {"slotBytes", "", "WAL kept for slots"},
                  {"inDoubt", "", "prepared transactions"},
                  {"doubtTime", "", "oldest prepared"}});
    for (const auto* field :
         {"members", "forks", "branches", "locks", "outcomes", "money", "transactions"}) {
        words.push_back({field, "", ""});
    }
}

} // namespace lightcone::real::systems::postgres
