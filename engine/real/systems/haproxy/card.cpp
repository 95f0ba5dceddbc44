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
         .text = "How many times HAProxy retries a failed request (retries).",
         .range = {0, 20}},
        {.name = "retryOn",
         .text = "Which failures are retried: only connection failures, or also timeouts, dropped "
                 "connections and errors (retry-on)."},
        {.name = "retriesWrites",
         .text = "Whether a write is retried after it has reached a backend (disable-l7-retry)."},
        {.name = "redispatch",
         .text = "Whether each retry may go to a different backend (option redispatch)."},
        {.name = "weights",
         .text = "The backends' weights from 0 to 256, such as \"3 1 1\". If empty, all weights "
                 "are 1."},
        {.name = "timeout",
         .text = "HAProxy's timeout for queueing, for connecting and for a response.",
         .range = {10ms, 24h}},
        {.name = "maxConnections",
         .text = "The maximum number of concurrent requests per backend; 0 for no limit. Further "
                 "requests queue in HAProxy (maxconn).",
         .range = {0, 1000}},
        {.name = "probeEvery",
         .text = "The interval between health checks; 0 disables them (inter).",
         .range = {0ms, 24h}},
        {.name = "unhealthyAfter",
         .text = "The number of failed health checks after which a backend is marked down (fall).",
         .range = {1, 100}},
        {.name = "healthyAfter",
         .text =
             "The number of passed health checks after which a backend is marked up again (rise).",
         .range = {1, 100}},
        {.name = "serviceTime",
         .text = "How long a backend works on a request.",
         .range = {0ms, 1min}},
        {.name = "concurrency",
         .text = "How many requests a backend serves at once.",
         .range = {1, 1000}},
        {.name = "queueLimit",
         .text = "How many requests can queue at a backend. Further requests are refused.",
         .range = {0, 1000}},
        {.name = "deduplicates",
         .text = "Whether the backends recognise a write that was executed before, by its "
                 "idempotency key."},
    };
}

std::vector<node::WordsCard> haproxyMessageLabels()
{
    return {
        {"Forward", "writes", "increment {key}"},
        {"Forward", "", "fetch {key}"},
        {"Response", "status=200", "served, waited {waited}", Voice::Consent},
        {"Response", "", "error {status}", Voice::Refusal},
        {"Check", "", "healthy?", Voice::Routine},
        {"CheckAnswer", "passed", "healthy", Voice::Routine},
        {"CheckAnswer", "", "unhealthy", Voice::Refusal},
        {"Fetch", "", "fetch {key}"},
        {"Increment", "", "increment {key}"},
        {"Weigh", "", "new weights: {weights}"},
        {"Drain", "", "drain {backend}"},
        {"Undrain", "", "undrain {backend}"},
        {"Balance", "", "reload: {algorithm}"},
        {"Slow", "times=1", "normal speed"},
        {"Slow", "", "{times}× slower"},
        {"Fail", "share", "fail requests"},
        {"Fail", "", "stop failing"},
        {"Served", "value", "{value} from {backend}, waited {waited}", Voice::Consent},
        {"Served", "", "served by {backend}, waited {waited}", Voice::Consent},
        {"Configured", "", "done: {change}", Voice::Consent},
        {"Condition", "", "done", Voice::Consent},
        {"Incremented", "", "{key}={value}"},
    };
}

/// Returns the board of queues, which is used for both Lightcone's backends and watched servers.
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
        ofCondition("healthyBackend", "Condition", "recovery", "{node} works normally again"),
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
          {"title", "{node} was drained and got no new requests"}}},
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
    pictures.messages = haproxyMessageLabels();
    pictures.roles = {{"balancer", "", "HAProxy"}};
    pictures.fields = {{"server", "", ""}, {"check", "", ""}};
    pictures.facts = {
        {"", "alarms", "{alarms}", Voice::Refusal},
        {"", "member=balancer and queue", "{queue} waiting"},
        {"", "algorithm=roundrobin|static-rr", "round robin"},
        {"", "algorithm=leastconn", "least connections"},
        {"", "algorithm=random", "random"},
        {"", "algorithm", "{algorithm}"},
        {"", "check", "{check}", Voice::Refusal},
        {"", "failing", "failing", Voice::Refusal},
        {"", "wrote and !queue", "wrote {wrote}"},
        {"", "member=backend and slow!=1", "slow ×{slow}", Voice::Refusal},
        {"", "queue", "{queue} pending"},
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
    card.summary = "A real HAProxy in front of small backends, which can slow down, fail or crash.";
    card.sources = {"HAProxy 2.6, doc/configuration.txt and doc/management.txt"};
    card.layout = node::Layout::Tiers;
    card.roles = {
        {"balancer", "Chooses a backend for each request, and checks the backends' health."},
        {"backend", "Serves requests, on a database that all backends share."},
        {"degraded", "A backend that is slow, or fails requests."},
        {"full", "A backend whose queue is full."},
        {"suspect", "A watched server that has failed a health check, and still gets requests."},
        {"down", "A watched server that fails its health checks."},
        {"drained", "A watched server that gets no new requests."},
        {"maintenance", "A watched server that is disabled in HAProxy."},
    };
    card.parameters = settingsOfHaproxy();
    card.invariants = {{"a write is executed at most once",
                        "No request changes the database twice. HAProxy does not guarantee this if "
                        "it retries requests that have reached a backend.",
                        "RFC 9110, section 9.2.2"}};
    card.pictures = picturesOfHaproxy();
    return card;
}

/// Adapts the card to a watched HAProxy. The board omits a server's health, because the server's
/// role already shows it.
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
