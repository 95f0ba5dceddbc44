#include "engine/protocols/load_balancer/pictures.h"

namespace lightcone::protocols::load_balancer {
namespace {

node::BoardCard queuesBoard()
{
    return {"queues",
            "",
            {{"rows", "member=backend"},
             {"atWork", "running"},
             {"slower", "slow"},
             {"failing", "failing"},
             {"choosers", "member=balancer"},
             {"health", "backends.*.standing"},
             {"share", "backends.*.share"},
             {"time", "backends.*.latency"},
             {"weight", "configuration.weights.*"},
             {"weightIf", "algorithm=weightedRandom|smoothWeighted"},
             {"weightIf", "weights and algorithm!=random|roundRobin"},
             {"score", "turn.current.*"},
             {"scoreOfRequest", "1000000000000"},
             {"scoreIf", "algorithm=smoothWeighted and balancers=1"},
             {"reported", "backends.*.report.waiting"},
             {"reported", "backends.*.report.running"},
             {"reportedIf", "strategy=load"},
             {"open", "backends.*.inFlight"},
             {"openIf", "balancers!=1 and algorithm=leastConnections|twoChoices"},
             {"request", "Ask"},
             {"request", "Forward"},
             {"key", "key"},
             {"keyIf", "algorithm=boundedHash|maglev"},
             {"regions", "parameters.regions"},
             {"distances", "parameters.distances"},
             {"senders", "member=agent"},
             {"total", "served"},
             {"badTotal", "failed"},
             {"total", "retries"},
             {"total", "hedges"}}};
}

} // namespace

void describeData(node::Pictures& pictures)
{
    using node::Voice;
    pictures.boards = {queuesBoard()};
    pictures.messages = {
        {"Ask", "attempt=1", "fetch {key}"},
        {"Ask", "", "retry {key}, attempt {attempt}"},
        {"Forward", "attempt=1", "fetch {key}"},
        {"Forward", "", "retry {key}, attempt {attempt}"},
        {"Response", "outcome=served", "served", Voice::Consent},
        {"Response", "", "", Voice::Refusal},
        {"Relay", "outcome=served", "served by {backend}", Voice::Consent},
        {"Relay", "", "", Voice::Refusal},
        {"Cancel", "", "cancel"},
        {"Withdraw", "", "cancel"},
        {"Probe", "", "healthy?", Voice::Routine},
        {"ProbeAnswer", "passed", "healthy, {report.waiting} queued", Voice::Routine},
        {"ProbeAnswer", "", "", Voice::Refusal},
        {"Configure", "", "new settings, version {configuration.version}"},
        {"Configured", "", "saved, version {version}", Voice::Consent},
        {"Fetch", "", "fetch {key}"},
        {"Weigh", "", "new weights: {weights}"},
        {"Drain", "", "drain {backend}"},
        {"Undrain", "", "undrain {backend}"},
        {"Slow", "times=1", "normal speed"},
        {"Slow", "", "{times}× slower"},
        {"Fail", "share", "fail requests"},
        {"Fail", "", "stop failing"},
        {"Fetched", "", "served by {backend}", Voice::Consent},
        {"Condition", "", "done", Voice::Consent},
    };
}

} // namespace lightcone::protocols::load_balancer
