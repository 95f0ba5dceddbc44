#include "engine/real/systems/haproxy/parts.h"

namespace lightcone::real::systems::haproxy {

namespace {

using node::Voice;

std::vector<node::ParameterCard> settingsOfHaproxy()
{
    using namespace std::chrono_literals;
    return {
        {.name = "backends", .text = "The number of backends.", .range = {1, 16}},
        {.name = "algorithm", .text = "How HAProxy chooses a backend (balance)."},
        {.name = "retries",
         .text = "How often HAProxy repeats a request that has failed (retries).",
         .range = {0, 20}},
        {.name = "retryOn",
         .text = "Which failures are repeated: only those of connecting, or also time-outs, broken "
                 "connections and errors (retry-on)."},
        {.name = "retriesWrites",
         .text = "Whether a write is repeated after it has reached a backend (disable-l7-retry)."},
        {.name = "redispatch",
         .text = "Whether each retry chooses a backend anew (option redispatch)."},
        {.name = "weights",
         .text = "The backends' weights from 0 to 256, such as \"3 1 1\"; all 1 if it is empty."},
        {.name = "timeout",
         .text = "How long HAProxy waits in its queue, for a connection, and for an answer.",
         .range = {10ms, 24h}},
        {.name = "maxConnections",
         .text = "The most requests at one backend. Others wait in HAProxy; 0 for no limit "
                 "(maxconn).",
         .range = {0, 1000}},
        {.name = "probeEvery",
         .text = "The time between two health checks; 0 for none (inter).",
         .range = {0ms, 24h}},
        {.name = "unhealthyAfter",
         .text = "After so many failed checks a backend gets no requests (fall).",
         .range = {1, 100}},
        {.name = "healthyAfter",
         .text = "After so many passed checks it gets them again (rise).",
         .range = {1, 100}},
        {.name = "serviceTime",
         .text = "How long a backend works on a request.",
         .range = {0ms, 1min}},
        {.name = "concurrency",
         .text = "How many requests a backend serves at once.",
         .range = {1, 1000}},
        {.name = "queueLimit",
         .text = "How many more wait at a backend. It refuses any other.",
         .range = {0, 1000}},
        {.name = "deduplicates",
         .text = "Whether the backends recognise a write that was executed before, by its "
                 "idempotency key."},
    };
}

std::vector<node::WordsCard> wordsOfHaproxy()
{
    return {
        {"Forward", "writes", "increment {key}"},
        {"Forward", "", "fetch {key}"},
        {"Response", "status=200", "served, waited {waited}", Voice::Consent},
        {"Response", "", "error {status}", Voice::Refusal},
        {"Check", "", "healthy?", Voice::Routine},
        {"CheckAnswer", "passed", "healthy", Voice::Routine},
        {"CheckAnswer", "", "not healthy", Voice::Refusal},
        {"Fetch", "", "fetch {key}"},
        {"Increment", "", "increment {key}"},
        {"Weigh", "", "new weights: {weights}"},
        {"Drain", "", "drain {backend}"},
        {"Undrain", "", "use {backend} again"},
        {"Balance", "", "reload: {algorithm}"},
        {"Slow", "times=1", "normal speed"},
        {"Slow", "", "{times}× slower"},
        {"Fail", "share", "fail requests"},
        {"Fail", "", "work again"},
        {"Served", "value", "{value} from {backend}, waited {waited}", Voice::Consent},
        {"Served", "", "served by {backend}, waited {waited}", Voice::Consent},
        {"Configured", "", "done: {change}", Voice::Consent},
        {"Condition", "", "done", Voice::Consent},
        {"Incremented", "", "{key}={value}"},
    };
}

/// Of our own backends and of watched ones.
node::BoardCard queuesBoard(std::string when, std::string rows)
{
    return {"queues",
            std::move(when),
            {{"rows", std::move(rows)},
             {"atWork", "atWork"},
             {"choosers", "member=balancer"},
             {"share", "backends.*.share"},
             {"time", "backends.*.peakTime"},
             {"weight", "backends.*.weight"},
             {"senders", "member=balancer"},
             {"total", "requests"},
             {"badTotal", "failed"},
             {"total", "retries"},
             {"total", "redispatches"}}};
}

std::vector<node::BoardCard> boardsOfHaproxy()
{
    std::vector boards{queuesBoard("!maxConnections", "member=backend"),
                       queuesBoard("maxConnections", "member=balancer|backend")};
    for (auto& board : boards) {
        board.fields.insert(board.fields.end(),
                            {{"slower", "slow"},
                             {"failing", "failing"},
                             {"health", "backends.*.standing"},
                             {"request", "Forward"},
                             {"servedBy", "backend"},
                             {"waited", "waited"},
                             {"key", "key"},
                             {"keyIf", "algorithm=hash"}});
    }
    return boards;
}

std::vector<node::EpisodeCard> episodesOfHaproxy()
{
    const auto ofCondition = [](const char* name, const char* reply, const char* is,
                                const char* title) {
        return node::EpisodeCard{name, "", {{"reply", reply}, {"is", is}, {"title", title}}};
    };
    return {
        ofCondition("slowBackend", "Condition times!=1 and !failing", "fault",
                    "{actor} made {node} take {times} times as long"),
        ofCondition("failedBackend", "Condition failing=1", "fault",
                    "{actor} made {node} fail all requests"),
        ofCondition("failingBackend", "Condition failing", "fault",
                    "{actor} made {node} fail some requests"),
        ofCondition("healthyBackend", "Condition", "recovery", "{node} works as before"),
        {"unhealthy",
         "",
         {{"each", "backends"},
          {"state", "standing=down"},
          {"tone", "bad"},
          {"title", "{node} failed health checks and got no more requests"}}},
        {"drained",
         "",
         {{"each", "backends"},
          {"state", "standing=drained"},
          {"title", "{node} got no new requests: drained"}}},
        {"full",
         "",
         {{"role", "full"},
          {"tone", "bad"},
          {"title", "The queue of {node} was full"},
          {"many", "Full queues at {node}, over {duration}"}}},
        {"executedAgain",
         "",
         {{"write", "Incremented again"},
          {"tone", "bad"},
          {"title", "{node} executed a write to {key} again"},
          {"many", "{count} writes were executed again"}}},
    };
}

node::Pictures picturesOfHaproxy()
{
    node::Pictures pictures;
    pictures.boards = boardsOfHaproxy();
    pictures.messages = wordsOfHaproxy();
    pictures.roles = {{"balancer", "", "HAProxy"}};
    pictures.fields = {{"server", "", ""}, {"check", "", ""}};
    pictures.facts = {
        {"", "alarms", "{alarms}", Voice::Refusal},
        {"", "member=balancer and queue", "{queue} waiting"},
        {"", "algorithm=roundrobin|static-rr", "picks in turn"},
        {"", "algorithm=leastconn", "picks the least busy"},
        {"", "algorithm=random", "picks at random"},
        {"", "algorithm", "{algorithm}"},
        {"", "check", "{check}", Voice::Refusal},
        {"", "failing", "fails", Voice::Refusal},
        {"", "wrote and !queue", "wrote {wrote}"},
        {"", "member=backend and slow!=1", "slow ×{slow}", Voice::Refusal},
        {"", "queue", "{queue} open"},
        {"", "member=backend", "idle"},
    };
    pictures.lines = {{"member=balancer", "member=backend"}};
    pictures.episodes = episodesOfHaproxy();
    pictures.offers = {
        {"Drain", "member=backend", "drain {node}", "member=balancer and !drained.{node}"},
        {"Undrain", "member=backend", "undrain {node}", "member=balancer and drained.{node}"},
        {"Slow down", "member=backend and slow=1", "slow 10"},
        {"Normal speed", "member=backend and slow!=1", "slow 1"},
        {"Fail requests", "member=backend and !failing", "fail 1"},
        {"Stop failing", "member=backend and failing", "fail 0"},
    };
    return pictures;
}

} // namespace

node::Card haproxyCard()
{
    node::Card card;
    card.id = "haproxy";
    card.title = "HAProxy";
    card.family = "Traffic";
    card.summary = "A real HAProxy before small backends, which can be slow, fail or crash.";
    card.sources = {"HAProxy 2.6, doc/configuration.txt and doc/management.txt"};
    card.layout = node::Layout::Tiers;
    card.roles = {
        {"balancer", "Chooses a backend for each request, and checks their health."},
        {"backend", "Serves requests, on a database that all backends share."},
        {"degraded", "A backend that is slow, or fails requests."},
        {"full", "A backend whose queue is full."},
        {"suspect", "A watched server that has failed a health check, and still gets requests."},
        {"down", "A watched server that fails its health checks."},
        {"drained", "A watched server that gets no new requests."},
        {"maintenance", "A watched server that is switched off in HAProxy."},
    };
    card.parameters = settingsOfHaproxy();
    card.invariants = {{"a write is executed at most once",
                        "No request changes the database twice. HAProxy does not promise this if "
                        "it repeats requests that have reached a backend.",
                        "RFC 9110, section 9.2.2"}};
    card.pictures = picturesOfHaproxy();
    return card;
}

/// A server's role tells its health, so the board does not repeat it.
void adaptCardToWatching(node::Card& card)
{
    auto& pictures = card.pictures;
    pictures.boards.insert(pictures.boards.begin(), queuesBoard("", "member=balancer|backend"));
    pictures.offers.clear();
    pictures.episodes = {
        {"queue",
         "",
         {{"state", "role=balancer and queue"},
          {"title", "Requests waited in the queue of {node}"}}},
        {"queue",
         "",
         {{"each", "backends"},
          {"state", "queued"},
          {"title", "Requests waited in the queue of {node}"}}},
    };
    pictures.fields.clear();
    for (const auto* ours : {"jobs", "slow", "failing", "served", "wrote"}) {
        pictures.fields.push_back({ours, "", ""});
    }
}

} // namespace lightcone::real::systems::haproxy
