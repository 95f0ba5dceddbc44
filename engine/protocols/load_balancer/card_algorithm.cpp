#include "engine/node/algorithm_rows.h"
#include "engine/protocols/load_balancer/pictures.h"

namespace lightcone::protocols::load_balancer {
namespace {

using enum node::Decision;
using node::decisive;
using node::routine;

constexpr node::RuleRow agentRules[] = {
    {"asksBalancer", "A new request: send it to the next responsive balancer.",
     "The service does not depend on any single balancer.", "Common practice",
     "{node} sends the request from {from} to {1}. The deadline for all attempts is "
     "{parameters.deadline}."},
    decisive(Usual,
             {"answersClient", "An attempt is served: respond to the client.",
              "The first success counts, and other attempts are no longer needed.",
              "Common practice",
              "{node} responds to {2}, because {1} has served attempt {message.attempt}."}),
    {"retries", "An attempt fails: use the retry budget, and back off for a random time.",
     "Another backend may succeed, and retries should not come all at once.",
     "Beyer et al. 2016, §22",
     "{node} will retry after a backoff, because attempt {1} of {parameters.attempts} has failed. "
     "The retry budget allows another attempt.",
     "attempts!=1 and retryReserve"},
    decisive(Unusual,
             {"keepsBudget", "The retry budget is empty: report the failure.",
              "Unlimited retries prolong an overload.", "Beyer et al. 2016, §21",
              "{node} reports a failure to {2} after attempt {1}, because other retries have used "
              "up the budget.",
              "attempts!=1", "unlimitedRetries"}),
    decisive(Unusual,
             {"givesUp", "The last attempt fails: report the failure.",
              "One request must not load the backends indefinitely.", "Beyer et al. 2016, §21",
              "{node} reports a failure to {2}, because attempt {1} was the last one allowed."}),
    decisive(
        Unusual,
        {"meetsDeadline", "The request's deadline passes: report a failure.",
         "A later response would be of no use.", "Beyer et al. 2016, §22",
         "{node} reports a failure to {1}, because no attempt has succeeded before the deadline."}),
    {"hedges", "The first attempt is slow: send a hedged attempt in parallel.",
     "Two backends are rarely slow at the same time.", "Dean and Barroso 2013",
     "{node} sends a hedged attempt, because the first has had no response for "
     "{parameters.hedgeAfter}.",
     "hedgeAfter"},
};

constexpr node::RuleRow balancerRules[] = {
    {"picksAtRandom", "An attempt arrives: pick any usable backend at random.",
     "Random choice spreads the load without measuring it.", "Mitzenmacher 2001, §1",
     "{node} picks {1} at random. Backends to choose from: {2}.", "algorithm=random"},
    {"picksInTurn", "An attempt arrives: pick the next usable backend in turn.",
     "All backends get the same number of requests, however busy they are.",
     "Beyer et al. 2016, §20",
     "{node} picks {1}, which is next in turn. Backends to choose from: {2}.",
     "algorithm=roundRobin"},
    {"picksByWeight", "An attempt arrives: pick a usable backend at random, by weight.",
     "A stronger backend gets a larger share.", "Common practice",
     "{node} picks {1} at random, by weight. Backends to choose from: {2}.",
     "algorithm=weightedRandom"},
    {"picksSmoothly", "An attempt arrives: pick the backend furthest behind its share.",
     "Shares follow the weights, without bursts on one backend.", "nginx",
     "{node} picks {1}, which has the most credit by weight. Backends to choose from: {2}.",
     "algorithm=smoothWeighted"},
    {"picksLeastLoaded", "An attempt arrives: pick the usable backend with the least load.",
     "A slow backend piles up requests, and so gets fewer.", "Beyer et al. 2016, §20",
     "{node} picks {1}, because no backend appears less loaded. Backends to choose from: {2}.",
     "algorithm=leastConnections"},
    {"picksBetterOfTwo", "An attempt arrives: sample two backends, and pick the less loaded.",
     "Queues stay short, and balancers do not all rush to one backend.", "Mitzenmacher 2001, §1",
     "{node} picks {1}, the least loaded of the sampled backends. Backends to sample from: {2}.",
     "algorithm=twoChoices"},
    {"picksOnRing", "An attempt arrives: follow the ring from its key to a non-full backend.",
     "A key keeps its backend, unless that backend has far more than its share.",
     "Mirrokni et al. 2018",
     "{node} picks {1}, the first backend with spare capacity after the key {message.key} on the "
     "ring. Backends to choose from: {2}.",
     "algorithm=boundedHash"},
    {"picksFromTable", "An attempt arrives: look up its key in the Maglev table.",
     "Balancers agree on a key's backend without coordination.", "Eisenbud et al. 2016, §3.4",
     "{node} picks {1}, which the lookup table selects for the key {message.key}. Backends to "
     "choose from: {2}.",
     "algorithm=maglev"},
    {"prefersNear", "Before picking: keep only the nearest region with spare capacity.",
     "Distance adds latency, but less than an overloaded region does.", "Common practice",
     "{node} chooses within the region of {1}. No usable region nearer to {from} has spare "
     "capacity.",
     "strategy=geography"},
    {"skipsCostly", "Before picking: exclude backends that cost far more than the median.",
     "This algorithm would not notice a slow backend by itself.", "Lightcone's addition",
     "{node} excludes {1} of {2} backends. Their cost is over {parameters.tolerance} times the "
     "median.",
     "strategy=performance|load and algorithm!=leastConnections|twoChoices"},
    {"hasNoBackend", "No backend is usable: refuse at once.",
     "Failing fast is better than adding load to backends that cannot take it.", "Common practice",
     "{node} refuses an attempt from {from}, because no backend is usable. Each backend is down, "
     "ejected, drained, without weight, or at its limit of pending requests."},
    {"relays", "The backend responds: pass the result to the agent.",
     "Only the agent decides on retries, so they do not multiply.", "Common practice",
     "{?message.outcome=served}{node} forwards the response from {from} to {1}. | "
     "{?message.outcome=overloaded}{node} tells {1} that the queue of {from} is full. | {node} "
     "tells {1} that the attempt has failed at {from}."},
    {"timesOutBackend", "The backend times out: report a failure.",
     "The agent then still has time for another backend.", "Common practice",
     "{node} gives up on {1}, which has not responded within {parameters.upstreamTimeout}. It "
     "notifies {2}."},
    routine({"penalises", "An attempt fails early: count it as pending until its timeout.",
             "Otherwise a backend that fails fast looks idle, and attracts more requests.",
             "Beyer et al. 2016, §20", "{node} still counts the failed attempt as load on {1}.", "",
             "failuresLookIdle"}),
};

constexpr node::RuleRow healthRules[] = {
    routine(
        {"probes", "A health check is due: probe every backend.",
         "Health checks find failures and recoveries without risking requests.", "HAProxy",
         "{node} checks the health of all backends. It does so every {parameters.probeEvery}."}),
    decisive(Unusual,
             {"takesForDown", "Several health checks fail in a row: mark the backend down.",
              "A single miss may be a lost message.", "HAProxy",
              "{?2=1}{node} marks {1} as down, because a health check has failed. | {node} marks "
              "{1} as down, because {2} health checks in a row have failed.",
              "unhealthyAfter"}),
    decisive(Unusual,
             {"takesForUp", "Enough health checks pass again: mark the backend up.",
              "A flapping backend should stay out of rotation.", "HAProxy",
              "{?2=1}{node} marks {1} as up again, because a health check has passed. | {node} "
              "marks {1} as up again, because {2} health checks in a row have passed.",
              "unhealthyAfter"}),
    decisive(Unusual,
             {"ejects", "Several requests fail in a row: eject the backend for a while.",
              "Real requests show faults that a health check misses.", "Envoy",
              "{?2=1}{node} ejects {1}, because a request has failed there. The ejection lasts {3} "
              "× {parameters.ejectFor}. | {node} ejects {1}, because {2} requests in a row have "
              "failed there. The ejection lasts {3} × {parameters.ejectFor}.",
              "ejectAfter", "shallowHealthChecks"}),
    decisive(Unusual,
             {"readmits", "An ejection expires: readmit the backend.",
              "Only new requests can show whether the backend works again.", "Envoy",
              "{node} readmits {1}, because its ejection has expired.", "ejectAfter"}),
    {"startsSlowly", "A backend recovers: raise its share gradually.",
     "The backend looks idle, but its caches may be cold.", "HAProxy",
     "{node} puts {1} into slow start. That backend has recovered, and gets its full share after "
     "{parameters.slowStart}.",
     "slowStart", "noSlowStart"},
    decisive(Unusual,
             {"drains", "Asked to drain a backend: send it no new requests.",
              "The backend can finish its work, and then stop without failing requests.",
              "Common practice",
              "{node} sends no new requests to {1}, because {from} has drained it."}),
    decisive(Unusual,
             {"undrains", "Asked to undrain a backend: send it requests again.",
              "Only the operator knows when maintenance is done.", "Common practice",
              "{node} undrains {1}, as {from} has requested."}),
};

constexpr node::RuleRow backendRules[] = {
    {"serves", "A request finds a free worker: start it immediately.",
     "Nothing waits while there is capacity.", "Common practice",
     "{node} starts a request from {from} immediately, because it has a free worker."},
    {"queues", "All workers are busy: queue the request.", "A queue absorbs a short burst.",
     "Beyer et al. 2016, §22",
     "{node} queues a request from {from} as number {1}, because all its workers are busy."},
    {"shedsLoad", "The queue is full: refuse at once.",
     "A longer queue would serve requests that nobody waits for any more.",
     "Beyer et al. 2016, §22",
     "{node} refuses a request from {from}, because its queue is full at a length of {1}."},
    {"responds", "A request completes: respond, and start the oldest queued request.",
     "The response also reports the backend's load to the balancer.", "Common practice",
     "{node} has served a request, and responds to {1}. Requests still queued: {2}."},
};

constexpr node::RuleRow attemptRules[] = {
    {"attemptsAgain", "A retry begins: list the backends on which the request has failed.",
     "The balancer avoids those backends while others are available.", "Common practice",
     "{node} sends attempt {2} to {1}. No earlier attempt has succeeded. Backends to avoid: {3}.",
     "attempts!=1 and retryReserve"},
    {"timesOutBalancer", "The balancer times out: prefer other balancers for a while.",
     "A working balancer would have reported a backend timeout by now.", "Common practice",
     "{node} abandons attempt {2}. No response has arrived from {1} within {parameters.timeout}."},
    {"awaitsOther", "One of two attempts fails: wait for the other.",
     "The other attempt may still succeed.", "Dean and Barroso 2013",
     "{node} waits for attempt {1}. The parallel attempt has failed.", "hedgeAfter"},
    {"cancels", "The agent no longer needs an attempt: notify its backend.",
     "Unnecessary work delays other requests.", "Dean and Barroso 2013",
     "{node} withdraws an attempt from {1}. {from} no longer needs it.", "cancels"},
    {"dropsWithdrawn", "A withdrawn request is still queued: remove it from the queue.",
     "Unnecessary work delays other requests.", "Dean and Barroso 2013",
     "{node} removes a request from its queue. {from} has withdrawn it.", "cancels"},
    {"dropsLateAnswer", "A response arrives after its attempt has ended: do not forward it.",
     "A late response only shows the health of its sender.", "Common practice",
     "{node} does not forward the response from {from}. That attempt has ended already."},
    {"repeatsAnswer", "A completed request arrives again: resend the response.",
     "A client gets one result for one request.", "Common practice",
     "{node} resends its response to {from}. It has already completed this request."},
    {"redirects", "The client belongs to another agent: redirect it.",
     "Redirects spread the clients over the agents.", "Lightcone's addition",
     "{node} redirects {from} to {1}, which is this client's agent."},
    {"notesLateProbe", "A health check is answered late: limit the requests to that backend.",
     "The backend is alive, but its messages wait in a queue.", "Common practice",
     "{node} notes that {from} responds late."},
    {"limitsRequests", "Many requests are pending, and responses are late: refuse new ones.",
     "Each late response halves the concurrency limit, and each fast one raises it by one.",
     "Lightcone's addition",
     "{node} refuses a request from {from}. It has reached its concurrency limit: {1}."},
    {"passesOn", "Requests keep failing: redirect new ones to another agent first.",
     "The other agent may still reach the backends.", "Lightcone's addition",
     "{node} redirects {from} to {1}. Consecutive failed requests on this agent: {2}.",
     "agents!=1 and passOnAfter"},
};

constexpr node::RuleRow probeRules[] = {
    {"passesProbe", "A health check succeeds as a request would: report healthy.",
     "A running process alone does not show that requests succeed.", "Common practice",
     "{node} passes the health check from {from}. It also reports the length of its queue: {1}.",
     "", "shallowHealthChecks"},
    {"failsAsTold", "The backend is set to fail: fail that share of requests and health checks.",
     "This simulates a backend that is running but faulty.", "Lightcone's addition",
     "{node} responds to {from} with a failure. An operator has set it to fail."},
    {"notesProbe", "A health check returns: record the result and the load.",
     "The balancer then also knows the state of idle backends.", "Common practice",
     "{node} records the health of {from}. That backend reports a queue length of "
     "{message.report.waiting}."},
    {"sparesBusy", "A backend is merely busy with its queue: do not count the timeout.",
     "Ejecting a backend that is merely busy would overload the rest.", "Lightcone's addition",
     "{node} does not count this timeout against {1}. That backend is merely busy.", "ejectAfter"},
    {"endsPenalty", "A failed attempt reaches its timeout: stop counting it.",
     "A fast failure then weighs as much as a timeout.", "Lightcone's addition",
     "{node} no longer counts a failed attempt as load on {1}. The attempt was sent "
     "{parameters.upstreamTimeout} ago."},
};

constexpr node::RuleRow operatorRules[] = {
    {"weighs", "New weights: set all at once, as one version.",
     "A mix of old and new weights gives shares that nobody wanted.", "Common practice",
     "{node} sets the weights that {from} has requested. They are version {1} of its settings.", "",
     "weightsOneByOne"},
    {"sharesSettings", "Another balancer sends settings: keep the higher version, and acknowledge.",
     "All balancers converge to the same settings.", "Lightcone's addition",
     "{node} acknowledges version {message.configuration.version} to {from}. It now uses version "
     "{1}.",
     "balancers!=1"},
    {"notesShared", "A balancer acknowledges a version: stop sending it.",
     "Until then, each round of health checks resends the settings.", "Lightcone's addition",
     "{node} records that {from} has version {message.version} of the settings.", "balancers!=1"},
    {"changesSpeed", "A slowdown is set: apply it to requests that start from now on.",
     "This simulates a busy or underpowered machine.", "Lightcone's addition",
     "{node} now takes {message.times} times as long as usual. An operator has set this factor."},
    {"changesFailures", "A failure rate is set: apply it from now on.",
     "This simulates a backend that is running but faulty.", "Lightcone's addition",
     "{node} now fails requests with probability {message.share}. An operator has set this rate."},
    {"refusesChange", "A change is for another kind of node, or out of range: refuse.",
     "An operator error must not stop the service.", "Lightcone's addition",
     "{node} refuses the change from {from}. The change is meant for another kind of node, or its "
     "value is not allowed."},
};

constexpr node::RuleRow restartRules[] = {
    {"startsAgent", "An agent starts: fill the retry budget.",
     "The first requests may need retries too.", "Lightcone's addition",
     "{node} starts with a full retry budget of {parameters.retryReserve}."},
    {"startsBalancer", "A balancer starts: read the weights and the drained backends.",
     "Health checks cannot tell what an operator has decided.", "Lightcone's addition",
     "{node} starts with version {1} of its settings. It assumes that every backend is up, except "
     "drained ones.",
     "", "forgetsDraining"},
    {"startsBackend", "A backend starts: increment its boot count, and report it.",
     "Balancers then notice even a quick restart.", "Lightcone's addition",
     "{node} starts with an empty queue. Its boot count is {1}."},
    {"warmsUp", "The warm-up is over: serve at the usual speed.",
     "This simulates caches that fill after a start.", "Lightcone's addition",
     "{node} is warm now. It started {parameters.warmUp} ago.", "warmUp"},
};

constexpr node::GroupRow ruleGroups[] = {
    {"As an agent", agentRules, node::Shown::Open},
    {"As a balancer", balancerRules, node::Shown::Open},
    {"Backend health", healthRules, node::Shown::Open},
    {"As a backend", backendRules, node::Shown::Open},
    {"Retries, timeouts and cancellation", attemptRules, node::Shown::Folded},
    {"Health in detail", probeRules, node::Shown::Folded},
    {"Operator changes", operatorRules, node::Shown::Folded},
    {"Startup and crashes", restartRules, node::Shown::Folded},
};

constexpr node::MeaningRow meaningRows[] = {
    {"Ask", "", "{from} asks {to} to find a backend for attempt {message.attempt} of a request."},
    {"Forward", "", "{from} has picked {to} to serve this request."},
    {"Response", "outcome=served", "{from} has served the request, and reports its load."},
    {"Response", "outcome=overloaded", "{from} has no room for the request in its queue."},
    {"Response", "", "{from} has failed to serve the request."},
    {"Relay", "outcome=served", "{from} tells {to} that {message.backend} has served the attempt."},
    {"Relay", "outcome=unavailable", "{from} tells {to} that it has no usable backend."},
    {"Relay", "outcome=timedOut", "{from} tells {to} that {message.backend} has timed out."},
    {"Relay", "outcome=overloaded",
     "{from} tells {to} that the queue of {message.backend} is full."},
    {"Relay", "", "{from} tells {to} that the attempt has failed at {message.backend}."},
    {"Cancel", "", "{from} no longer needs this attempt."},
    {"Withdraw", "", "{from} asks {to} to drop a request, if it is still queued."},
    {"Probe", "", "A health check: {from} asks whether {to} is healthy."},
    {"ProbeAnswer", "passed", "{from} has passed the health check, and reports its load."},
    {"ProbeAnswer", "", "{from} is running, but has failed the health check."},
    {"Configure", "", "{from} sends {to} the weights, and the list of drained backends."},
    {"Configured", "", "{from} has saved this version of the settings, or a newer one."},
    {"Fetch", "", "{from} asks the service for a key. Any backend can serve it."},
    {"Weigh", "", "{from} sets new weights for all backends."},
    {"Drain", "", "{from} asks to drain a backend, so that it gets no new requests."},
    {"Undrain", "", "{from} asks to undrain a backend, so that it gets requests again."},
    {"Slow", "", "{from} sets how much longer than usual a backend takes."},
    {"Fail", "", "{from} sets the share of requests that a backend fails."},
};

} // namespace

void describeAlgorithm(node::Pictures& pictures)
{
    node::addAlgorithm(pictures, ruleGroups, meaningRows);
}

} // namespace lightcone::protocols::load_balancer
