#include "engine/node/algorithm_rows.h"
#include "engine/protocols/load_balancer/pictures.h"

namespace lightcone::protocols::load_balancer {
namespace {

constexpr node::RuleRow agentRules[] = {
    {"asksBalancer", "A new request: send it to the next balancer that answers.",
     "No single balancer is needed for the service.", "Common practice",
     "{node} sends the request of {from} to {1}. All its attempts together have "
     "{parameters.deadline}."},
    {"answersClient", "An attempt is served: answer the client.",
     "The first success counts, and other attempts are needless.", "Common practice",
     "{node} answers its client. {1} has served attempt {message.attempt}."},
    {"retries", "An attempt fails: pay for a retry, and pause at random.",
     "Another backend may succeed, and retries should not come all at once.",
     "Beyer et al. 2016, §22",
     "{node} will try again after a pause. Attempt {1} of {parameters.attempts} has failed, and "
     "its budget pays for another.",
     "attempts!=1 and retryReserve"},
    {"keepsBudget", "The retry budget is empty: report the failure.",
     "Retries without a limit keep an overload going.", "Beyer et al. 2016, §21",
     "{node} reports a failure to its client. Attempt {1} has failed, and other retries have used "
     "up the budget.",
     "attempts!=1", "unlimitedRetries"},
    {"givesUp", "The last attempt fails: report the failure.",
     "One request must not load the backends without end.", "Beyer et al. 2016, §21",
     "{node} reports a failure to its client. Attempt {1} was the last that a request gets."},
    {"hedges", "The first attempt takes long: begin a second beside it.",
     "Two backends are rarely slow at the same time.", "Dean and Barroso 2013",
     "{node} begins a second attempt beside the first. That one has had no answer for "
     "{parameters.hedgeAfter}.",
     "hedgeAfter"},
};

constexpr node::RuleRow balancerRules[] = {
    {"picksAtRandom", "An attempt arrives: pick any usable backend at random.",
     "That spreads the load without any knowledge of it.", "Mitzenmacher 2001, §1",
     "{node} picks {1}. Chance has decided. Backends to choose from: {2}.", "algorithm=random"},
    {"picksInTurn", "An attempt arrives: pick the next usable backend in turn.",
     "All get the same number of requests, however busy they are.", "Beyer et al. 2016, §20",
     "{node} picks {1}. It is next in turn. Backends to choose from: {2}.", "algorithm=roundRobin"},
    {"picksByWeight", "An attempt arrives: pick a usable backend at random, by weight.",
     "A stronger backend gets a larger share.", "Common practice",
     "{node} picks {1}. Chance has decided, by weight. Backends to choose from: {2}.",
     "algorithm=weightedRandom"},
    {"picksSmoothly", "An attempt arrives: pick the backend furthest behind its share.",
     "Shares follow the weights, without bursts on one backend.", "nginx",
     "{node} picks {1}. By its weight, it has the most credit. Backends to choose from: {2}.",
     "algorithm=smoothWeighted"},
    {"picksLeastLoaded", "An attempt arrives: pick the usable backend with the least load.",
     "A slow backend piles up requests, and so gets fewer.", "Beyer et al. 2016, §20",
     "{node} picks {1}. None looks less loaded. Backends to choose from: {2}.",
     "algorithm=leastConnections"},
    {"picksBetterOfTwo", "An attempt arrives: draw two backends, and pick the less loaded.",
     "Queues stay short, and balancers do not all rush to one backend.", "Mitzenmacher 2001, §1",
     "{node} picks {1}. It looks the least loaded of those drawn. Backends to draw from: {2}.",
     "algorithm=twoChoices"},
    {"picksOnRing", "An attempt arrives: follow the ring from its key to a backend with room.",
     "A key keeps its backend, unless that has far more than its share.", "Mirrokni et al. 2018",
     "{node} picks {1}. It is the first with room after the key {message.key} on the ring. "
     "Backends to choose from: {2}.",
     "algorithm=boundedHash"},
    {"picksFromTable", "An attempt arrives: look its key up in the table of backends.",
     "Balancers agree on a key's backend without talking.", "Eisenbud et al. 2016, §3.4",
     "{node} picks {1}. The table leads there from the key {message.key}. Backends to choose from: "
     "{2}.",
     "algorithm=maglev"},
    {"prefersNear", "Before it picks: keep only the nearest region with room.",
     "Distance costs time, but less than a full region does.", "Common practice",
     "{node} chooses within the region of {1}. No usable region nearer to {from} has room.",
     "strategy=geography"},
    {"skipsCostly", "Before it picks: leave out backends far costlier than the median.",
     "This algorithm would not notice a slow backend by itself.", "Lightcone's addition",
     "{node} leaves out {1} of {2} backends. Their cost is over {parameters.tolerance} times the "
     "median.",
     "strategy=performance|load and algorithm!=leastConnections|twoChoices"},
    {"hasNoBackend", "No backend is usable: refuse at once.",
     "A quick no is better than more load on backends that cannot take it.", "Common practice",
     "{node} refuses an attempt of {from}. Each backend is down, ejected, drained, without weight, "
     "or at its limit of open requests."},
    {"relays", "The backend answers: pass the result to the agent.",
     "Only the agent decides on retries, so they do not multiply.", "Common practice",
     "{node} passes the answer of {from} on to {1}."},
    {"timesOutBackend", "The backend does not answer in time: report a failure.",
     "The agent then still has time for another backend.", "Common practice",
     "{node} gives up on {1}. It has waited {parameters.upstreamTimeout} for this answer, and "
     "tells {2}."},
    {"penalises", "An attempt fails early: count it as open until its time-out.",
     "Otherwise a backend that fails fast looks idle, and attracts more.", "Beyer et al. 2016, §20",
     "{node} still counts the failed attempt as load on {1}.", "", "failuresLookIdle"},
};

constexpr node::RuleRow healthRules[] = {
    {"probes", "A health check is due: ask every backend.",
     "It finds failures and recoveries without risking requests.", "HAProxy",
     "{node} checks the health of all backends. It does so every {parameters.probeEvery}."},
    {"takesForDown", "Several health checks fail in a row: send no requests there.",
     "A single miss may be a lost message.", "HAProxy",
     "{node} takes {1} for down. Health checks in a row that failed or got no answer: {2}.",
     "unhealthyAfter"},
    {"takesForUp", "Enough health checks pass again: take the backend for up.",
     "A backend that comes and goes should stay out.", "HAProxy",
     "{node} takes {1} for up again. Health checks in a row that passed: {2}.", "unhealthyAfter"},
    {"ejects", "Several requests fail in a row: eject the backend for a while.",
     "Real requests show faults that a health check misses.", "Envoy",
     "{node} ejects {1}. Requests in a row that failed there: {2}. It stays out for {3} × "
     "{parameters.ejectFor}.",
     "ejectAfter", "shallowHealthChecks"},
    {"startsSlowly", "A backend is back: raise its share gradually.",
     "It looks idle, but its caches may be cold.", "HAProxy",
     "{node} lets {1} start slowly. That backend is back, and gets its full share after "
     "{parameters.slowStart}.",
     "slowStart", "noSlowStart"},
};

constexpr node::RuleRow backendRules[] = {
    {"serves", "A request finds a free worker: begin at once.",
     "Nothing waits while there is capacity.", "Common practice",
     "{node} begins a request of {from} at once. It has a free worker."},
    {"queues", "All workers are busy: queue the request.", "A queue absorbs a short burst.",
     "Beyer et al. 2016, §22",
     "{node} queues a request of {from}. All its workers are busy, and this one is number {1} in "
     "line."},
    {"shedsLoad", "The queue is full: refuse at once.",
     "A longer queue would serve requests that nobody waits for any more.",
     "Beyer et al. 2016, §22",
     "{node} refuses a request of {from}. Its queue is full, at a length of {1}."},
    {"responds", "A request is done: answer, and begin the oldest that waits.",
     "The answer also tells the balancer how busy it is.", "Common practice",
     "{node} has served a request, and answers {1}. Requests that still wait: {2}."},
};

constexpr node::RuleRow attemptRules[] = {
    {"attemptsAgain", "A further attempt begins: name the backends that have failed it.",
     "The balancer avoids them while it has others.", "Common practice",
     "{node} sends attempt {2} to {1}. No earlier attempt has succeeded. Backends to avoid: {3}.",
     "attempts!=1 and retryReserve"},
    {"timesOutBalancer", "The balancer does not answer in time: prefer others for a while.",
     "It would have reported a silent backend by now.", "Common practice",
     "{node} gives up attempt {2}. No answer has come from {1} within {parameters.timeout}."},
    {"awaitsOther", "One of two attempts fails: wait for the other.", "It may still succeed.",
     "Dean and Barroso 2013", "{node} waits for attempt {1}. The one beside it has failed.",
     "hedgeAfter"},
    {"meetsDeadline", "The request's deadline passes: report a failure.",
     "A later answer would be of no use.", "Beyer et al. 2016, §22",
     "{node} reports a failure to its client. No attempt has succeeded in time."},
    {"cancels", "The agent no longer needs an attempt: tell its backend.",
     "Needless work delays other requests.", "Dean and Barroso 2013",
     "{node} withdraws an attempt from {1}. {from} no longer needs it.", "cancels"},
    {"dropsWithdrawn", "A withdrawn request still waits: take it out of the queue.",
     "Needless work delays other requests.", "Dean and Barroso 2013",
     "{node} takes a request out of its queue. {from} has withdrawn it.", "cancels"},
    {"dropsLateAnswer", "An answer comes after its attempt has ended: do not pass it on.",
     "It only tells how its sender is doing.", "Common practice",
     "{node} does not pass on the answer of {from}. That attempt has ended already."},
    {"repeatsAnswer", "An answered request comes again: repeat the answer.",
     "A client gets one result for one request.", "Common practice",
     "{node} repeats its answer to {from}. It has finished this request before."},
    {"redirects", "It is not this client's agent: name the right one.",
     "So clients are spread over the agents.", "Lightcone's addition",
     "{node} sends {from} on to {1}. That is this client's agent."},
    {"limitsRequests", "Many requests are open, and answers come too late: refuse new ones.",
     "Each late answer halves the limit of open requests, and each quick one adds one.",
     "Lightcone's addition",
     "{node} refuses a request of {from}. It has reached its limit of open requests: {1}."},
    {"passesOn", "Its requests keep failing: send new ones to another agent first.",
     "That one may still reach the backends.", "Lightcone's addition",
     "{node} sends {from} on to {1}. Its own requests that failed in a row: {2}.",
     "agents!=1 and passOnAfter"},
};

constexpr node::RuleRow probeRules[] = {
    {"passesProbe", "A health check gets through like a request: answer well.",
     "A living process alone does not show that requests succeed.", "Common practice",
     "{node} passes the health check of {from}. It also reports the length of its queue: {1}.", "",
     "shallowHealthChecks"},
    {"failsAsTold", "It is set to fail: fail that share of requests and health checks.",
     "That stands for a backend that runs but is broken.", "Lightcone's addition",
     "{node} answers {from} with a failure. An operator has set it to fail."},
    {"notesProbe", "A health check is answered: note the result and the load.",
     "So it also knows of backends that get no requests.", "Common practice",
     "{node} notes the health of {from}. That backend reports a queue of "
     "{message.report.waiting}."},
    {"sparesBusy", "A backend is only busy with its queue: count no time-out.",
     "Ejecting a backend that is only busy would overload the rest.", "Lightcone's addition",
     "{node} does not count this time-out against {1}. That backend is only busy.", "ejectAfter"},
    {"readmits", "The time of an ejection is over: lift it.",
     "Only new requests can show whether the backend works again.", "Envoy",
     "{node} lifts the ejection of {1}. Its time is over.", "ejectAfter"},
    {"endsPenalty", "A failed attempt reaches its time-out: stop counting it.",
     "A fast failure then weighs as much as silence.", "Lightcone's addition",
     "{node} no longer counts a failed attempt as load on {1}. It was sent "
     "{parameters.upstreamTimeout} ago."},
};

constexpr node::RuleRow operatorRules[] = {
    {"weighs", "New weights: set all at once, as one version.",
     "A mix of old and new weights gives shares that nobody wanted.", "Common practice",
     "{node} sets the weights that {from} asks for. They are version {1} of its settings.", "",
     "weightsOneByOne"},
    {"drains", "Told to drain a backend: send it no new requests.",
     "It can finish its work, and then stop without a failure.", "Common practice",
     "{node} sends no new requests to {1}. {from} has drained it."},
    {"undrains", "Told to use a drained backend again: end the draining.",
     "Only the operator knows when the work on it is done.", "Common practice",
     "{node} no longer drains {1}. {from} has asked for that."},
    {"sharesSettings", "Another balancer sends settings: keep the higher version, and confirm.",
     "All balancers end with the same settings.", "Lightcone's addition",
     "{node} confirms version {message.configuration.version} to {from}. It now works by version "
     "{1}.",
     "balancers!=1"},
    {"notesShared", "A balancer confirms a version: stop sending it.",
     "Until then, each round of health checks repeats it.", "Lightcone's addition",
     "{node} notes that {from} has version {message.version} of the settings.", "balancers!=1"},
    {"changesSpeed", "A backend is told a slowdown: apply it to requests that begin from now.",
     "That stands for a busy or weak machine.", "Lightcone's addition",
     "{node} now takes {message.times} times its usual time. An operator has set that."},
    {"changesFailures", "A backend is told a share of failures: apply it from now.",
     "That stands for a backend that runs but is broken.", "Lightcone's addition",
     "{node} now fails requests with probability {message.share}. An operator has set that."},
    {"refusesChange", "A change is for another kind of node, or out of range: refuse.",
     "A slip of the operator must not stop the service.", "Lightcone's addition",
     "{node} refuses the change of {from}. It is meant for another kind of node, or its value is "
     "not allowed."},
};

constexpr node::RuleRow restartRules[] = {
    {"startsAgent", "An agent starts: fill the retry budget.",
     "The first requests may need retries too.", "Lightcone's addition",
     "{node} starts with a full retry budget of {parameters.retryReserve}."},
    {"startsBalancer", "A balancer starts: read the weights and what is drained.",
     "Health checks cannot tell what an operator has decided.", "Lightcone's addition",
     "{node} starts with version {1} of its settings. It takes each backend for up unless it is "
     "drained.",
     "", "forgetsDraining"},
    {"startsBackend", "A backend starts: count the start, and report that number.",
     "Balancers then notice even a quick restart.", "Lightcone's addition",
     "{node} starts with an empty queue. This is its start number {1}."},
    {"warmsUp", "The warm-up is over: serve at the usual speed.",
     "That stands for caches that fill after a start.", "Lightcone's addition",
     "{node} is warm now. It started {parameters.warmUp} ago.", "warmUp"},
};

constexpr node::GroupRow ruleGroups[] = {
    {"As an agent", agentRules, node::Shown::Open},
    {"As a balancer", balancerRules, node::Shown::Open},
    {"Watching the backends", healthRules, node::Shown::Open},
    {"As a backend", backendRules, node::Shown::Open},
    {"Attempts and their ends", attemptRules, node::Shown::Folded},
    {"Health in detail", probeRules, node::Shown::Folded},
    {"Changes by operators", operatorRules, node::Shown::Folded},
    {"Starts and crashes", restartRules, node::Shown::Folded},
};

constexpr node::MeaningRow meaningRows[] = {
    {"Ask", "", "{from} asks {to} to find a backend for attempt {message.attempt} at a request."},
    {"Forward", "", "{from} has picked {to} to serve this request."},
    {"Response", "outcome=served", "{from} has served the request, and reports how busy it is."},
    {"Response", "outcome=overloaded", "{from} has no room for the request in its queue."},
    {"Response", "", "{from} has failed at the request."},
    {"Relay", "outcome=served", "{from} tells {to} that {message.backend} has served the attempt."},
    {"Relay", "outcome=unavailable", "{from} tells {to} that it has no usable backend."},
    {"Relay", "outcome=timedOut",
     "{from} tells {to} that {message.backend} has not answered in time."},
    {"Relay", "outcome=overloaded",
     "{from} tells {to} that the queue of {message.backend} is full."},
    {"Relay", "", "{from} tells {to} that the attempt has failed at {message.backend}."},
    {"Cancel", "", "{from} no longer needs this attempt."},
    {"Withdraw", "", "{from} asks {to} to drop a request, if it still waits in the queue."},
    {"Probe", "", "A health check: {from} asks whether {to} works."},
    {"ProbeAnswer", "passed", "{from} has passed the health check, and reports how busy it is."},
    {"ProbeAnswer", "", "{from} runs, but has failed the health check."},
    {"Configure", "", "{from} tells {to} the weights, and which backends are drained."},
    {"Configured", "", "{from} has saved this version of the settings, or a newer one."},
    {"Fetch", "", "{from} asks the service for a key. Any backend can answer."},
    {"Weigh", "", "{from} asks for new weights of all backends."},
    {"Drain", "", "{from} asks that a backend gets no new requests."},
    {"Undrain", "", "{from} asks that a drained backend gets requests again."},
    {"Slow", "", "{from} sets how much longer than usual a backend takes."},
    {"Fail", "", "{from} sets which share of its requests a backend fails."},
};

} // namespace

void describeAlgorithm(node::Pictures& pictures)
{
    node::addAlgorithm(pictures, ruleGroups, meaningRows);
}

} // namespace lightcone::protocols::load_balancer
