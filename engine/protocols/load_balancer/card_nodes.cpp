#include "engine/protocols/load_balancer/pictures.h"

namespace lightcone::protocols::load_balancer {
namespace {

using node::Voice;

std::vector<node::WordsCard> milestoneRows()
{
    return {
        {"picksAtRandom", "", "picks {1}"},
        {"picksInTurn", "", "picks {1}"},
        {"picksByWeight", "", "picks {1}"},
        {"picksSmoothly", "", "picks {1}"},
        {"picksLeastLoaded", "", "picks {1}"},
        {"picksBetterOfTwo", "", "picks {1}"},
        {"picksOnRing", "", "picks {1}"},
        {"picksFromTable", "", "picks {1}"},
        {"redirects", "", "redirects to {1}"},
        {"relays", "", "{?message.outcome!=served|overloaded}reports that {from} failed",
         Voice::Refusal},
        {"failsAsTold", "", "{?message=Forward}fails the request", Voice::Refusal},
        {"asksBalancer", "", "asks {1}"},
        {"answersClient", "", "responds", Voice::Consent},
        {"retries", "", "backs off"},
        {"keepsBudget", "", "no retry budget", Voice::Refusal},
        {"givesUp", "", "gives up", Voice::Refusal},
        {"meetsDeadline", "", "deadline passes", Voice::Refusal},
        {"hedges", "", "hedges"},
        {"hasNoBackend", "", "no usable backend", Voice::Refusal},
        {"timesOutBackend", "cancels", "timeout: cancels at {1}", Voice::Refusal},
        {"timesOutBackend", "", "{1} times out", Voice::Refusal},
        {"takesForDown", "", "marks {1} down", Voice::Refusal},
        {"takesForUp", "", "marks {1} up", Voice::Consent},
        {"ejects", "", "ejects {1}", Voice::Refusal},
        {"readmits", "", "readmits {1}", Voice::Consent},
        {"drains", "", "drains {1}"},
        {"undrains", "", "undrains {1}"},
        {"serves", "", "starts serving"},
        {"queues", "", "queues the request"},
        {"shedsLoad", "", "queue is full", Voice::Refusal},
    };
}

} // namespace

void describeNodes(node::Pictures& pictures)
{
    pictures.facts = {
        {"", "failing", "fails", Voice::Refusal},
        {"", "member=backend and slow!=1", "slow ×{slow}", Voice::Refusal},
        {"", "member=balancer and parameters.algorithm=random", "random"},
        {"", "member=balancer and parameters.algorithm=roundRobin and !parameters.weights",
         "round robin"},
        {"", "queue", "{queue} pending"},
    };
    pictures.lines = {{"member=agent", "member=balancer"}, {"member=balancer", "member=backend"}};
    pictures.offers = {
        {"Drain", "member=backend", "drain {node}",
         "member=balancer and !configuration.drained.{node}"},
        {"Undrain", "member=backend", "undrain {node}",
         "member=balancer and configuration.drained.{node}"},
        {"Slow down", "member=backend and slow=1", "slow 10"},
        {"Normal speed", "member=backend and slow!=1", "slow 1"},
        {"Fail requests", "member=backend and !failing", "fail 1"},
        {"Stop failing", "member=backend and failing", "fail 0"},
    };
    // New runs use service times with a shorter tail than the default. Backends can then be busy
    // enough to have queues, without any request being slow in a healthy cluster.
    pictures.fields.insert(pictures.fields.end(),
                           {{"newRun.service", "", "logNormal"},
                            {"newRun.spread", "", "0.5"},
                            {"newRun.far.timeout", "", "800ms"},
                            {"newRun.far.upstreamTimeout", "", "600ms"},
                            {"newRun.far.deadline", "", "2s"},
                            {"newRun.far.probeEvery", "", "400ms"}});
    pictures.fields.push_back({"timer.penalty", "", "", Voice::Routine});
    pictures.milestones = milestoneRows();
    pictures.traffic = {{"", "Clients fetch 64 keys at random times, so that requests queue up.",
                         "keys=64", 240, "clientTimeout=1s clientPatience=1s"}};
    pictures.meters = {{"queue", "member=backend", "waiting", {"queue"}}};
    pictures.evidence = {
        {"answered once", "", {"Ask"}},
        {"retries within the budget", "", {"Ask"}},
        {"in flight within limits", "", {"Forward"}},
        {"only backends that are up", "", {"Forward"}},
        {"shares follow weights",
         "strategy=none and algorithm=weightedRandom|smoothWeighted|random|roundRobin",
         {"Forward"}},
        {"failures attract no load", "strategy=none and algorithm=leastConnections", {"Forward"}},
        {"slow start", "slowStart!=0", {"Forward"}},
        {"failing backends are ejected", "ejectAfter!=0", {"Forward"}},
    };
}

} // namespace lightcone::protocols::load_balancer
